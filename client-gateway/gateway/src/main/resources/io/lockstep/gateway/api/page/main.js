import { Account } from './account.js';
import { BalancesPanel, OrdersPanel } from './account-panels.js';
import { Api } from './api.js';
import { BookPanel } from './book-panel.js';
import { CandleChart, INTERVALS } from './candle-chart.js';
import { Channel } from './channel.js';
import { group } from './decimal.js';
import { DepthChart } from './depth-chart.js';
import { byId, element, setText } from './dom.js';
import { Feed } from './feed.js';
import { KeyPanel } from './key-panel.js';
import { readMarkets } from './markets.js';
import { TapePanel } from './tape-panel.js';
import { TicketPanel } from './ticket-panel.js';

const STATES = { connecting: 'Connecting', open: 'Live', waiting: 'Not connected, trying again', closed: 'Closed' };
const RETRY_MS = 2_000;
/** The refresh interval: markets may be created, halted and opened while the page is open. */
const MARKETS_MS = 60_000;

const base = new URL('.', location.href);
const socketUrl = (path) => new URL(path, base).href.replace(/^http/, 'ws');
const api = new Api(base);
const marketSelect = byId('market');
const intervalSelect = byId('interval');

const ticket = new TicketPanel(byId('ticket'));
const book = new BookPanel(byId('book'), (price) => ticket.setPrice(price));
const depth = new DepthChart(byId('depth'));
const tape = new TapePanel(byId('tape'));
const candles = new CandleChart(byId('candles'), (timeMs) => feed.loadOlderCandles(timeMs));
const orders = new OrdersPanel(byId('orders'));
const balances = new BalancesPanel(byId('balances'));

const channel = new Channel(socketUrl('stream'), 'LIST_SUBSCRIPTIONS', {
  onState: (state) => {
    setText(byId('connection'), STATES[state]);
    document.body.dataset.connection = state;
  },
  onOpen: () => feed.resume(),
  onEvent: (event) => feed.onEvent(event),
});
const feed = new Feed(api, channel, {
  onBook: (changed) => {
    book.update(changed);
    depth.update(changed);
  },
  onTrades: (trades) => tape.add(trades),
  onCandles: (changed, isFresh) => (isFresh ? candles.reset(changed) : candles.add(changed[0])),
  // Before the first trade all prices are 0.
  onDay: (day) => showDay(/[1-9]/.test(day.last) ? day : null),
  onProblem: (text) => setText(byId('problem'), text ?? ''),
});

let markets = [];
let market = null;
let account = null;

function showDay(day) {
  for (const node of document.querySelectorAll('[data-day]')) {
    setText(node, day ? group(day[node.dataset.day]) : '–');
  }
  const isDown = day?.change.startsWith('-');
  byId('change').className = !day ? '' : isDown ? 'sell' : 'buy';
  document.title = day ? `${group(day.last)} ${market.symbol}` : 'Lockstep';
}

function showStatus() {
  setText(byId('status'), market.status === 'TRADING' ? '' : market.status);
}

function showMarket() {
  const symbol = decodeURIComponent(location.hash.slice(1));
  market = markets.find((candidate) => candidate.symbol === symbol) ?? markets[0];
  marketSelect.value = market.symbol;
  setText(document.querySelector('[data-base]'), market.base);
  showStatus();
  showDay(null);
  tape.clear();
  for (const panel of [ticket, book, depth, orders]) {
    panel.show(market);
  }
  candles.show(market, intervalSelect.value);
  feed.show(market, intervalSelect.value);
}

async function useSigner(signer) {
  account?.close();
  account = null;
  useAccount();
  if (!signer) {
    return;
  }
  const opened = new Account(api, socketUrl('ws-api/v3'), signer, {
    onOrders: (open, ended) => orders.update(open, ended),
    onBalances: (changed) => {
      balances.update(changed);
      ticket.showFree();
    },
    onState: (state) => orders.tell(state === 'waiting' ? 'Not connected: your orders may have changed.' : ''),
    onProblem: (text) => orders.tell(text),
  });
  account = opened;
  useAccount();
  try {
    await opened.open();
  } catch (problem) {
    account = null;
    useAccount();
    throw problem;
  }
}

function useAccount() {
  for (const panel of [ticket, orders, balances]) {
    panel.useAccount(account);
  }
}

async function loadMarkets() {
  markets = readMarkets(await api.get('exchangeInfo'));
  if (marketSelect.options.length !== markets.length) {
    marketSelect.replaceChildren(...markets.map(({ symbol, base: asset, quote }) => (
      element('option', { value: symbol, text: `${asset} / ${quote}`, selected: symbol === market?.symbol }))));
  }
}

/** Retries until there is a market to show. */
async function start() {
  try {
    await loadMarkets();
    setText(byId('problem'), markets.length > 0 ? '' : 'This exchange has no market yet. An ADMIN key makes one.');
  } catch (problem) {
    setText(byId('problem'), problem.message);
  }
  if (markets.length === 0) {
    setTimeout(start, RETRY_MS);
    return;
  }
  document.querySelector('main').hidden = false;
  showMarket();
  channel.open();
  setInterval(refreshMarkets, MARKETS_MS);
}

async function refreshMarkets() {
  try {
    await loadMarkets();
    market.status = markets.find(({ symbol }) => symbol === market.symbol).status;
    showStatus();
  } catch {
    // The state of the connection tells already that something is wrong.
  }
}

intervalSelect.replaceChildren(...Object.keys(INTERVALS).map((interval) => (
  element('option', { value: interval, text: interval, selected: interval === '1m' }))));
intervalSelect.addEventListener('change', () => {
  candles.show(market, intervalSelect.value);
  feed.showInterval(intervalSelect.value);
});
marketSelect.addEventListener('change', () => (location.hash = encodeURIComponent(marketSelect.value)));
addEventListener('hashchange', showMarket);
addEventListener('online', () => {
  channel.hurry();
  account?.hurry();
});
new KeyPanel(byId('keys'), useSigner);
start();
