package io.lockstep.raft;

import java.util.Map;
import java.util.Objects;

/**
 * What a node's {@code /status} says about its part in Raft.
 *
 * @param isJoined false during an election.
 * @param isReady whether the service has also applied the start of the term, which it does shortly after an election.
 * @param termId -1 if it is unknown. A follower of an earlier release loses it when it starts from a snapshot.
 * @param leaderId null if the node's release does not tell it.
 * @param restoreId empty if the cluster was never restored; null if the node's release does not tell it.
 */
public record RaftStatus(
    boolean isLeader, boolean isJoined, boolean isReady, long termId, String leaderId, String restoreId)
{
    /** @param page empty if the node does not answer. */
    public static RaftStatus of(final Map<String, ?> page)
    {
        final String applied = Objects.toString(page.get("leadershipTermId"), "-1");
        // A node of an earlier release tells only the applied term.
        final long termId = Long.parseLong(Objects.toString(page.get("raftTermId"), applied));
        final boolean isJoined = "true".equals(String.valueOf(page.get("ready")));
        return new RaftStatus(
            "LEADER".equals(page.get("role")),
            isJoined,
            isJoined && termId >= 0 && Long.parseLong(applied) == termId,
            termId,
            Objects.toString(page.get("leaderId"), null),
            Objects.toString(page.get("restoreId"), null));
    }

    /**
     * Whether this node follows that leader. Equal terms are not enough, because a restored or wiped cluster reuses
     * terms.
     */
    public boolean follows(final RaftStatus leader)
    {
        return isJoined && !isLeader && (termId < 0 || termId == leader.termId) &&
            agree(leaderId, leader.leaderId) && agree(restoreId, leader.restoreId);
    }

    private static boolean agree(final String first, final String second)
    {
        return null == first || null == second || first.equals(second);
    }
}
