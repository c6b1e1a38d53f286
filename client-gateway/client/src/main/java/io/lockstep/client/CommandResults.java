package io.lockstep.client;

import io.lockstep.sbe.client.CancelConnectionOrdersDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ConfirmHoldsDecoder;
import io.lockstep.sbe.client.HoldWithdrawalDecoder;
import io.lockstep.sbe.client.MassCancelDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.client.ResumeTradingDecoder;
import io.lockstep.sbe.client.SetInstrumentStatusDecoder;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.client.UpdateInstrumentDecoder;
import io.lockstep.sbe.common.RejectCode;

/**
 * Names the meanings of {@code affectedOrders} and {@code orderStatus} in a CommandResult. Each method returns 0 or
 * null for a result in which the field means something else. Allocates nothing.
 */
public final class CommandResults
{
    private CommandResults()
    {
    }

    /** Returns the number of orders that a mass cancel, or a change of an account or an instrument, has cancelled. */
    public static int cancelledOrderCount(final CommandResultDecoder result)
    {
        return switch (result.refTemplateId())
        {
            case MassCancelDecoder.TEMPLATE_ID, CancelConnectionOrdersDecoder.TEMPLATE_ID,
                UpdateAccountDecoder.TEMPLATE_ID, SetInstrumentStatusDecoder.TEMPLATE_ID,
                UpdateInstrumentDecoder.TEMPLATE_ID -> result.affectedOrders();
            default -> 0;
        };
    }

    /** Returns the number of instruments that ResumeTrading has resumed. */
    public static int resumedInstrumentCount(final CommandResultDecoder result)
    {
        return ResumeTradingDecoder.TEMPLATE_ID == result.refTemplateId() ? result.affectedOrders() : 0;
    }

    /** Returns the number of holds that ConfirmHolds has confirmed. */
    public static int confirmedHoldCount(final CommandResultDecoder result)
    {
        return ConfirmHoldsDecoder.TEMPLATE_ID == result.refTemplateId() ? result.affectedOrders() : 0;
    }

    /** Returns the limit on rates, open orders, amendments or quote levels that has rejected the command. */
    public static int exceededLimit(final CommandResultDecoder result)
    {
        return isOfLimit(result.code()) ? result.affectedOrders() : 0;
    }

    /** Returns the number, from 1, of the level for which ReplaceQuotes was rejected. */
    public static int rejectedQuoteLevel(final CommandResultDecoder result)
    {
        return ReplaceQuotesDecoder.TEMPLATE_ID == result.refTemplateId() && !isOfLimit(result.code()) ?
            result.affectedOrders() : 0;
    }

    private static boolean isOfLimit(final RejectCode code)
    {
        return switch (code)
        {
            case TOO_MANY_ORDERS_IN_10_SECONDS, TOO_MANY_ORDERS_IN_A_DAY, TOO_MANY_ALGO_ORDERS, TOO_MANY_ICEBERG_ORDERS,
                TOO_MANY_ORDER_LISTS, TOO_MANY_ORDERS_ON_EXCHANGE, TOO_MANY_ALGO_ORDERS_ON_EXCHANGE,
                TOO_MANY_ICEBERG_ORDERS_ON_EXCHANGE, TOO_MANY_ORDER_LISTS_ON_EXCHANGE, TOO_MANY_AMENDMENTS,
                TOO_MANY_QUOTE_LEVELS -> true;
            default -> false;
        };
    }

    /** Returns the present state of the withdrawal that HoldWithdrawal has named, also for a retry. */
    public static WithdrawalState withdrawalState(final CommandResultDecoder result)
    {
        if (HoldWithdrawalDecoder.TEMPLATE_ID != result.refTemplateId())
        {
            return null;
        }
        return switch (result.orderStatus())
        {
            case NEW -> WithdrawalState.HELD;
            case FILLED -> WithdrawalState.SETTLED;
            case CANCELED -> WithdrawalState.RELEASED;
            default -> null;
        };
    }
}
