package io.lockstep.gateway.model.order;

import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;

/** Maps an order's close reason to Binance's expiry reason and reject reason. Stateless. */
public final class ExpiryReasonMapper
{
    /** The reject reason of an order that was not rejected, or for a cause that Binance does not name. */
    public static final String NO_REJECT = "NONE";

    private static final String REJECTED = "REJECTED";
    private static final String NO_LIQUIDITY = "INSUFFICIENT_LIQUIDITY";

    private ExpiryReasonMapper()
    {
    }

    /**
     * Whether the order is reported as EXPIRED. Self-trade prevention has a status of its own. Binance also reports an
     * order that the operator cancelled as expired.
     */
    public static boolean isExpired(final OrderInfo order, final boolean expiresOnStatusChange)
    {
        final CloseReason reason = order.closeReason();

        return OrderStatus.EXPIRED == order.status() ? CloseReason.SELF_TRADE != reason :
            expiresOnStatusChange &&
            (CloseReason.ACCOUNT_STATUS == reason || CloseReason.INSTRUMENT_STATUS == reason);
    }

    /** Only for an order that {@link #isExpired}. */
    public static String expiryReason(final OrderInfo order)
    {
        final boolean hasWorked = OrderInfo.NONE != order.workingTimeNs();

        return switch (order.closeReason())
        {
            case IOC_REMAINDER -> "UNFILLED_IOC_QUANTITY_EXPIRED";
            case FILL_LIMIT -> "FILL_LIMIT_EXCEEDED";
            case FOK_NOT_FILLABLE -> "UNFILLED_FOK_ORDER_EXPIRED";
            case NO_LIQUIDITY -> hasWorked ? NO_LIQUIDITY : REJECTED;
            case BUDGET_SPENT -> OrderInfo.NONE == order.quantity() ? NO_LIQUIDITY : REJECTED;
            case PRICE_BAND -> hasWorked && OrderInfo.NONE == order.price() ?
                "EXECUTION_RULE_PRICE_RANGE_EXCEEDED" : REJECTED;
            case ORDER_LIST -> order.extras().isClosedWhilePending() ? "OTO_PHASE_ONE_EXPIRED" : "OCO_TRIGGER";
            case GTD_EXPIRED, ACCOUNT_STATUS, INSTRUMENT_STATUS -> "EXCHANGE_CANCELED";
            default -> REJECTED;
        };
    }

    /** Why the exchange could not place a pending or triggered order. Only for an order that {@link #isExpired}. */
    public static String rejectReason(final OrderInfo order)
    {
        if (!REJECTED.equals(expiryReason(order)))
        {
            return NO_REJECT;
        }

        final CloseReason reason = order.closeReason();

        return CloseReason.INSUFFICIENT_BALANCE == reason || CloseReason.BUDGET_SPENT == reason ?
            "INSUFFICIENT_BALANCES" : CloseReason.WOULD_TAKE_LIQUIDITY == reason ? "WOULD_MATCH_IMMEDIATELY" :
            NO_REJECT;
    }
}
