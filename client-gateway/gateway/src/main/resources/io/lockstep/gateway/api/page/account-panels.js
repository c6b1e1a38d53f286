import { group, trim } from './decimal.js';
import { clock, element, setText } from './dom.js';

/** Open orders, each with a cancel button, followed by the closed ones. */
export class OrdersPanel {
  #root;
  #body;
  #account = null;
  #market = null;
  #open = [];
  #ended = [];

  constructor(root) {
    this.#root = root;
    this.#body = root.querySelector('tbody');
    root.querySelector('.cancel-all').addEventListener('click', () => (
      this.#try(() => this.#account.cancelAll(this.#market.symbol))));
    this.#render();
  }

  show(market) {
    this.#market = market;
    this.#render();
  }

  useAccount(account) {
    this.#account = account;
    this.update([], []);
  }

  update(open, ended) {
    this.#open = open;
    this.#ended = ended;
    this.#render();
  }

  tell(text) {
    setText(this.#root.querySelector('output'), text ?? '');
  }

  async #try(cancel) {
    try {
      this.tell('');
      await cancel();
    } catch (problem) {
      this.tell(problem.message);
    }
  }

  #render() {
    const isEmpty = this.#open.length + this.#ended.length === 0;
    this.#root.querySelector('table').hidden = isEmpty;
    const empty = this.#root.querySelector('.empty');
    empty.hidden = !isEmpty;
    setText(empty, this.#account ? 'No orders.' : 'Connect a key to see your orders.');
    const all = this.#root.querySelector('.cancel-all');
    all.hidden = !this.#open.some((order) => order.symbol === this.#market?.symbol);
    setText(all, `Cancel all of ${this.#market?.symbol}`);
    const focused = document.activeElement?.dataset.order;
    this.#body.replaceChildren(
      ...this.#open.map((order) => this.#row(order, this.#cancelButton(order))),
      ...this.#ended.map((order) => this.#row(order, order.status)));
    if (focused) {
      (this.#body.querySelector(`[data-order="${focused}"]`) ?? this.#root.querySelector('h2')).focus();
    }
  }

  #cancelButton(order) {
    const { orderId, symbol, side, origQty } = order;
    const button = element('button', {
      type: 'button', text: 'Cancel', 'aria-label': `Cancel ${side} ${origQty} ${symbol}`,
    });
    button.dataset.order = orderId;
    button.addEventListener('click', () => this.#try(() => this.#account.cancel(order)));
    return button;
  }

  #row({ symbol, side, type, price, stopPrice, origQty, executedQty, time }, end) {
    const isSet = (amount) => amount !== undefined && /[1-9]/.test(amount);
    return element('tr', { className: typeof end === 'string' ? 'ended' : '' },
      element('td', { text: clock(time), className: 'quiet' }),
      element('td', { text: symbol }),
      element('td', { text: side, className: side === 'BUY' ? 'buy' : 'sell' }),
      element('td', { text: type.replaceAll('_', ' ') }),
      element('td', { text: isSet(price) ? group(price) : 'market', className: 'figure' }),
      element('td', { text: isSet(stopPrice) ? group(stopPrice) : '', className: 'figure' }),
      element('td', { text: group(origQty), className: 'figure' }),
      element('td', { text: group(executedQty), className: 'figure' }),
      element('td', {}, end));
  }
}

/** The account's free and locked balances. */
export class BalancesPanel {
  #root;
  #body;

  constructor(root) {
    this.#root = root;
    this.#body = root.querySelector('tbody');
    this.useAccount(null);
  }

  useAccount(account) {
    setText(this.#root.querySelector('.empty'),
      account ? 'The account has no money.' : 'Connect a key to see your balances.');
    this.update([]);
  }

  update(balances) {
    const shown = balances.filter(({ free, locked }) => /[1-9]/.test(free + locked));
    this.#root.querySelector('table').hidden = shown.length === 0;
    this.#root.querySelector('.empty').hidden = shown.length > 0;
    this.#body.replaceChildren(...shown.map(({ asset, free, locked }) => element('tr', {},
      element('th', { text: asset, scope: 'row' }),
      element('td', { text: group(free), className: 'figure' }),
      element('td', { text: group(trim(locked)), className: 'figure quiet' }))));
  }
}
