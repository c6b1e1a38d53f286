package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.compare.Baseline;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings of a benchmark's nodes and client.
 *
 * @param overrides further configuration keys, which a baseline's nodes do not get.
 * @param jvmOptions further options, which a baseline's nodes do not get.
 * @param baseline the checkout that {@link BenchCluster.Kind#BASELINE} runs; null for none.
 */
record ClusterSettings(
    String profile, String idle, int datagramBytes, Map<String, String> overrides, List<String> jvmOptions,
    Baseline baseline)
{
    /**
     * A long timeout, so that an idle cluster does not hold an election while another cluster takes all cores. The new
     * leader's code would not be JIT-compiled yet.
     */
    private static final String LEADER_TIMEOUT_MS = "8000";

    Map<String, String> nodeSettings(final BenchCluster.Kind kind)
    {
        final Map<String, String> keys = new LinkedHashMap<>(Map.of("profile", profile, "idle", idle,
            "datagram.bytes", Integer.toString(datagramBytes), "leader.timeout.ms", LEADER_TIMEOUT_MS));
        if (BenchCluster.Kind.BASELINE != kind)
        {
            keys.putAll(overrides);
        }
        return keys;
    }

    /**
     * False if idle threads yield or spin. Their processor time is then meaningless, and even an idle cluster keeps the
     * cores busy.
     */
    boolean isSleeping()
    {
        return !"yield".equals(idle) && !"spin".equals(idle);
    }
}
