package io.lockstep.benchmarks.settlement;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures the processor time, from its construction on, of this JVM's threads and of a store's servers. */
final class ProcessorTimeMeter
{
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final Map<Long, Long> threadsBeforeNs = new HashMap<>();
    private final List<Long> serverPids;
    private final long[] serversBeforeNs;

    /**
     * @param bridgeNs of all threads that ran Java code, except the measuring one. Compiler and collector are left out.
     * @param threadNs of the busiest thread.
     * @param serversNs of each server.
     */
    record Usage(long bridgeNs, long threadNs, long[] serversNs)
    {
    }

    ProcessorTimeMeter(final List<Long> serverPids)
    {
        this.serverPids = serverPids;
        serversBeforeNs = serverPids.stream().mapToLong(ProcessorTimeMeter::processNs).toArray();
        for (final long id : threads.getAllThreadIds())
        {
            threadsBeforeNs.put(id, threads.getThreadCpuTime(id));
        }
    }

    private static long processNs(final long pid)
    {
        return ProcessHandle.of(pid).flatMap((process) -> process.info().totalCpuDuration())
            .orElseThrow(() -> new IllegalStateException("the store's process " + pid + " has ended")).toNanos();
    }

    /** Call it before the measured threads end. */
    Usage read()
    {
        long bridgeNs = 0;
        long threadNs = 0;
        for (final long id : threads.getAllThreadIds())
        {
            final long usedNs = threads.getThreadCpuTime(id) - threadsBeforeNs.getOrDefault(id, 0L);
            if (usedNs > 0 && id != Thread.currentThread().threadId())
            {
                bridgeNs += usedNs;
                threadNs = Math.max(threadNs, usedNs);
            }
        }
        final long[] serversNs = new long[serversBeforeNs.length];
        for (int i = 0; i < serversNs.length; i++)
        {
            serversNs[i] = processNs(serverPids.get(i)) - serversBeforeNs[i];
        }
        return new Usage(bridgeNs, threadNs, serversNs);
    }
}
