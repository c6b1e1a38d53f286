package io.lockstep.settlement.sink;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a store's rejections are permanent. A few are normal while a server starts, or until its caches have a
 * new password or permission. Single-threaded.
 */
public final class RefusalTracker
{
    private static final int LASTING = 5;
    /** ScyllaDB caches permissions for 10 s. */
    private static final long LASTING_NS = TimeUnit.SECONDS.toNanos(15);

    private long firstRefusalNs;
    private long refusedAt;
    private int refusals;

    /**
     * @param progress any count that grows when the store has accepted a write.
     * @return the reason and its cure if the refusal is lasting, otherwise null.
     */
    public String onFailure(final Throwable failure, final long progress, final long nowNs)
    {
        final String diagnosis = FailureDiagnoser.diagnose(failure);
        refusals = null == diagnosis ? 0 : progress == refusedAt ? Math.min(LASTING, refusals + 1) : 1;
        refusedAt = progress;
        firstRefusalNs = 1 == refusals ? nowNs : firstRefusalNs;
        return LASTING == refusals && nowNs - firstRefusalNs >= LASTING_NS ? diagnosis : null;
    }
}
