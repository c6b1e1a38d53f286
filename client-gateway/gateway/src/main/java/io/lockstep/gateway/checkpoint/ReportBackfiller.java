package io.lockstep.gateway.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.follow.ModelUpdater;
import io.lockstep.gateway.follow.RetryingEventFeed;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.function.BiFunction;

/**
 * Detaches a recorder whose disk has fallen behind from the gateway's model, so that the model can keep going. It then
 * replays the missed events into a copy of that model's orders for the recorder, as fast as the disk allows. Confined
 * to the agent's thread.
 */
final class ReportBackfiller implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ReportBackfiller.class);
    /** The backfill reads this many events for each one that the model reads, so that it catches up even under load. */
    private static final int EVENTS_PER_MODEL_EVENT = 2;

    private final ModelUpdater gateway;
    private final ModelUpdater follower = new ModelUpdater();
    private final EventRecorder recorder;
    private final EventFeed tail;
    private boolean hasFailed;

    /** Call it between commands. */
    ReportBackfiller(
        final ModelUpdater gateway,
        final EventRecorder recorder,
        final BiFunction<Checkpoint, EventHandler, EventFeed> tails)
    {
        this.gateway = gateway;
        this.recorder = recorder;
        LOGGER.warn("reports.dir is slow; the reports after event {} will be backfilled", gateway.model().eventSeq());
        gateway.record(EventRecorder.NONE);
        follower.begin(gateway.model().forkOrders(), gateway.checkpoint());
        follower.record(recorder);
        tail = new RetryingEventFeed(tails, follower.checkpoint(), follower, SystemNanoClock.INSTANCE);
    }

    /** The events that the model has and the recorder lacks. */
    long lag()
    {
        return gateway.model().eventSeq() - follower.model().eventSeq();
    }

    int poll(final int eventLimit)
    {
        if (recorder.isFull() || 0 == lag())
        {
            return 0;
        }
        try
        {
            return tail.poll((int)Math.min(lag(), (long)EVENTS_PER_MODEL_EVENT * eventLimit));
        }
        catch (final RuntimeException ex)
        {
            LOGGER.warn("cannot backfill the reports after event {}", follower.model().eventSeq(), ex);
            hasFailed = true;
            return 1;
        }
    }

    /**
     * Whether the recorder should be attached to the gateway's model again. If the backfill has given up, the report
     * journal starts afresh.
     */
    boolean isDone()
    {
        return hasFailed || 0 == lag() && gateway.model().isAtCommandBoundary() && !recorder.isFull();
    }

    @Override
    public void close()
    {
        gateway.model().endFork();
        tail.close();
    }
}
