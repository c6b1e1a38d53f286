package io.lockstep.gateway.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.gateway.checkpoint.BackfillWindow.Start;
import io.lockstep.gateway.checkpoint.ModelStartPoint.Source;
import io.lockstep.gateway.model.HeapEstimator;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.projection.ReferenceData;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Decides where the backfill of the history before a snapshot starts, and when it is retried. A progress file exists
 * until the backfill's result is saved. It is empty, or holds the second model, so a restart resumes. Confined to the
 * agent's thread once the start point is loaded; the blocking work runs on a thread of its own.
 */
final class BackfillPlanner implements AutoCloseable
{
    static final String SUFFIX = ".backfill";
    static final long FIRST_RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    private static final Logger LOGGER = LoggerFactory.getLogger(BackfillPlanner.class);
    /** The pauses double, and add up to 34 hours. Nodes fetch their older events for a while after a restore. */
    private static final int MAX_RETRIES = 11;

    private final Path file;
    private final BackfillWindow window;
    private final LongPredicate fitsHeap;
    private CompletableFuture<Plan> lookup;
    private Thread thread;
    private boolean isDue;
    private boolean isWaiting;
    private int retryCount;
    private long retryNs;
    private long nowNs;
    /** Where the last successful backfill began. */
    private long readFromEventSeq = Long.MAX_VALUE;
    private volatile boolean isClosed;

    /**
     * @param start null if there is nothing to read now.
     * @param isComplete whether no later attempt can add history.
     */
    record Plan(ModelStartPoint start, boolean isComplete)
    {
    }

    /** What the lookup needs of the gateway's model. The gap is null if it lacks no history. */
    private record Need(HistoryGap gap, ReferenceData referenceData, long timeNs, long heapBytes, long readFromEventSeq)
    {
    }

    /** @param window null to backfill from the first event. */
    BackfillPlanner(final Path modelFile, final BackfillWindow window, final LongPredicate fitsHeap)
    {
        this.file = Path.of(modelFile + SUFFIX);
        this.window = window;
        this.fitsHeap = fitsHeap;
    }

    Path progressFile()
    {
        return file;
    }

    /** Blocks. It must precede the first save of a model that comes from this start point. */
    void prepare(final ModelStartPoint start)
    {
        final boolean continuesFile = null != start.past() && Source.FILE == start.past().source();
        isDue = Files.exists(file);
        if (Source.SNAPSHOT == start.source() && !(isDue && continuesFile))
        {
            isDue = true;
            try
            {
                // Earlier progress may be of a history that a restore has lost.
                DurableFiles.writeSecret(file, new byte[0]);
            }
            catch (final UncheckedIOException ex)
            {
                LOGGER.warn("cannot write {}, so a restart ends the backfill: {}", file, ex.toString());
            }
        }
    }

    boolean isPlanning()
    {
        return isDue || null != lookup;
    }

    void onTime(final long timeNs)
    {
        nowNs = timeNs;
        if (isWaiting && nowNs - retryNs >= 0)
        {
            isWaiting = false;
            isDue = true;
        }
    }

    /** Returns null until an attempt is due, and its start is found. Call it between commands. */
    Plan poll(final ReadModel model)
    {
        if (isDue)
        {
            isDue = false;
            final Need need = new Need(
                model.historyGap(), model.referenceData(), model.clusterTimeNs(), model.heapBytes(), readFromEventSeq);
            lookup = CompletableFuture.supplyAsync(() -> plan(need), this::startThread).exceptionally((ex) ->
            {
                LOGGER.warn("cannot find the start of the backfill: {}", ex.toString());
                return new Plan(null, false);
            });
        }
        if (null == lookup || !lookup.isDone())
        {
            return null;
        }
        final Plan plan = lookup.join();
        lookup = null;
        return plan;
    }

    private void startThread(final Runnable task)
    {
        thread = Threads.daemon("backfill-planner", task);
        thread.start();
    }

    /** A backfill has succeeded. A retry is of use only from an earlier event. */
    void onRead(final long startEventSeq)
    {
        readFromEventSeq = startEventSeq;
    }

    void retryLater()
    {
        isWaiting = retryCount < MAX_RETRIES;
        retryNs = nowNs + (FIRST_RETRY_NS << retryCount++);
    }

    /** Callable from any thread. */
    void deleteProgress()
    {
        try
        {
            Files.deleteIfExists(file);
        }
        catch (final IOException ex)
        {
            LOGGER.warn("cannot delete {}: {}", file, ex.toString());
        }
    }

    private Plan plan(final Need need)
    {
        if (null == need.gap())
        {
            return new Plan(null, true);
        }
        final Start start = null == window ? new Start(Checkpoint.START, false) :
            window.locator().locate(need.timeNs() - BackfillWindow.LENGTH_NS, () -> isClosed);
        if (null == start)
        {
            return new Plan(null, false);
        }
        final Checkpoint checkpoint = start.checkpoint();
        if (checkpoint.eventSeq() >= Math.min(need.gap().eventSeq(), need.readFromEventSeq()))
        {
            return new Plan(null, !start.isClipped());
        }
        final ModelStartPoint saved = savedProgress(need, checkpoint);
        if (null != saved)
        {
            return new Plan(saved, true);
        }
        if (!checkpoint.isStart())
        {
            final ReadModel trades = ReadModel.ofTrades(checkpoint.eventSeq(), need.gap(), need.referenceData());
            return new Plan(new ModelStartPoint(Source.WINDOW, trades, checkpoint, 0, 0, null), !start.isClipped());
        }
        if (!fitsHeap.test(2 * need.heapBytes()))
        {
            LOGGER.warn("not backfilling the history before the snapshot: a second model needs a heap of {} MB",
                HeapEstimator.neededBytes(2 * need.heapBytes()) >> 20);
            return new Plan(null, false);
        }
        return new Plan(ModelStartPoint.ofFirstEvent(), true);
    }

    /** Null if there is none, or if a new start reads less or yields more. */
    private ModelStartPoint savedProgress(final Need need, final Checkpoint windowStart)
    {
        final long length = file.toFile().length();
        if (0 == length || !fitsHeap.test(need.heapBytes() + ModelLoader.HEAP_PER_FILE_BYTE * length))
        {
            return null;
        }
        final ModelStartPoint saved = ModelLoader.read(file);
        if (null == saved || saved.checkpoint().eventSeq() < windowStart.eventSeq())
        {
            return null;
        }
        if (!saved.model().isHistoryMissing())
        {
            return saved;
        }
        saved.model().applyOnlyTrades();
        return !windowStart.isStart() && need.gap().equals(saved.model().historyGap()) ? saved : null;
    }

    @Override
    public void close()
    {
        isClosed = true;
        if (null != thread)
        {
            thread.interrupt();
        }
    }
}
