package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.SelfTradePrevention;
import org.agrona.collections.LongHashSet;

/**
 * Simulates the fills of an incoming order without trading. A MARKET order needs the result to compute its hold, and a
 * FOK order needs it to learn whether it can fill. The result must equal the trades of {@link MatchingEngine},
 * self-trade prevention included. Only {@link #isWhole} knows the limit on fills.
 * <p>
 * A rejected FOK or MARKET order pays no fee, so planning must stay cheap. The planner therefore reads the total volume
 * of each price level where it can. Self-trade prevention requires it to read single orders at the levels where the
 * same account has an order. To find those levels, it either reads every order on its way or scans the account's open
 * orders, whichever is cheaper.
 */
final class FillPlanner
{
    private final ExchangeState state;
    private final FillCounter counter;
    private final Order order;
    private final LongHashSet ownPrices = new LongHashSet();
    private boolean areOwnPricesKnown;
    /**
     * How many more resting orders the planner may read before it becomes cheaper to scan the account's own open
     * orders.
     */
    private int ordersLeft;
    private long lots;
    private long quoteAmount;

    FillPlanner(final ExchangeState state)
    {
        this.state = state;
        counter = new FillCounter(state);
        order = state.memory.newView();
    }

    long lots()
    {
        return lots;
    }

    /** Quote amount of the fills, OVERFLOW when it does not fit in a long. */
    long quoteAmount()
    {
        return quoteAmount;
    }

    /** Whether the planned order gets its whole quantity, within the instrument's limit on fills. */
    boolean isWhole(final OrderDraft draft)
    {
        return lots == draft.quantityLots && counter.fitsLimit(draft);
    }

    /**
     * Simulates an incoming order. DECREMENT takes from an own order what a fill would, so the plan counts it as one.
     * An all-or-nothing order must trade its whole quantity, so its plan ends at an own order instead.
     *
     * @param isOpen whether the order already counts among its account's open orders.
     */
    void plan(final OrderDraft draft, final boolean isOpen, final boolean isAllOrNothing)
    {
        final boolean countsOwnOrders = SelfTradePrevention.NONE == draft.selfTradePrevention ||
            (SelfTradePrevention.DECREMENT == draft.selfTradePrevention && !isAllOrNothing);
        lots = 0;
        quoteAmount = 0;
        areOwnPricesKnown = false;
        ordersLeft = state.ubs.accountAt(draft.accountIndex).openOrderCount();
        planLevels(draft, !countsOwnOrders && state.orders.hasOpen(
            state.ubs.accountAt(draft.accountIndex), draft.instrument.instrumentId(), isOpen ? 2 : 1));
        if (areOwnPricesKnown)
        {
            // Remove the prices one by one: clear() takes time proportional to the set's peak capacity.
            visitOwnPrices(draft, false);
        }
    }

    private void planLevels(final OrderDraft draft, final boolean mayMeetOwner)
    {
        final BookSide opposite = state.books.opposite(draft.instrument.instrumentId(), draft.side);
        final long unit = draft.instrument.quotePerTickLot();
        for (long ticks = opposite.bestTicks();
            BookSide.NONE != ticks && opposite.isWithin(draft.limitTicks, ticks);
            ticks = opposite.worseTicks(ticks))
        {
            final int level = opposite.level(ticks);
            final boolean goesOn = mayMeetOwner && mightHaveOwnOrder(opposite.firstOrder(level), level, ticks, draft) ?
                planByOrder(opposite.firstOrder(level), level, ticks, draft, unit) :
                take(ticks, opposite.volumeLots(level), draft, unit);
            if (!goesOn)
            {
                return;
            }
        }
    }

    private boolean mightHaveOwnOrder(final int first, final int level, final long priceTicks, final OrderDraft draft)
    {
        if (!areOwnPricesKnown)
        {
            for (int maker = first; level != maker && ordersLeft >= 0; maker = order.at(maker).next())
            {
                ordersLeft--;
            }
            if (ordersLeft >= 0)
            {
                return true;
            }
            areOwnPricesKnown = true;
            visitOwnPrices(draft, true);
        }
        return ownPrices.contains(priceTicks);
    }

    private void visitOwnPrices(final OrderDraft draft, final boolean isAdding)
    {
        for (int own = state.ubs.accountAt(draft.accountIndex).firstOrder(); Order.NONE != own;
            own = order.nextOfAccount())
        {
            order.at(own);
            if (!order.isWaiting() && order.side() != draft.side &&
                order.instrumentId() == draft.instrument.instrumentId())
            {
                if (isAdding)
                {
                    ownPrices.add(order.priceTicks());
                }
                else
                {
                    ownPrices.remove(order.priceTicks());
                }
            }
        }
    }

    /**
     * Plans one price level order by order. Returns whether planning continues at the next level. Hidden iceberg
     * quantity trades after all displayed quantity, so self-trade prevention may stop the taker before it reaches the
     * hidden quantity.
     */
    private boolean planByOrder(
        final int first, final int level, final long priceTicks, final OrderDraft draft, final long unit)
    {
        long hiddenLots = 0;
        for (int maker = first; level != maker; maker = order.next())
        {
            order.at(maker);
            if (order.accountIndex() == draft.accountIndex)
            {
                // If the taker's remaining quote amount cannot buy one lot at this price, the taker closes before
                // self-trade prevention applies.
                if (SelfTradePrevention.EXPIRE_MAKER != draft.selfTradePrevention ||
                    0 == wantedLots(Quantities.multiply(priceTicks, unit), draft))
                {
                    return false;
                }
            }
            else
            {
                hiddenLots += order.leavesLots() - order.shownLots();
                if (!take(priceTicks, order.shownLots(), draft, unit))
                {
                    return false;
                }
            }
        }
        return 0 == hiddenLots || take(priceTicks, hiddenLots, draft, unit);
    }

    /** Adds a fill at one price. Returns false when the order is complete or its quote amount is spent. */
    private boolean take(final long priceTicks, final long offeredLots, final OrderDraft draft, final long unit)
    {
        final long lotPrice = Quantities.multiply(priceTicks, unit);
        final long wantedLots = wantedLots(lotPrice, draft);
        final long takenLots = Math.min(wantedLots, offeredLots);
        final long takenQuote = lotPrice < 0 ? Quantities.OVERFLOW : Quantities.multiply(takenLots, lotPrice);
        if (takenQuote < 0 || takenQuote > Long.MAX_VALUE - quoteAmount)
        {
            quoteAmount = Quantities.OVERFLOW;
            return false;
        }
        lots += takenLots;
        quoteAmount += takenQuote;
        return takenLots < wantedLots;
    }

    private long wantedLots(final long lotPrice, final OrderDraft draft)
    {
        if (Quantities.NULL_VALUE != draft.quantityLots)
        {
            return draft.quantityLots - lots;
        }
        return lotPrice < 0 ? 0 : (draft.quoteQuantity - quoteAmount) / lotPrice;
    }
}
