/** The canvas that both charts share: device resolution, the style sheet's colours, and round axis ticks. */

const ROUND = [1, 2, 2.5, 5, 10];

export class Plot {
  #canvas;

  constructor(canvas, draw) {
    this.#canvas = canvas;
    new ResizeObserver(draw).observe(canvas);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', draw);
  }

  /** An empty context in CSS pixels, with the size and the colours. */
  begin() {
    const { clientWidth: width, clientHeight: height } = this.#canvas;
    const ratio = devicePixelRatio;
    if (this.#canvas.width !== Math.round(width * ratio) || this.#canvas.height !== Math.round(height * ratio)) {
      this.#canvas.width = Math.round(width * ratio);
      this.#canvas.height = Math.round(height * ratio);
    }
    const context = this.#canvas.getContext('2d');
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, width, height);
    const style = getComputedStyle(this.#canvas);
    context.font = `11px ${style.fontFamily}`;
    context.textBaseline = 'middle';
    const colour = (name) => style.getPropertyValue(`--${name}`);
    return { context, width, height, colour };
  }
}

/** About the given count of round ticks between two values, at least the minimum step apart. */
export function roundNumbers(from, to, count, leastStep) {
  const rough = Math.max(leastStep, (to - from) / Math.max(1, count));
  if (!(rough > 0)) {
    return [from];
  }
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ROUND.find((factor) => factor * power >= rough * 0.999);
  const numbers = [];
  for (let i = Math.ceil(from / step); i * step <= to; i++) {
    numbers.push(i * step);
  }
  return numbers;
}
