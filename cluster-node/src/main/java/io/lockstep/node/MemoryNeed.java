package io.lockstep.node;

import com.sun.management.OperatingSystemMXBean;
import io.lockstep.core.types.ExchangeLimits;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * How much memory the state of the exchange may come to need. All nodes hold the same state, so all run out of memory
 * at the same place of the log, and again whenever they replay it. An operator must know that at the start.
 * <p>
 * The records lie outside of the heap, and the tables that find them lie in it. Bytes of one of each are measured, with
 * tables at their fullest and each order at a price far from all others; a test measures again.
 *
 * @param heapBytes   in the heap.
 * @param recordBytes outside of it.
 */
record MemoryNeed(long heapBytes, long recordBytes)
{
    private static final long MEGABYTE = 1024 * 1024;
    /** A JVM says that it has a little less than it was given: one survivor space is always empty. */
    private static final long REPORTED_PERCENT = 95;

    /** What the state takes. */
    static MemoryNeed of(
        final long openOrders, final long endedOrders, final long accounts, final long balances, final long transfers)
    {
        return new MemoryNeed(
            openOrders * 140 + accounts * 20 + balances * 20 + transfers * 105,
            openOrders * 768 + endedOrders * 256 + accounts * 128 + balances * 32);
    }

    /** Whatever the core allows. */
    static MemoryNeed most()
    {
        return of(
            ExchangeLimits.MAX_OPEN_ORDERS,
            ExchangeLimits.MAX_CLOSED_ORDERS +
                (long)ExchangeLimits.MAX_ACCOUNTS * ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT,
            ExchangeLimits.MAX_ACCOUNTS,
            ExchangeLimits.MAX_BALANCES,
            ExchangeLimits.MAX_TRANSFERS);
    }

    /** The heap to set. A table that grows is there twice for a moment, and the collector needs room. */
    long heapMegabytes()
    {
        return (heapBytes + heapBytes / 4) / MEGABYTE;
    }

    /** What to say at the start of this process. */
    static List<String> warnings()
    {
        final OperatingSystemMXBean machine = (OperatingSystemMXBean)ManagementFactory.getOperatingSystemMXBean();
        return most().warnings(Runtime.getRuntime().maxMemory(), machine.getTotalMemorySize());
    }

    /**
     * @param maxHeapBytes  of this process.
     * @param machineBytes  of the machine or the container.
     * @return empty when this need has room.
     */
    List<String> warnings(final long maxHeapBytes, final long machineBytes)
    {
        final List<String> warnings = new ArrayList<>();
        if (maxHeapBytes / MEGABYTE < heapMegabytes() * REPORTED_PERCENT / 100)
        {
            warnings.add("heap of " + maxHeapBytes / MEGABYTE + " MB is less than the exchange may grow to need: set " +
                "-Xmx" + heapMegabytes() + "m on every node, or what docs/operating/sizing.md says for fewer orders " +
                "and accounts; when it is full, all nodes stop at the same place of the log");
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
