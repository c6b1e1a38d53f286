package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.raft.Leadership;
import java.util.Map;
import java.util.stream.IntStream;

/** Reads the {@code /status} pages of an instance's nodes. Not thread-safe. */
public final class NodeStatusClient
{
    /** Sentinel node id: no node reports the leader role. */
    public static final int NO_LEADER = -1;

    private final Instance instance;

    public NodeStatusClient(final Instance instance)
    {
        this.instance = instance;
    }

    /** The fields of a node's status page; empty if the node does not respond. */
    public Map<String, Object> of(final int node)
    {
        final PortLayout ports = instance.settings().ports();
        return StatusPageClient.get(ports.nodeHost(node), ports.nodeHttp(node), "/status").fields();
    }

    /** The likeliest leader's node id, or {@link #NO_LEADER}. */
    public int leader()
    {
        final int count = instance.settings().ports().nodes().size();
        return Leadership.ofIds(IntStream.range(0, count).mapToObj(this::of).toList()).likeliest().orElse(NO_LEADER);
    }

    /** Whether a leader reports the exchange as closed. */
    boolean isClosed()
    {
        final int leader = leader();
        return NO_LEADER != leader && !"NONE".equals(of(leader).getOrDefault("closure", "NONE"));
    }
}
