package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.StoppableLoop;
import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Reads all recordings in the background, so that damage is found and repaired while the other copies are intact. A
 * segment in which a replay has failed goes first.
 * <p>
 * The events take days to read, and the log and the snapshots live for hours. So each kind has a cursor of its own.
 * That of the events survives a restart.
 * <p>
 * It uses the {@link DiskVerifier} where it can, because direct I/O also evicts no page and takes less processor time.
 */
public final class Scrubber extends StoppableLoop
{
    /** A file of this name in the data directory starts a new pass at once. */
    public static final String TRIGGER = "scrub";

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final String CURSOR_FILE = "scrub.position";
    private static final int STEP_LENGTH = 1024 * 1024;
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);
    /** A start has just verified the newest data, and needs the disk for its replay. */
    private static final long FIRST_PASS_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long BETWEEN_PASSES_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);

    private final BlockingQueue<String> suspects = new LinkedBlockingQueue<>();
    private final Cursor recovery = new Cursor(false);
    private final Cursor events = new Cursor(true);
    private final Path dataDir;
    private final SegmentRepairer repairer;
    private final IntegrityStatus status;
    private final DiskVerifier disk;
    private final long stepNs;
    private long retryNs = System.nanoTime();
    private long lastStepNs = System.nanoTime();
    private long stepCount;
    private boolean hasDirectIo = true;

    /** The segments that remain of one pass. */
    private static final class Cursor
    {
        private final Deque<StoredRecording> recordings = new ArrayDeque<>();
        private final boolean isOfEvents;
        private long dueNs = System.nanoTime() + FIRST_PASS_NS;
        private long position;

        Cursor(final boolean isOfEvents)
        {
            this.isOfEvents = isOfEvents;
        }

        boolean isDue()
        {
            return System.nanoTime() - dueNs >= 0;
        }
    }

    /** @param megabytesPerSecond the rate of a pass; 0 for none. Suspects are verified all the same. */
    public Scrubber(
        final Path dataDir, final SegmentRepairer repairer, final IntegrityStatus status, final long megabytesPerSecond)
    {
        super("scrubber");
        this.dataDir = dataDir;
        this.repairer = repairer;
        this.status = status;
        disk = new DiskVerifier(status);
        stepNs = 0 == megabytesPerSecond ? Long.MAX_VALUE : TimeUnit.SECONDS.toNanos(1) / megabytesPerSecond;
        final String stored = new String(MetadataFiles.read(dataDir.resolve(CURSOR_FILE)), StandardCharsets.US_ASCII);
        events.position = stored.matches("\\d{1,18}") ? Long.parseLong(stored) : 0;
    }

    /** Has a segment file verified next. Thread-safe. */
    public void suspect(final String segmentName)
    {
        if (!suspects.contains(segmentName))
        {
            suspects.add(segmentName);
        }
    }

    /** Has all files verified, if a fault does not name its segment. Thread-safe. */
    public void suspectAll()
    {
        suspect(TRIGGER);
    }

    @Override
    public void run()
    {
        attempt(() -> suspects.addAll(repairer.missingSegments()));
        while (!isStopped())
        {
            attempt(this::step);
        }
    }

    private void attempt(final UncheckedIo.Action action)
    {
        try
        {
            action.run();
        }
        catch (final IOException | RuntimeException ex)
        {
            // Only warn, because the metadata may be in the middle of an update. If it is damaged, the StorageMonitor
            // stops the node.
            LOG.warn("the scrub has failed, and goes on: {}", ex.toString());
            pause(IDLE_NS);
        }
    }

    private void step() throws IOException
    {
        final boolean isDue = Long.MAX_VALUE != stepNs && (recovery.isDue() || events.isDue());
        final String suspect = nextSuspect(isDue ? stepNs : IDLE_NS);
        if (isStopped())
        {
            return;
        }
        if (System.nanoTime() - retryNs >= 0)
        {
            retryNs = System.nanoTime() + RETRY_NS;
            attempt(() -> disk.retry(this::suspect));
            status.damagedFiles().forEach(this::suspect);
        }

        final Path trigger = dataDir.resolve(TRIGGER);
        if (Files.exists(trigger) && Files.deleteIfExists(trigger))
        {
            restart(recovery);
            restart(events);
        }
        if (TRIGGER.equals(suspect))
        {
            recovery.dueNs = System.nanoTime();
            events.dueNs = System.nanoTime();
        }
        else if (null != suspect)
        {
            repairSuspect(suspect);
        }
        // A pass also advances after a suspect, because many damaged files can keep the queue from emptying.
        if (isDue && !isStopped() && (null == suspect || System.nanoTime() - lastStepNs >= stepNs))
        {
            lastStepNs = System.nanoTime();
            advance(recovery.isDue() && (0 == stepCount++ % 2 || !events.isDue()) ? recovery : events);
        }
    }

    private void repairSuspect(final String segmentName) throws IOException
    {
        try
        {
            repairer.repair(segmentName);
        }
        catch (final UncheckedIOException ex)
        {
            onInaccessible(segmentName, ex);
        }
        // A reader that fails again and again must not keep the disk busy.
        pause(IDLE_NS / 10);
    }

    /** One file must not hold up the scrub. It is retried with the other damaged files. */
    private void onInaccessible(final String segmentName, final UncheckedIOException failure)
    {
        status.onDamage(segmentName, segmentName + " cannot be verified or repaired: " + failure.getCause());
    }

    private String nextSuspect(final long timeoutNs)
    {
        try
        {
            return suspects.poll(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final InterruptedException ex)
        {
            stop();
            return null;
        }
    }

    private static void restart(final Cursor cursor)
    {
        cursor.recordings.clear();
        cursor.position = 0;
        cursor.dueNs = System.nanoTime();
    }

    private void advance(final Cursor cursor) throws IOException
    {
        if (cursor.recordings.isEmpty())
        {
            probeDirectIo();
            repairer.recordings().stream().filter((it) -> cursor.isOfEvents == it.isEvents())
                .forEach(cursor.recordings::add);
            // Resume at the start of the segment. The stored position may be damaged, but a segment always starts with
            // a frame.
            cursor.position = cursor.recordings.isEmpty() ? 0 :
                cursor.recordings.peek().files().beginOfFile(Math.max(cursor.position, start(cursor)));
        }

        final StoredRecording recording = cursor.recordings.peek();
        if (null != recording && !verifyStep(cursor, recording))
        {
            cursor.recordings.remove();
            cursor.position = cursor.isOfEvents ? cursor.position : 0;
        }
        if (cursor.recordings.isEmpty())
        {
            cursor.position = 0;
            cursor.dueNs = System.nanoTime() + BETWEEN_PASSES_NS;
            if (cursor.isOfEvents)
            {
                Files.deleteIfExists(dataDir.resolve(CURSOR_FILE));
                status.onScrubPass();
            }
        }
    }

    private void probeDirectIo()
    {
        final boolean hadDirectIo = hasDirectIo;
        hasDirectIo = FrameScanner.supportsDirectIo(MetadataFiles.catalogFile(dataDir));
        if (hadDirectIo && !hasDirectIo)
        {
            LOG.info("the scrub reads through the page cache, because direct I/O fails in {}", dataDir);
        }
    }

    private static long start(final Cursor cursor)
    {
        return cursor.recordings.element().startPosition();
    }

    /** Returns false at the end of the recording. */
    private boolean verifyStep(final Cursor cursor, final StoredRecording recording) throws IOException
    {
        final long from = Math.max(cursor.position, recording.startPosition());
        final long end = repairer.end(recording);
        final long endOfFile = recording.files().endOfFile(from);
        final long to = Math.min(Math.min(end, endOfFile), from + STEP_LENGTH);
        if (from >= to)
        {
            return false;
        }

        // A direct read of the segment that is being recorded would stall the recorder.
        final boolean isComplete = endOfFile <= end || !(recording.isLog() || recording.isEvents());
        final long intactEnd = verify(recording, from, to, hasDirectIo && isComplete);
        status.onScrubbed(intactEnd - from);
        cursor.position = intactEnd < to ? endOfFile : intactEnd;
        if (cursor.isOfEvents && cursor.position == endOfFile)
        {
            DurableFiles.writeWithoutFsync(
                dataDir.resolve(CURSOR_FILE), Long.toString(endOfFile).getBytes(StandardCharsets.US_ASCII));
        }
        return cursor.position < end;
    }

    /** Returns the end of the intact frames. If that is short of the range's end, the segment has been dealt with. */
    private long verify(final StoredRecording recording, final long from, final long to, final boolean isDirect)
        throws IOException
    {
        final String segmentName = recording.segmentName(from);
        try
        {
            if (isDirect)
            {
                return disk.verify(recording, from, to, () -> repairer.repair(segmentName));
            }

            final long end = new FrameScanner(recording).scan(from, to, FrameScanner.FrameHandler.NONE);
            if (end < to)
            {
                repairer.repair(segmentName);
            }
            return end;
        }
        catch (final UncheckedIOException ex)
        {
            onInaccessible(segmentName, ex);
            return from;
        }
    }

    @Override
    public void close()
    {
        stop();
        suspectAll();
        stopAndJoin(CLOSE_TIMEOUT_MS);
    }
}
