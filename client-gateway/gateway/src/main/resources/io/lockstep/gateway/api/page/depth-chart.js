import { group, toPixels } from './decimal.js';
import { eachFrame } from './dom.js';
import { Plot, roundNumbers } from './plot.js';

const AXIS_HEIGHT = 18;
const LEVELS = 200;
/** One order far from the best price would squeeze all others into a line. */
const REACH_PERCENT = 10n;

/** The cumulative depth of each side by price. */
export class DepthChart {
  #canvas;
  #readout;
  #empty;
  #plot;
  #market = null;
  #book = null;
  #pointerX = null;
  #draw = eachFrame(() => this.#render());

  constructor(root) {
    this.#canvas = root.querySelector('canvas');
    this.#readout = root.querySelector('.readout');
    this.#empty = root.querySelector('.empty');
    this.#plot = new Plot(this.#canvas, this.#draw);
    this.#canvas.addEventListener('pointermove', (event) => this.#point(event.offsetX));
    this.#canvas.addEventListener('pointerleave', () => this.#point(null));
  }

  show(market) {
    this.#market = market;
    this.#book = null;
    this.#draw();
  }

  update(book) {
    this.#book = book;
    this.#draw();
  }

  #point(x) {
    this.#pointerX = x;
    this.#draw();
  }

  #points(levels) {
    const { priceScale, quantityScale } = this.#book;
    let sum = 0n;
    const best = levels[0]?.[0];
    const isNear = ([price]) => (price > best ? price - best : best - price) * 100n <= best * REACH_PERCENT;
    return levels.slice(0, LEVELS).filter(isNear).map(([price, quantity]) => {
      sum += quantity;
      return { price: toPixels(price, priceScale), sum: toPixels(sum, quantityScale) };
    });
  }

  #render() {
    const { context, width, height, colour } = this.#plot.begin();
    const bids = this.#book ? this.#points(this.#book.bids) : [];
    const asks = this.#book ? this.#points(this.#book.asks) : [];
    this.#empty.hidden = !this.#book || bids.length + asks.length > 0;
    this.#readout.textContent = '';
    if (bids.length + asks.length === 0) {
      return;
    }
    const middle = ((bids[0] ?? asks[0]).price + (asks[0] ?? bids[0]).price) / 2;
    const reach = Math.max(middle - (bids.at(-1)?.price ?? middle), (asks.at(-1)?.price ?? middle) - middle) || middle;
    const most = Math.max(bids.at(-1)?.sum ?? 0, asks.at(-1)?.sum ?? 0);
    const floor = height - AXIS_HEIGHT;
    const x = (price) => width / 2 + (price - middle) / reach * width / 2;
    const y = (sum) => floor - sum / most * (floor - 8);
    this.#drawAxis(context, colour, { from: middle - reach, to: middle + reach, x, width, floor });
    this.#drawSide(context, bids, { x, y, floor, edge: 0, line: colour('buy'), fill: colour('buy-bar') });
    this.#drawSide(context, asks, { x, y, floor, edge: width, line: colour('sell'), fill: colour('sell-bar') });
    const { base, symbol } = this.#market;
    this.#canvas.ariaLabel = `Depth of ${symbol}: ${bids.at(-1)?.sum ?? 0} ${base} bid, ${asks.at(-1)?.sum ?? 0} asked`;
    if (this.#pointerX !== null) {
      this.#drawPointer(context, colour, { bids, asks, middle, reach, width, floor, x, y });
    }
  }

  #drawAxis(context, colour, { from, to, x, width, floor }) {
    context.fillStyle = colour('quiet');
    context.strokeStyle = colour('line');
    context.textAlign = 'center';
    for (const price of roundNumbers(from, to, width / 90, Number(this.#market.tickSize))) {
      const at = Math.round(x(price)) + 0.5;
      if (at > 30 && at < width - 30) {
        context.beginPath();
        context.moveTo(at, 0);
        context.lineTo(at, floor);
        context.stroke();
        context.fillText(group(price.toFixed(this.#market.priceScale)), at, floor + AXIS_HEIGHT / 2);
      }
    }
  }

  #drawSide(context, points, { x, y, floor, edge, line, fill }) {
    if (points.length === 0) {
      return;
    }
    context.beginPath();
    context.moveTo(x(points[0].price), floor);
    let last = floor;
    for (const { price, sum } of points) {
      context.lineTo(x(price), last);
      last = y(sum);
      context.lineTo(x(price), last);
    }
    context.lineTo(edge, last);
    context.strokeStyle = line;
    context.lineWidth = 1.5;
    context.stroke();
    context.lineWidth = 1;
    context.lineTo(edge, floor);
    context.fillStyle = fill;
    context.fill();
  }

  #drawPointer(context, colour, { bids, asks, middle, reach, width, floor, x, y }) {
    const price = middle + (this.#pointerX - width / 2) / (width / 2) * reach;
    const isBid = price < middle;
    const level = (isBid ? bids : asks).findLast((point) => (isBid ? point.price >= price : point.price <= price));
    if (!level) {
      return;
    }
    context.strokeStyle = colour('quiet');
    context.beginPath();
    context.moveTo(x(price), floor);
    context.lineTo(x(price), y(level.sum));
    context.stroke();
    const { priceScale, quantityScale, base } = this.#market;
    this.#readout.textContent = `${isBid ? 'Bid down' : 'Asked up'} to ${group(price.toFixed(priceScale))}: ` +
      `${group(level.sum.toFixed(quantityScale))} ${base}`;
  }
}
