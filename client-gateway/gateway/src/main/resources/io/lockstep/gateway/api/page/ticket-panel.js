import { floorTo, group, multiply, quantityFor, readAmount, trim } from './decimal.js';
import { setText } from './dom.js';
import { isGiven, isShown, OrderFields, readField, showField, TYPES } from './order-fields.js';

/** The error codes for an unknown order and an unknown list. */
const NOT_FOUND = new Set([-2013, -2018]);
const QUESTIONS = 5;

/** The order ticket, for single orders and for lists. */
export class TicketPanel {
  #form;
  #message;
  #first;
  #pending;
  #profit;
  #loss;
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
    this.#first = new OrderFields(form, '', TYPES);
    this.#pending = new OrderFields(form.querySelector('.pending'), 'pending', TYPES.filter((type) => type !== 'OCO'));
    this.#profit = new OrderFields(
      form.querySelector('.profit'), 'profit', ['LIMIT_MAKER', 'TAKE_PROFIT_LIMIT', 'TAKE_PROFIT']);
    this.#loss = new OrderFields(form.querySelector('.loss'), 'loss', ['STOP_LOSS', 'STOP_LOSS_LIMIT']);
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#send();
    });
    form.addEventListener('input', (event) => this.#onInput(event.target));
    form.addEventListener('change', ({ target }) => target.options && this.#onInput(target));
    form.addEventListener('click', (event) => {
      if (event.target.dataset.percent) {
        this.#take(event.target.dataset.percent);
      } else if (event.target.type === 'submit' && event.detail > 1) {
        // The first order may be answered between the two clicks of a double click.
        event.preventDefault();
      }
    });
    this.#arrange();
  }

  show(market) {
    for (const field of this.#form.querySelectorAll('[inputmode=decimal]')) {
      field.value = '';
    }
    this.#tell('');
    this.follow(market);
  }

  /** Takes new rules of the same market, and keeps what the user has typed. */
  follow(market) {
    this.#market = market;
    for (const node of this.#form.querySelectorAll('[data-asset]')) {
      node.textContent = market[node.dataset.asset];
    }
    setText(this.#form.querySelector('.rules'), `Tick ${market.tickSize}, lot ${market.stepSize}`);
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
    return this.#first.type;
  }

  get #isBuy() {
    return this.#field('side').value === 'BUY';
  }

  get #spent() {
    return this.#isBuy ? this.#market.quote : this.#market.base;
  }

  /** What is placed when the first order has filled: '', 'ORDER' or 'PAIR'. */
  get #then() {
    return this.#has('then') ? this.#field('then').value : '';
  }

  get #canSellProceeds() {
    return this.#isBuy && this.#field('pendingSide').value === 'SELL';
  }

  /** Whether the total can size the order in place of the quantity. */
  get #canGoByTotal() {
    const isStop = this.#type === 'STOP_LOSS' || this.#type === 'TAKE_PROFIT';
    return this.#type === 'MARKET' || (isStop && this.#isBuy && !isGiven(this.#field('trailingDelta')));
  }

  #field(name) {
    return this.#form.elements[name];
  }

  #has(name) {
    return isShown(this.#field(name));
  }

  /** Shows the order type's fields, and labels the button with its action. */
  #arrange() {
    showField(this.#field('then'), this.#type === 'LIMIT' || this.#type === 'LIMIT_MAKER');
    const then = this.#then;
    const hasPair = this.#type === 'OCO' || then === 'PAIR';
    this.#form.querySelector('.then').hidden = !then;
    this.#form.querySelector('.pending').hidden = then !== 'ORDER';
    this.#form.querySelector('.profit').hidden = this.#form.querySelector('.loss').hidden = !hasPair;
    this.#first.arrange(then !== '');
    [this.#pending, this.#profit, this.#loss].forEach((fields) => fields.arrange(true));
    this.#field('pendingQuantity').placeholder = this.#canSellProceeds ? 'all that is bought' : '';
    showField(this.#field('total'), this.#has('price') || this.#canGoByTotal);
    showField(this.#field('cap'), this.#type === 'MARKET' && !isGiven(this.#field('total')));
    this.#field('cap').closest('label').firstChild.textContent = this.#isBuy ? 'Pay at most ' : 'Get at least ';
    const button = this.#form.querySelector('[type=submit]');
    button.className = this.#isBuy ? 'buy' : 'sell';
    if (this.#market) {
      setText(button, `${this.#isBuy ? 'Buy' : 'Sell'} ${this.#market.base}`);
      this.showFree();
    }
  }

  #onInput(field) {
    field.removeAttribute('aria-invalid');
    if (field.name === 'side') {
      this.#field('pendingSide').value = this.#isBuy ? 'SELL' : 'BUY';
    }
    this.#arrange();
    const [quantity, total] = [this.#field('quantity'), this.#field('total')];
    if (this.#has('price')) {
      this.#multiply(field, quantity, total);
    } else if (field === total) {
      // Either sizes the order. The total of a limit order is not carried over, because the quantity was meant.
      quantity.value = '';
    } else if (field === quantity || isGiven(quantity)) {
      total.value = '';
    }
    this.#arrange();
  }

  /** Keeps the total at price times quantity. */
  #multiply(field, quantity, total) {
    try {
      if (field === total) {
        quantity.value = trim(
          quantityFor(readAmount(total.value), readAmount(this.#field('price').value), this.#market.stepSize));
      } else {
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
    const isTotal = this.#isBuy && this.#has('total');
    if (this.#isBuy && !isTotal) {
      this.#tell('The price of this order is not known yet, so type its quantity.', true);
      return;
    }
    const unit = isTotal ? free.replace(/[1-9]/g, '0').replace(/0$/, '1') : this.#market.stepSize;
    const field = this.#field(isTotal ? 'total' : 'quantity');
    field.value = trim(floorTo(share, unit));
    this.#onInput(field);
  }

  #readSize() {
    if (this.#canGoByTotal && isGiven(this.#field('total'))) {
      return { quoteOrderQty: readField(this.#field('total')) };
    }
    const quantity = readField(this.#field('quantity'));
    return isGiven(this.#field('cap')) ? { quantity, quoteOrderQty: readField(this.#field('cap')) } : { quantity };
  }

  /** A seller takes the profit above the market price, and a buyer below it. */
  #readPair(side, above, below) {
    const [profit, loss] = side === 'SELL' ? [above, below] : [below, above];
    return { ...this.#profit.read(profit), ...this.#loss.read(loss) };
  }

  /** The route and the parameters. */
  #readRequest() {
    const side = this.#field('side').value;
    if (this.#type === 'OCO') {
      return ['orderList/oco', { side, ...this.#readSize(), ...this.#readPair(side, 'above', 'below') }];
    }
    if (!this.#then) {
      return ['order', { side, ...this.#first.read(), ...this.#readSize() }];
    }
    const pendingSide = this.#field('pendingSide').value;
    const pendingQuantity = this.#field('pendingQuantity');
    const sellsProceeds = this.#canSellProceeds && !isGiven(pendingQuantity);
    const isPair = this.#then === 'PAIR';
    return [`orderList/${sellsProceeds ? 'opo' : 'oto'}${isPair ? 'co' : ''}`, {
      workingSide: side,
      ...this.#first.read('working'),
      workingQuantity: readField(this.#field('quantity')),
      pendingSide,
      ...(sellsProceeds ? {} : { pendingQuantity: readField(pendingQuantity) }),
      ...(isPair ? this.#readPair(pendingSide, 'pendingAbove', 'pendingBelow') : this.#pending.read('pending')),
    }];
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
      await this.#place(...this.#readRequest());
    } catch (problem) {
      this.#tell(problem.message, true);
    } finally {
      this.#isSending = false;
      button.ariaDisabled = null;
    }
  }

  async #place(path, terms) {
    const market = this.#market;
    const isList = path !== 'order';
    const order = { symbol: market.symbol, ...terms, newOrderRespType: 'RESULT' };
    const text = JSON.stringify(order);
    const id = this.#unsure?.text === text ? this.#unsure.id : crypto.randomUUID();
    const tell = (placed) => this.#tell(isList ? listText(placed) : orderText(placed, market));
    this.#unsure = null;
    this.#tell('Sending …');
    try {
      tell(await this.#account.place({ ...order, [isList ? 'listClientOrderId' : 'newClientOrderId']: id }, path));
    } catch (refusal) {
      if (!refusal.isOutcomeUnknown) {
        throw refusal;
      }
      this.#unsure = { text, id };
      this.#tell(`${refusal.message} Asking what became of the order …`, true);
      tell(await this.#ask(id, () => (isList ? this.#account.findList(id) : this.#account.find(market.symbol, id))));
      this.#unsure = null;
    }
  }

  async #ask(id, find) {
    for (let question = 1; question <= QUESTIONS; question++) {
      await new Promise((resolve) => setTimeout(resolve, question * this.#questionPauseMs));
      try {
        return await find();
      } catch (refusal) {
        if (NOT_FOUND.has(refusal.code) && question === QUESTIONS) {
          throw new Error(`The order ${id} has not arrived yet. Sending it again unchanged places it once.`);
        }
      }
    }
    throw new Error(`Nobody knows yet whether the order ${id} was placed. Sending it again unchanged places it once.`);
  }

  #tell(text, isProblem = false) {
    setText(this.#message, text);
    this.#message.classList.toggle('problem', isProblem);
  }
}

function orderText({ side, origQty, executedQty, cummulativeQuoteQty, status }, { base, quote }) {
  const wanted = /[1-9]/.test(origQty) ? ` ${group(trim(origQty))}` : '';
  const filled = /[1-9]/.test(executedQty) ?
    `${group(trim(executedQty))} ${base} for ${group(trim(cummulativeQuoteQty))} ${quote}` :
    `nothing filled${status === 'NEW' ? ' yet' : ''}`;
  return `${side}${wanted} ${base}: ${status}, ${filled}.`;
}

function listText({ orderListId, orders, listOrderStatus }) {
  return `List ${orderListId} of ${orders.length} orders: ${listOrderStatus}.`;
}
