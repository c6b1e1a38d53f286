package io.lockstep.benchmarks.load;

import java.util.concurrent.TimeUnit;

/** What other threads may read of a {@link LoadRun} while it lasts. Only the run's thread writes it. */
final class RunProgress
{
    /** A slower answer is not normal, and a held rate's p99 is below this. */
    static final long LATENCY_LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The scheduled time of the next order to send. */
    volatile long nextDueNs;
    /** Measured new orders that were accepted at or beyond the limit. */
    volatile long slowOrders;
    /** Commands that ended in an error or an unknown outcome, and measured ones that were rejected. */
    volatile long failures;
    /** When the latest command ended that was slow or failed; at first the run's start. */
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
