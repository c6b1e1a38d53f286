import { group } from './decimal.js';
import { clock, eachFrame, element } from './dom.js';

const KEPT = 100;

/** The latest trades, the newest on top. */
export class TapePanel {
  #list;
  #empty;
  #trades = [];
  #draw = eachFrame(() => this.#render());

  constructor(root) {
    this.#list = root.querySelector('.rows');
    this.#empty = root.querySelector('.empty');
  }

  clear() {
    this.#trades = [];
    this.#draw();
  }

  /** Trades may arrive in any order, and more than once. */
  add(trades) {
    const known = new Map([...this.#trades, ...trades].map((trade) => [trade.id, trade]));
    this.#trades = [...known.values()].sort((a, b) => b.id - a.id).slice(0, KEPT);
    this.#draw();
  }

  #render() {
    this.#empty.hidden = this.#trades.length > 0;
    this.#list.replaceChildren(...this.#trades.map((trade) => element(
      'div', { role: 'row', className: trade.isSell ? 'row sell' : 'row buy' },
      element('span', { role: 'cell', className: 'price', text: group(trade.price) },
        element('span', { className: 'unseen', text: trade.isSell ? ' sold' : ' bought' })),
      element('span', { role: 'cell', text: group(trade.quantity) }),
      element('span', { role: 'cell', className: 'quiet', text: clock(trade.timeMs) }))));
  }
}
