'use strict';

// Follows book and orders with ccxt while two accounts trade at random, two leaders are killed and the gateway is
// restarted. Usage: follow.js FOLDER [COMMANDS], where `deploy/lockstep up --market --no-stores --dir FOLDER` runs.

const { spawn, spawnSync } = require('child_process');
const fs = require('fs');
const path = require('path');

const folder = path.resolve(process.argv[2]);
const commands = Number(process.argv[3] || 1500);
const LOCKSTEP = path.join(__dirname, '../../deploy/lockstep');
const port = /http.port=(\d+)/.exec(fs.readFileSync(`${folder}/config/gateway.properties`, 'utf8'))[1];
process.argv.splice(2, 2, `127.0.0.1:${port}`, `${folder}/keys/traders/api-alice.key`);

const ccxt = require('ccxt');
const { gateway } = require('./calls');

const BTC = 'BTC/USDT';
const PRICE = 90000;
const pick = (list) => list[Math.floor(Math.random() * list.length)];
const pause = (ms) => new Promise((resolve) => { setTimeout(resolve, ms); });

async function connect(name) {
  const [apiKey, secret] = fs.readFileSync(`${folder}/keys/traders/api-${name}.key`, 'utf8').trim().split(':');
  const exchange = new ccxt.pro.binance({ apiKey, secret, enableRateLimit: false });
  exchange.urls.api = JSON.parse(JSON.stringify(exchange.urls.api)
    .replace(/(http|ws)s:\/\/[^/"]+/g, `$1://${gateway}`));
  await exchange.loadHttpProxyAgent();
  await exchange.loadMarkets();
  return exchange;
}

const losses = { book: 0, orders: 0 };
const orders = new Map();
let book;
let updates = 0;
let lastEvent = 0;
let seen = 0;
let isOver = false;

function remember(changed) {
  changed.forEach((order) => {
    updates++;
    orders.set(order.id, `${order.status} ${order.filled}`);
    lastEvent = Math.max(lastEvent, order.lastUpdateTimestamp || order.timestamp);
  });
}

/** Repeats a call until the end. Each error counts as a lost connection. */
async function repeat(name, call) {
  while (!isOver) {
    try {
      await call();
    } catch (error) {
      if (isOver) return;
      losses[name]++;
      console.log(`${name}: ${error.constructor.name}`);
      await pause(500);
    }
  }
}

/** Sends one random command. Its outcome is not queried: the streams must report it. */
async function trade(exchange, own) {
  const side = pick(['buy', 'sell']);
  const price = PRICE + pick([0, 1, 2, 3, 4]);
  const amount = pick([0.001, 0.002, 0.003]);
  try {
    if (own.length > 50 || (own.length > 0 && Math.random() < 0.3)) {
      await exchange.cancelOrder(own.splice(Math.floor(Math.random() * own.length), 1)[0], BTC);
    } else if (Math.random() < 0.2) {
      await exchange.createOrder(BTC, 'market', side, amount);
    } else {
      own.push((await exchange.createOrder(BTC, 'limit', side, amount, price)).id);
    }
    return true;
  } catch (error) {
    // Rejected, or the outcome is unknown. Back off in case the gateway is down.
    if (!(error instanceof ccxt.InvalidOrder || error instanceof ccxt.OrderNotFound)) await pause(100);
    return false;
  }
}

/** Every process of the exchange by name, with its pid and status page. */
function processes() {
  const answer = spawnSync(LOCKSTEP, ['status', '--json', '--dir', folder], { encoding: 'utf8' });
  return new Map(JSON.parse(answer.stdout).processes.map((each) => [each.name, each]));
}

function killLeader() {
  const leader = [...processes().values()].find((each) => each.status && each.status.role === 'LEADER').name;
  spawnSync(LOCKSTEP, ['node', 'kill', leader.slice(-1), '--dir', folder]);
  console.log(`${leader}, the leader, is killed`);
  return leader.slice(-1);
}

/** The fault schedule: each fault with the fraction of commands sent before it. */
function faults() {
  let killed;
  const kill = () => { killed = killLeader(); };
  const start = () => { spawn(LOCKSTEP, ['node', 'start', killed, '--dir', folder]); };
  return [[0.2, kill], [0.35, start], [0.5, () => {
    process.kill(processes().get('gateway').pid);
    console.log('the gateway is stopped, and started again');
    const env = { ...process.env, LOCKSTEP_SKIP_BUILD: '1' };
    spawn(LOCKSTEP, ['up', '--only', 'gateway', '--dir', folder], { env });
  }], [0.7, kill], [0.85, start]];
}

/** Pages through the account's orders that changed at or after a time. */
async function readOrders(exchange, since) {
  for (let from = since; ;) {
    const page = await exchange.fetchOrders(BTC, from, 500);
    remember(page);
    if (page.length < 500) return;
    from = Math.max(...page.map((order) => order.lastUpdateTimestamp));
  }
}

const text = (levels) => JSON.stringify(levels.map(([price, amount]) => [price, amount]));

async function isSame(exchange) {
  const asked = await exchange.fetchOrderBook(BTC, 1000);
  const heard = new Map(orders);
  orders.clear();
  await readOrders(exchange, 1);
  const missed = [...orders].filter(([id, state]) => heard.get(id) !== state);
  const isBookSame = text(asked.bids) === text(book.bids) && text(asked.asks) === text(book.asks);
  console.log(`${orders.size} orders, ${missed.length} differ; the book of ${asked.bids.length} + ` +
    `${asked.asks.length} levels ${isBookSame ? 'is the same' : 'differs'}`);
  return missed.length === 0 && isBookSame && orders.size > 0 && asked.bids.length + asked.asks.length > 0;
}

// ccxt also rejects internal promises, which the caller cannot catch.
process.on('unhandledRejection', () => {});

(async () => {
  // Stop the market maker, so that the book settles for the final comparison.
  process.kill(processes().get('market').pid);
  const [reader, alice, bob] = await Promise.all(['alice', 'alice', 'bob'].map(connect));
  repeat('book', async () => { book = await reader.watchOrderBook(BTC); });
  repeat('orders', async () => {
    const next = reader.watchOrders(BTC);
    next.catch(() => {});
    if (losses.orders !== seen) {
      // After a resubscription, fetch the missed updates.
      await readOrders(reader, lastEvent);
      seen = losses.orders;
    }
    remember(await next);
  });
  const people = [[alice, []], [bob, []]];
  const due = faults();
  let done = 0;
  while (done < commands) {
    if (due.length > 0 && done >= due[0][0] * commands) due.shift()[1]();
    done += (await Promise.all(people.map(([exchange, own]) => trade(exchange, own)))).filter(Boolean).length;
  }
  await pause(2000);
  const right = await isSame(reader);
  console.log(`${done} commands applied, ${updates} orders heard, connections lost: ${JSON.stringify(losses)}`);
  isOver = true;
  process.exit(right ? 0 : 1);
})();
