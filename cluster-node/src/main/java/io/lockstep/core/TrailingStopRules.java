package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.Side;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Validates trailing stops by the rules of other stop orders. If an order has no stop price, validation assumes one:
 * the price that is the order's trailing distance away from the market price.
 */
final class TrailingStopRules
{
    private final OrderRules rules;

    TrailingStopRules(final OrderRules rules)
    {
        this.rules = rules;
    }

    /** Validates an order that is placed now. Afterwards the draft has the assumed stop price. */
    RejectCode check(final PlaceOrder command, final int trailingBps, final OrderDraft draft)
    {
        final long fromPrice = draft.instrument.anchorPrice();
        if (!isTrailing(command, trailingBps))
        {
            return RejectCode.INVALID_COMBINATION;
        }
        if (NULL_VALUE == command.stopPrice && NULL_VALUE == fromPrice)
        {
            return RejectCode.NO_LIQUIDITY;
        }
        trail(draft, trailingBps, command.stopPrice, fromPrice);
        final long stopPrice = assumeStopPrice(command, trailingBps, draft.instrument, fromPrice);
        final RejectCode broken = rules.check(command, draft, null);
        command.stopPrice = stopPrice;
        return broken;
    }

    /** Validates a pending order, assuming a market price of {@code fromPrice} at its activation. */
    RejectCode checkLater(
        final PlaceOrder command, final int trailingBps, final OrderDraft draft, final long fromPrice)
    {
        if (!isTrailing(command, trailingBps))
        {
            return RejectCode.INVALID_COMBINATION;
        }
        trail(draft, trailingBps, command.stopPrice, fromPrice);
        final long stopPrice = assumeStopPrice(command, trailingBps, draft.instrument, fromPrice);
        final RejectCode broken = rules.checkLater(command, draft);
        command.stopPrice = stopPrice;
        return broken;
    }

    private static void trail(final OrderDraft draft, final int trailingBps, final long stopPrice, final long fromPrice)
    {
        draft.trailingBps = trailingBps;
        draft.trailingFromPrice = NULL_VALUE == stopPrice ? fromPrice : stopPrice;
    }

    /** Returns the first tick that is the whole trailing distance above a price; negative on overflow. */
    static long ticksAbove(final long fromPrice, final int trailingBps, final Instrument instrument)
    {
        return Long.divideUnsigned(fromPrice + distance(fromPrice, trailingBps) - 1, instrument.tickSize()) + 1;
    }

    private static long distance(final long fromPrice, final int trailingBps)
    {
        return Quantities.shareRoundedUp(fromPrice, (long)trailingBps * (Quantities.PPM / 10_000));
    }

    private static boolean isTrailing(final PlaceOrder command, final int trailingBps)
    {
        return command.orderType.isConditional() && trailingBps >= ExchangeLimits.MIN_TRAILING_BPS &&
            trailingBps <= ExchangeLimits.MAX_TRAILING_BPS;
    }

    /** Sets an assumed stop price on a command that has none. Returns the original value, for the caller to restore. */
    private static long assumeStopPrice(
        final PlaceOrder command, final int trailingBps, final Instrument instrument, final long fromPrice)
    {
        final long stopPrice = command.stopPrice;
        if (NULL_VALUE == stopPrice)
        {
            command.stopPrice = instrument.price(
                assumedStopTicks(command.orderType, command.side, trailingBps, instrument, fromPrice));
        }
        return stopPrice;
    }

    private static long assumedStopTicks(
        final OrderType type,
        final Side side,
        final int trailingBps,
        final Instrument instrument,
        final long fromPrice)
    {
        final long ticks = type.isRising(side) ? ticksAbove(fromPrice, trailingBps, instrument) :
            (fromPrice - distance(fromPrice, trailingBps)) / instrument.tickSize();
        return ticks < 0 ? instrument.maxPriceTicks() : instrument.withinLimits(ticks);
    }

    /** Returns an order's stop price, or the assumed one for a trailing stop without a stop price. */
    static long stopTicks(final Order order)
    {
        final long stopTicks = order.stopPriceTicks();
        return NULL_VALUE != stopTicks || 0 == order.trailingBps() ? stopTicks :
            assumedStopTicks(order.orderType(), order.side(), order.trailingBps(), order.instrument(),
                order.instrument().lastPrice());
    }
}
