package io.lockstep.benchmarks.load;

import java.util.concurrent.TimeUnit;

/** What other threads may read of a {@link LoadRun} while it lasts. Only the run's thread writes it. */
final class RunProgress
{
    /** An answer that takes longer counts as abnormal. A rate is held only if its p99 is below this limit. */
    static final long LATENCY_LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The scheduled time of the next order to send. */
    volatile long nextDueNs;
    /** Measured new orders that were accepted at or beyond the limit. */
    volatile long slowOrders;
    /** Commands that ended in an error or an unknown outcome, and measured ones that were rejected. */
    volatile long failures;
    /** The end time of the latest slow or failed command; initially the run's start. */
    volatile long lastTroubleNs;
    /** The scheduled time of the latest command that succeeded within the limit; at first the run's start. */
    volatile long lastNormalDueNs;

    RunProgress(final long startNs)
    {
        nextDueNs = startNs;
        lastTroubleNs = startNs;
        lastNormalDueNs = startNs;
    }
}
