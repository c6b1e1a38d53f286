import { Channel } from './channel.js';
import { persist } from './persist.js';

const OPEN = new Set(['NEW', 'PENDING_NEW', 'PARTIALLY_FILLED']);
const ENDED_KEPT = 20;
const FILLS_KEPT = 100;

/**
 * The orders, fills and balances of an API key's account. They are updated from the account's stream, and fetched again
 * after each reconnect.
 *
 * It calls onOrders(open, ended), onFills(fills), onBalances(balances), onState(state), and onProblem and
 * onFillsProblem(text or null). Closed orders are listed only if they were open while the page was.
 */
export class Account {
  #api;
  #signer;
  #listener;
  #channel;
  #orders = new Map();
  #ended = [];
  #balances = new Map();
  #symbol = null;
  #fills = [];
  /** Counts the connections. */
  #turn = 0;

  constructor(api, socketUrl, signer, listener) {
    this.#api = api;
    this.#signer = signer;
    this.#listener = listener;
    this.#channel = new Channel(socketUrl, 'ping', {
      onState: (state) => listener.onState(state),
      onOpen: () => this.#follow(),
      onEvent: (message) => this.#onEvent(message.event),
    });
  }

  /** Throws the gateway's error, so that a wrong key is reported at once. */
  async open() {
    await this.#api.readClock();
    await this.#load();
    this.#channel.open();
  }

  close() {
    this.#symbol = null;
    this.#channel.close();
  }

  hurry() {
    this.#channel.hurry();
  }

  /** Selects the market whose fills are reported. */
  showFills(symbol) {
    this.#symbol = symbol;
    this.#fills = [];
    this.#loadFills();
  }

  place(order, path) {
    return this.#api.signed(this.#signer, 'POST', path, order);
  }

  findList(origClientOrderId) {
    return this.#api.signed(this.#signer, 'GET', 'orderList', { origClientOrderId });
  }

  find(symbol, origClientOrderId) {
    return this.#api.signed(this.#signer, 'GET', 'order', { symbol, origClientOrderId });
  }

  cancel({ symbol, orderId }) {
    return this.#api.signed(this.#signer, 'DELETE', 'order', { symbol, orderId });
  }

  cancelAll(symbol) {
    return this.#api.signed(this.#signer, 'DELETE', 'openOrders', { symbol });
  }

  free(asset) {
    return this.#balances.get(asset)?.free ?? '0';
  }

  /** Subscribes before fetching, so that an event reports any change made during the fetch. */
  async #follow() {
    const turn = ++this.#turn;
    const isWanted = () => turn === this.#turn && this.#channel.isOpen;
    await persist(() => this.#subscribe(), isWanted, this.#listener.onProblem);
    await Promise.all([persist(() => this.#load(), isWanted, this.#listener.onProblem), this.#loadFills()]);
  }

  #loadFills() {
    const [symbol, turn] = [this.#symbol, this.#turn];
    return persist(async () => {
      this.#addFills(symbol, await this.#api.signed(this.#signer, 'GET', 'myTrades', { symbol, limit: FILLS_KEPT }));
    }, () => symbol === this.#symbol && turn === this.#turn && this.#channel.isOpen, this.#listener.onFillsProblem);
  }

  /** A fill may come from both the stream and the history. A self-trade is two fills with one id. */
  #addFills(symbol, fills) {
    if (symbol === this.#symbol) {
      const known = new Map([...this.#fills, ...fills].map((fill) => [`${fill.id} ${fill.orderId}`, fill]));
      this.#fills = [...known.values()].sort((a, b) => b.time - a.time || b.id - a.id).slice(0, FILLS_KEPT);
      this.#listener.onFills(this.#fills);
    }
  }

  async #subscribe() {
    const params = { apiKey: this.#signer.apiKey, timestamp: this.#api.timestamp() };
    const text = Object.entries(params).map(([name, value]) => `${name}=${value}`).join('&');
    const signature = await this.#signer.sign(text);
    await this.#channel.request('userDataStream.subscribe.signature', { ...params, signature });
  }

  async #load() {
    const [account, orders] = await Promise.all([
      this.#api.signed(this.#signer, 'GET', 'account', { omitZeroBalances: true }),
      this.#api.signed(this.#signer, 'GET', 'openOrders'),
    ]);
    const before = [...this.#orders.values()];
    this.#balances = new Map(account.balances.map((balance) => [balance.asset, balance]));
    this.#orders = new Map(orders.map((order) => [order.orderId, order]));
    this.#tellBalances();
    this.#tellOrders();
    const gone = before.filter(({ orderId }) => !this.#orders.has(orderId)).slice(0, ENDED_KEPT);
    const ended = await Promise.all(gone.map(({ symbol, orderId }) => (
      this.#api.signed(this.#signer, 'GET', 'order', { symbol, orderId }))));
    ended.forEach((order) => this.#end(order));
  }

  #end(order) {
    this.#orders.delete(order.orderId);
    const others = this.#ended.filter(({ orderId }) => orderId !== order.orderId);
    this.#ended = [order, ...others].slice(0, ENDED_KEPT);
    this.#tellOrders();
  }

  #onEvent(event) {
    if (event?.e === 'outboundAccountPosition') {
      for (const { a: asset, f: free, l: locked } of event.B) {
        this.#balances.set(asset, { asset, free, locked });
      }
      this.#tellBalances();
    } else if (event?.e === 'executionReport') {
      const order = {
        orderId: event.i, symbol: event.s, side: event.S, type: event.o, price: event.p, stopPrice: event.P,
        origQty: event.q, executedQty: event.z, status: event.X, time: event.O, timeInForce: event.f,
        trailingDelta: event.d, icebergQty: event.F, origQuoteOrderQty: event.Q, orderListId: event.g,
        pegPriceType: event.gP, peggedPrice: event.gp,
      };
      if (event.x === 'TRADE') {
        this.#addFills(event.s, [{
          id: event.t, orderId: event.i, time: event.T, isBuyer: event.S === 'BUY', isMaker: event.m, price: event.L,
          qty: event.l, quoteQty: event.Y, commission: event.n, commissionAsset: event.N,
        }]);
      }
      if (OPEN.has(order.status)) {
        this.#orders.set(order.orderId, order);
        this.#tellOrders();
      } else {
        this.#end(order);
      }
    }
  }

  #tellBalances() {
    this.#listener.onBalances([...this.#balances.values()].sort((a, b) => (a.asset < b.asset ? -1 : 1)));
  }

  #tellOrders() {
    const open = [...this.#orders.values()].sort((a, b) => b.time - a.time || b.orderId - a.orderId);
    this.#listener.onOrders(open, this.#ended);
  }
}
