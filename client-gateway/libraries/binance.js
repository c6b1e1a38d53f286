'use strict';

const { MainClient, WebsocketAPIClient, WebsocketClient } = require('binance');
const { Calls, gateway, key, secret, some } = require('./calls');

const symbol = 'BTCUSDT';
const SILENT = { trace() {}, info() {}, error() {} };
const ACCESS = {
  api_key: key, api_secret: secret, wsUrl: `ws://${gateway}`, restOptions: { baseUrl: `http://${gateway}` },
};

const calls = new Calls('binance');
const client = new MainClient({ api_key: key, api_secret: secret, baseUrl: `http://${gateway}` });
const call = (name, args, isRight) => calls.make(name, () => client[name](...args), isRight);
const isNew = (order) => order.status === 'NEW';
const isCanceled = (order) => order.status === 'CANCELED';

async function readMarkets() {
  await call('testConnectivity', []);
  await call('getExchangeInfo', [{ symbol }], (answer) => answer.symbols.length === 1);
  for (const name of ['getRecentTrades', 'getHistoricalTrades', 'getAggregateTrades']) {
    await call(name, [{ symbol }], some);
  }
  await call('getKlines', [{ symbol, interval: '1m' }], some);
  await call('getUIKlines', [{ symbol, interval: '1m' }], some);
  for (const name of ['getAvgPrice', 'get24hrChangeStatistics', 'getTradingDayTicker', 'getSymbolPriceTicker',
    'getSymbolOrderBookTicker', 'getRollingWindowTicker']) {
    await call(name, [{ symbol }], (answer) => answer.symbol === symbol || answer.price > 0);
  }
  return call('getOrderBook', [{ symbol, limit: 5 }], (answer) => some(answer.bids));
}

async function trade(terms) {
  const sale = { symbol, side: 'BUY', type: 'MARKET', quantity: 0.01, newOrderRespType: 'FULL' };
  await call('testNewOrder', [{ ...terms }]);
  const { orderId } = await call('submitNewOrder', [{ ...terms }], (answer) => answer.orderId);
  await call('submitNewOrder', [sale], (answer) => answer.status === 'FILLED');
  await call('getOrder', [{ symbol, orderId }], isNew);
  const { newOrderResponse: other } = await call('replaceOrder',
    [{ ...terms, cancelReplaceMode: 'STOP_ON_FAILURE', cancelOrderId: orderId }]);
  await call('getOpenOrders', [{ symbol }], some);
  await call('cancelOrder', [{ symbol, orderId: other.orderId }], isCanceled);
  await call('submitNewOrder', [{ ...terms }]);
  for (const name of ['cancelAllSymbolOrders', 'getAllOrders', 'getAccountTradeList']) {
    await call(name, [{ symbol }], some);
  }
  await call('getCommissionRates', [{ symbol }]);
  await call('getAccountInformation', [], (answer) => some(answer.balances));
  for (const name of ['getOrderRateLimit', 'getBalances', 'getTradeFee', 'getDepositHistory', 'getWithdrawHistory',
    'getSystemStatus']) {
    await call(name, []);
  }
}

/** Subscribes, and waits for an event that passes the check. */
async function hear(socket, name, args, isRight) {
  return calls.make(name, async () => {
    const event = new Promise((resolve) => {
      socket.on('message', (message) => {
        const data = message.data || message.event || message;
        if (isRight(Array.isArray(data) ? data[0] : data)) resolve(data);
      });
    });
    await socket[name](...args);
    return event;
  });
}

async function readStreams() {
  const socket = new WebsocketClient(ACCESS, SILENT);
  socket.setMaxListeners(0);
  socket.on('exception', () => {});
  const is = (name) => (event) => event.e === name;
  await hear(socket, 'subscribeSpotTrades', [symbol], is('trade'));
  await hear(socket, 'subscribeSpotAggregateTrades', [symbol], is('aggTrade'));
  await hear(socket, 'subscribeSpotKline', [symbol, '1m'], is('kline'));
  await hear(socket, 'subscribeSpotSymbolMini24hrTicker', [symbol], is('24hrMiniTicker'));
  await hear(socket, 'subscribeSpotAllMini24hrTickers', [], is('24hrMiniTicker'));
  await hear(socket, 'subscribeSpotSymbol24hrTicker', [symbol], is('24hrTicker'));
  await hear(socket, 'subscribeSpotAll24hrTickers', [], is('24hrTicker'));
  await hear(socket, 'subscribeSpotSymbolBookTicker', [symbol], (event) => event.b > 0 && event.A > 0);
  await hear(socket, 'subscribeSpotPartialBookDepth', [symbol, 5, 100], (event) => event.bids);
  await hear(socket, 'subscribeSpotDiffBookDepth', [symbol, 100], is('depthUpdate'));
  // The account is idle, so its first event comes from the order placed next.
  socket.on('open', ({ wsKey }) => {
    if (wsKey.includes('spot')) client.submitNewOrder({ symbol, side: 'SELL', type: 'MARKET', quantity: 0.01 });
  });
  await hear(socket, 'subscribeSpotUserDataStream', [], is('executionReport'));
  socket.closeAll(true);
}

async function useApi(terms) {
  const api = new WebsocketAPIClient({ ...ACCESS, attachEventListeners: false }, SILENT);
  api.getWSClient().on('exception', () => {});
  const ask = (name, params = {}, isRight = undefined) => calls.make(`api ${name}`, async () =>
    (await api[name](params)).result, isRight);
  const askSigned = (name, params, isRight) => ask(name, { ...params, timestamp: Date.now() }, isRight);
  for (const name of ['getSpotExchangeInfo', 'getSpotOrderBook', 'getSpotRecentTrades', 'getSpotHistoricalTrades',
    'getSpotAggregateTrades', 'getSpotAveragePrice', 'getSpot24hrTicker', 'getSpotTradingDayTicker', 'getSpotTicker',
    'getSpotSymbolPriceTicker', 'getSpotSymbolOrderBookTicker']) {
    await ask(name, { symbol });
  }
  await ask('getSpotKlines', { symbol, interval: '1m' }, some);
  await ask('getSpotUIKlines', { symbol, interval: '1m' }, some);
  await askSigned('testSpotOrder', terms);
  const { orderId } = await askSigned('submitNewSpotOrder', terms, (answer) => answer.orderId);
  await askSigned('getSpotOrderStatus', { symbol, orderId }, isNew);
  const { newOrderResponse: other } = await askSigned('cancelReplaceSpotOrder',
    { ...terms, cancelReplaceMode: 'STOP_ON_FAILURE', cancelOrderId: orderId });
  await askSigned('getSpotOpenOrders', { symbol }, some);
  await askSigned('amendSpotOrderKeepPriority', { symbol, orderId: other.orderId, newQty: 0.005 },
    (answer) => answer.amendedOrder.clientOrderId !== answer.amendedOrder.origClientOrderId);
  await askSigned('cancelSpotOrder', { symbol, orderId: other.orderId }, isCanceled);
  await askSigned('submitNewSpotOrder', terms);
  for (const name of ['cancelAllSpotOpenOrders', 'getSpotAllOrders', 'getSpotMyTrades']) {
    await askSigned(name, { symbol }, some);
  }
  await askSigned('getSpotAccountCommission', { symbol });
  await askSigned('getSpotAccountInformation', {}, (answer) => some(answer.balances));
  await askSigned('getSpotOrderRateLimits', {});
  const report = new Promise((resolve) => {
    api.getWSClient().on('message', (message) => {
      if ((message.event || message).e === 'executionReport') resolve(message);
    });
  });
  await calls.make('api subscribeUserDataStream', () => api.subscribeUserDataStream('mainWSAPI'));
  await askSigned('submitNewSpotOrder', { symbol, side: 'SELL', type: 'MARKET', quantity: 0.01 });
  await calls.make('api event of an order', () => report);
}

(async () => {
  const book = await readMarkets();
  const price = Math.round(book.bids[0][0] * 0.9);
  const terms = { symbol, side: 'BUY', type: 'LIMIT', timeInForce: 'GTC', price, quantity: 0.01 };
  await trade(terms);
  await readStreams();
  await useApi(terms);
  calls.end();
})();
