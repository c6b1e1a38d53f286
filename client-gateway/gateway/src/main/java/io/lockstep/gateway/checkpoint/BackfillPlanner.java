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
 * Decides where to start backfilling the history that precedes a snapshot, and when to retry. A progress file exists
 * until the backfill's result is saved, so that a restart resumes the backfill. That file is either empty or holds the
 * partly backfilled model. Confined to the agent's thread once the start point is loaded; the blocking work runs on a
 * separate thread.
 */
final class BackfillPlanner implements AutoCloseable
{
    static final String SUFFIX = ".backfill";
    static final long FIRST_RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    private static final Logger LOGGER = LoggerFactory.getLogger(BackfillPlanner.class);
    /**
     * The retry delay doubles each time, and the delays add up to 34 hours. Retries help because restored nodes take a
     * while to fetch their older events.
     */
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

    /**
     * The data from the gateway's model that the search for a start point needs. {@code gap} is null if the model lacks
     * no history.
     */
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
                // Start with an empty progress file, because earlier progress may come from events that a restore has
                // discarded.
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

    /** Records a successful backfill. A retry is only useful if it can start from an earlier event. */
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

    /**
     * Loads the saved progress of an interrupted backfill. Returns null if there is none, or if starting afresh would
     * replay fewer events or yield more history.
     */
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
