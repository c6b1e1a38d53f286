package io.lockstep.service.session;

import io.aeron.cluster.service.ClientSession;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The open client sessions. Trader sessions are also listed separately, for routing execution reports. */
public final class ConnectedSessions
{
    private final Long2ObjectHashMap<ConnectedSession> byId = new Long2ObjectHashMap<>();
    private final List<ConnectedSession> traders = new ArrayList<>();
    private final List<ConnectedSession> reportServers = new ArrayList<>();
    private final List<ConnectedSession> standbys = new ArrayList<>();
    private int withoutProofCount;

    public void open(final ClientSession clientSession)
    {
        final ConnectedSession session =
            new ConnectedSession(clientSession, Principal.decode(clientSession.encodedPrincipal()));
        byId.put(clientSession.id(), session);
        withoutProofCount += session.hasProof() ? 0 : 1;
        if (session.principal().has(Role.TRADER))
        {
            traders.add(session);
        }
        if (session.principal().has(Role.NODE))
        {
            standbys.add(session);
        }
    }

    /** Closes a session. Returns its principal when all open orders of that trader must now be cancelled, else null. */
    public Principal close(final long clusterSessionId)
    {
        final ConnectedSession session = byId.remove(clusterSessionId);
        traders.remove(session);
        standbys.remove(session);
        reportServers.remove(session);
        withoutProofCount -= null == session || session.hasProof() ? 0 : 1;
        final Principal principal = null == session ? Principal.NOBODY : session.principal();
        return principal.has(Role.CANCEL_ON_DISCONNECT) && !isConnected(principal) ? principal : null;
    }

    private boolean isConnected(final Principal trader)
    {
        for (final ConnectedSession session : traders)
        {
            if (session.principal().id().equals(trader.id()))
            {
                return true;
            }
        }
        return false;
    }

    /** The session with this id, or null. */
    public ConnectedSession get(final long clusterSessionId)
    {
        return byId.get(clusterSessionId);
    }

    public void forEach(final Consumer<ConnectedSession> action)
    {
        byId.values().forEach(action);
    }

    public int size()
    {
        return byId.size();
    }

    public int withoutProofCount()
    {
        return withoutProofCount;
    }

    public List<ConnectedSession> traders()
    {
        return traders;
    }

    /** Nodes open no session, so one with their role is that of a standby. */
    public List<ConnectedSession> standbys()
    {
        return standbys;
    }

    public void addReportServer(final ConnectedSession session)
    {
        if (!reportServers.contains(session))
        {
            reportServers.add(session);
        }
    }

    /** The gateways that serve replays. A snapshot forgets them, so replicated state must not depend on them. */
    public List<ConnectedSession> reportServers()
    {
        return reportServers;
    }
}
