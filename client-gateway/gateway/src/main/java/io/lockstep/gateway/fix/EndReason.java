package io.lockstep.gateway.fix;

/** Why a session has ended, as the metrics count it. */
enum EndReason
{
    LOGOUT,
    DISCONNECT,
    HEARTBEAT_TIMEOUT,
    PROTOCOL_ERROR,
    RATE_LIMIT,
    SLOW_READER,
    KEY_REVOKED,
    STALE_GATEWAY,
    APPLICATION,
    SHUTDOWN
}
