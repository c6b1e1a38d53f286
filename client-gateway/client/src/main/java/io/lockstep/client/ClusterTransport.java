package io.lockstep.client;

import org.agrona.DirectBuffer;

/**
 * Carries commands to the cluster's leader and responses back, and connects while it is polled. Tests substitute a
 * fake. Not thread-safe.
 */
interface ClusterTransport extends AutoCloseable
{
    /** The result of a successful offer. */
    long OFFERED = 1;

    /** The transport's callbacks, invoked from {@link #poll(long)}. */
    interface Receiver
    {
        /** Delivers an SBE message from the leader. The buffer is valid only during the call. */
        void onMessage(DirectBuffer buffer, int offset, int length);

        /** A session was opened, or moved to a new leader. Commands sent earlier may have been lost. */
        void onConnected(int leaderMemberId);

        /** A session with proof of sender has taken over while no command was in flight. */
        default void onHandOver()
        {
        }

        /** The session was lost. */
        void onDisconnected();

        /** Follows {@link #onDisconnected}, and also reports a rejected logon. */
        default void onSessionEnded(final SessionEndReason reason)
        {
        }

        /**
         * The number of commands that await a response. The default of 1 rules out a silent hand-over, so the receiver
         * is notified of every change of session.
         */
        default int inFlight()
        {
            return 1;
        }
    }

    /** Advances the connection and delivers received messages. Returns the work count. */
    int poll(long nowNs);

    /**
     * Offers one SBE message without blocking.
     *
     * @return {@link #OFFERED}, {@link ExchangeClient#BACK_PRESSURED} or {@link ExchangeClient#NOT_CONNECTED}.
     */
    long offer(DirectBuffer buffer, int offset, int length);

    /** Whether there is a session with a connected leader. */
    boolean isConnected();

    /** The cluster's id of the session; 0 if there is none. */
    default long sessionId()
    {
        return 0;
    }

    /** Whether there is a session whose commands carry a proof of sender. */
    default boolean hasProof()
    {
        return false;
    }

    /** The longest message in bytes that fits one datagram; 0 if this transport carries no batches. */
    default int maxMessageLength()
    {
        return 0;
    }

    /** The cause of the last failure; null if there was none since the last successful connect. */
    default Exception lastFailure()
    {
        return null;
    }

    /** Sleeps until a message may have arrived, unless the last poll did work. */
    default void idle(final int workCount)
    {
    }

    void close();
}
