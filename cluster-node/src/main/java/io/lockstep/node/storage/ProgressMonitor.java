package io.lockstep.node.storage;

import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Logs the progress of one long step every few seconds, and measures for how long it has stalled. Not thread-safe. */
final class ProgressMonitor
{
    private static final Logger LOG = LoggerFactory.getLogger(ProgressMonitor.class);
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final String step;
    private final NanoClock clock;
    private long position;
    private long progressNs;
    private long reportNs;

    ProgressMonitor(final String step, final NanoClock clock)
    {
        this.step = step;
        this.clock = clock;
        progressNs = clock.nanoTime();
        reportNs = progressNs;
    }

    /**
     * Only a new maximum counts as progress, so retries that fail at the same place do not.
     *
     * @param endPosition {@link Long#MAX_VALUE} while it is unknown.
     * @return the time since the last progress.
     */
    Duration update(final long newPosition, final long endPosition)
    {
        final long nowNs = clock.nanoTime();
        if (newPosition > position)
        {
            position = newPosition;
            progressNs = nowNs;
        }
        final Duration stall = Duration.ofNanos(nowNs - progressNs);
        if (nowNs - reportNs >= REPORT_INTERVAL_NS)
        {
            reportNs = nowNs;
            LOG.info("{}: at byte {}{}{}", step, position, UNKNOWN == endPosition ? "" : " of " + endPosition,
                stall.toNanos() < REPORT_INTERVAL_NS ? "" : "; waiting for the other nodes for " + stall.toSeconds() +
                " s");
        }
        return stall;
    }
}
