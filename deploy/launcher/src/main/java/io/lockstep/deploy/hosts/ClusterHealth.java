package io.lockstep.deploy.hosts;

import io.lockstep.deploy.parts.probe.StatusPageClient.Contact;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.status.NodeStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What one poll says about the restart of a process.
 *
 * @param faults the processes that are not ready. A node that only lacks the genesis is ready.
 * @param leader the host of the leader that a majority follows; empty if there is none.
 * @param featureLevel {@link #UNKNOWN} if no node answers.
 * @param canMoveLeader false if a node's release cannot hand the leadership over.
 */
record ClusterHealth(List<Fault> faults, String leader, long featureLevel, boolean hasGenesis, boolean canMoveLeader)
{
    static final long UNKNOWN = -1;

    /** A process that is not ready, or whose status page gives no answer. */
    record Fault(String host, Role role, String reason, boolean hasAnswered)
    {
        boolean isNode()
        {
            return Role.NODE == role;
        }
    }

    /** @param processes all nodes first, in the order of the status's entries. */
    static ClusterHealth of(final List<ClusterProcess> processes, final SystemStatus status)
    {
        final List<Fault> faults = new ArrayList<>();
        final List<NodeStatus> nodes = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++)
        {
            final ClusterProcess process = processes.get(i);
            final SystemStatus.Entry entry = status.entries().get(i);
            final boolean isNode = Role.NODE == process.role();
            if (isNode)
            {
                nodes.add(entry.node());
            }
            if (!entry.ready() && !(isNode && ClusterPoller.NO_GENESIS.equals(entry.reason())))
            {
                faults.add(
                    new Fault(process.host(), process.role(), entry.reason(), Contact.ANSWERED == entry.contact()));
            }
        }
        return new ClusterHealth(
            faults,
            NodeStatus.leadershipById(nodes).confirmed().map((id) -> processes.get(id).host()).orElse(""),
            nodes.stream().filter(NodeStatus::hasAnswered).mapToLong(NodeStatus::featureLevel).max().orElse(UNKNOWN),
            status.eventSeq() > 0,
            // A node that reports the leader's id also supports the handover, because release 0.7.0 added both.
            nodes.stream().filter(NodeStatus::hasAnswered).allMatch((node) -> null != node.raft().leaderId()));
    }

    boolean has(final Predicate<Fault> kind)
    {
        return faults.stream().anyMatch(kind);
    }

    /** Names the faults of one kind, with their reasons; empty if there is none. */
    String describe(final Predicate<Fault> kind)
    {
        return faults.stream().filter(kind)
            .map((fault) -> "the " + fault.role.word() + " on " + fault.host + " (" + fault.reason + ")")
            .collect(Collectors.joining(", "));
    }

    /** Says why the cluster lacks a leader, or why a node that is not exempt is not ready; empty if all is well. */
    String missingForQuorum(final Collection<String> exempt)
    {
        final String nodes = describe((fault) -> fault.isNode() && !exempt.contains(fault.host));
        return nodes.isEmpty() && leader.isEmpty() ? "a leader that a majority follows" : nodes;
    }
}
