package io.lockstep.benchmarks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A sample of the CPU time of every thread of some processes, from Linux's /proc. With a core per thread, the busiest
 * thread limits throughput.
 */
final class ThreadCpuSample
{
    /** /proc counts CPU time in ticks of USER_HZ, which is 100 on Linux. */
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** Indexes of utime and stime among the fields after the thread's name. */
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;

    private final Map<Path, Long> timesNs = new HashMap<>();

    /** @param processes their directories in /proc. Processes and threads that have exited are skipped. */
    ThreadCpuSample(final List<Path> processes)
    {
        for (final Path process : processes)
        {
            try (Stream<Path> threads = Files.list(process.resolve("task")))
            {
                threads.forEach(this::read);
            }
            catch (final IOException | UncheckedIOException ex)
            {
                // The process has exited.
            }
        }
    }

    private void read(final Path thread)
    {
        try
        {
            final String stat = Files.readString(thread.resolve("stat"));
            // The thread's name may contain spaces and parentheses.
            final String[] values = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            timesNs.put(thread, TICK_NS * (Long.parseLong(values[USER_TICKS]) + Long.parseLong(values[SYSTEM_TICKS])));
        }
        catch (final IOException ex)
        {
            timesNs.remove(thread);
        }
    }

    /** Returns the most CPU time that any one thread has used since an earlier sample of the same processes. */
    long busiestNs(final ThreadCpuSample before)
    {
        return timesNs.entrySet().stream()
            .mapToLong((thread) -> thread.getValue() - before.timesNs.getOrDefault(thread.getKey(), 0L))
            .max().orElse(0);
    }
}
