package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.compare.Baseline;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The settings of a benchmark's nodes and client.
 *
 * @param overrides further configuration keys, which a baseline's nodes do not get.
 * @param baseline the checkout that {@link BenchCluster.Kind#BASELINE} runs; null for none.
 */
record ClusterSettings(String profile, String idle, int datagramBytes, Map<String, String> overrides, Baseline baseline)
{
    String nodeLines(final BenchCluster.Kind kind)
    {
        final Map<String, String> keys = new LinkedHashMap<>(
            Map.of("profile", profile, "idle", idle, "datagram.bytes", Integer.toString(datagramBytes)));
        if (BenchCluster.Kind.BASELINE != kind)
        {
            keys.putAll(overrides);
        }
        return keys.entrySet().stream().map((key) -> key + "\n").collect(Collectors.joining());
    }

    boolean isSleeping()
    {
        return !"yield".equals(idle) && !"spin".equals(idle);
    }

    /** Returns an idle strategy for one of the client's threads. */
    IdleStrategy newIdleStrategy()
    {
        return isSleeping() ?
            new BackoffIdleStrategy(10, 1, TimeUnit.MICROSECONDS.toNanos(50), TimeUnit.MICROSECONDS.toNanos(250)) :
            YieldingIdleStrategy.INSTANCE;
    }
}
