package io.lockstep.gateway.feed;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;

/** Knows the cluster's leader from a session that sends no commands. Not thread-safe. */
final class LeaderTracker implements ExchangeListener, AutoCloseable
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
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
    }

    @Override
    public void close()
    {
        session.close();
    }
}
