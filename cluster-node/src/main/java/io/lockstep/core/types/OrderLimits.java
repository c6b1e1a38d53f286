package io.lockstep.core.types;

/**
 * Limits on the open orders of each account, in one instrument or over all. A limit of 0 is unlimited.
 *
 * @param maxOrders over all instruments only, because an instrument's definition has its own limit.
 * @param maxAlgoOrders stop-loss and take-profit orders, triggered or not.
 * @param maxAmendments of one order; for one instrument only.
 */
public record OrderLimits(int maxOrders, int maxAlgoOrders, int maxIcebergOrders, int maxOrderLists, int maxAmendments)
{
    public static final OrderLimits NONE = new OrderLimits(0, 0, 0, 0, 0);

    public boolean isValid(final boolean isExchangeWide)
    {
        return (maxOrders | maxAlgoOrders | maxIcebergOrders | maxOrderLists | maxAmendments) >= 0 &&
            0 == (isExchangeWide ? maxAmendments : maxOrders);
    }
}
