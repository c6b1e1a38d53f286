import { multiply, readAmount, trim } from './decimal.js';
import { element } from './dom.js';

const TYPE_NAMES = {
  LIMIT: 'Limit',
  MARKET: 'Market',
  LIMIT_MAKER: 'Limit, maker only',
  STOP_LOSS_LIMIT: 'Stop loss, limit',
  STOP_LOSS: 'Stop loss, market',
  TAKE_PROFIT_LIMIT: 'Take profit, limit',
  TAKE_PROFIT: 'Take profit, market',
  OCO: 'Pair (OCO)',
};
export const TYPES = Object.keys(TYPE_NAMES);
const TIMES = {
  GTC: 'Until cancelled', IOC: 'Now, cancel the rest', FOK: 'Now, all or nothing', GTD: 'Until a time',
};
const PEGS = { '': 'None', PRIMARY_PEG: 'Best of my side', MARKET_PEG: 'Best of other side' };
const TRAILING_BPS = { min: 10, max: 2_000 };

/** Parses a field's value, and marks the field if that throws. */
export function readField(field, parse = readAmount) {
  try {
    return parse(field.value, field.closest('label').firstChild.textContent.trim());
  } catch (problem) {
    field.setAttribute('aria-invalid', 'true');
    field.closest('details')?.setAttribute('open', '');
    field.focus();
    throw problem;
  }
}

export const isShown = (field) => field.closest('[hidden]') === null;

/** Whether the user sees a field and has filled it in. */
export const isGiven = (field) => isShown(field) && field.value.trim() !== '';

/** Hides a field with its label. */
export function showField(field, isVisible) {
  field.closest('label').hidden = !isVisible;
}

/** A list names the parameters of its orders by a prefix: "above" and "price" make "abovePrice". */
const prefixed = (prefix, name) => (prefix ? prefix + name[0].toUpperCase() + name.slice(1) : name);

function readTrailing(text, name) {
  const bps = trim(multiply(readAmount(text, name), '100'));
  if (bps.includes('.') || Number(bps) < TRAILING_BPS.min || Number(bps) > TRAILING_BPS.max) {
    throw new RangeError(`${name}: must be 0.1 to 20 % in steps of 0.01, not ${text}`);
  }
  return bps;
}

function readTime(text, name) {
  if (text === '') {
    throw new RangeError(`${name} needs a day and a time.`);
  }
  return new Date(text).getTime();
}

/** The terms of one order, apart from its side and size. A ticket has one for each order of a list. */
export class OrderFields {
  #prefix;
  #fields = {};

  /** Fills the elements .terms and .options of root. The fields' names start with the prefix. */
  constructor(root, prefix, types) {
    this.#prefix = prefix;
    root.querySelector('.terms').replaceChildren(
      this.#select('type', 'Type', Object.fromEntries(types.map((type) => [type, TYPE_NAMES[type]]))),
      this.#amount('stopPrice', 'Stop price', { 'data-asset': 'quote' }),
      this.#amount('trailingDelta', 'Trail by', { text: '%' }, 'optional'),
      this.#amount('price', 'Price', { 'data-asset': 'quote' }));
    root.querySelector('.options').replaceChildren(
      this.#select('timeInForce', 'In force', TIMES),
      this.#label('goodTillDate', 'Until', element('input', { type: 'datetime-local' })),
      element('details', {}, element('summary', { text: 'Iceberg and peg' }), element('div', {},
        this.#amount('icebergQty', 'Show only', { 'data-asset': 'base' }, 'optional'),
        this.#select('pegPriceType', 'Peg to', PEGS),
        this.#amount('pegOffsetValue', 'Levels behind', {}, '0'))));
  }

  get type() {
    return this.#fields.type.value;
  }

  /** Shows only what the order's type takes. An order of a list cannot expire. */
  arrange(isInList) {
    const { stopPrice, trailingDelta, price, timeInForce, goodTillDate, icebergQty, pegPriceType, pegOffsetValue } =
      this.#fields;
    const hasLimit = this.type.includes('LIMIT');
    const isStop = /^(STOP|TAKE)/.test(this.type);
    const isMaker = this.type === 'LIMIT_MAKER';
    showField(stopPrice, isStop);
    showField(trailingDelta, isStop);
    stopPrice.placeholder = isGiven(trailingDelta) ? 'optional' : '';
    offer(timeInForce, { IOC: !isMaker, FOK: !isMaker, GTD: !isInList && !isGiven(trailingDelta) });
    offer(pegPriceType, {
      PRIMARY_PEG: this.type !== 'LIMIT' || timeInForce.value.startsWith('GT'), MARKET_PEG: !isMaker,
    });
    showField(timeInForce, hasLimit && !(isMaker && isInList));
    showField(goodTillDate, hasLimit && timeInForce.value === 'GTD');
    showField(price, hasLimit && pegPriceType.value === '');
    showField(icebergQty, timeInForce.value.startsWith('GT'));
    showField(pegOffsetValue, pegPriceType.value !== '');
    const more = icebergQty.closest('details');
    more.hidden = !hasLimit;
    // A term that is in force must not be out of sight.
    const terms = [isGiven(icebergQty) && 'iceberg', isGiven(pegPriceType) && 'pegged'].filter(Boolean);
    more.firstChild.textContent = terms.length > 0 ? `Iceberg and peg: ${terms.join(', ')}` : 'Iceberg and peg';
  }

  /** The order's parameters, named with a prefix. */
  read(prefix = '') {
    const { stopPrice, trailingDelta, price, timeInForce, goodTillDate, icebergQty, pegPriceType, pegOffsetValue } =
      this.#fields;
    const hasTime = isShown(timeInForce) && (this.type !== 'LIMIT_MAKER' || timeInForce.value === 'GTD');
    const terms = {
      type: this.type,
      stopPrice: (isGiven(trailingDelta) ? isGiven(stopPrice) : isShown(stopPrice)) && readField(stopPrice),
      trailingDelta: isGiven(trailingDelta) && readField(trailingDelta, readTrailing),
      price: isShown(price) && readField(price),
      timeInForce: hasTime && timeInForce.value,
      goodTillDate: isShown(goodTillDate) && readField(goodTillDate, readTime),
      icebergQty: isGiven(icebergQty) && readField(icebergQty),
      pegPriceType: isGiven(pegPriceType) && pegPriceType.value,
      pegOffsetType: isGiven(pegOffsetValue) && 'PRICE_LEVEL',
      pegOffsetValue: isGiven(pegOffsetValue) && readField(pegOffsetValue),
    };
    return Object.fromEntries(Object.entries(terms).filter(([, value]) => value !== false)
      .map(([name, value]) => [prefixed(prefix, name), value]));
  }

  #label(name, text, field, ...unit) {
    field.name = prefixed(this.#prefix, name);
    this.#fields[name] = field;
    return element('label', {}, `${text} `, ...unit, field);
  }

  #select(name, text, choices) {
    return this.#label(name, text, element('select', {},
      ...Object.entries(choices).map(([value, choice]) => element('option', { value, text: choice }))));
  }

  #amount(name, text, unit, placeholder = '') {
    return this.#label(name, text, element('input', { inputMode: 'decimal', placeholder }),
      element('span', { className: 'unit', ...unit }));
  }
}

/** Disables the options that are not allowed. If one of them was selected, the first is. */
function offer(select, allowed) {
  for (const option of select.options) {
    option.disabled = allowed[option.value] === false;
  }
  if (select.selectedOptions[0].disabled) {
    select.selectedIndex = 0;
  }
}
