package io.lockstep.node.standby;

import io.lockstep.raft.Leadership;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * The latest report of each node that answers.
 *
 * @param polledNs the time since which each node has had a chance to answer.
 */
record SitePoll(int nodeCount, long polledNs, List<NodeReport> reports)
{
    SitePoll filter(final Predicate<NodeReport> condition)
    {
        return new SitePoll(nodeCount, polledNs, reports.stream().filter(condition).toList());
    }

    boolean hasMajority()
    {
        return 2 * reports.size() > nodeCount;
    }

    /** The ready nodes that may be the leader, the likeliest first. */
    List<NodeReport> claimants()
    {
        return leadership().claimants().stream()
            .filter((node) -> node.isReady() && (hasQuorum(node) || !isOutdated(node)))
            .sorted(Comparator.comparing((node) -> !node.isCommitting())).toList();
    }

    /** The likeliest leader, or null. It may be stale unless it {@link #hasQuorum has a quorum}. */
    NodeReport leader()
    {
        return claimants().stream().findFirst().orElse(null);
    }

    /** A leader commits a tick every 100 ms, which shows its quorum even if its followers do not answer. */
    boolean hasQuorum(final NodeReport leader)
    {
        return leader.isCommitting() || confirms(leader);
    }

    /** The latest time, up to the leader's report, at which it is known to have had no successor. */
    OptionalLong quorumNs(final NodeReport leader)
    {
        // For each report's time, count only the reports that are at least as recent. A silent follower's last report
        // stays until its poll times out.
        final LongStream confirmedNs = reports.stream().mapToLong(NodeReport::requestedNs)
            .filter((timeNs) -> filter((node) -> node.requestedNs() - timeNs >= 0).confirms(leader));
        final LongStream committedNs = leader.hasTickAge() ? leader.committingSinceNs().stream() : LongStream.empty();
        return LongStream.concat(confirmedNs, committedNs).reduce(SitePoll::later);
    }

    static long later(final long firstNs, final long secondNs)
    {
        return firstNs - secondNs > 0 ? firstNs : secondNs;
    }

    /** Whether a majority reports this leader. */
    boolean confirms(final NodeReport leader)
    {
        return leadership().confirmed().filter((node) -> node.equals(leader)).isPresent();
    }

    /** This leader and its followers, as far as they are ready. */
    List<NodeReport> nodesOf(final NodeReport leader)
    {
        return filter((node) -> node.isReady() && (node.equals(leader) || node.raft().follows(leader.raft()))).reports;
    }

    private boolean isOutdated(final NodeReport leader)
    {
        return reports.stream().anyMatch(
            (node) -> node.isReady() && node.termId() > leader.termId() && node.restoreId().equals(leader.restoreId()));
    }

    private Leadership<NodeReport> leadership()
    {
        return Leadership.of(reports, NodeReport::raft, nodeCount);
    }
}
