package io.lockstep.client;

/** Why a client has no session. It connects again after each reason but {@link #KEY_REVOKED}. */
public enum SessionEndReason
{
    /** The exchange got no keep-alive for ten seconds, because the network was down or the client was not polled. */
    TIMEOUT,
    /** The exchange has closed the session: its key has changed, it exceeded a limit, or it read too slowly. */
    CLOSED_BY_EXCHANGE,
    /** No leader has answered in time, or the local media driver has stopped. */
    CONNECTION_LOST,
    /** The key is unknown, locked out, or at its limit of sessions. It is reported once until a logon succeeds. */
    LOGON_REJECTED,
    /** The key was revoked or rotated. This is final, so close the client. */
    KEY_REVOKED
}
