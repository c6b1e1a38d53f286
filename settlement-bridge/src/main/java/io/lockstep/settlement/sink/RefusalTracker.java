package io.lockstep.settlement.sink;

/**
 * Decides when a store's refusal is lasting. A few are normal while a server starts, or while a new password or
 * permission passes its caches. Single-threaded.
 */
public final class RefusalTracker
{
    private static final int LASTING = 5;

    private long refusedAt;
    private int refusals;

    /**
     * @param progress any count that grows when the store has accepted a write.
     * @return the reason and its cure if the refusal is lasting, otherwise null.
     */
    public String onFailure(final Throwable failure, final long progress)
    {
        final String diagnosis = FailureDiagnoser.diagnose(failure);
        refusals = null == diagnosis ? 0 : progress == refusedAt ? Math.min(LASTING, refusals + 1) : 1;
        refusedAt = progress;
        return LASTING == refusals ? diagnosis : null;
    }
}
