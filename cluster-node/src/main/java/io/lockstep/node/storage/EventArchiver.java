package io.lockstep.node.storage;

import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.util.StoppableLoop;
import org.agrona.collections.Long2LongHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Copies each complete term of the event stream into the event archive, and lets the {@link EventPurger} delete only
 * what it has just read back from there. Only this class's thread touches the store, and it holds no Aeron client while
 * it does, so a store that hangs holds up nothing else.
 */
public final class EventArchiver extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(EventArchiver.class);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(2);

    /** By the id of a stopped recording: the position below which it is copied. */
    private final Long2LongHashMap copied = new Long2LongHashMap(0);
    private final EventArchive archive;
    private final boolean compresses;
    private final EventPurger purger;
    private final LongSupplier eventPosition;
    private final EventArchiveStatus status;
    /** What is copied of the active recording; null until the first round. */
    private ArchivedRange archived;
    private String lastFailure;

    /** @param eventPosition supplies the stream position after the node's last event. */
    public EventArchiver(
        final EventArchive archive,
        final boolean compresses,
        final EventPurger purger,
        final LongSupplier eventPosition,
        final EventArchiveStatus status)
    {
        super("event-archiver");
        this.archive = archive;
        this.compresses = compresses;
        this.purger = purger;
        this.eventPosition = eventPosition;
        this.status = status;
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            runRound();
            pause(INTERVAL_NS);
        }
    }

    void runRound()
    {
        try
        {
            archive.requireMounted();
            if (eventPosition.getAsLong() > TermCopier.endOfTerm(status.position()))
            {
                copy(purger.ranges());
            }
            // Evict slow readers only when the archive is compressed: a reader of release 0.7.0 may lack the archive,
            // and would halt if it were evicted.
            purger.purge(this::confirm, compresses);
            status.onRoundDone();
            if (null != lastFailure)
            {
                LOG.info("the event archive works again");
                lastFailure = null;
            }
        }
        catch (final IOException | RuntimeException | OutOfMemoryError ex)
        {
            status.onRoundFailed();
            // Strip the name of the temporary file, which differs in each round, so that a repeated failure is logged
            // once.
            final String failure = ex.toString().replaceAll("\\.[-0-9a-f]+\\.tmp", "");
            if (!isStopped() && !Objects.equals(lastFailure, failure))
            {
                LOG.warn("no events are deleted until the event archive works again: {}", failure);
            }
            lastFailure = failure;
        }
    }

    private void copy(final List<RecordedRange> ranges) throws IOException
    {
        if (ranges.stream().noneMatch(RecordedRange::isActive))
        {
            // The node is still starting, and may yet extend any of these recordings.
            return;
        }
        for (final RecordedRange range : ranges)
        {
            if (range.isActive())
            {
                copyActive(range);
            }
            else
            {
                copyStopped(range);
            }
        }
    }

    private void copyStopped(final RecordedRange range) throws IOException
    {
        final TermCopier copier = copierOf(range);
        long position = Math.max(range.startPosition(), copied.get(range.recordingId()));
        while (position < range.endPosition())
        {
            copy(copier, position, false);
            position = TermCopier.endOfTerm(position);
            copied.put(range.recordingId(), position);
        }
    }

    /** The recording may have grown at both ends, because a rebuilt node fetches its older events later. */
    private void copyActive(final RecordedRange range) throws IOException
    {
        final TermCopier copier = copierOf(range);
        if (null == archived)
        {
            // Trust the saved range only if the event archive has its last file. That file is missing after a restore,
            // or if the node now uses another store.
            final ArchivedRange noted = ArchivedRange.read(purger.recordingsDir());
            final long lastTerm = noted.to() - EventStream.TERM_LENGTH;
            archived = lastTerm >= range.startPosition() && copier.isCopied(lastTerm) ? noted : ArchivedRange.NONE;
        }

        long position = range.startPosition();
        while (copier.isComplete(position))
        {
            if (archived.contains(position))
            {
                position = archived.to();
            }
            else
            {
                copy(copier, position, false);
                position = TermCopier.endOfTerm(position);
            }
            if (position >= archived.to())
            {
                archived = new ArchivedRange(range.startPosition(), position);
                archived.write(purger.recordingsDir());
            }
            status.onPosition(position);
        }
        status.onPosition(position);
    }

    /** Days may have passed since the copy, so each file is read again. One that has vanished is written again. */
    private boolean confirm(final RecordedRange range, final long from, final long to) throws IOException
    {
        final TermCopier copier = copierOf(range);
        if (range.isActive() && !copier.isComplete(to - 1))
        {
            return false;
        }
        final long end = Math.min(to, range.endPosition());
        for (long position = Math.max(from, range.startPosition()); position < end;
            position = TermCopier.endOfTerm(position))
        {
            copy(copier, position, true);
        }
        return true;
    }

    private void copy(final TermCopier copier, final long position, final boolean isReadBack) throws IOException
    {
        copier.copy(position, isReadBack);
        if (isStopped())
        {
            throw new IOException("the node is stopping");
        }
        status.onFile();
    }

    private TermCopier copierOf(final RecordedRange range)
    {
        return new TermCopier(archive, compresses, range, purger.recordingsDir());
    }

    /** Waits briefly, because an archive client that outlives the media driver terminates the process. */
    @Override
    public void close()
    {
        stopAndJoin(CLOSE_TIMEOUT_MS);
    }
}
