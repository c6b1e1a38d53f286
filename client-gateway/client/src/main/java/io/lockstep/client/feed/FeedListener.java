package io.lockstep.client.feed;

import io.lockstep.sbe.feed.FeedAuctionTradeDecoder;
import io.lockstep.sbe.feed.FeedOrderAddedDecoder;
import io.lockstep.sbe.feed.FeedOrderExecutedDecoder;

/**
 * Receives the changes that a {@link BookKeeper} applies, on the thread that gives it the packets. A decoder is valid
 * only during the call. Changes also arrive while the keeper catches up, so check {@link BookKeeper#isLive()} before
 * you trade on them. If a method throws, the keeper may need a new snapshot.
 */
public interface FeedListener
{
    /** The books are current, for the first time or again. */
    default void onLive()
    {
    }

    /** The books are out of date: packets are missing, the feed is silent, or a new session has begun. */
    default void onStale()
    {
    }

    /**
     * A resting order traded. The book already shows this trade, but not the rest of its command. Trades that a
     * snapshot skips are not reported.
     */
    default void onOrderExecuted(final Book book, final FeedOrderExecutedDecoder trade)
    {
    }

    /** An order has joined a queue, or a snapshot lists it. The book already shows it. */
    default void onOrderAdded(final Book book, final FeedOrderAddedDecoder order)
    {
    }

    /** A trade of an auction. The book may still be crossed. */
    default void onAuctionTrade(final Book book, final FeedAuctionTradeDecoder trade)
    {
    }

    /** A complete command or snapshot has changed this book's orders, status or rules. All books are consistent. */
    default void onBookChanged(final Book book)
    {
    }

    /**
     * Ends the calls for one command or one snapshot.
     *
     * @param sequence of its last packet.
     */
    default void onCommandEnd(final long sequence)
    {
    }
}
