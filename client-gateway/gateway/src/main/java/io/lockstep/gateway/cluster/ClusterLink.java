package io.lockstep.gateway.cluster;

import io.lockstep.client.RequestKey;

/** The cluster session as the agent uses it: single-threaded and non-blocking. */
interface ClusterLink extends AutoCloseable
{
    /** Nothing was sent; retry shortly. */
    long BACK_PRESSURED = -1;

    /** Runs one duty cycle. Replies go to the listener that the link was created with. */
    int poll();

    /** Whether there is a session with a leader. */
    boolean isConnected();

    /**
     * The reason why no commands are sent to the leader even if there is a session, or null if they are. Thread-safe.
     */
    default String refusal()
    {
        return null;
    }

    /** Whether commands are back pressured until a new leader's history has been checked. */
    default boolean isCheckingLeader()
    {
        return false;
    }

    /**
     * Sends a command.
     *
     * @param key its idempotency key, or null.
     * @return its correlation id, or a negative number if nothing was sent.
     * @throws IllegalArgumentException if the protocol cannot encode it.
     */
    long send(ClusterCommand command, RequestKey key);

    /** Sends a balance query, whose reply reveals the cluster's current eventSeq. Returns as {@link #send} does. */
    long probe();

    void close();
}
