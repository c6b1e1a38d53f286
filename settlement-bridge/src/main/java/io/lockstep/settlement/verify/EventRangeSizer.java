package io.lockstep.settlement.verify;

import io.lockstep.settlement.sink.ConfigurationException;

/** Sizes a range of events to fit the heap. The expected rows of a range stay in memory until they are compared. */
final class EventRangeSizer
{
    private static final int MIB_SHIFT = 20;
    /** Heap reserved for balances, open orders and the stores' clients. */
    private static final long FIXED = 64L << MIB_SHIFT;
    private static final long LEAST_RANGE = 10L << MIB_SHIFT;
    /**
     * Heap bytes to allow per byte of events. The expected rows of a stream of only trades need 3.6; the rest is for
     * the comparison and the GC.
     */
    private static final int HEAP_PER_BYTE = 6;

    private EventRangeSizer()
    {
    }

    /**
     * Returns the bytes of events to verify at a time.
     *
     * @throws ConfigurationException when the heap is too small; the message names a sufficient size.
     */
    static long rangeBytes(final long maxHeap)
    {
        final long range = (maxHeap - FIXED) / HEAP_PER_BYTE;
        if (range < LEAST_RANGE)
        {
            final long setting = (FIXED + HEAP_PER_BYTE * LEAST_RANGE >> MIB_SHIFT) + 1;
            throw new ConfigurationException("a heap of " + (maxHeap >> MIB_SHIFT) + " MiB is too small" +
                "; set LOCKSTEP_VERIFY_HEAP=" + setting + "m, or -Xmx" + setting + "m, at least");
        }
        return range;
    }
}
