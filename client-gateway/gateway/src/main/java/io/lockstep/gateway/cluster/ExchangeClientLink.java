package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.LeaderGuard;
import io.lockstep.client.RequestKey;
import io.lockstep.sbe.ReplyOptions;

/** Implements {@link ClusterLink} with the SBE client, {@link ExchangeClient}. Single-threaded. */
final class ExchangeClientLink implements ClusterLink
{
    /** This account exists from genesis, so the probe can always query it. */
    private static final long REVENUE_ACCOUNT_ID = 1;

    private final ExchangeClient client;
    private final LeaderGuard guard;

    ExchangeClientLink(final ExchangeClient client, final LeaderGuard guard)
    {
        this.client = client;
        this.guard = guard;
    }

    @Override
    public String refusal()
    {
        return guard.refusal();
    }

    @Override
    public boolean isCheckingLeader()
    {
        return guard.isHolding();
    }

    @Override
    public int poll()
    {
        return client.poll();
    }

    @Override
    public boolean isConnected()
    {
        return client.isConnected();
    }

    @Override
    public long probe()
    {
        return client.queryBalances(REVENUE_ACCOUNT_ID);
    }

    @Override
    public long send(final ClusterCommand command, final RequestKey key)
    {
        final ClusterCommand.Request request = command.request();
        final int replyOptions = ReplyOptions.EXACT_REASONS | (command.needsFills() ? 0 : ReplyOptions.OMIT_FILLS);
        return null == key ? request.sendTo(client) : client.idempotent(key, replyOptions, request::sendTo);
    }

    @Override
    public void close()
    {
        client.close();
    }
}
