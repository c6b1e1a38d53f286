package io.lockstep.service.session;

import io.aeron.cluster.service.Cluster;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.service.status.IssuedPrincipals;
import org.agrona.collections.LongHashSet;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Ends the sessions that this node's principals file no longer admits, because a session outlives the restart of a
 * node. The files of the nodes may differ. So only the leader acts, and the others learn of the close from the log.
 * <p>
 * An issued principal is replicated state. Its sessions lose their rights on every node, with the command that revokes
 * or rotates it.
 */
public final class SessionRevoker
{
    private final LongHashSet revokedSessionIds = new LongHashSet();
    private final LongHashSet surplusSessionIds = new LongHashSet();
    private final List<ConnectedSession> issuedSessions = new ArrayList<>();
    private final Predicate<Principal> isAdmitted;
    private final IssuedPrincipals issued;

    public SessionRevoker(final Predicate<Principal> isAdmitted, final IssuedPrincipals issued)
    {
        this.isAdmitted = isAdmitted;
        this.issued = issued;
    }

    /** Call it for a snapshot's sessions only after its API keys have been loaded. */
    public void onOpen(final ConnectedSession session)
    {
        if (!isAdmitted.test(session.principal()))
        {
            revokedSessionIds.add(session.id());
        }
        if (session.principal().isIssued())
        {
            // The authenticator may have missed a revocation or a logon that precedes this session in the log.
            checkGrant(session);
            if (null != issued.exceededLimit(session.principal().id()))
            {
                surplusSessionIds.add(session.id());
            }
            issuedSessions.add(session);
            publishSessions();
        }
        else
        {
            final boolean isTrader = session.principal().isOnlyTrader();
            if (isTrader && null != issued.exceededLimitOfFileTraders())
            {
                surplusSessionIds.add(session.id());
            }
            issued.onOpenFromFile(session.id(), session.principal().id(), isTrader);
        }
    }

    public void onApiKey(final ApiKeyState key)
    {
        if (issued.onApiKey(key))
        {
            issuedSessions.forEach(this::checkGrant);
        }
    }

    private void checkGrant(final ConnectedSession session)
    {
        final IssuedPrincipals.Grant grant = issued.find(session.principal().id());
        final boolean isGranted = null != grant && grant.issuedTimeNs() == session.principal().issuedTimeNs();
        session.isGranted(isGranted);
        if (!isGranted)
        {
            revokedSessionIds.add(session.id());
        }
    }

    public void onClose(final long clusterSessionId)
    {
        revokedSessionIds.remove(clusterSessionId);
        surplusSessionIds.remove(clusterSessionId);
        issued.onClose(clusterSessionId);
        if (issuedSessions.removeIf((session) -> clusterSessionId == session.id()))
        {
            publishSessions();
        }
    }

    private void publishSessions()
    {
        issued.sessionPrincipalIds(issuedSessions.stream().map((session) -> session.principal().id()).toList());
    }

    /**
     * Aeron ignores a repeated request.
     *
     * @param beforeRevocation takes the id of each session whose key has ended.
     */
    public void onTick(final Cluster cluster, final LongConsumer beforeRevocation)
    {
        if (!(revokedSessionIds.isEmpty() && surplusSessionIds.isEmpty()) && Cluster.Role.LEADER == cluster.role())
        {
            revokedSessionIds.forEachLong(beforeRevocation);
            revokedSessionIds.forEachLong(cluster::closeClientSession);
            surplusSessionIds.forEachLong(cluster::closeClientSession);
        }
    }
}
