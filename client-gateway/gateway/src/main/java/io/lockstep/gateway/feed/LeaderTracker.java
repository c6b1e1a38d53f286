package io.lockstep.gateway.feed;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;

/** Knows the cluster's leader from a session that sends no commands. Not thread-safe. */
final class LeaderTracker extends NoOpListener implements AutoCloseable
{
    static final int NONE = -1;

    private final ExchangeClient session;
    private int leaderId = NONE;

    /** Does not wait for the cluster. */
    LeaderTracker(final ExchangeClient.Context context)
    {
        session = ExchangeClient.connect(context.listener(this).connectTimeoutNs(0));
    }

    int poll()
    {
        return session.poll();
    }

    /** The last known leader, or {@link #NONE}. */
    int leaderId()
    {
        return leaderId;
    }

    boolean isConnected()
    {
        return session.isConnected();
    }

    @Override
    public void onConnected(final int leaderMemberId)
    {
        leaderId = leaderMemberId;
    }

    @Override
    public void close()
    {
        session.close();
    }
}
