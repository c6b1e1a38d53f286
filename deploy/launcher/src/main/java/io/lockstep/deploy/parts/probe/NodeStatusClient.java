package io.lockstep.deploy.parts.probe;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.status.NodeStatus;
import java.util.List;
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
        return status(node).fields();
    }

    public NodeStatus status(final int node)
    {
        final PortLayout ports = instance.settings().ports();
        return StatusPageClient.node(ports.nodeHost(node), ports.nodeHttp(node));
    }

    /** The likeliest leader's node id, or {@link #NO_LEADER}. */
    public int leader()
    {
        return NodeStatus.leadershipById(all()).likeliest().orElse(NO_LEADER);
    }

    /** The likeliest leader's status; a silent one if there is no leader. */
    public NodeStatus ofLeader()
    {
        return NodeStatus.leadership(all()).likeliest().orElse(NodeStatus.SILENT);
    }

    /** Whether a leader reports the exchange as closed. */
    public boolean isClosed()
    {
        final NodeStatus leader = ofLeader();
        return leader.hasAnswered() && NodeStatus.Closure.NONE != leader.closure();
    }

    private List<NodeStatus> all()
    {
        return IntStream.range(0, instance.settings().ports().nodes().size()).mapToObj(this::status).toList();
    }
}
