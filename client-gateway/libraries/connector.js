'use strict';

const { Spot, WebsocketAPI, WebsocketStream } = require('@binance/connector');
const { Calls, gateway, key, secret, some } = require('./calls');

const BTC = 'BTCUSDT';
const SILENT = { log() {}, info() {}, debug() {}, warn() {}, error() {} };

const calls = new Calls('@binance/connector');
const client = new Spot(key, secret, { baseURL: `http://${gateway}` });
const call = (name, args, isRight) => calls.make(name, async () => (await client[name](...args)).data, isRight);
const isNew = (order) => order.status === 'NEW';
const isCanceled = (order) => order.status === 'CANCELED';

async function readMarkets() {
  await call('ping', []);
  await call('time', [], (answer) => answer.serverTime > 0);
  await call('exchangeInfo', [{ symbol: BTC }], (answer) => answer.symbols.length === 1);
  for (const name of ['trades', 'historicalTrades', 'aggTrades']) {
    await call(name, [BTC, { limit: 5 }], some);
  }
  await call('klines', [BTC, '1m', { limit: 5 }], some);
  await call('uiklines', [BTC, '1m', { limit: 5 }], some);
  await call('avgPrice', [BTC], (answer) => answer.price > 0);
  await call('ticker24hr', [BTC], (answer) => answer.lastPrice > 0);
  await call('ticker24hr', ['', [BTC, 'ETHUSDT']], (answer) => answer.length === 2);
  await call('tickerPrice', [BTC], (answer) => answer.price > 0);
  await call('bookTicker', [BTC], (answer) => answer.bidPrice > 0);
  await call('rollingWindowTicker', [BTC], (answer) => answer.count > 0);
  return call('depth', [BTC, { limit: 5 }], (answer) => some(answer.bids));
}

async function trade(terms) {
  const id = (order) => ({ orderId: order.orderId });
  await call('newOrderTest', [BTC, 'BUY', 'LIMIT', { ...terms }]);
  const order = await call('newOrder', [BTC, 'BUY', 'LIMIT', { ...terms }], isNew);
  await call('newOrder', [BTC, 'BUY', 'MARKET', { quoteOrderQty: 100 }], (answer) => answer.status === 'FILLED');
  await call('getOrder', [BTC, id(order)], isNew);
  const { newOrderResponse: other } = await call('cancelAndReplace',
    [BTC, 'BUY', 'LIMIT', 'STOP_ON_FAILURE', { ...terms, cancelOrderId: order.orderId }]);
  await call('openOrders', [{ symbol: BTC }], some);
  await call('cancelOrder', [BTC, id(other)], isCanceled);
  await call('newOrder', [BTC, 'BUY', 'LIMIT', { ...terms }], isNew);
  for (const name of ['cancelOpenOrders', 'allOrders', 'myTrades']) {
    await call(name, [BTC], some);
  }
  await call('account', [], (answer) => some(answer.balances));
  await call('orderCount', [], some);
}

async function readWallet() {
  await call('systemStatus', [], (answer) => answer.status === 0);
  await call('accountStatus', [], (answer) => answer.data === 'Normal');
  await call('apiPermissions', [], (answer) => answer.enableReading);
  await call('assetDetail', [], (answer) => answer.USDT.withdrawStatus);
  await call('accountSnapshot', ['SPOT'], (answer) => Array.isArray(answer.snapshotVos));
  for (const name of ['coinInfo', 'tradeFee', 'userAsset']) {
    await call(name, [], some);
  }
  for (const name of ['depositHistory', 'withdrawHistory', 'fundingWallet', 'marginAllAssets', 'marginAllPairs']) {
    await call(name, [], Array.isArray);
  }
}

/** Subscribes, and waits for an event that passes the check. */
function hear(name, args, isRight, options = {}) {
  return calls.make(`stream ${name}`, () => new Promise((resolve, reject) => {
    const stream = new WebsocketStream({
      logger: SILENT, wsURL: `ws://${gateway}`, ...options,
      callbacks: {
        open() {}, close() {}, error: reject,
        message(text) {
          const event = JSON.parse(text);
          if (isRight(event)) {
            stream.disconnect();
            resolve(event);
          }
        },
      },
    });
    stream[name](...args);
  }));
}

async function readStreams() {
  const is = (name) => (event) => (Array.isArray(event) ? event[0] : event).e === name;
  const { listenKey } = await call('createListenKey', [], (answer) => answer.listenKey);
  await call('renewListenKey', [listenKey]);
  const report = hear('userData', [listenKey], (event) => event.e === 'executionReport' && event.X === 'FILLED');
  await Promise.all([
    hear('aggTrade', [BTC], is('aggTrade')),
    hear('trade', [BTC], is('trade')),
    hear('kline', [BTC, '1m'], is('kline')),
    hear('miniTicker', [BTC], is('24hrMiniTicker')),
    hear('miniTicker', [], is('24hrMiniTicker')),
    hear('ticker', [BTC], is('24hrTicker')),
    hear('ticker', [], is('24hrTicker')),
    hear('rollingWindowTicker', ['1h', BTC], is('1hTicker')),
    hear('rollingWindowTicker', ['1h'], is('1hTicker')),
    hear('bookTicker', [BTC], (event) => event.b > 0),
    hear('partialBookDepth', [BTC, '5', '100ms'], (event) => some(event.bids)),
    hear('diffBookDepth', [BTC, '100ms'], is('depthUpdate')),
    hear('subscribe', [['btcusdt@trade', 'btcusdt@depth']], (event) => event.data.e === 'trade',
      { combinedStreams: true }),
  ]);
  await call('newOrder', [BTC, 'BUY', 'MARKET', { quantity: 0.01 }]);
  await report;
  await call('closeListenKey', [listenKey]);
}

async function useApi(terms) {
  const waiting = new Map();
  const api = await new Promise((resolve, reject) => {
    const opened = new WebsocketAPI(key, secret, {
      logger: SILENT, wsURL: `ws://${gateway}/ws-api/v3`,
      callbacks: {
        open: () => resolve(opened), close() {}, error: reject,
        message(text) {
          const answer = JSON.parse(text);
          waiting.get(answer.id)(answer);
        },
      },
    });
  });
  const ask = (name, args, options = {}, isRight = undefined) => calls.make(`api ${name}`, () =>
    new Promise((resolve, reject) => {
      const id = `call-${waiting.size}`;
      waiting.set(id, (answer) => (answer.status === 200 ? resolve(answer.result) : reject(answer)));
      api[name](...args, { ...options, id });
    }), isRight);
  for (const name of ['ping', 'time', 'account', 'orderLimit']) {
    await ask(name, []);
  }
  for (const name of ['exchangeInfo', 'ticker', 'tickerPrice', 'tickerBook']) {
    await ask(name, [], { symbol: BTC });
  }
  for (const name of ['trades', 'historicalTrades', 'aggTrades', 'orderHistory', 'myTrades']) {
    await ask(name, [BTC], {}, some);
  }
  await ask('orderbook', [BTC], {}, (answer) => some(answer.bids));
  await ask('klines', [BTC, '1m'], {}, some);
  await ask('uiKlines', [BTC, '1m'], {}, some);
  await ask('testNewOrder', [BTC, 'BUY', 'LIMIT'], terms);
  const { orderId } = await ask('newOrder', [BTC, 'BUY', 'LIMIT'], terms, isNew);
  await ask('getOrder', [BTC], { orderId }, isNew);
  const { newOrderResponse: other } = await ask('cancelReplaceOrder', [BTC, 'STOP_ON_FAILURE', 'BUY', 'LIMIT'],
    { ...terms, cancelOrderId: orderId });
  await ask('openOrders', [BTC], {}, some);
  await ask('cancelOrder', [BTC], { orderId: other.orderId }, isCanceled);
  await ask('newOrder', [BTC, 'BUY', 'LIMIT'], terms, isNew);
  await ask('cancelOpenOrders', [BTC], {}, some);
  api.disconnect();
}

(async () => {
  const book = await readMarkets();
  const terms = { price: (book.bids[0][0] * 0.9).toFixed(0), quantity: 0.01, timeInForce: 'GTC' };
  await trade(terms);
  await readWallet();
  await readStreams();
  await useApi(terms);
  calls.end();
})();
