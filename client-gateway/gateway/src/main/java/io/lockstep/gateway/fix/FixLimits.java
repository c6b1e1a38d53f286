package io.lockstep.gateway.fix;

/**
 * The limits on FIX sessions, besides those that they share with HTTP.
 *
 * @param reservedSessions extra sessions beyond {@code maxSessions}, reserved for an account's first session of a kind.
 * @param maxSessionsPerAccount applies to each session kind separately.
 * @param maxMessages the most messages that a session may receive in {@link FixSession#MESSAGE_WINDOW_SECONDS}; 0 for
 *     no limit.
 * @param maxPendingBytes the unsent backlog at which a slow reader is disconnected.
 */
public record FixLimits(
    int maxSessions, int reservedSessions, int maxSessionsPerAccount, long maxMessages, int maxBodyBytes,
    int maxPendingBytes)
{
}
