package io.lockstep.benchmarks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What every thread of some processes has used so far, from the scheduler's statistics in Linux's /proc. */
final class ThreadSample
{
    private final Map<Path, Usage> threads = new HashMap<>();

    /**
     * The use of some threads. Only {@code compilerNs} includes the JIT compilers.
     *
     * @param switches how often a thread was given a core.
     * @param busiestNs the most processor time of one thread.
     */
    record Usage(long processorNs, long switches, long busiestNs, long compilerNs)
    {
        static final Usage NONE = new Usage(0, 0, 0, 0);

        Usage plus(final Usage other)
        {
            return new Usage(processorNs + other.processorNs, switches + other.switches,
                Math.max(busiestNs, other.busiestNs), compilerNs + other.compilerNs);
        }

        private Usage minus(final Usage other)
        {
            return new Usage(processorNs - other.processorNs, switches - other.switches, busiestNs - other.busiestNs,
                compilerNs - other.compilerNs);
        }
    }

    /** @param processes their directories in /proc. Processes and threads that have exited are skipped. */
    ThreadSample(final List<Path> processes)
    {
        for (final Path process : processes)
        {
            try (Stream<Path> tasks = Files.list(process.resolve("task")))
            {
                tasks.forEach(this::read);
            }
            catch (final IOException | UncheckedIOException ex)
            {
                // The process has exited.
            }
        }
    }

    static ThreadSample of(final List<Long> pids)
    {
        return new ThreadSample(pids.stream().map((pid) -> Path.of("/proc", pid.toString())).toList());
    }

    private void read(final Path thread)
    {
        try
        {
            // The time on a core, the time in the run queue, and the number of turns on a core.
            final String[] values = Files.readString(thread.resolve("schedstat")).strip().split(" ");
            final long timeNs = Long.parseLong(values[0]);
            threads.put(thread, Files.readString(thread.resolve("comm")).contains(" CompilerThre") ?
                new Usage(0, 0, 0, timeNs) : new Usage(timeNs, Long.parseLong(values[2]), timeNs, 0));
        }
        catch (final IOException ex)
        {
            threads.remove(thread);
        }
    }

    /** The use since an earlier sample of the same processes. */
    Usage since(final ThreadSample before)
    {
        return threads.entrySet().stream()
            .map((thread) -> thread.getValue().minus(before.threads.getOrDefault(thread.getKey(), Usage.NONE)))
            .reduce(Usage.NONE, Usage::plus);
    }
}
