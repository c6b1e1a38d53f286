package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.types.SelfTradePrevention;

/**
 * Decides whether an all-or-nothing order fits the {@code FillLimits}. It counts as {@link MatchingEngine} would, and
 * stops at the limit.
 */
final class FillCounter
{
    private final ExchangeState state;
    private final Order maker;
    private long wantedLots;
    private long leftFills;

    FillCounter(final ExchangeState state)
    {
        this.state = state;
        maker = state.memory.newView();
    }

    /** @param draft an order for which the {@link FillPlanner} has found the whole quantity. */
    boolean fitsLimit(final OrderDraft draft)
    {
        final int instrumentId = draft.instrument.instrumentId();
        leftFills = state.fillLimits.inForce(instrumentId);
        wantedLots = draft.quantityLots;
        // A fill takes at least one lot, so an order with no more lots than the limit fits. EXPIRE_MAKER is the
        // exception, because each expired own order counts too. In other modes, an order that can fill meets no own
        // order.
        final boolean expiresOwn = SelfTradePrevention.EXPIRE_MAKER == draft.selfTradePrevention;
        if (Long.MAX_VALUE == leftFills || (wantedLots <= leftFills && !expiresOwn))
        {
            return true;
        }

        final BookSide opposite = state.books.opposite(instrumentId, draft.side);
        for (long ticks = opposite.bestTicks(); goesOn(); ticks = opposite.worseTicks(ticks))
        {
            final int level = opposite.level(ticks);
            // An iceberg's next slice goes to the back of the queue, so the level trades in rounds. Every round visits
            // the makers in the same sequence.
            boolean hasMore = true;
            for (long round = 0; hasMore && goesOn(); round++)
            {
                hasMore = false;
                for (int next = opposite.firstOrder(level); level != next && goesOn(); next = maker.next())
                {
                    hasMore |= meet(maker.at(next).accountIndex() == draft.accountIndex && expiresOwn, round);
                }
            }
        }
        return wantedLots <= 0;
    }

    private boolean goesOn()
    {
        return wantedLots > 0 && leftFills > 0;
    }

    /** Counts the maker's slice for this round. Returns whether the maker has a slice for the next round. */
    private boolean meet(final boolean isExpired, final long round)
    {
        final long hiddenLots = isExpired ? 0 : maker.leavesLots() - maker.shownLots();
        final long hiddenSlices = 0 == hiddenLots ? 0 : (hiddenLots - 1) / maker.displayLots() + 1;
        if (0 == round)
        {
            leftFills--;
            wantedLots -= isExpired ? 0 : maker.shownLots();
        }
        else if (round <= hiddenSlices)
        {
            leftFills--;
            wantedLots -= Math.min(maker.displayLots(), hiddenLots - (round - 1) * maker.displayLots());
        }
        return round < hiddenSlices;
    }
}
