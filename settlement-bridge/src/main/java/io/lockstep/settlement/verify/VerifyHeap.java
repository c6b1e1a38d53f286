package io.lockstep.settlement.verify;

import io.lockstep.settlement.ConfigurationException;

/**
 * How many events fit into memory at a time: what must be found in the stores is held until it was.
 */
final class VerifyHeap
{
    private static final int MIB_SHIFT = 20;
    /** What balances, open orders and the stores' clients take. */
    private static final long FIXED = 64L << MIB_SHIFT;
    private static final long LEAST_RANGE = 10L << MIB_SHIFT;
    /** A stream of nothing but trades takes 3.6 bytes a byte; the comparison and the collector need the rest. */
    private static final int HEAP_PER_BYTE = 6;

    private VerifyHeap()
    {
    }

    /**
     * @param maxHeap bytes that this JVM may use.
     * @return bytes of events to verify at a time.
     * @throws ConfigurationException if that is next to nothing; says what would be enough.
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
