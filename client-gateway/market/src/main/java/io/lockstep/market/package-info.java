/**
 * The live market: creates a few well-known markets on an exchange and keeps their books and trades moving, so that
 * users can test their programs.
 * <p>
 * {@link io.lockstep.market.LiveMarket} is the process. {@code OrderFlowGenerator} generates the orders
 * deterministically from a seed; the other classes send them. {@link io.lockstep.market.FileReplay} trades a user's
 * files instead.
 */
package io.lockstep.market;
