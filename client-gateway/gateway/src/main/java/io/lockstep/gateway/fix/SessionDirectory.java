package io.lockstep.gateway.fix;

import io.lockstep.gateway.report.FileDates;
import io.lockstep.util.Threads;
import org.agrona.concurrent.EpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The folder of the plain sessions' journals. It deletes those that have been idle for a week, and the least recently
 * used ones of an account that has too many, or of a disk that runs out of room. The week must have passed by both this
 * host's clock and cluster time, because either may be wrong. Thread-safe.
 */
final class SessionDirectory implements AutoCloseable
{
    static final long MAX_IDLE_MS = TimeUnit.DAYS.toMillis(7);

    private static final Logger LOGGER = LoggerFactory.getLogger(SessionDirectory.class);
    /** The bytes that the socket buffers of both sides can hold, in addition to the unsent backlog. */
    private static final long SOCKET_BYTES = 8 << 20;
    private static final int SWEEP_INTERVAL_S = 60;
    /**
     * The files allowed per permitted session of an account: 2 session kinds times 2 journal generations, doubled to
     * leave room for spare session names.
     */
    private static final int FILES_PER_SESSION = 8;

    private final ScheduledExecutorService executor =
        Executors.newSingleThreadScheduledExecutor((task) -> Threads.daemon("fix-sessions", task));
    private final Set<String> openNames = new HashSet<>();
    private final Path dir;
    private final FixLimits limits;
    private final EpochClock clusterClock;

    private record StoredFile(File file, long modifiedMs, long bytes)
    {
    }

    SessionDirectory(final Path dir, final FixLimits limits, final EpochClock clusterClock)
    {
        this.dir = dir;
        this.limits = limits;
        this.clusterClock = clusterClock;
        executor.scheduleWithFixedDelay(
            () -> sweep(System.currentTimeMillis()), SWEEP_INTERVAL_S, SWEEP_INTERVAL_S, TimeUnit.SECONDS);
    }

    /** Returns null if the disk fails. The caller must hold the session's name in the registry. */
    synchronized SessionJournal open(final long accountId, final SessionKind kind, final String compId)
    {
        final String name = accountId + "-" + kind + "-" + compId;
        try
        {
            final SessionJournal journal = new SessionJournal(Files.createDirectories(dir).resolve(name),
                limits.maxPendingBytes() + SOCKET_BYTES, () -> release(name));
            openNames.add(name);
            return journal;
        }
        catch (final IOException ex)
        {
            LOGGER.warn("cannot store the FIX session {}: {}", name, ex.toString());
            return null;
        }
    }

    private synchronized void release(final String name)
    {
        openNames.remove(name);
        postdate(name);
    }

    private void postdate(final String name)
    {
        FileDates.postdate(dir.resolve(name + SessionJournal.PREVIOUS), clusterClock.time());
        FileDates.postdate(dir.resolve(name), clusterClock.time());
    }

    private synchronized List<String> openNames()
    {
        return List.copyOf(openNames);
    }

    /** For reads that would stall an event loop. */
    Executor executor()
    {
        return executor;
    }

    void sweep(final long hostTimeMs)
    {
        // Also refresh the modification time of open sessions here, because a crash skips the refresh at their release.
        openNames().forEach(this::postdate);
        final long nowMs = Math.min(hostTimeMs, clusterClock.time());
        final List<StoredFile> newestFirst = Stream.ofNullable(dir.toFile().listFiles()).flatMap(Stream::of)
            .map((file) -> new StoredFile(file, file.lastModified(), file.length()))
            .sorted(Comparator.comparingLong(StoredFile::modifiedMs).reversed().thenComparing(StoredFile::file))
            .toList();
        final Map<String, Integer> countsByAccount = new HashMap<>();
        long roomBytes = (newestFirst.stream().mapToLong(StoredFile::bytes).sum() + dir.toFile().getUsableSpace()) / 4;
        for (final StoredFile stored : newestFirst)
        {
            final String name = stored.file().getName();
            final int count = countsByAccount.merge(name.split("-")[0], 1, Integer::sum);
            if (nowMs - stored.modifiedMs() > MAX_IDLE_MS || stored.bytes() > roomBytes ||
                count > FILES_PER_SESSION * limits.maxSessionsPerAccount())
            {
                // Delete the previous generation first. It has stale sequence numbers, so it must never outlive the
                // current one.
                deleteUnlessOpen(name + SessionJournal.PREVIOUS);
                deleteUnlessOpen(name);
            }
            else
            {
                roomBytes -= stored.bytes();
            }
        }
    }

    private synchronized void deleteUnlessOpen(final String name)
    {
        if (!openNames.contains(name.replace(SessionJournal.PREVIOUS, "")) && dir.resolve(name).toFile().delete())
        {
            LOGGER.info("deleted the stored FIX session {}", name);
        }
    }

    @Override
    public void close()
    {
        executor.shutdownNow();
    }
}
