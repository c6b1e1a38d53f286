/**
 * Finds every order that a command may still refer to, open or closed.
 * <p>
 * {@link io.lockstep.core.order.OrderRegistry} is the entry point. {@link io.lockstep.core.order.OpenOrderIndex} lazily
 * indexes an account's open orders by client order id. {@link io.lockstep.core.order.ClosedOrders} retains closed
 * orders, so that a resent command is deduplicated. Nearly every new order checks whether its client order id was used
 * before, so that check must be fast.
 * <pre>
 * client id ──► filter ──► "no": the id is new (the usual case)
 *                  └──► "maybe": look in its chain ──────┐
 *            oldest                                      ▼ latest
 *           ┌─────┬─────┬─────┬─────┬─────┬─────┬─────┬─────┐
 * ring      │  a  │  b  │  c  │  d  │  e  │  f  │  g  │  h  │
 *           └─────┴──▲──┴─────┴─────┴──▲──┴─────┴─────┴──┬──┘
 *                    └─────────────────┴─────────────────┘ a chain: h, e, b
 * </pre>
 * <ul>
 * <li>Ring: an order that closes overwrites the oldest one.</li>
 * <li>Chains: each order links to the previous order in the same hash bucket of client order ids. Orders are never
 * unlinked. A chain ends at a link to a younger order, because the ring has overwritten that position.</li>
 * <li>Filter: a Bloom filter answers "maybe" for every id in the ring and for few others.
 * {@link io.lockstep.core.order.ClosedOrderIdFilter} has the filter and the heads of the chains.</li>
 * </ul>
 * A second set of chains finds an order by its order id. Each account also keeps its last few orders in a short list
 * after they leave the ring. When an order that has traded is evicted, {@link io.lockstep.core.order.TradedIdLog} keeps
 * a hash of its id for three more minutes.
 */
package io.lockstep.core.order;
