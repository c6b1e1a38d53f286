package io.lockstep.gateway.fix;

/**
 * The limits on FIX sessions, besides those that they share with HTTP.
 *
 * @param maxSessionsPerAccount of each kind.
 * @param maxMessages received by a session in {@link FixSession#MESSAGE_WINDOW_SECONDS}; 0 for no limit.
 * @param maxPendingBytes the unsent backlog at which a slow reader is disconnected.
 */
public record FixLimits(
    int maxSessions, int maxSessionsPerAccount, long maxMessages, int maxBodyBytes, int maxPendingBytes)
{
}
