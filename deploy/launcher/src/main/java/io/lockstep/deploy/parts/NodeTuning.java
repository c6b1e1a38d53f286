package io.lockstep.deploy.parts;

/**
 * How the nodes of one machine trade processor time for latency.
 *
 * @param idle the nodes' {@code idle} key.
 * @param groupCommit their {@code group.commit.ms} key.
 * @param moreKeys further lines of their configuration.
 * @param cost what the low-latency mode costs, for the operator; empty outside that mode.
 */
public record NodeTuning(String idle, String groupCommit, String moreKeys, String cost)
{
    /** One core for each of the three nodes' four agent threads, and four for the other processes. */
    private static final int YIELD_CORES = 16;
    /** Likewise with eight agent threads a node. */
    private static final int DEDICATED_CORES = 28;
    private static final String WARM_UP = "warm.up.ms=3000\n";

    /** @param hasStores whether the stores also run on this machine. */
    static NodeTuning of(final boolean isLowLatency, final boolean hasStores, final int cores)
    {
        if (!isLowLatency)
        {
            // Group commit leaves processor time to the stores.
            return new NodeTuning(
                "backoff", hasStores && cores <= JvmCommandBuilder.FEW_CORES ? "auto" : "0", "", "");
        }
        if (cores >= DEDICATED_CORES)
        {
            return new NodeTuning("spin", "0", WARM_UP + "threading=dedicated\n",
                "24 dedicated threads busy-spin, and take 24 cores even without orders");
        }
        // A thread that yields to a store's thread loses its whole time slice, which takes longer than a wake-up.
        return hasStores && cores < YIELD_CORES ?
            new NodeTuning("backoff", "0", WARM_UP, "no group commit, which raises the nodes' processor time under " +
            "load, so the stores fall behind sooner; with --no-stores the threads also stay awake") :
            new NodeTuning("yield", "0", WARM_UP,
            "12 threads poll without sleeping, and take " + Math.min(12, cores) + " cores even without orders");
    }
}
