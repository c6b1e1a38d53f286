package io.lockstep.projection;

/**
 * Limits on the open orders of each account, in one instrument or over all. A limit of 0 is unlimited.
 *
 * @param maxOrders over all instruments only; see {@link Instrument#maxOpenOrders()}.
 * @param maxAlgoOrders stop-loss and take-profit orders.
 * @param maxAmendments of one order; for one instrument only.
 */
public record OrderLimits(int maxOrders, int maxAlgoOrders, int maxIcebergOrders, int maxOrderLists, int maxAmendments)
{
    public static final OrderLimits NONE = new OrderLimits(0, 0, 0, 0, 0);
}
