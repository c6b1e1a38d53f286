package io.lockstep.gateway.feed;

import io.lockstep.projection.feed.PacketSink;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.Threads;
import org.agrona.concurrent.EpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The checkpoint files of one feed. It keeps the two newest, and the last one of each of eight days. After a restore
 * from a recent backup, the feed can thus find a checkpoint that predates the lost events. The agent's thread calls
 * this class, and a separate thread writes the files.
 */
final class CheckpointStore implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(CheckpointStore.class);
    private static final Pattern NAME = Pattern.compile("feed-(\\d{1,18})\\.checkpoint");
    private static final int NEWEST_KEPT = 2;
    private static final int DAYS_KEPT = 8;
    private static final long CLOSE_TIMEOUT_S = 10;

    private final Path folder;
    private final EpochClock clock;
    private final Deque<Path> untried;
    /** Checkpoint files from which the feed cannot resume. They are deleted only once a new checkpoint is written. */
    private final Set<Path> rejected = ConcurrentHashMap.newKeySet();
    private final ExecutorService writer =
        Executors.newSingleThreadExecutor((task) -> new Thread(task, "feed-checkpoints"));
    private Path loaded;
    private Future<?> lastWrite = CompletableFuture.completedFuture(null);
    private volatile long savedEventSeq;
    private volatile boolean isFailing;

    CheckpointStore(final Path folder, final EpochClock clock) throws IOException
    {
        this.folder = Files.createDirectories(folder);
        this.clock = clock;
        untried = new ArrayDeque<>(newestFirst());
    }

    /** Returns the newest readable checkpoint that has not been tried, or null. */
    FeedCheckpoint loadNext(final PacketSink increments)
    {
        savedEventSeq = 0;
        for (loaded = untried.poll(); null != loaded; loaded = untried.poll())
        {
            try
            {
                final FeedCheckpoint checkpoint = FeedCheckpoint.decode(Files.readAllBytes(loaded), increments);
                savedEventSeq = checkpoint.translator().lastEventSeq();
                LOGGER.info("the feed begins with {}, at event {}", loaded, savedEventSeq);
                return checkpoint;
            }
            catch (final IOException | RuntimeException ex)
            {
                rejectLoaded(ex.toString());
            }
        }
        LOGGER.info("the feed begins with the first event");
        return null;
    }

    /** The id of the newest file; 0 if there is none. Thread-safe. */
    long newestId() throws IOException
    {
        return newestFirst().stream().mapToLong(CheckpointStore::timeMs).findFirst().orElse(0);
    }

    /** Thread-safe. */
    byte[] read(final long id, final long offset, final int maxBytes) throws IOException
    {
        try (InputStream in = Files.newInputStream(fileOf(id)))
        {
            in.skipNBytes(offset);
            return in.readNBytes(maxBytes);
        }
    }

    /** Stores another feed's checkpoint. Call it before {@link #loadNext}. */
    void adopt(final byte[] bytes) throws IOException
    {
        write(bytes, 0);
        untried.addAll(newestFirst());
    }

    private Path fileOf(final long timeMs)
    {
        return folder.resolve("feed-" + timeMs + ".checkpoint");
    }

    void rejectLoaded(final String reason)
    {
        LOGGER.warn("{} cannot be continued: {}", loaded, reason);
        rejected.add(loaded);
    }

    boolean isWriting()
    {
        return !lastWrite.isDone();
    }

    /** Whether the last write failed. Thread-safe. */
    boolean isFailing()
    {
        return isFailing;
    }

    /** The last event in the checkpoint with which a restart would begin; 0 for none. Thread-safe. */
    long savedEventSeq()
    {
        return savedEventSeq;
    }

    /** Copies the state on the calling thread, and writes it in the background. */
    void save(final FeedCheckpoint checkpoint)
    {
        final long eventSeq = checkpoint.translator().lastEventSeq();
        final byte[] encoded = checkpoint.encode();
        lastWrite = writer.submit(() -> write(FeedCheckpoint.seal(encoded), eventSeq));
    }

    private void write(final byte[] bytes, final long eventSeq)
    {
        try
        {
            // Names must ascend, even if the clock steps back.
            final long timeMs = Math.max(clock.time(), newestId() + 1);
            // Only the file's owner may read it, because the state contains account ids and hidden quantities.
            DurableFiles.writeSecret(DurableFiles.unfinished(folder.resolve("checkpoint")), fileOf(timeMs), bytes);
            prune();
            savedEventSeq = eventSeq;
            isFailing = false;
        }
        catch (final IOException | UncheckedIOException ex)
        {
            LOGGER.warn("cannot write a checkpoint to {}: {}", folder, ex.toString());
            isFailing = true;
        }
    }

    private void prune() throws IOException
    {
        for (final Path file : rejected)
        {
            Files.deleteIfExists(file);
            rejected.remove(file);
        }
        final Set<Long> days = new HashSet<>();
        int count = 0;
        for (final Path file : newestFirst())
        {
            final boolean isLastOfDay = days.add(TimeUnit.MILLISECONDS.toDays(timeMs(file)));
            if (++count > NEWEST_KEPT && !(isLastOfDay && days.size() <= DAYS_KEPT))
            {
                Files.delete(file);
            }
        }
    }

    private List<Path> newestFirst() throws IOException
    {
        try (Stream<Path> files = Files.list(folder))
        {
            return files.filter((file) -> timeMs(file) >= 0)
                .sorted(Comparator.comparingLong(CheckpointStore::timeMs).reversed()).toList();
        }
    }

    /** Returns -1 for a file that is no checkpoint. */
    private static long timeMs(final Path file)
    {
        final Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches() ? Long.parseLong(name.group(1)) : -1;
    }

    /** Waits for the pending writes. */
    @Override
    public void close()
    {
        writer.shutdown();
        if (!Threads.awaitTermination(writer, CLOSE_TIMEOUT_S, TimeUnit.SECONDS))
        {
            LOGGER.warn("timed out waiting for a checkpoint in {}", folder);
        }
    }
}
