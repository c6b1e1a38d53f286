package io.lockstep.node;

import com.sun.management.OperatingSystemMXBean;
import io.lockstep.core.types.ExchangeLimits;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates the memory that the exchange state may need, so that the node can warn at start-up. All nodes hold the same
 * state, so they all run out of memory at the same log position, and again on every replay.
 * <p>
 * Records are off-heap and their indexes are on the heap. The sizes per item were measured with indexes at their
 * highest load and each order at a sparse price level; a test repeats the measurement.
 *
 * @param heapBytes on-heap bytes.
 * @param recordBytes off-heap bytes.
 */
record MemoryEstimator(long heapBytes, long recordBytes)
{
    private static final long MEGABYTE = 1024 * 1024;
    /** The JVM reports slightly less heap than -Xmx, because one survivor space is always empty. */
    private static final long REPORTED_PERCENT = 95;

    /** The estimate for a state of the given size. */
    static MemoryEstimator of(
        final long openOrders, final long endedOrders, final long accounts, final long balances, final long transfers)
    {
        return new MemoryEstimator(
            openOrders * 124 + accounts * 20 + balances * 20 + transfers * 20,
            openOrders * 784 + endedOrders * 256 + accounts * 128 + balances * 32 + transfers * 81);
    }

    /** The estimate for a state at all of the core's limits. */
    static MemoryEstimator most()
    {
        return of(
            ExchangeLimits.MAX_OPEN_ORDERS,
            ExchangeLimits.MAX_CLOSED_ORDERS +
                (long)ExchangeLimits.MAX_ACCOUNTS * ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT,
            ExchangeLimits.MAX_ACCOUNTS,
            ExchangeLimits.MAX_BALANCES,
            ExchangeLimits.MAX_TRANSFERS);
    }

    /** The recommended heap size, with headroom for index resizing and garbage collection. */
    long heapMegabytes()
    {
        return (heapBytes + heapBytes / 4) / MEGABYTE;
    }

    /** The warnings to log when this process starts. */
    static List<String> warnings()
    {
        final OperatingSystemMXBean machine = (OperatingSystemMXBean)ManagementFactory.getOperatingSystemMXBean();
        return most().warnings(Runtime.getRuntime().maxMemory(), machine.getTotalMemorySize());
    }

    /**
     * @param machineBytes the memory of the machine or container.
     * @return an empty list if the estimate fits.
     */
    List<String> warnings(final long maxHeapBytes, final long machineBytes)
    {
        final List<String> warnings = new ArrayList<>();
        if (maxHeapBytes / MEGABYTE < heapMegabytes() * REPORTED_PERCENT / 100)
        {
            warnings.add("heap of " + maxHeapBytes / MEGABYTE + " MB is less than the exchange may grow to need: set " +
                "-Xmx" + heapMegabytes() + "m on every node, or size it by docs/operating/sizing.md for fewer orders " +
                "and accounts; if the heap runs out, all nodes stop at the same log position");
        }
        final long neededMegabytes = heapMegabytes() + recordBytes / MEGABYTE;
        if (machineBytes / MEGABYTE < neededMegabytes)
        {
            warnings.add("memory of " + machineBytes / MEGABYTE + " MB is less than the " + neededMegabytes + " MB " +
                "that the exchange may grow to need, see docs/operating/sizing.md");
        }
        return warnings;
    }
}
