import { floorTo, group, multiply, quantityFor, readAmount, trim } from './decimal.js';
import { setText } from './dom.js';

/** Fields that each type of order has besides its quantity. */
const FIELDS = {
  LIMIT: ['price', 'timeInForce'],
  LIMIT_MAKER: ['price'],
  MARKET: [],
  STOP_LOSS: ['stopPrice'],
  STOP_LOSS_LIMIT: ['stopPrice', 'price', 'timeInForce'],
  TAKE_PROFIT: ['stopPrice'],
  TAKE_PROFIT_LIMIT: ['stopPrice', 'price', 'timeInForce'],
};
const NAMES = { price: 'Price', stopPrice: 'Stop price', quantity: 'Quantity', total: 'Total' };
const NO_SUCH_ORDER = -2013;
const QUESTIONS = 5;

/** The order ticket. */
export class TicketPanel {
  #form;
  #message;
  #market = null;
  #account = null;
  #isSending = false;
  /** The order whose outcome is unknown. A retry keeps its id, so it is placed at most once. */
  #unsure = null;
  #questionPauseMs;

  constructor(form, questionPauseMs = 500) {
    this.#questionPauseMs = questionPauseMs;
    this.#form = form;
    this.#message = form.querySelector('output');
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#send();
    });
    form.addEventListener('input', (event) => this.#onInput(event.target));
    form.addEventListener('click', (event) => {
      if (event.target.dataset.percent) {
        this.#take(event.target.dataset.percent);
      }
    });
    this.#arrange();
  }

  show(market) {
    this.#market = market;
    for (const name of Object.keys(NAMES)) {
      this.#field(name).value = '';
    }
    for (const node of this.#form.querySelectorAll('[data-asset]')) {
      node.textContent = market[node.dataset.asset];
    }
    this.#tell('');
    this.#arrange();
  }

  /** Null when nobody is signed in. */
  useAccount(account) {
    this.#account = account;
    this.#arrange();
  }

  showFree() {
    const asset = this.#spent;
    setText(this.#form.querySelector('.free'),
      this.#account ? `${group(trim(this.#account.free(asset)))} ${asset} free` : '');
  }

  setPrice(price) {
    if (this.#has('price')) {
      this.#field('price').value = price;
      this.#onInput(this.#field('price'));
    } else if (this.#has('stopPrice')) {
      this.#field('stopPrice').value = price;
    }
  }

  get #type() {
    return this.#field('type').value;
  }

  get #isBuy() {
    return this.#field('side').value === 'BUY';
  }

  get #spent() {
    return this.#isBuy ? this.#market.quote : this.#market.base;
  }

  #field(name) {
    return this.#form.elements[name];
  }

  #has(name) {
    return FIELDS[this.#type].includes(name);
  }

  /** Shows the order type's fields, and labels the button with its action. */
  #arrange() {
    for (const name of ['price', 'stopPrice', 'timeInForce']) {
      this.#field(name).closest('label').hidden = !this.#has(name);
    }
    this.#field('total').closest('label').hidden = !this.#has('price') && this.#type !== 'MARKET';
    const button = this.#form.querySelector('[type=submit]');
    button.className = this.#isBuy ? 'buy' : 'sell';
    if (this.#market) {
      setText(button, `${this.#isBuy ? 'Buy' : 'Sell'} ${this.#market.base}`);
      this.showFree();
    }
  }

  #onInput(field) {
    field.removeAttribute('aria-invalid');
    if (field.name === 'type' || field.name === 'side') {
      this.#arrange();
    }
    const [quantity, total] = [this.#field('quantity'), this.#field('total')];
    if (this.#type === 'MARKET') {
      // Either says how much; both would be another order.
      if (field === quantity || field === total) {
        (field === quantity ? total : quantity).value = '';
      }
      return;
    }
    try {
      if (field === total) {
        quantity.value = trim(
          quantityFor(readAmount(total.value), readAmount(this.#field('price').value), this.#market.stepSize));
      } else if (this.#has('price')) {
        total.value = trim(multiply(readAmount(this.#field('price').value), readAmount(quantity.value)));
      }
    } catch {
      // Not yet a number: what belongs to it is open.
      (field === total ? quantity : total).value = '';
    }
  }

  /** Sets the quantity to a share of the free balance. */
  #take(percent) {
    if (!this.#account) {
      this.#tell('Connect a key first.', true);
      return;
    }
    const free = this.#account.free(this.#spent);
    const share = multiply(multiply(free, percent), '0.01');
    const isTotal = this.#isBuy && !this.#field('total').closest('label').hidden;
    if (this.#isBuy && !isTotal) {
      this.#tell('What this order will cost is not known before its stop price is reached.', true);
      return;
    }
    const unit = isTotal ? free.replace(/[1-9]/g, '0').replace(/0$/, '1') : this.#market.stepSize;
    const field = this.#field(isTotal ? 'total' : 'quantity');
    field.value = trim(floorTo(share, unit));
    this.#onInput(field);
  }

  #read(name) {
    const field = this.#field(name);
    try {
      return readAmount(field.value, NAMES[name]);
    } catch (problem) {
      field.setAttribute('aria-invalid', 'true');
      field.focus();
      throw problem;
    }
  }

  #readOrder() {
    const order = { symbol: this.#market.symbol, side: this.#field('side').value, type: this.#type };
    for (const name of FIELDS[this.#type]) {
      order[name] = name === 'timeInForce' ? this.#field(name).value : this.#read(name);
    }
    if (this.#type === 'MARKET' && this.#field('total').value.trim() !== '') {
      order.quoteOrderQty = this.#read('total');
    } else {
      order.quantity = this.#read('quantity');
    }
    return order;
  }

  async #send() {
    if (this.#isSending) {
      return;
    }
    this.#isSending = true;
    const button = this.#form.querySelector('[type=submit]');
    button.ariaDisabled = 'true';
    try {
      if (!this.#account) {
        throw new Error('Connect a key first.');
      }
      await this.#place(this.#readOrder());
    } catch (problem) {
      this.#tell(problem.message, true);
    } finally {
      this.#isSending = false;
      button.ariaDisabled = null;
    }
  }

  async #place(order) {
    const text = JSON.stringify(order);
    const id = this.#unsure?.text === text ? this.#unsure.id : crypto.randomUUID();
    this.#unsure = null;
    this.#tell('Sending …');
    try {
      this.#tellOrder(await this.#account.place({ ...order, newClientOrderId: id, newOrderRespType: 'RESULT' }));
    } catch (refusal) {
      if (!refusal.isOutcomeUnknown) {
        throw refusal;
      }
      this.#unsure = { text, id };
      this.#tell(`${refusal.message} Asking what became of the order …`, true);
      this.#tellOrder(await this.#ask(order.symbol, id));
      this.#unsure = null;
    }
  }

  async #ask(symbol, id) {
    for (let question = 1; question <= QUESTIONS; question++) {
      await new Promise((resolve) => setTimeout(resolve, question * this.#questionPauseMs));
      try {
        return await this.#account.find(symbol, id);
      } catch (refusal) {
        if (refusal.code === NO_SUCH_ORDER && question === QUESTIONS) {
          throw new Error(`The order ${id} has not arrived yet. Sending it again unchanged places it once.`);
        }
      }
    }
    throw new Error(`Nobody knows yet whether the order ${id} was placed. Sending it again unchanged places it once.`);
  }

  #tellOrder({ side, origQty, executedQty, cummulativeQuoteQty, status }) {
    const { base, quote } = this.#market;
    const wanted = /[1-9]/.test(origQty) ? ` ${group(trim(origQty))}` : '';
    const filled = /[1-9]/.test(executedQty) ?
      `${group(trim(executedQty))} ${base} for ${group(trim(cummulativeQuoteQty))} ${quote}` : 'nothing filled yet';
    this.#tell(`${side}${wanted} ${base}: ${status}, ${filled}.`);
  }

  #tell(text, isProblem = false) {
    setText(this.#message, text);
    this.#message.classList.toggle('problem', isProblem);
  }
}
