package io.lockstep.node.storage;

import io.lockstep.util.StoppableLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Requests a snapshot when the latest one is too old or the operator asks for one. It runs on every node, but only the
 * leader requests cluster-wide snapshots. A new leader knows the age of the latest snapshot, so a change of leader
 * causes no extra snapshot.
 */
public final class SnapshotScheduler extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final long intervalNs;
    private final BooleanSupplier isWantedNow;
    private final BooleanSupplier mayAsk;
    private final LongSupplier replayAgeNs;
    private final BooleanSupplier request;
    private long requestedNs;
    private boolean isWanted;

    /**
     * @param intervalNs the time between snapshots; 0 to take them only on demand.
     * @param isWantedNow whether the operator has asked for a snapshot since the last call.
     * @param mayAsk whether this node may request snapshots now.
     * @param replayAgeNs the age of the latest snapshot, or of the log if there is none.
     * @param request requests a snapshot; returns false if that is not possible now.
     */
    public SnapshotScheduler(
        final long intervalNs,
        final BooleanSupplier isWantedNow,
        final BooleanSupplier mayAsk,
        final LongSupplier replayAgeNs,
        final BooleanSupplier request)
    {
        super("snapshot-schedule");
        this.intervalNs = intervalNs;
        this.isWantedNow = isWantedNow;
        this.mayAsk = mayAsk;
        this.replayAgeNs = replayAgeNs;
        this.request = request;
        requestedNs = System.nanoTime() - intervalNs;
    }

    @Override
    public void run()
    {
        while (poll(System.nanoTime()))
        {
            pause(POLL_INTERVAL_NS);
        }
    }

    /**
     * Requests a snapshot if one is due or wanted. After {@link #close} it only returns false, because the Aeron
     * counters that it would read may be unmapped.
     */
    synchronized boolean poll(final long nowNs)
    {
        if (isStopped())
        {
            return false;
        }
        try
        {
            final boolean mayAskNow = mayAsk.getAsBoolean();
            isWanted = (isWantedNow.getAsBoolean() || isWanted) && mayAskNow;
            if (mayAskNow && (isWanted || isDue(nowNs)) && request.getAsBoolean())
            {
                LOG.info("snapshot requested by {}", isWanted ? "the operator" : "schedule");
                requestedNs = nowNs;
                isWanted = false;
            }
        }
        catch (final RuntimeException ex)
        {
            LOG.warn("snapshot scheduler cannot read the latest snapshot", ex);
        }
        return true;
    }

    /** A failed snapshot is retried only after a full interval, because each attempt is expensive. */
    private boolean isDue(final long nowNs)
    {
        return intervalNs > 0 && nowNs - requestedNs >= intervalNs && replayAgeNs.getAsLong() >= intervalNs;
    }

    @Override
    public synchronized void close()
    {
        stop();
    }
}
