package io.lockstep.deploy.parts;

import java.util.Map;
import java.util.TreeMap;

/**
 * How {@code --low-latency} trades processor time for latency on the nodes of one machine.
 *
 * @param settings of each node; empty outside that mode.
 * @param cost what the mode costs, for the operator; empty outside that mode.
 */
public record NodeTuning(Map<String, String> settings, String cost)
{
    /** One core for each of the three nodes' four agent threads, and four for the other processes. */
    private static final int YIELD_CORES = 16;
    /** Likewise with eight agent threads a node. */
    private static final int DEDICATED_CORES = 28;

    /** @param hasStores whether the stores also run on this machine. */
    static NodeTuning of(final boolean isLowLatency, final boolean hasStores, final int cores)
    {
        if (!isLowLatency)
        {
            return new NodeTuning(Map.of(), "");
        }
        if (cores >= DEDICATED_CORES)
        {
            return warm(Map.of("idle", "spin", "threading", "dedicated"),
                "24 dedicated threads busy-spin, and take 24 cores even without orders");
        }
        // A thread that yields to a store's thread loses its whole time slice, which takes longer than a wake-up.
        return hasStores && cores < YIELD_CORES ?
            warm(Map.of(), "no group commit, which raises the nodes' processor time under " +
            "load, so the stores fall behind sooner; with --no-stores the threads also stay awake") :
            warm(Map.of("idle", "yield"),
            "12 threads poll without sleeping, and take " + Math.min(12, cores) + " cores even without orders");
    }

    private static NodeTuning warm(final Map<String, String> threads, final String cost)
    {
        final Map<String, String> settings = new TreeMap<>(threads);
        settings.put("warm.up.ms", "3000");
        return new NodeTuning(settings, cost);
    }
}
