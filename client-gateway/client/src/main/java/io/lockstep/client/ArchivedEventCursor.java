package io.lockstep.client;

import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.DamagedArchiveException;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.sbe.archive.EventFileName;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Iterates over the event archive, from a position up to the first event that a node still has. It never blocks:
 * another thread reads and verifies the files, one file ahead. It throws {@link NodeFailoverException} when a file is
 * unusable. Not thread-safe.
 */
final class ArchivedEventCursor implements AutoCloseable
{
    private static final long READ_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final EventArchive archive;
    private final ExecutorService loader;
    private final long endPosition;
    private final boolean skipsLostFiles;
    private final Queue<String> skippedFiles = new ConcurrentLinkedQueue<>();
    /** The unread files. Only the loader's thread uses it. */
    private Deque<EventFileName> names;
    private Future<EventFile> next;
    private EventFile file;
    private long deadlineNs;

    /**
     * @param position the stream position after the last delivered event.
     * @param endPosition the start of a term, at which the node has an event.
     * @param endHash the chain hash of that event, which identifies the node's history.
     * @param skipsLostFiles whether it leaves out damaged files, and all up to the last missing one.
     */
    ArchivedEventCursor(
        final EventArchive archive,
        final ExecutorService loader,
        final long position,
        final long endPosition,
        final long endHash,
        final boolean skipsLostFiles,
        final long nowNs)
    {
        this.archive = archive;
        this.loader = loader;
        this.endPosition = endPosition;
        this.skipsLostFiles = skipsLostFiles;
        deadlineNs = nowNs + READ_TIMEOUT_NS;
        final long firstTerm = position / EventStream.TERM_LENGTH;
        final long endTerm = endPosition / EventStream.TERM_LENGTH;
        next = loader.submit(() ->
        {
            names = skipsLostFiles ?
                archive.historyAfterLastGap(firstTerm, endTerm, endHash) : archive.history(firstTerm, endTerm, endHash);
            return load();
        });
    }

    private EventFile load() throws IOException
    {
        while (!names.isEmpty())
        {
            try
            {
                return archive.read(names.remove());
            }
            catch (final DamagedArchiveException ex)
            {
                if (!skipsLostFiles)
                {
                    throw ex;
                }
                skippedFiles.add(ex.getMessage());
            }
        }
        return null;
    }

    /** Returns what was wrong with the next file that was left out, or null. */
    String pollSkippedFile()
    {
        return skippedFiles.poll();
    }

    /** Whether the node can continue from this position. */
    boolean isDone(final long position)
    {
        return position > endPosition;
    }

    /** Returns a file whose cursor is at the first event after the position, or null while that file is being read. */
    EventFile seek(final long position, final long nowNs)
    {
        while (null == file || file.position() <= position)
        {
            if (null == file && !take(nowNs))
            {
                return null;
            }
            if (!file.next())
            {
                file = null;
                deadlineNs = nowNs + READ_TIMEOUT_NS;
            }
        }
        return file;
    }

    /** The file that {@link #seek} has returned. */
    Path path()
    {
        return archive.path(file.name());
    }

    private boolean take(final long nowNs)
    {
        if (!next.isDone())
        {
            if (nowNs - deadlineNs > 0)
            {
                throw new NodeFailoverException(NodeFailureReason.REJECTED, "the event archive " + archive.dir() +
                    " has not answered for " + TimeUnit.NANOSECONDS.toSeconds(READ_TIMEOUT_NS) + " s");
            }
            return false;
        }
        try
        {
            file = next.get();
        }
        catch (final ExecutionException ex)
        {
            throw ex.getCause() instanceof DamagedArchiveException ?
                new NodeFailoverException(NodeFailureReason.BROKEN, ex.getCause().getMessage()) :
                new NodeFailoverException(NodeFailureReason.REJECTED, ex.getCause().toString());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return false;
        }
        if (null == file)
        {
            throw new NodeFailoverException(
                NodeFailureReason.BROKEN, "the files in " + archive.dir() + " end before position " + endPosition);
        }
        next = loader.submit(this::load);
        return true;
    }

    @Override
    public void close()
    {
        // Do not interrupt the loader: the interrupt call itself would block on a hung file read.
        next.cancel(false);
    }
}
