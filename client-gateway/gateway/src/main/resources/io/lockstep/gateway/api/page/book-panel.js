import { steps } from './book.js';
import { group, multiply, toText, toUnits, trim } from './decimal.js';
import { eachFrame, element, setText } from './dom.js';

const STEP_FACTORS = ['1', '10', '100', '1000'];
const MIN_ROWS = 5;

/** The order book as a ladder: asks above, bids below, the best next to the spread. A price is a button. */
export class BookPanel {
  #root;
  #sides;
  #spread;
  #empty;
  #stepSelect;
  #onPrice;
  #book = null;
  #rowCount = MIN_ROWS;
  #draw = eachFrame(() => this.#render());

  constructor(root, onPrice) {
    this.#root = root;
    this.#onPrice = onPrice;
    this.#sides = { asks: root.querySelector('.asks'), bids: root.querySelector('.bids') };
    this.#spread = root.querySelector('.spread');
    this.#empty = root.querySelector('.empty');
    this.#stepSelect = root.querySelector('select');
    this.#stepSelect.addEventListener('change', this.#draw);
    for (const side of Object.values(this.#sides)) {
      side.addEventListener('click', (event) => this.#onClick(event));
      side.addEventListener('keydown', (event) => this.#onKey(event));
    }
    new ResizeObserver(() => this.#measure()).observe(root.querySelector('.ladder'));
  }

  show(market) {
    this.#book = null;
    this.#stepSelect.replaceChildren(...STEP_FACTORS.map((factor) => {
      const step = trim(multiply(market.tickSize, factor));
      return element('option', { value: step, text: step });
    }));
    for (const rows of Object.values(this.#sides)) {
      rows.replaceChildren();
    }
    this.#measure();
  }

  update(book) {
    this.#book = book;
    this.#draw();
  }

  #measure() {
    const ladder = this.#root.querySelector('.ladder');
    const rowHeight = parseFloat(getComputedStyle(ladder).getPropertyValue('--row'));
    const room = ladder.clientHeight - this.#spread.offsetHeight;
    this.#rowCount = Math.max(MIN_ROWS, Math.floor(room / 2 / rowHeight));
    this.#draw();
  }

  #render() {
    const book = this.#book;
    this.#empty.hidden = !book || book.bids.length + book.asks.length > 0;
    this.#spread.hidden = !this.#empty.hidden;
    if (!book) {
      setText(this.#spread, '');
      return;
    }
    const step = toUnits(this.#stepSelect.value, book.priceScale);
    const asks = steps(book.asks, step, true, this.#rowCount);
    const bids = steps(book.bids, step, false, this.#rowCount);
    const deepest = [asks, bids].reduce((most, rows) => (rows.at(-1)?.[2] > most ? rows.at(-1)[2] : most), 1n);
    this.#renderSide(this.#sides.asks, asks, deepest);
    this.#renderSide(this.#sides.bids, bids, deepest);
    const isTwoSided = book.asks.length > 0 && book.bids.length > 0;
    setText(this.#spread, isTwoSided ?
      `Spread ${group(toText(book.asks[0][0] - book.bids[0][0], book.priceScale))}` : 'One side is empty');
  }

  /** Rows are reused, which preserves the focus. The best level is first; the style sheet reverses the asks. */
  #renderSide(side, levels, deepest) {
    while (side.children.length > levels.length) {
      side.lastChild.remove();
    }
    while (side.children.length < levels.length) {
      side.append(element('div', { role: 'row', className: 'row' },
        element('span', { role: 'cell' },
          element('button', { type: 'button', className: 'price', tabIndex: side.children.length === 0 ? 0 : -1 })),
        element('span', { role: 'cell' }),
        element('span', { role: 'cell', className: 'quiet' })));
    }
    const { priceScale, quantityScale } = this.#book;
    levels.forEach(([price, quantity, sum], index) => {
      const row = side.children[index];
      setText(row.children[0].firstChild, group(toText(price, priceScale)));
      setText(row.children[1], group(toText(quantity, quantityScale)));
      setText(row.children[2], group(toText(sum, quantityScale)));
      row.style.setProperty('--share', `${sum * 100n / deepest}%`);
    });
  }

  #onClick(event) {
    const row = event.target.closest('.row');
    if (row) {
      this.#onPrice(row.querySelector('.price').textContent.replace(/\s/g, ''));
    }
  }

  #onKey(event) {
    const side = event.currentTarget;
    const outwards = side === this.#sides.asks ? 'ArrowUp' : 'ArrowDown';
    const isArrow = event.key === 'ArrowUp' || event.key === 'ArrowDown';
    const row = event.target.closest('.row');
    if (!isArrow || !row) {
      return;
    }
    event.preventDefault();
    const inwards = row.previousElementSibling ??
      (side === this.#sides.asks ? this.#sides.bids : this.#sides.asks).firstElementChild;
    const next = event.key === outwards ? row.nextElementSibling : inwards;
    next?.querySelector('button').focus();
  }
}
