package io.lockstep.gateway.report;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.util.Threads;
import org.agrona.CloseHelper;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the {@link ReportJournal} on a thread of its own: it appends what the {@link ReportRecorder} hands over, deletes
 * old segments, and serves reads at a limited rate. A failing disk pauses replays, but never trading.
 * A segment expires only if this host's clock and cluster time both say so, because either may be wrong. Thread-safe.
 */
public final class ReportStore implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ReportStore.class);
    private static final long WRITE_INTERVAL_MS = 200;
    private static final int WRITE_BYTES = 1 << 20;
    private static final int MAX_PENDING_BYTES = 16 << 20;
    private static final long SEGMENT_BYTES = 16 << 20;
    private static final long SEGMENT_AGE_NS = TimeUnit.HOURS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int SYNC_TIMEOUT_S = 5;
    private static final FileAttribute<?> PRIVATE =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    /** With very many accounts, segments are made larger, so that the skip list heads take at most a fifth of each. */
    private static final int REPORT_BYTES_PER_HEAD_BYTE = 4;

    private final ScheduledExecutorService executor =
        Executors.newSingleThreadScheduledExecutor((task) -> Threads.daemon("report-store", task));
    private final AtomicLong nextReadNs = new AtomicLong(System.nanoTime());
    private final AtomicLong lossCount = new AtomicLong();
    private final Settings settings;
    private final NanoClock clock;
    private final EpochClock hostClock;
    private final DiskWriter disk;
    private FileChannel lock;
    private SegmentLog log;
    private volatile ReportJournal journal;
    /**
     * If the journal must restart, the event before the pending reports; otherwise null. Guarded by this, as is {@link
     * #pending}.
     */
    private Mark restart;
    private ModelSerializer pending = ModelSerializer.empty();
    /** The store's thread writes these reports, and then swaps the two buffers. */
    private ModelSerializer taken = ModelSerializer.empty();
    private long pendingEventSeq;
    private long pendingChainHash;
    private long clusterTimeNs;
    private long rolledNs;
    private Mark takenEnd;
    /** Null unless a write has failed. Its reports are in {@link #taken}. */
    private Batch failed;
    private long failedNs;
    /**
     * How long the store has been full while its disk was failing. It receives no commands then, so {@link
     * #clusterTimeNs} does not include this time.
     */
    private long stalledNs;
    private volatile boolean isVerified;
    private volatile boolean isFull;
    private volatile long epochId;
    private volatile long sizeBytes;

    /**
     * @param retentionMs how long reports stay available for replay.
     * @param reportsPerSecond the rate limit for all replays together.
     */
    public record Settings(Path dir, long retentionMs, long maxBytes, long reportsPerSecond)
    {
    }

    record Mark(long eventSeq, long chainHash)
    {
    }

    /** @param restart null, or the event after which the journal starts anew, in place of {@code begin}. */
    private record Batch(Mark restart, Mark begin, ModelSerializer reports, Mark end)
    {
        static Batch emptyAt(final Mark mark)
        {
            return new Batch(null, mark, ModelSerializer.empty(), mark);
        }

        static Batch restartAt(final Mark mark)
        {
            return new Batch(mark, mark, ModelSerializer.empty(), mark);
        }
    }

    public ReportStore(final Settings settings, final NanoClock clock, final EpochClock hostClock)
    {
        this(settings, clock, hostClock, DiskWriter.SYSTEM);
    }

    ReportStore(final Settings settings, final NanoClock clock, final EpochClock hostClock, final DiskWriter disk)
    {
        this.settings = settings;
        this.disk = disk;
        this.clock = clock;
        this.hostClock = hostClock;
        rolledNs = clock.nanoTime();
        try
        {
            open();
            executor.scheduleWithFixedDelay(this::write, WRITE_INTERVAL_MS, WRITE_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
        catch (final IOException | RuntimeException ex)
        {
            LOGGER.error("this gateway replays no reports, and stores no FIX sessions and no read model; set " +
                "reports.dir to a writable folder of its own, not {}: {}", settings.dir(), ex.toString());
            journal = null;
            lossCount.incrementAndGet();
        }
    }

    private void open() throws IOException
    {
        Files.createDirectories(settings.dir(), PRIVATE);
        lock = FileChannel.open(settings.dir().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (null == lock.tryLock())
        {
            throw new IOException("another gateway uses it");
        }
        log = new SegmentLog(settings.dir(), disk);
        journal = new ReportJournal(log);
        if (log.isEmpty())
        {
            journal.reset(0, 0);
        }
        epochId = journal.epochId();
        pendingEventSeq = journal.eventSeq();
        pendingChainHash = journal.chainHash();
        takenEnd = lastMark();
    }

    /** Whether this gateway owns the folder. */
    public boolean isOpen()
    {
        return null != journal;
    }

    /**
     * The journal's epoch id. Used in place of a {@link ReportId}'s order id, it makes that id valid only for the
     * current event history.
     */
    public long epochId()
    {
        return epochId;
    }

    public long sizeBytes()
    {
        return sizeBytes;
    }

    /** How often reports that were still within the retention period have been deleted or not stored. */
    public long lossCount()
    {
        return lossCount.get();
    }

    /** The cluster time of the last command; 0 until the journal is verified. */
    public synchronized long clusterTimeMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(clusterTimeNs);
    }

    synchronized Mark lastMark()
    {
        return new Mark(pendingEventSeq, pendingChainHash);
    }

    /** The journal is known to belong to the cluster's history, so it may be read. */
    synchronized void onVerified(final long timeNs)
    {
        clusterTimeNs = timeNs;
        isVerified = true;
    }

    /** Discards all reports up to an event. */
    synchronized void restartAfter(final long eventSeq, final long chainHash)
    {
        pending.clear();
        restart = new Mark(eventSeq, chainHash);
        epochId = ReportJournal.epochIdOf(eventSeq);
        pendingEventSeq = eventSeq;
        pendingChainHash = chainHash;
    }

    /** Whether the disk has fallen so far behind that the caller must stop appending for now. */
    boolean isFull()
    {
        return isFull;
    }

    /**
     * Never waits, and takes the reports even if the store {@link #isFull}.
     *
     * @param reports for each its accountId, accountSeq, eventSeq and bytes.
     */
    synchronized void append(
        final ModelSerializer reports, final long eventSeq, final long chainHash, final long timeNs)
    {
        clusterTimeNs = timeNs;
        if (pending.length() < WRITE_BYTES && pending.length() + reports.length() >= WRITE_BYTES)
        {
            executor.execute(this::write);
        }
        pending.append(reports);
        if (pending.length() > MAX_PENDING_BYTES)
        {
            isFull = true;
        }
        pendingEventSeq = eventSeq;
        pendingChainHash = chainHash;
    }

    private synchronized Batch take()
    {
        final ModelSerializer full = pending;
        final Batch batch = new Batch(restart, takenEnd, full, lastMark());
        takenEnd = batch.end();
        pending = taken;
        taken = full;
        pending.clear();
        restart = null;
        isFull = false;
        return batch;
    }

    /** While the disk fails, no further batch is taken. So the store fills up, and the rest is backfilled later. */
    private void write()
    {
        if (null == failed || clock.nanoTime() - failedNs >= RETRY_NS && attempt(failed, true))
        {
            attempt(take(), false);
        }
    }

    private boolean attempt(final Batch batch, final boolean isRetry)
    {
        try
        {
            write(isRetry ? reopenFor(batch) : batch);
            trim();
            sizeBytes = log.sizeBytes();
            failed = null;
            stalledNs = 0;
        }
        catch (final IOException | UncheckedIOException ex)
        {
            onFailure(batch, ex);
        }
        catch (final RuntimeException ex)
        {
            // The batch itself is invalid, so the journal must restart after it.
            onFailure(Batch.restartAt(batch.end()), ex);
        }
        return null == failed;
    }

    private void onFailure(final Batch toRetry, final Exception cause)
    {
        failed = toRetry;
        failedNs = clock.nanoTime();
        lossCount.incrementAndGet();
        LOGGER.warn("cannot write {}; replays wait, and the write is retried: {}", settings.dir(), cause.toString());
    }

    /** Recovers the journal up to its last mark, as a start does. Returns what it lacks of the batch. */
    private Batch reopenFor(final Batch batch) throws IOException
    {
        stalledNs += isFull ? clock.nanoTime() - failedNs : 0;
        log.close();
        Files.createDirectories(settings.dir(), PRIVATE);
        log = new SegmentLog(settings.dir(), disk);
        journal = new ReportJournal(log);
        makeRoom();
        final Mark end = log.isEmpty() ? null : new Mark(journal.eventSeq(), journal.chainHash());
        if (null == batch.restart() && batch.end().equals(end))
        {
            return Batch.emptyAt(batch.end());
        }
        if (null != batch.restart() || batch.begin().equals(end))
        {
            return batch;
        }
        // The journal has lost data that the disk had accepted, so restart it at the beginning of this batch.
        return new Batch(batch.begin(), batch.begin(), batch.reports(), batch.end());
    }

    private void write(final Batch batch) throws IOException
    {
        if (null != batch.restart())
        {
            if (journal.eventSeq() > 0)
            {
                onLoss("the journal at event " + journal.eventSeq() + " cannot be continued at event " +
                    batch.restart().eventSeq());
            }
            journal.reset(batch.restart().eventSeq(), batch.restart().chainHash());
            publishEpoch();
        }
        final ModelSerializer reports = batch.reports().reader();
        while (reports.hasMore())
        {
            journal.append(reports);
        }
        if (batch.end().eventSeq() != journal.eventSeq())
        {
            journal.mark(batch.end().eventSeq(), batch.end().chainHash());
        }
    }

    /**
     * Publishes the journal's epoch id, unless a restart is pending, because that has already published a later one.
     */
    private synchronized void publishEpoch()
    {
        if (null == restart)
        {
            epochId = journal.epochId();
        }
    }

    private void onLoss(final String reason)
    {
        lossCount.incrementAndGet();
        LOGGER.warn("the window for replays has shrunk: {}", reason);
    }

    private void trim() throws IOException
    {
        final long segmentBytes = Math.max(
            Math.min(SEGMENT_BYTES, settings.maxBytes() / 4), REPORT_BYTES_PER_HEAD_BYTE * journal.headsBytes());
        if (journal.segmentBytes() < segmentBytes && clock.nanoTime() - rolledNs < SEGMENT_AGE_NS)
        {
            return;
        }
        journal.roll();
        log.postdateLastClosed(clusterTimeMs());
        rolledNs = clock.nanoTime();
        makeRoom();
    }

    private void makeRoom() throws IOException
    {
        // Use only half of the available space. The rest is for the model file and for other users of the disk.
        final long maxBytes =
            Math.min(settings.maxBytes(), (log.sizeBytes() + disk.usableBytes(settings.dir())) / 2);
        deleteExpired();
        while (log.sizeBytes() > maxBytes && log.deleteFirstBefore(Long.MAX_VALUE))
        {
            onLoss("the reports need more than reports.max.bytes, or half of the room on their disk");
        }
    }

    private void deleteExpired() throws IOException
    {
        final long nowMs = Math.min(hostClock.time(), clusterTimeMs() + TimeUnit.NANOSECONDS.toMillis(stalledNs));
        boolean hasDeleted = true;
        while (hasDeleted)
        {
            hasDeleted = log.deleteFirstBefore(nowMs - settings.retentionMs());
        }
    }

    /** The page after a report. It is UNAVAILABLE until the journal has reached {@code minEventSeq}. */
    public CompletableFuture<ReportPage> after(final long accountId, final long accountSeq, final long minEventSeq)
    {
        return read(() -> journal.after(accountId, accountSeq), minEventSeq);
    }

    /** As the overload above, but from a report id, for a FIX client. */
    public CompletableFuture<ReportPage> after(final long accountId, final ReportId id, final long minEventSeq)
    {
        return read(() -> journal.after(accountId, id), minEventSeq);
    }

    private CompletableFuture<ReportPage> read(final Callable<ReportPage> query, final long minEventSeq)
    {
        return !isOpen() ? CompletableFuture.completedFuture(ReportPage.of(ReplayStatus.EXPIRED)) :
            admit(ReportJournal.PAGE_LENGTH).thenApplyAsync((ignore) -> run(query, minEventSeq), executor);
    }

    private ReportPage run(final Callable<ReportPage> query, final long minEventSeq)
    {
        // Read the flag before writing. A journal from another event history gets its restart queued before it is
        // marked as verified, so the write then applies that restart.
        final boolean isReadable = isVerified;
        write();
        try
        {
            return null == failed && isReadable && journal.eventSeq() >= minEventSeq ? query.call() :
                ReportPage.of(ReplayStatus.UNAVAILABLE);
        }
        catch (final Exception ex)
        {
            onLoss(ex.toString());
            return ReportPage.of(ReplayStatus.EXPIRED);
        }
    }

    /**
     * Completes once the rate limit allows this many reports. Each reader waits for one grant at a time, so readers
     * share the rate fairly.
     */
    CompletableFuture<Void> admit(final int reportCount)
    {
        final long nowNs = System.nanoTime();
        final long costNs = TimeUnit.SECONDS.toNanos(reportCount) / settings.reportsPerSecond();
        final long turnNs = nextReadNs.getAndUpdate((nextNs) -> nowNs + Math.max(0, nextNs - nowNs) + costNs);
        final CompletableFuture<Void> turn = new CompletableFuture<>();
        executor.schedule(() -> turn.complete(null), turnNs - nowNs, TimeUnit.NANOSECONDS);
        return turn;
    }

    /** Blocks until all reports so far are durable, or logs why they are not. Returns whether they are. */
    boolean sync()
    {
        try
        {
            return CompletableFuture.supplyAsync(this::writeDurably, executor)
                .orTimeout(SYNC_TIMEOUT_S, TimeUnit.SECONDS).join();
        }
        catch (final CompletionException | RejectedExecutionException ex)
        {
            LOGGER.warn("cannot fsync {}: {}", settings.dir(), ex.toString());
            return !(ex.getCause() instanceof TimeoutException);
        }
    }

    private boolean writeDurably()
    {
        write();
        try
        {
            if (null == failed)
            {
                log.sync();
            }
        }
        catch (final IOException ex)
        {
            onFailure(Batch.emptyAt(takenEnd), ex);
        }
        return null == failed;
    }

    @Override
    public void close()
    {
        if (isOpen() && !executor.isShutdown())
        {
            sync();
        }
        executor.shutdownNow();
        Threads.awaitTermination(executor, SYNC_TIMEOUT_S, TimeUnit.SECONDS);
        CloseHelper.quietCloseAll(log, lock);
    }
}
