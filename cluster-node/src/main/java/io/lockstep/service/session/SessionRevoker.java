package io.lockstep.service.session;

import io.aeron.cluster.service.Cluster;
import org.agrona.collections.LongHashSet;

import java.util.function.Predicate;

/**
 * Ends the sessions that this node's principals file no longer admits, because a session outlives the restart of a
 * node. The files of the nodes may differ. So only the leader acts, and the others learn of the close from the log.
 */
public final class SessionRevoker
{
    private final LongHashSet revokedSessionIds = new LongHashSet();
    private final Predicate<Principal> isAdmitted;

    public SessionRevoker(final Predicate<Principal> isAdmitted)
    {
        this.isAdmitted = isAdmitted;
    }

    public void onOpen(final ConnectedSession session)
    {
        if (!isAdmitted.test(session.principal()))
        {
            revokedSessionIds.add(session.id());
        }
    }

    public void onClose(final long clusterSessionId)
    {
        revokedSessionIds.remove(clusterSessionId);
    }

    /** Aeron ignores a repeated request. */
    public void onTick(final Cluster cluster)
    {
        if (!revokedSessionIds.isEmpty() && Cluster.Role.LEADER == cluster.role())
        {
            revokedSessionIds.forEachLong(cluster::closeClientSession);
        }
    }
}
