package io.lockstep.settlement.verify;

/** Counts the rows or records that were read from a store, and their bytes. Single-threaded. */
final class ReadCounter
{
    private long items;
    private long bytes;

    void add(final long moreItems, final long moreBytes)
    {
        items += moreItems;
        bytes += moreBytes;
    }

    long items()
    {
        return items;
    }

    long bytes()
    {
        return bytes;
    }
}
