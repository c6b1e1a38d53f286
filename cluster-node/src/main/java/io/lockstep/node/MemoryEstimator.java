package io.lockstep.node;

import com.sun.management.OperatingSystemMXBean;
import io.lockstep.core.types.ApiKeyState;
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

    /**
     * The estimate for a state of the given size. Each API key counts with the longest sealed part.
     *
     * @param longOrders those of the open orders that have more optional fields than tags and a peg, or than a chain.
     */
    static MemoryEstimator of(
        final long openOrders,
        final long longOrders,
        final long accounts,
        final long balances,
        final long transfers,
        final long apiKeys,
        final long endedOrders)
    {
        return new MemoryEstimator(
            openOrders * 124 + accounts * 20 + balances * 20 + transfers * 20 + apiKeys * 40,
            openOrders * 784 + longOrders * 128 + endedOrders * 256 + accounts * 128 + balances * 32 + transfers * 81 +
            apiKeys * (200 + ApiKeyState.MAX_SEALED_LENGTH));
    }

    /** The estimate for a state at all of the core's limits. */
    static MemoryEstimator most()
    {
        return of(ExchangeLimits.MAX_OPEN_ORDERS, ExchangeLimits.MAX_OPEN_ORDERS, ExchangeLimits.MAX_ACCOUNTS,
            ExchangeLimits.MAX_BALANCES, ExchangeLimits.MAX_TRANSFERS, ExchangeLimits.MAX_API_KEYS,
            mostEndedOrders(ExchangeLimits.MAX_ACCOUNTS));
    }

    /** The estimate for the largest exchange that the default settings of all processes are sized for. */
    static MemoryEstimator usual()
    {
        return of(1_000_000, 0, 100_000, 500_000, 1_000_000, 100_000, mostEndedOrders(100_000));
    }

    private static long mostEndedOrders(final long accounts)
    {
        return ExchangeLimits.MAX_CLOSED_ORDERS + accounts * ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT;
    }

    /** The recommended heap size, with headroom for index resizing and garbage collection. */
    long heapMegabytes()
    {
        return (heapBytes + heapBytes / 4) / MEGABYTE;
    }

    long totalMegabytes()
    {
        return heapMegabytes() + recordBytes / MEGABYTE;
    }

    /** The warnings to log when this process starts. */
    static List<String> warnings()
    {
        final OperatingSystemMXBean machine = (OperatingSystemMXBean)ManagementFactory.getOperatingSystemMXBean();
        return warnings(Runtime.getRuntime().maxMemory(), machine.getTotalMemorySize());
    }

    /**
     * Checks the heap against the core's limits, and the machine against a usual exchange only. A maximum heap is only
     * reserved, so it can cover the limits on any machine. Physical memory is bought for the actual exchange, and few
     * machines could hold one at all limits.
     *
     * @param machineBytes the memory of the machine or container.
     * @return an empty list if both suffice.
     */
    static List<String> warnings(final long maxHeapBytes, final long machineBytes)
    {
        final List<String> warnings = new ArrayList<>();
        final long heapMegabytes = most().heapMegabytes();
        if (maxHeapBytes / MEGABYTE < heapMegabytes * REPORTED_PERCENT / 100)
        {
            warnings.add("heap of " + maxHeapBytes / MEGABYTE + " MB is less than the exchange may grow to need: set " +
                "LOCKSTEP_NODE_HEAP=" + heapMegabytes + "m or more on every node, see docs/operating/sizing.md; " +
                "if the heap runs out, all nodes stop at the same log position");
        }
        if (machineBytes / MEGABYTE < usual().totalMegabytes())
        {
            warnings.add("memory of " + machineBytes / MEGABYTE + " MB is less than the " + usual().totalMegabytes() +
                " MB that 1,000,000 open orders of 100,000 accounts need, and the limits allow " +
                most().totalMegabytes() + " MB: add memory by docs/operating/sizing.md");
        }
        return warnings;
    }
}
