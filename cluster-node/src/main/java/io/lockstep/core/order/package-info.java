/**
 * Finds every order that a command may still name, open or ended.
 * <p>
 * {@link io.lockstep.core.order.OrderRegistry} finds the open ones.
 * {@link io.lockstep.core.order.OpenOrderIndex} has those of an account by client id, once somebody asks.
 * {@link io.lockstep.core.order.EndedOrders} remembers the others, so that a repeated command gets its first answer
 * again. Nearly every new order asks whether its client id was used before, so that check must be fast.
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
 * <li>Ring: an order that ends replaces the oldest one, so the ring always has the latest.</li>
 * <li>Chains: each order links to the previous order whose client id falls into the same chain. Orders are never
 * unlinked. A chain ends at a link to a younger order, because the ring has used that place again.</li>
 * <li>Filter: it says "maybe" to every id in the ring and to few others. {@link io.lockstep.core.order.RecentIds} has
 * the filter and the chains.</li>
 * </ul>
 * A second set of chains finds an order by its order id. Each account also keeps its last few orders in a short list,
 * for when they leave the ring.
 */
package io.lockstep.core.order;
