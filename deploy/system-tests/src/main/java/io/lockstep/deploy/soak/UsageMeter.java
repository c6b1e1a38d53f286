package io.lockstep.deploy.soak;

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
    private static final long SAMPLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long KIB = 1024;

    private final Supplier<List<Long>> servers;
    private final Map<Long, Long> readBytesByPid = new HashMap<>();
    private long peakBytes;

    /**
     * @param readBytes by {@code read} and its variants, whether from the page cache or from the disk.
     * @param peakBytes the highest sum of the processes' anonymous resident memory.
     */
    record Usage(long durationMs, long readBytes, long peakBytes)
    {
    }

    /** @param servers supplies the pids of the running servers. */
    UsageMeter(final Supplier<List<Long>> servers)
    {
        this.servers = servers;
    }

    Usage measure(final Runnable operation)
    {
        readBytesByPid.clear();
        peakBytes = 0;
        sample();
        final long earlierBytes = readBytes();
        final long beginNs = System.nanoTime();
        final CompletableFuture<Void> done = CompletableFuture.runAsync(operation);
        while (!done.isDone())
        {
            sample();
            LockSupport.parkNanos(SAMPLE_INTERVAL_NS);
        }
        done.join();
        sample();
        return new Usage(
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs), readBytes() - earlierBytes, peakBytes);
    }

    private long readBytes()
    {
        return readBytesByPid.values().stream().mapToLong(Long::longValue).sum();
    }

    private void sample()
    {
        final ProcessHandle self = ProcessHandle.current();
        final List<Long> pids = servers.get();
        Stream.concat(pids.stream(), Stream.of(self.pid()))
            .forEach((pid) -> readBytesByPid.merge(pid, field(pid, "io", "rchar:"), Math::max));
        final Set<Long> all =
            Stream.concat(pids.stream(), self.descendants().map(ProcessHandle::pid)).collect(Collectors.toSet());
        peakBytes = Math.max(peakBytes, KIB * all.stream().mapToLong((pid) -> field(pid, "status", "RssAnon:")).sum());
    }

    /** Returns 0 for a process that has just exited. */
    private static long field(final long pid, final String file, final String name)
    {
        try
        {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), file)).stream()
                .filter((line) -> line.startsWith(name))
                .mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }
}
