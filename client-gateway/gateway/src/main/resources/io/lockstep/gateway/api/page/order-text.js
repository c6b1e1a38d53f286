/** An order's terms in words, from the fields of GET order. */

import { group, multiply, trim } from './decimal.js';
import { moment } from './dom.js';

export const isSet = (amount) => /[1-9]/.test(amount ?? '');

export function priceText({ price, pegPriceType, peggedPrice }) {
  return isSet(price) ? group(price) : isSet(peggedPrice) ? group(peggedPrice) : pegPriceType ? 'pegged' : 'market';
}

/** The type, and the terms that have no column. */
export function typeText(order) {
  const { timeInForce, trailingDelta, icebergQty, origQuoteOrderQty, goodTillDate, pegPriceType, orderListId } = order;
  const lifetime = goodTillDate ? `until ${moment(goodTillDate)}` : timeInForce;
  return [
    order.type.replaceAll('_', ' '),
    timeInForce !== 'GTC' && order.type.includes('LIMIT') && lifetime,
    isSet(origQuoteOrderQty) && `for ${group(trim(origQuoteOrderQty))}`,
    trailingDelta && `trails ${trim(multiply(String(trailingDelta), '0.01'))} %`,
    isSet(icebergQty) && `shows ${group(trim(icebergQty))}`,
    pegPriceType && pegPriceType.replace('_', ' ').toLowerCase(),
    orderListId > 0 && `list ${orderListId}`,
    order.status === 'PENDING_NEW' && 'pending',
  ].filter(Boolean).join(', ');
}
