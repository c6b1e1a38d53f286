package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.StopOrderBook;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.instrument.Steps;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.feature.Feature;
import org.agrona.collections.LongArrayList;

import java.util.Arrays;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Changes the trading rules of an instrument. It cancels the open orders that the new ticks, lots and price limits
 * cannot express, and converts the others. Their amounts and holds are minor units, so they stay as they are.
 * <p>
 * An update never trades. Like a delisting, its work grows with the open orders of that instrument only.
 */
final class InstrumentUpdateHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeState state;
    private final MatchingEngine engine;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;
    private final Order order;
    private final Order pending;

    InstrumentUpdateHandler(
        final ExchangeState state,
        final MatchingEngine engine,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.engine = engine;
        this.events = events;
        this.outcome = outcome;
        order = state.memory.newView();
        pending = state.memory.newView();
    }

    CommandOutcome update(final InstrumentUpdate update)
    {
        final Instrument instrument = state.referenceData.instrument(update.instrumentId());
        final InstrumentDefinition fitted = null == instrument ? null : update.applyTo(instrument.definition());
        final RejectCode code =
            null == instrument ? RejectCode.UNKNOWN_INSTRUMENT : state.referenceData.checkRules(fitted);
        if (RejectCode.NONE != code)
        {
            return reject(code, update.instrumentId());
        }
        final InstrumentDefinition old = instrument.definition();
        final InstrumentDefinition next = fitted.withReferencePrice(remembered(old.referencePrice(), fitted));
        if (next.equals(old))
        {
            return outcome.duplicate();
        }

        events.onInstrumentUpdated(next, remembered(instrument.lastPrice(), next), false);
        if (next.steps().equals(old.steps()) && next.minPrice() == old.minPrice() && next.maxPrice() == old.maxPrice())
        {
            state.referenceData.redefine(next);
            return outcome;
        }

        final int openBefore = state.orders.openCount();
        cancelUnfit(instrument, next);
        convert(instrument, next);
        return outcome.withCancelledOrders(openBefore - state.orders.openCount());
    }

    /**
     * The price need not fit the current rules, because a correction may restore the price of a trade under earlier
     * rules.
     */
    CommandOutcome setReferencePrice(final int instrumentId, final long price)
    {
        final Instrument instrument = state.referenceData.instrument(instrumentId);
        if (null == instrument || price <= 0)
        {
            return reject(
                null == instrument ? RejectCode.UNKNOWN_INSTRUMENT : RejectCode.INVALID_REFERENCE_DATA, instrumentId);
        }
        if (price == instrument.lastPrice())
        {
            return outcome.duplicate();
        }

        instrument.setPrices(instrument.lastTradePrice(), price);
        events.onInstrumentUpdated(instrument.definition(), price, true);
        return outcome;
    }

    private CommandOutcome reject(final RejectCode code, final int instrumentId)
    {
        events.onCommandRejected(code, NULL_VALUE, NULL_VALUE, instrumentId, 0, NO_REQUEST_ID);
        return outcome.reject(code);
    }

    /** Returns a stored price after the instrument's rules change. Below feature level 8 it is rounded to fit. */
    private long remembered(final long price, final InstrumentDefinition next)
    {
        return Feature.EXACT_PRICES.isOn(state.featureLevel) ? price : next.fit(price);
    }

    private void cancelUnfit(final Instrument instrument, final InstrumentDefinition next)
    {
        final long[] orderIds = openOrderIds(instrument.instrumentId());
        Arrays.sort(orderIds);
        for (final long orderId : orderIds)
        {
            // The order may have closed with another of its list.
            final int open = state.orders.open(orderId);
            if (Order.NONE != open && (!fits(order.at(open), next) || isReachedByRounding(order, next)))
            {
                engine.cancel(order, OrderStatus.CANCELED, CloseReason.INSTRUMENT_STATUS);
            }
        }
    }

    private static boolean fits(final Order order, final InstrumentDefinition next)
    {
        final Steps steps = order.steps();
        final long price = steps.price(order.priceTicks());
        final long stopPrice = steps.price(order.stopPriceTicks());

        return next.fit(price) == price && next.fit(stopPrice) == stopPrice &&
            isOnLot(steps.quantity(order.leavesLots()), next) && isOnLot(steps.quantity(order.cumLots()), next) &&
            isOnLot(steps.quantity(order.displayLots()), next) && isOnLot(steps.quantity(order.shownLots()), next) &&
            isOnLot(steps.quantity(order.decrementedLots()), next);
    }

    private static boolean isOnLot(final long quantity, final InstrumentDefinition next)
    {
        return NULL_VALUE == quantity || 0 == quantity % next.lotSize();
    }

    /**
     * Whether this is a stop that no trade has reached, but that would trigger once feature level 7 has rounded the
     * stored prices to the new tick size.
     */
    private boolean isReachedByRounding(final Order stop, final InstrumentDefinition next)
    {
        final long lastPrice = stop.instrument().triggerPrice();
        if (!stop.isWaiting() || stop.isPending() || NULL_VALUE == lastPrice)
        {
            return false;
        }

        final StopOrderBook waiting = state.books.waiting(stop.instrumentId());
        final long fromPrice =
            waiting.isFollowing(stop) ? waiting.bestPrice(stop) : stop.steps().price(stop.stopPriceTicks());
        return !waiting.isReached(stop, fromPrice, lastPrice, stop.steps().price(1)) &&
            waiting.isReached(stop, remembered(fromPrice, next), remembered(lastPrice, next), next.tickSize());
    }

    /** Price levels are keyed by ticks, so all orders leave their books, and return in the same sequence. */
    private void convert(final Instrument instrument, final InstrumentDefinition next)
    {
        final StopOrderBook waiting = state.books.waiting(instrument.instrumentId());
        final Steps from = instrument.steps();
        final Steps to = next.steps();
        final long[] orderIds = openOrderIds(instrument.instrumentId());
        final long[] bestPrices = new long[orderIds.length];
        for (int i = 0; i < orderIds.length; i++)
        {
            order.at(state.orders.open(orderIds[i]));
            // 0 marks an order that does not trail. The best price of one that does is NULL_VALUE before any trade.
            bestPrices[i] = waiting.isFollowing(order) ? remembered(waiting.bestPrice(order), next) : 0;
            if (!order.isPending())
            {
                engine.takeOut(order);
            }
            state.memory.convert(order, from, to);
        }

        state.referenceData.redefine(next);
        instrument.setPrices(remembered(instrument.lastTradePrice(), next), instrument.operatorPrice());
        for (int i = 0; i < orderIds.length; i++)
        {
            order.at(state.orders.open(orderIds[i]));
            if (0 != bestPrices[i])
            {
                waiting.restoreTrailing(order, bestPrices[i]);
            }
            else if (!order.isWaiting())
            {
                state.books.restore(order);
            }
            else if (!order.isPending())
            {
                waiting.add(order);
            }
        }
    }

    /** Returns the ids of the instrument's open orders. Those of one queue are in time priority. */
    private long[] openOrderIds(final int instrumentId)
    {
        final LongArrayList ids = new LongArrayList();
        final StopOrderBook waiting = state.books.waiting(instrumentId);
        for (final Side side : Side.values())
        {
            addAll(state.books.side(instrumentId, side), ids);
            for (int next = waiting.firstTrailing(side); Order.NONE != next; next = waiting.nextTrailing(order))
            {
                ids.addLong(order.at(next).orderId());
            }
        }
        addAll(waiting.rising(), ids);
        addAll(waiting.falling(), ids);
        for (int next = waiting.firstDue(); Order.NONE != next; next = order.next())
        {
            addWithPending(order.at(next), ids);
        }
        return ids.toLongArray();
    }

    private void addAll(final BookSide side, final LongArrayList ids)
    {
        for (long ticks = side.bestTicks(); BookSide.NONE != ticks; ticks = side.worseTicks(ticks))
        {
            final int level = side.level(ticks);
            for (int next = side.firstOrder(level); level != next; next = order.next())
            {
                addWithPending(order.at(next), ids);
            }
        }
    }

    /**
     * Adds an order's id, then those of its list's pending orders, which are in no book. Their ids follow that of the
     * working order, or of the first pending order if the list is due for activation.
     */
    private void addWithPending(final Order first, final LongArrayList ids)
    {
        ids.addLong(first.orderId());
        if (first.isInList())
        {
            final int list = state.lists.listOf(first.orderId());
            final long endId = state.lists.listId(list) + state.lists.contingencyType(list).orderCount();
            for (long orderId = first.orderId() + 1; orderId < endId; orderId++)
            {
                final int open = state.orders.open(orderId);
                if (Order.NONE != open && pending.at(open).isPending())
                {
                    ids.addLong(orderId);
                }
            }
        }
    }
}
