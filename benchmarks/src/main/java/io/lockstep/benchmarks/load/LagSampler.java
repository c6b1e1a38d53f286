package io.lockstep.benchmarks.load;

import io.lockstep.tools.ToolException;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures how far gateway, slowest node and bridge are behind the foremost node. One thread at a time may use it. */
final class LagSampler
{
    static final String GATEWAY = "gateway";

    private static final String EVENT_SEQ = "eventSeq";
    private static final int ATTEMPTS = 10;

    private final EventTimeline timeline = new EventTimeline();
    private final List<StatusReader> nodes;
    private final StatusReader gateway;
    private final StatusReader bridge;

    /**
     * @param bridgeUrl null to leave the bridge out. It is also left out if it does not answer.
     * @throws ToolException if the gateway or all nodes do not answer.
     */
    LagSampler(final List<URI> nodeUrls, final URI gatewayUrl, final URI bridgeUrl)
    {
        nodes = nodeUrls.stream().map(StatusReader::new).toList();
        gateway = new StatusReader(gatewayUrl);
        if (nodes.stream().noneMatch(LagSampler::answers))
        {
            throw new ToolException("--node-urls: no status from " + nodes);
        }
        if (!answers(gateway))
        {
            throw new ToolException("--gateway-url: no status from " + gateway);
        }
        final StatusReader candidate = null == bridgeUrl ? null : new StatusReader(bridgeUrl);
        bridge = null != candidate && answers(candidate) ? candidate : null;
    }

    private static boolean answers(final StatusReader reader)
    {
        for (int i = 0; i < ATTEMPTS; i++)
        {
            if (reader.read())
            {
                return true;
            }
        }
        return false;
    }

    List<StatusReader> nodes()
    {
        return nodes;
    }

    boolean hasBridge()
    {
        return null != bridge;
    }

    /** The highest value of a field among the nodes' latest pages. */
    long highest(final String name)
    {
        return nodes.stream().mapToLong((node) -> node.number(name)).max().orElseThrow();
    }

    /** Reads all pages, and returns the lags in nanoseconds by name. */
    Map<String, Long> sample()
    {
        for (final StatusReader node : nodes)
        {
            if (node.read())
            {
                timeline.add(node.number(EVENT_SEQ), System.nanoTime());
            }
        }
        final Map<String, Long> lagsNs = new LinkedHashMap<>();
        gateway.read();
        lagsNs.put(GATEWAY, timeline.lagNs(gateway.number("readModel", EVENT_SEQ), gateway.askedNs()));
        nodes.forEach(
            (node) -> lagsNs.merge("follower", timeline.lagNs(node.number(EVENT_SEQ), node.askedNs()), Math::max));
        if (hasBridge())
        {
            bridge.read();
            // Count the rows that the bridge has taken and only buffers until their write interval ends. They are not a
            // backlog, and their sawtooth pattern would look like a growing lag.
            final long cqlEventSeq = Math.max(bridge.number("cql", EVENT_SEQ), bridge.number("cql", "takenEventSeq"));
            final long storedEventSeq = Math.min(bridge.number("kafka", EVENT_SEQ), cqlEventSeq);
            lagsNs.put("bridge", timeline.lagNs(storedEventSeq, bridge.askedNs()));
        }
        return lagsNs;
    }
}
