package io.lockstep.aeronpatch;

import java.util.function.LongSupplier;

/**
 * Accounts for the log buffers of one media driver. They are sparse files, and a process dies if it touches a page that
 * the file system cannot back. So the space is reserved first. Thread-safe.
 */
final class LogBufferBudget
{
    /** The mark files and the loss report, which are sparse too. */
    static final long OTHER_FILES_BYTES = 16L << 20;

    private static final int PERCENT = 100;
    private static final long UNKNOWN = -1;

    private final LongSupplier freeMemoryBytes;
    private final LongSupplier freeDiskBytes;
    private final long[] reservedBytes = new long[Store.values().length];
    private long memoryBytes = UNKNOWN;
    private int count;

    enum Store
    {
        MEMORY, DISK
    }

    /**
     * Each limit applies to the sum of all buffers, so a priority leaves the rest to those above it. The counts leave
     * the node some of the driver's 65,536 counters, of which a buffer takes up to nine.
     */
    enum Priority
    {
        LARGE_TERMS(60, 40, 4_000), CLIENT(80, 50, 5_000), PEER(85, 55, 5_500), NODE(100, 100, Integer.MAX_VALUE);

        private final int memoryPercent;
        private final int diskPercent;
        private final int maxCount;

        Priority(final int memoryPercent, final int diskPercent, final int maxCount)
        {
            this.memoryPercent = memoryPercent;
            this.diskPercent = diskPercent;
            this.maxCount = maxCount;
        }
    }

    LogBufferBudget(final LongSupplier freeMemoryBytes, final LongSupplier freeDiskBytes)
    {
        this.freeMemoryBytes = freeMemoryBytes;
        this.freeDiskBytes = freeDiskBytes;
    }

    /** What was free at the first call. By then the driver has deleted its old directory, and made its own files. */
    synchronized long memoryBytes()
    {
        if (UNKNOWN == memoryBytes)
        {
            memoryBytes = Math.max(0, freeMemoryBytes.getAsLong() - OTHER_FILES_BYTES);
        }
        return memoryBytes;
    }

    /** The store that has room for one more buffer, or null. */
    synchronized Store find(final Priority priority, final long bytesInMemory, final long bytesOnDisk)
    {
        if (count >= priority.maxCount)
        {
            return null;
        }
        // Other processes may have taken from the same shared memory since the start.
        if (reserved(Store.MEMORY) + bytesInMemory <= memoryBytes() / PERCENT * priority.memoryPercent &&
            bytesInMemory + OTHER_FILES_BYTES <= freeMemoryBytes.getAsLong())
        {
            return Store.MEMORY;
        }
        return fitsOnDisk(priority, bytesOnDisk) ? Store.DISK : null;
    }

    /** The node cannot do without its own streams, so they need only their own length. */
    synchronized boolean fitsOnDisk(final Priority priority, final long bytes)
    {
        return bytes + (Priority.NODE == priority ? 0 : reserved(Store.DISK)) <= diskLimitBytes(priority);
    }

    /** Negative arguments release. */
    synchronized void reserve(final Store store, final long bytes, final int buffers)
    {
        reservedBytes[store.ordinal()] += bytes;
        count += buffers;
    }

    synchronized String describe(final Priority priority)
    {
        return "the node has " + count + " of " + priority.maxCount + " log buffers, with " + reserved(Store.MEMORY) +
            " of " + memoryBytes() / PERCENT * priority.memoryPercent + " bytes of shared memory and " +
            reserved(Store.DISK) + " of " + diskLimitBytes(priority) + " bytes of disk";
    }

    private long reserved(final Store store)
    {
        return reservedBytes[store.ordinal()];
    }

    private long diskLimitBytes(final Priority priority)
    {
        return freeDiskBytes.getAsLong() / PERCENT * priority.diskPercent;
    }
}
