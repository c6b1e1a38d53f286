'use strict';

const ccxt = require('ccxt');
const { Calls, gateway, key, secret, some } = require('./calls');

const BTC = 'BTC/USDT';
const ETH = 'ETH/USDT';

const calls = new Calls('ccxt');
const exchange = new ccxt.pro.binance({ apiKey: key, secret });
const call = (name, args, isRight) => calls.make(name, () => exchange[name](...args), isRight);
const isOpen = (order) => order.status === 'open';
const isClosed = (order) => order.status === 'closed';
const isCanceled = (order) => order.status === 'canceled';

async function readMarkets() {
  await call('loadMarkets', [], (markets) => markets[BTC].active && markets[BTC].precision.price === 0.01);
  await call('fetchTime', [], (time) => Math.abs(time - Date.now()) < 5000);
  await call('fetchStatus', [], (status) => status.status === 'ok');
  await call('fetchCurrencies', []);
  await call('fetchTickers', [], (tickers) => Object.keys(tickers).length >= 4);
  await call('fetchTickers', [[BTC, ETH]], (tickers) => Object.keys(tickers).length === 2);
  await call('fetchBidsAsks', [], (tickers) => tickers[BTC].bid > 0);
  await call('fetchLastPrices', [], (prices) => prices[BTC].price > 0);
  await call('fetchOrderBook', [BTC], (book) => some(book.bids) && some(book.asks) && book.nonce > 0);
  await call('fetchTrades', [BTC], some);
  await call('fetchOHLCV', [BTC, '1m'], some);
  await call('fetchTradingFee', [BTC], (fee) => fee.maker === 0.001);
  await call('fetchTradingFees', [], (fees) => fees[BTC].maker === 0.001);
  return call('fetchTicker', [BTC], (ticker) => ticker.last > 0 && ticker.bid < ticker.ask);
}

async function trade(last) {
  const low = Math.round(last * 0.9);
  const order = await call('createOrder', [BTC, 'limit', 'buy', 0.01, low], isOpen);
  await call('createOrder', [BTC, 'market', 'buy', 0.01], isClosed);
  await call('createMarketBuyOrderWithCost', [BTC, 100], isClosed);
  const stop = { stopPrice: Math.round(last * 0.85) };
  await call('createOrder', [BTC, 'limit', 'sell', 0.01, Math.round(last * 0.8), stop], (o) => o.id);
  await call('createOrder', [BTC, 'limit', 'buy', 0.01, low, { postOnly: true }], (o) => o.id);
  await call('fetchOrder', [order.id, BTC], (o) => isOpen(o) && o.price === low);
  await call('fetchOpenOrders', [BTC], (orders) => orders.length >= 3);
  await call('createOrder', [BTC, 'market', 'sell', 0.01, undefined,
    { trailingPercent: 5, stopLossOrTakeProfit: 'stopLoss' }], (o) => o.id);
  const edited = await call('editOrder', [order.id, BTC, 'limit', 'buy', 0.02, low - 10], (o) => o.amount === 0.02);
  await call('cancelOrder', [edited.id, BTC], isCanceled);
  await call('cancelAllOrders', [BTC], some);
  const oco = {
    symbol: 'BTCUSDT', side: 'SELL', quantity: 0.01, aboveType: 'LIMIT_MAKER', abovePrice: Math.round(last * 1.1),
    belowType: 'STOP_LOSS', belowStopPrice: low,
  };
  const list = await call('privatePostOrderListOco', [oco], (l) => l.orderReports.length === 2);
  await call('privateDeleteOrderList', [{ symbol: 'BTCUSDT', orderListId: list.orderListId }],
    (l) => l.listOrderStatus === 'ALL_DONE');
  for (const name of ['fetchOrders', 'fetchClosedOrders', 'fetchCanceledOrders', 'fetchMyTrades']) {
    await call(name, [BTC], some);
  }
  await call('fetchBalance', [], (balance) => balance.BTC.total > 0 && balance.USDT.free > 0);
  for (const name of ['fetchDeposits', 'fetchWithdrawals', 'fetchTransfers', 'fetchMyDustTrades']) {
    await call(name, [], Array.isArray);
  }
  for (const type of ['funding', 'margin', 'isolated']) {
    await call('fetchBalance', [{ type }]);
  }
}

async function watchMarkets() {
  for (let i = 0; i < 5; i++) {
    await call('watchOrderBook', [BTC], (book) => book.bids[0][0] < book.asks[0][0]);
  }
  await call('watchOrderBookForSymbols', [[BTC, ETH]], (book) => some(book.bids));
  await call('watchTrades', [BTC], some);
  await call('watchTradesForSymbols', [[BTC, ETH]], some);
  await call('watchTicker', [BTC], (ticker) => ticker.last > 0);
  await call('watchTickers', [[BTC, ETH]], (tickers) => some(Object.keys(tickers)));
  await call('watchTickers', [], (tickers) => some(Object.keys(tickers)));
  await call('watchBidsAsks', [[BTC]], (tickers) => tickers[BTC].bid > 0);
  await call('watchOHLCV', [BTC, '1m'], some);
  await call('watchOHLCVForSymbols', [[[BTC, '1m'], [ETH, '5m']]]);
  for (const name of ['unWatchTrades', 'unWatchOrderBook', 'unWatchTicker']) {
    await call(name, [BTC]);
  }
  await call('unWatchOHLCV', [BTC, '1m']);
}

async function tradeOverWebSocket(last) {
  const low = Math.round(last * 0.9);
  await call('fetchOHLCVWs', [BTC, '1m'], some);
  // For a spot account, ccxt exposes these balances only in the raw response.
  await call('fetchBalanceWs', [], (balance) => some(balance.info.balances));
  const watched = Promise.all([
    call('watchOrders', [BTC], some),
    call('watchMyTrades', [BTC], (trades) => trades[0].fee.cost > 0),
    call('watchBalance', [], (balance) => balance.USDT.total > 0),
  ]);
  // A barrier: this response follows the subscription on the same connection.
  await call('fetchTradesWs', [BTC], some);
  const placed = await call('createOrderWs', [BTC, 'limit', 'buy', 0.01, low], isOpen);
  await call('createOrderWs', [BTC, 'market', 'sell', 0.01], isClosed);
  await watched;
  await call('fetchOrderWs', [placed.id, BTC], isOpen);
  await call('fetchOpenOrdersWs', [BTC], some);
  const moved = await call('editOrderWs', [placed.id, BTC, 'limit', 'buy', 0.02, low - 10], (o) => o.id);
  await call('cancelOrderWs', [moved.id, BTC], isCanceled);
  await call('createOrderWs', [BTC, 'limit', 'buy', 0.01, low], isOpen);
  for (const name of ['cancelAllOrdersWs', 'fetchOrdersWs', 'fetchClosedOrdersWs', 'fetchMyTradesWs']) {
    await call(name, [BTC], some);
  }
}

(async () => {
  exchange.urls.api = JSON.parse(JSON.stringify(exchange.urls.api)
    .replace(/(http|ws)s:\/\/[^/"]+/g, `$1://${gateway}`));
  await exchange.loadHttpProxyAgent();
  const { last } = await readMarkets();
  await trade(last);
  await watchMarkets();
  await tradeOverWebSocket(last);
  await exchange.close();
  calls.end();
})();
