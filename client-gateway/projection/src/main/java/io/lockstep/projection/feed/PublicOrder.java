package io.lockstep.projection.feed;

import io.lockstep.sbe.common.Side;

/**
 * How the feed shows an order. The link to the account is private: only the owner may learn it.
 *
 * @param publicOrderId valid in the current session, until the order joins a queue again.
 */
public record PublicOrder(
    long publicOrderId, long accountId, int instrumentId, Side side, long price, long shownQuantity)
{
}
