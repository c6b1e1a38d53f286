package io.lockstep.gateway.fix;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The logged-on sessions by account, within their limits. Thread-safe. */
final class SessionRegistry
{
    private static final int COMP_ID_IN_USE = -1033;
    private static final int TOO_MANY_CONNECTIONS = -1034;

    private final Map<Long, List<LoggedOnSession>> byAccount = new HashMap<>();
    private final FixLimits limits;
    private int size;
    private boolean isClosed;

    SessionRegistry(final FixLimits limits)
    {
        this.limits = limits;
    }

    /**
     * Throws if the session would exceed a limit, or if the account already has a session of this kind with the same
     * CompID.
     */
    synchronized void add(final LoggedOnSession session)
    {
        if (isClosed)
        {
            throw ApiErrors.busy("the gateway is stopping");
        }
        final List<LoggedOnSession> ofKind = ofAccount(session.key().accountId()).stream()
            .filter((other) -> other.kind() == session.kind()).toList();
        if (ofKind.stream().anyMatch((other) -> other.senderCompId().equals(session.senderCompId())))
        {
            throw ApiErrors.badRequest(
                COMP_ID_IN_USE, "SenderCompId(49) is currently in use.",
                "The account has a session for " + session.kind().words() + " named " + session.senderCompId());
        }
        if (ofKind.size() >= limits.maxSessionsPerAccount())
        {
            throw tooMany("fix.max.sessions.per.account", limits.maxSessionsPerAccount());
        }
        if (size >= limits.maxSessions() + (ofKind.isEmpty() ? limits.reservedSessions() : 0))
        {
            throw tooMany("fix.max.sessions", limits.maxSessions());
        }
        byAccount.computeIfAbsent(session.key().accountId(), (id) -> new ArrayList<>()).add(session);
        size++;
    }

    synchronized void remove(final LoggedOnSession session)
    {
        final List<LoggedOnSession> sessions = byAccount.get(session.key().accountId());
        if (null != sessions && sessions.remove(session))
        {
            byAccount.remove(session.key().accountId(), List.of());
            size--;
        }
    }

    synchronized List<LoggedOnSession> ofAccount(final long accountId)
    {
        return List.copyOf(byAccount.getOrDefault(accountId, List.of()));
    }

    synchronized List<LoggedOnSession> all()
    {
        return byAccount.values().stream().flatMap(List::stream).toList();
    }

    /** Rejects all further sessions, and returns the current ones. */
    synchronized List<LoggedOnSession> close()
    {
        isClosed = true;
        return all();
    }

    private static ApiException tooMany(final String key, final int limit)
    {
        return new ApiException(
            429, TOO_MANY_CONNECTIONS, "Too many concurrent connections; current limit is '" + limit + "'.",
            "See " + key, null);
    }
}
