import { scaleOf, toUnits, trim } from './decimal.js';

const byPriceUp = (a, b) => (a[0] < b[0] ? -1 : a[0] > b[0] ? 1 : 0);
const byPriceDown = (a, b) => byPriceUp(b, a);

/**
 * One market's order book, built from a snapshot and later updates. Prices and quantities are integers in minor units.
 * Updates that arrive before the snapshot are buffered. The scales grow with the levels, because a market's tick and
 * lot may change at any time.
 */
export class Book {
  #priceScale;
  #quantityScale;
  #sides = { bids: new Map(), asks: new Map() };
  #sorted = { bids: null, asks: null };
  #waiting = [];
  #lastUpdateId = null;

  constructor(priceScale, quantityScale) {
    this.#priceScale = priceScale;
    this.#quantityScale = quantityScale;
  }

  get priceScale() {
    return this.#priceScale;
  }

  get quantityScale() {
    return this.#quantityScale;
  }

  get isReady() {
    return this.#lastUpdateId !== null;
  }

  /** [price, quantity] of each level, the best first. */
  get bids() {
    return this.#sorted.bids ??= [...this.#sides.bids].sort(byPriceDown);
  }

  get asks() {
    return this.#sorted.asks ??= [...this.#sides.asks].sort(byPriceUp);
  }

  /** Waits for a new snapshot. The current levels stay until it arrives. */
  restart() {
    this.#lastUpdateId = null;
    this.#waiting = [];
  }

  /** Returns false if the snapshot is older than the buffered updates, so that a newer one is needed. */
  onSnapshot(snapshot) {
    const next = this.#waiting.find((update) => update.u > snapshot.lastUpdateId);
    if (next && next.U > snapshot.lastUpdateId + 1) {
      return false;
    }
    for (const side of ['bids', 'asks']) {
      this.#sides[side].clear();
      this.#change(side, snapshot[side]);
    }
    this.#lastUpdateId = snapshot.lastUpdateId;
    const waiting = this.#waiting;
    this.#waiting = [];
    return waiting.every((update) => this.onUpdate(update));
  }

  /** Returns false if an update is missing, so that a new snapshot is needed. */
  onUpdate(update) {
    if (!this.isReady) {
      this.#waiting.push(update);
      return true;
    }
    if (update.u <= this.#lastUpdateId) {
      return true;
    }
    if (update.U > this.#lastUpdateId + 1) {
      this.restart();
      this.#waiting.push(update);
      return false;
    }
    this.#change('bids', update.b);
    this.#change('asks', update.a);
    this.#lastUpdateId = update.u;
    return true;
  }

  #change(side, levels) {
    for (const [price, quantity] of levels) {
      this.#widen(scaleOf(trim(price)), scaleOf(trim(quantity)));
      const units = toUnits(quantity, this.#quantityScale);
      if (units === 0n) {
        this.#sides[side].delete(toUnits(price, this.#priceScale));
      } else {
        this.#sides[side].set(toUnits(price, this.#priceScale), units);
      }
    }
    this.#sorted[side] = null;
  }

  #widen(priceScale, quantityScale) {
    if (priceScale <= this.#priceScale && quantityScale <= this.#quantityScale) {
      return;
    }
    const factor = (wanted, scale) => 10n ** BigInt(Math.max(0, wanted - scale));
    const [perPrice, perQuantity] = [factor(priceScale, this.#priceScale), factor(quantityScale, this.#quantityScale)];
    for (const [side, levels] of Object.entries(this.#sides)) {
      this.#sides[side] = new Map([...levels].map(([price, quantity]) => [price * perPrice, quantity * perQuantity]));
      this.#sorted[side] = null;
    }
    this.#priceScale = Math.max(priceScale, this.#priceScale);
    this.#quantityScale = Math.max(quantityScale, this.#quantityScale);
  }
}

/**
 * Groups levels into price steps, with the cumulative quantity from the best level: [price, quantity, sum]. Bids are
 * rounded down and asks up, so that no level looks better than it is.
 */
export function steps(levels, step, isAsk, limit) {
  const rows = [];
  let sum = 0n;
  for (const [price, quantity] of levels) {
    const rounded = (isAsk ? (price + step - 1n) / step : price / step) * step;
    sum += quantity;
    const last = rows.at(-1);
    if (last && last[0] === rounded) {
      last[1] += quantity;
      last[2] = sum;
    } else if (rows.length === limit) {
      break;
    } else {
      rows.push([rounded, quantity, sum]);
    }
  }
  return rows;
}
