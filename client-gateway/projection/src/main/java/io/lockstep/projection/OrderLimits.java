package io.lockstep.projection;

import io.lockstep.sbe.FillLimit;

/**
 * Limits on the open orders of each account, in one instrument or over all. A limit of 0 is unlimited.
 *
 * @param maxOrders over all instruments only; see {@link Instrument#maxOpenOrders()}.
 * @param maxAlgoOrders stop-loss and take-profit orders.
 * @param maxAmendments of one order; for one instrument only.
 * @param maxFills of one order, as it was set; see {@link ReferenceData#maxFills} for the limit that applies.
 */
public record OrderLimits(
    int maxOrders, int maxAlgoOrders, int maxIcebergOrders, int maxOrderLists, int maxAmendments, int maxFills)
{
    public static final OrderLimits NONE = new OrderLimits(0, 0, 0, 0, 0);

    /** Without a limit of its own on fills. */
    public OrderLimits(
        final int maxOrders,
        final int maxAlgoOrders,
        final int maxIcebergOrders,
        final int maxOrderLists,
        final int maxAmendments)
    {
        this(maxOrders, maxAlgoOrders, maxIcebergOrders, maxOrderLists, maxAmendments, FillLimit.EXCHANGE_WIDE);
    }

    OrderLimits withMaxFills(final int limit)
    {
        return new OrderLimits(maxOrders, maxAlgoOrders, maxIcebergOrders, maxOrderLists, maxAmendments, limit);
    }
}
