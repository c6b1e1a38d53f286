package io.lockstep.client;

import io.lockstep.sbe.client.ReportQueryKind;

import java.util.concurrent.TimeUnit;

/**
 * Finds out whether a gateway can reach this client, by asking for an empty replay. A client behind a firewall must not
 * hold its replies for reports that cannot come. Not thread-safe.
 */
final class ReportServerProbe
{
    private static final long FIRST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_INTERVAL_NS = TimeUnit.SECONDS.toNanos(8);

    private final ReportQuerySender sender;
    private long pingAtNs;
    private long intervalNs = FIRST_INTERVAL_NS;
    private boolean isServerKnown;
    private boolean isReached;

    ReportServerProbe(final ReportQuerySender sender, final long nowNs)
    {
        this.sender = sender;
        pingAtNs = nowNs;
    }

    /** Whether a gateway has answered since the last fetch that failed. */
    boolean isReached()
    {
        return isReached;
    }

    /** Whether the leader has named a gateway, and the first pings have not yet shown that it cannot answer. */
    boolean isPending()
    {
        return isServerKnown && intervalNs < MAX_INTERVAL_NS;
    }

    boolean isServerKnown()
    {
        return isServerKnown;
    }

    void onServerCount(final int count)
    {
        isServerKnown |= count > 0;
    }

    void onAnswer()
    {
        isReached = true;
    }

    void onSilence()
    {
        isReached = false;
        intervalNs = MAX_INTERVAL_NS;
    }

    void poll(final long accountId, final long nowNs)
    {
        if (!isReached && nowNs - pingAtNs >= 0 && sender.isConnected())
        {
            sender.changeServer();
            sender.send(ReportQueryKind.REPLAY, ReportQuerySender.PING_ID, accountId, 0, 0);
            pingAtNs = nowNs + intervalNs;
            intervalNs = Math.min(2 * intervalNs, MAX_INTERVAL_NS);
        }
    }
}
