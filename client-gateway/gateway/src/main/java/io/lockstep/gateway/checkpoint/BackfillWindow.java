package io.lockstep.gateway.checkpoint;

import io.lockstep.client.Checkpoint;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Bounds a backfill, so that its cost does not grow with the exchange's age. */
public record BackfillWindow(long reportRetentionNs, Locator locator)
{
    private static final long MARGIN_NS = TimeUnit.HOURS.toNanos(1);
    /** One day plus a margin. The margin supplies each market's last price before the 24-hour window. */
    static final long LENGTH_NS = TimeUnit.DAYS.toNanos(1) + MARGIN_NS;

    /** @param isClipped whether the node lacks the events at the wanted time, so that this start is later. */
    public record Start(Checkpoint checkpoint, boolean isClipped)
    {
    }

    public interface Locator
    {
        /** As {@link EventLocator#locate}. */
        Start locate(long timeNs, BooleanSupplier isStopped);
    }

    /** Whether reports from before an outage of this length can still be replayed. */
    boolean coversOutage(final long outageNs)
    {
        return outageNs <= reportRetentionNs + MARGIN_NS;
    }
}
