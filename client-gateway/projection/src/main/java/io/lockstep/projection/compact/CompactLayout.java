package io.lockstep.projection.compact;

import java.util.concurrent.TimeUnit;

/** Where the compact layout keeps an event. Stored rows depend on these values, so they must never change. */
public final class CompactLayout
{
    /** The row of settlement_progress up to which the layout is complete. It follows each batch. */
    public static final String PROGRESS_ID = "pages";
    public static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(10);
    /** Bounds the memory for an open window, at high rates and while the cluster's clock stands still. */
    public static final long WINDOW_EVENTS = 1 << 18;
    public static final int BLOCK_EVENTS = 128;
    public static final int PAGE_EVENTS = 256;
    /** In page_buckets, the era that lists the other eras. */
    public static final long ALL_ERAS = -1;
    /** In page_buckets, the lane of a market. No account has it. */
    public static final long MARKET_LANE = 0;

    private static final long BUCKET_BLOCKS = 1_024;
    private static final long BUCKET_NUMBERS = 100_000;
    private static final long BUCKET_ORDERS = 64;
    private static final long BUCKET_LISTED_ORDERS = 1_024;
    private static final long ERA_BUCKETS = 500;

    private CompactLayout()
    {
    }

    public static long blockOf(final long eventSeq)
    {
        return eventSeq / BLOCK_EVENTS;
    }

    public static long bucketOfBlock(final long block)
    {
        return block / BUCKET_BLOCKS;
    }

    /** @param number an account sequence number or a trade id. */
    public static long bucketOf(final long number)
    {
        return number / BUCKET_NUMBERS;
    }

    public static long eraOf(final long bucket)
    {
        return bucket / ERA_BUCKETS;
    }

    public static long bucketOfOrder(final long orderId)
    {
        return orderId / BUCKET_ORDERS;
    }

    public static long listBucketOfOrder(final long orderId)
    {
        return orderId / BUCKET_LISTED_ORDERS;
    }

    /** No page has events on both sides of this time. */
    public static long intervalStartNs(final long timeNs)
    {
        return timeNs - Math.floorMod(timeNs, WINDOW_NS);
    }

    /**
     * A small account's fills share a page with its orders, which halves its rows. A busy account's fills have their
     * own lane, so that a reader of fills need not scan its quotes.
     */
    public static long laneOf(final int instrumentId, final long bucket, final boolean isFill)
    {
        return isFill && 0 != bucket ? -instrumentId : instrumentId;
    }
}
