package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.Books;
import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.Side;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Uncrosses a book at the single price that maximises the traded quantity. Ties go to the smallest surplus, then to the
 * price nearest to the last trade or reference price, then to the lowest price.
 * <p>
 * Demand and supply change only at price levels, so all prices between two levels are evaluated as one range.
 */
final class Auction
{
    private final MatchingEngine engine;
    private final Books books;
    private final Order bid;
    private final Order ask;
    private long tickSize;
    private long anchorPrice;
    /** The tick nearest to the anchor price; of two, the lower. */
    private long anchorTicks;
    private long priceTicks;
    private long lots;
    private long surplusLots;

    Auction(final MatchingEngine engine, final ExchangeState state)
    {
        this.engine = engine;
        books = state.books;
        bid = state.memory.newView();
        ask = state.memory.newView();
    }

    /** Auction price, NULL_VALUE when nothing trades. */
    long priceTicks()
    {
        return priceTicks;
    }

    /** Traded quantity, NULL_VALUE when nothing trades. */
    long lots()
    {
        return lots;
    }

    void clear()
    {
        priceTicks = NULL_VALUE;
        lots = NULL_VALUE;
    }

    /** Computes the auction price and the traded quantity without changing the book. */
    void find(final Instrument instrument)
    {
        clear();
        final BookSide bids = books.side(instrument.instrumentId(), Side.BUY);
        final BookSide asks = books.side(instrument.instrumentId(), Side.SELL);
        if (bids.isEmpty() || asks.isEmpty() || bids.bestTicks() < asks.bestTicks())
        {
            return;
        }

        tickSize = instrument.tickSize();
        anchorPrice = instrument.anchorPrice();
        anchorTicks = NULL_VALUE == anchorPrice ? NULL_VALUE : nearestTicks(anchorPrice);
        long askTicks = asks.bestTicks();
        long bidTicks = bids.bestTicks();
        long demandLots = bids.volumeLots(bids.level(bidTicks));
        for (long worse = bids.worseTicks(bidTicks); worse >= askTicks; worse = bids.worseTicks(bidTicks))
        {
            bidTicks = worse;
            demandLots += bids.volumeLots(bids.level(bidTicks));
        }
        long supplyLots = asks.volumeLots(asks.level(askTicks));
        long fromTicks = askTicks;
        // A price range ends at the lowest remaining bid or one tick below the next ask.
        while (BookSide.NONE != bidTicks)
        {
            final long nextAskTicks = asks.worseTicks(askTicks);
            final boolean endsByAsk = BookSide.NONE != nextAskTicks && nextAskTicks <= bidTicks;
            look(fromTicks, endsByAsk ? nextAskTicks - 1 : bidTicks, demandLots, supplyLots);
            if (endsByAsk)
            {
                askTicks = nextAskTicks;
                supplyLots += asks.volumeLots(asks.level(askTicks));
                fromTicks = askTicks;
            }
            else
            {
                demandLots -= bids.volumeLots(bids.level(bidTicks));
                fromTicks = bidTicks + 1;
                bidTicks = bids.higherTicks(bidTicks);
            }
        }
    }

    private long nearestTicks(final long price)
    {
        return price / tickSize + (price % tickSize > tickSize / 2 ? 1 : 0);
    }

    /** Keeps a price range if it beats the best so far. Ranges arrive in ascending order, so the lower wins a tie. */
    private void look(final long fromTicks, final long toTicks, final long demandLots, final long supplyLots)
    {
        final long tradedLots = Math.min(demandLots, supplyLots);
        final long leftLots = Math.abs(demandLots - supplyLots);
        final long nearestTicks =
            NULL_VALUE == anchorTicks ? fromTicks : Math.max(fromTicks, Math.min(toTicks, anchorTicks));
        final boolean isBetter = tradedLots > lots || (tradedLots == lots &&
            (leftLots < surplusLots || (leftLots == surplusLots && isNearer(nearestTicks))));
        if (fromTicks <= toTicks && isBetter)
        {
            lots = tradedLots;
            surplusLots = leftLots;
            priceTicks = nearestTicks;
        }
    }

    private boolean isNearer(final long ticks)
    {
        return NULL_VALUE != anchorPrice &&
            Math.abs(ticks * tickSize - anchorPrice) < Math.abs(priceTicks * tickSize - anchorPrice);
    }

    /** Trades the quantity that {@link #find} computed, always matching the best bid with the best ask. */
    void uncross(final Instrument instrument)
    {
        long leftLots = NULL_VALUE == lots ? 0 : lots;
        while (leftLots > 0)
        {
            bid.at(books.side(instrument.instrumentId(), Side.BUY).firstOrder());
            ask.at(books.side(instrument.instrumentId(), Side.SELL).firstOrder());
            final long tradedLots = Math.min(leftLots, Math.min(bid.leavesLots(), ask.leavesLots()));
            leftLots -= tradedLots;
            engine.cross(bid, ask, tradedLots, priceTicks);
        }
    }
}
