package io.lockstep.gateway.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.follow.ModelUpdater;
import io.lockstep.gateway.follow.RetryingEventFeed;
import io.lockstep.gateway.model.ReadModel;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Restores the read model from a start point, feeds it the later events, and saves it periodically. If the start point
 * turns out not to match the nodes' event stream, another start point is loaded.
 */
public final class RestoringEventFeed implements EventFeed, EventHandler
{
    private static final Logger LOGGER = LoggerFactory.getLogger(RestoringEventFeed.class);

    private final ModelUpdater feed;
    private final ModelLoader loader;
    private final ModelSaver saver;
    private final EventRecorder recorder;
    private final BiFunction<Checkpoint, EventHandler, EventFeed> tails;
    private ModelStartPoint start;
    private EventFeed tail;
    private HistoryBackfiller history;
    /** The second model, which receives the events from before the snapshot. */
    private ModelUpdater older;
    private boolean isRecordingOlder;
    /** Whether the running backfill is the planner's. Otherwise the second model continues the gateway's file. */
    private boolean isPlanned;
    private boolean isPlanComplete;
    private long planEventSeq;
    /** Null while the recorder keeps up. */
    private ReportBackfiller reports;

    /**
     * @param loader must already be looking for a start point.
     * @param tails creates a feed of the events after a checkpoint.
     */
    public RestoringEventFeed(
        final ModelUpdater feed,
        final ModelLoader loader,
        final ModelSaver saver,
        final EventRecorder recorder,
        final BiFunction<Checkpoint, EventHandler, EventFeed> tails)
    {
        this.feed = feed;
        this.loader = loader;
        this.saver = saver;
        this.recorder = recorder;
        this.tails = tails;
    }

    @Override
    public int poll(final int eventLimit)
    {
        if (null == tail)
        {
            start = loader.poll();
            if (null == start)
            {
                return 0;
            }
            feed.begin(start.model(), start.checkpoint());
            saver.begin(start);
            tail = tails.apply(start.checkpoint(), this);
            continueFile();
            start = start.withoutModels();
            return 1;
        }
        try
        {
            final int work = pollReports(eventLimit) + pollPlanner();
            // Once the recorder has caught up, read one event at a time. It can be reattached only between commands, so
            // the model must not run past the next command boundary.
            final int limit = null != reports && 0 == reports.lag() ? 1 : eventLimit;
            return work + (isHistoryNear() ? pollBoth(limit) : tail.poll(limit));
        }
        catch (final TailHaltedException | HistoryMismatchException ex)
        {
            if (feed.hasCaughtUp())
            {
                throw ex;
            }
            beginAgain(ex.getMessage(), ex);
            return 1;
        }
    }

    private int pollReports(final int eventLimit)
    {
        if (null == reports)
        {
            return 0;
        }
        final int work = reports.poll(eventLimit);
        if (reports.isDone())
        {
            LOGGER.info("the backfill of reports has ended at event {}", recorder.eventSeq());
            closeReports();
            feed.record(recorder);
        }
        return work;
    }

    private void closeReports()
    {
        CloseHelper.quietClose(reports);
        reports = null;
    }

    /** Replays the events between the gateway's last run and the snapshot. Older history is backfilled afterwards. */
    private void continueFile()
    {
        final ModelStartPoint past = start.past();
        // The snapshot has skipped events that the recorder lacks, and the second model is about to read them.
        isRecordingOlder = null != past && recorder.eventSeq() > past.checkpoint().eventSeq() &&
            recorder.eventSeq() < start.checkpoint().eventSeq();
        feed.record(isRecordingOlder ? EventRecorder.NONE : recorder);
        if (isRecordingOlder || null != past && ModelStartPoint.Source.FILE == past.source())
        {
            backfill(past, (model) -> ModelSaver.saveWhole(loader.file(), model, recorder, false));
        }
    }

    private int pollPlanner()
    {
        final BackfillPlanner planner = loader.planner();
        final BackfillPlanner.Plan next = null == history && feed.isSound() ? planner.poll(feed.model()) : null;
        if (null == next)
        {
            return 0;
        }
        if (null == next.start())
        {
            onPlanEnded(next.isComplete());
            return 1;
        }
        isPlanned = true;
        isPlanComplete = next.isComplete();
        planEventSeq = next.start().checkpoint().eventSeq();
        LOGGER.info("backfilling the {} after event {}",
            next.start().model().hasOnlyTrades() ? "public trades" : "history", planEventSeq);
        // Save progress only for a complete plan, because a restart would assume that any saved progress belongs to a
        // complete plan.
        backfill(next.start(), !next.isComplete() ? (model) -> {} :
            (model) -> ModelSaver.saveWhole(planner.progressFile(), model, EventRecorder.NONE, true));
        return 1;
    }

    private void onPlanEnded(final boolean isComplete)
    {
        if (isComplete)
        {
            saver.afterNextSave(loader.planner()::deleteProgress);
        }
        else
        {
            loader.planner().retryLater();
        }
    }

    private void backfill(final ModelStartPoint from, final Consumer<ModelUpdater> save)
    {
        final ModelStartPoint past = from.withoutModels();
        final ModelUpdater reader = new ModelUpdater();
        older = reader;
        older.begin(from.model(), past.checkpoint());
        older.record(isRecordingOlder ? recorder : EventRecorder.NONE);
        final EventHandler handler = (buffer, offset, length, eventSeq, endPosition, chainHash) ->
        {
            past.check(eventSeq, chainHash);
            reader.onEvent(buffer, offset, length, eventSeq, endPosition, chainHash);
        };
        final EventFeed olderEvents = isRecordingOlder ?
            new RetryingEventFeed(tails, past.checkpoint(), handler, SystemNanoClock.INSTANCE) :
            tails.apply(past.checkpoint(), handler);
        history = new HistoryBackfiller(
            older.model(), olderEvents, feed::eventSeq, (bytes) -> loader.fitsHeap(bytes + feed.heapBytes()),
            isRecordingOlder ? recorder : EventRecorder.NONE, () -> save.accept(reader));
    }

    /** Whether a backfill of older history is running, or about to start. */
    boolean isReadingHistory()
    {
        return null != history || null != tail && loader.planner().isPlanning();
    }

    private boolean isHistoryNear()
    {
        if (null != history && HistoryBackfiller.State.FAILED == history.state())
        {
            if (isPlanned)
            {
                onPlanEnded(false);
            }
            closeHistory();
        }
        return null != history && HistoryBackfiller.State.NEAR == history.state();
    }

    /** Advances both models to the same event, then switches to the one with more history. */
    private int pollBoth(final int eventLimit)
    {
        final ReadModel model = feed.model();
        // A model from a file counts only once its last event has been read again, which verifies its chain hash.
        final long ahead = model.eventSeq() - older.readEventSeq();
        if (ahead > 0)
        {
            return pollHistory(ahead, eventLimit);
        }
        if (0 == ahead && older.model().isAtCommandBoundary() && model.isAtCommandBoundary())
        {
            saver.onReplaced();
            feed.take(older);
            if (isPlanned)
            {
                loader.planner().onRead(planEventSeq);
                onPlanEnded(isPlanComplete);
            }
            closeHistory();
            LOGGER.info("the history before the snapshot is backfilled, at event {}", model.eventSeq());
            return 1;
        }
        return tail.poll((int)Math.min(Math.max(1, -ahead), eventLimit));
    }

    /** The gateway's model waits only for a backfill that advances, and that is about to reach it. */
    private int pollHistory(final long ahead, final int eventLimit)
    {
        final long beforeEventSeq = older.readEventSeq();
        final int work = history.poll((int)Math.min(ahead, eventLimit));
        final int readCount = (int)(older.readEventSeq() - beforeEventSeq);
        if (0 == readCount)
        {
            return work + tail.poll(eventLimit);
        }
        // If a failure has left the backfill far behind, let the model read half as many events, so that the backfill
        // catches up.
        return ahead > HistoryBackfiller.NEAR ? work + tail.poll((readCount + 1) / 2) : work;
    }

    private void closeHistory()
    {
        CloseHelper.quietClose(history);
        history = null;
        older = null;
        isPlanned = false;
        if (isRecordingOlder)
        {
            isRecordingOlder = false;
            feed.record(recorder);
        }
    }

    private void beginAgain(final String reason, final RuntimeException cause)
    {
        closeReports();
        closeHistory();
        tail.close();
        tail = null;
        // Frees the heap for the next model.
        feed.begin(new ReadModel(), Checkpoint.START);
        if (!loader.reject(start, reason))
        {
            throw cause;
        }
    }

    @Override
    public void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long chainHash)
    {
        start.check(eventSeq, chainHash);
        feed.onEvent(buffer, offset, length, eventSeq, endPosition, chainHash);
        if (null == reports && !isRecordingOlder && recorder.isFull() && feed.model().isAtCommandBoundary())
        {
            reports = new ReportBackfiller(feed, recorder, tails);
        }
    }

    @Override
    public void rejectStart(final String reason)
    {
        if (null != tail)
        {
            beginAgain(reason, new HistoryMismatchException(reason));
        }
    }

    @Override
    public EventFeed openTail(final Checkpoint checkpoint, final EventHandler handler)
    {
        return tails.apply(checkpoint, handler);
    }

    @Override
    public int onCycle(final long nowNs)
    {
        loader.planner().onTime(nowNs);
        saver.onBackfill(isReadingHistory());
        return maySave() ? saver.poll(nowNs, feed) : 0;
    }

    /**
     * A restart replays only the events after the saved model, so the model may be saved only while it is not ahead of
     * the recorder.
     */
    private boolean maySave()
    {
        return null != tail && (null == history || isPlanned) && null == reports && feed.isSound();
    }

    @Override
    public boolean isSaving()
    {
        return null == reports && saver.isSaving();
    }

    @Override
    public long neededEventSeq()
    {
        return saver.neededEventSeq();
    }

    @Override
    public void close()
    {
        loader.close();
        saver.onBackfill(isReadingHistory());
        if (maySave())
        {
            saver.saveAll(feed);
        }
        if (null != history)
        {
            history.stopAndSave();
        }
        closeHistory();
        CloseHelper.quietCloseAll(reports, tail, saver);
    }
}
