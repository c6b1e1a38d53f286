package io.lockstep.deploy.soak;

import io.lockstep.deploy.process.CommandFailure;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures what an exchange's servers and this process's commands use during an operation. Linux adds the reads of a
 * command that has exited to its parent's. The servers outlive their commands, so they are sampled. Not thread-safe.
 */
final class UsageMeter
{
    private static final long SAMPLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long KIB = 1024;
    private static final Set<String> BACKGROUND_THREADS =
        Set.of("history-fetcher", "frame-server", "event-archiver", "scrubber");

    private final Supplier<List<Long>> servers;
    private final Map<Long, Long> readBytesByPid = new HashMap<>();
    private final Map<Path, Long> backgroundBytesByThread = new HashMap<>();
    private long peakBytes;

    /**
     * @param readBytes by {@code read} and its variants, whether from the page cache or from the disk.
     * @param peakBytes the highest sum of the processes' anonymous resident memory.
     * @param backgroundBytes what the threads that move or scrub older events have read. Nothing waits for them.
     */
    record Usage(long durationMs, long readBytes, long peakBytes, long backgroundBytes)
    {
    }

    /** @param servers supplies the pids of the running servers. */
    UsageMeter(final Supplier<List<Long>> servers)
    {
        this.servers = servers;
    }

    /** @throws CommandFailure if the operation does. */
    Usage measure(final Runnable operation)
    {
        readBytesByPid.clear();
        backgroundBytesByThread.clear();
        peakBytes = 0;
        sample();
        final long earlierBytes = sum(readBytesByPid);
        final long earlierBackgroundBytes = sum(backgroundBytesByThread);
        final long beginNs = System.nanoTime();
        final CompletableFuture<Void> done = CompletableFuture.runAsync(operation);
        while (!done.isDone())
        {
            sample();
            LockSupport.parkNanos(SAMPLE_INTERVAL_NS);
        }
        if (done.isCompletedExceptionally() && done.exceptionNow() instanceof CommandFailure failure)
        {
            throw failure;
        }
        done.join();
        sample();
        final long backgroundBytes = sum(backgroundBytesByThread) - earlierBackgroundBytes;
        return new Usage(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs),
            sum(readBytesByPid) - earlierBytes - backgroundBytes, peakBytes, backgroundBytes);
    }

    private static long sum(final Map<?, Long> bytes)
    {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    private void sampleThreads(final long pid)
    {
        final File[] threads = process(pid).resolve("task").toFile().listFiles();
        for (final File thread : null == threads ? new File[0] : threads)
        {
            final Path folder = thread.toPath();
            if (lines(folder.resolve("comm")).stream().anyMatch(BACKGROUND_THREADS::contains))
            {
                backgroundBytesByThread.merge(folder, field(folder, "io", "rchar:"), Math::max);
            }
        }
    }

    private void sample()
    {
        final ProcessHandle self = ProcessHandle.current();
        final List<Long> pids = servers.get();
        Stream.concat(pids.stream(), Stream.of(self.pid()))
            .forEach((pid) -> readBytesByPid.merge(pid, field(process(pid), "io", "rchar:"), Math::max));
        pids.forEach(this::sampleThreads);
        final Set<Long> all =
            Stream.concat(pids.stream(), self.descendants().map(ProcessHandle::pid)).collect(Collectors.toSet());
        peakBytes = Math.max(
            peakBytes, KIB * all.stream().mapToLong((pid) -> field(process(pid), "status", "RssAnon:")).sum());
    }

    private static Path process(final long pid)
    {
        return Path.of("/proc", Long.toString(pid));
    }

    /** Returns 0 for a process that has just exited. */
    private static long field(final Path task, final String file, final String name)
    {
        return lines(task.resolve(file)).stream().filter((line) -> line.startsWith(name))
            .mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
    }

    private static List<String> lines(final Path file)
    {
        try
        {
            return Files.readAllLines(file);
        }
        catch (final IOException ex)
        {
            return List.of();
        }
    }
}
