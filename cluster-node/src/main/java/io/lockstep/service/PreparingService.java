package io.lockstep.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.Header;
import io.lockstep.service.status.ServiceStatus;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The service as the preparation of a backup runs it. It differs only where the backup's log ends. */
public final class PreparingService implements DeferringService
{
    private final ExchangeClusteredService service;
    private final long logEnd;
    private final Function<ClientSession, DirectBuffer> lastMessage;
    private boolean mustCancelAhead;

    /**
     * @param lastMessage replaces the message that ends the log; null to keep that.
     * @param mustCancelAhead whether an {@link AheadCanceller} runs before the first new entry.
     */
    public PreparingService(
        final ServiceStatus status,
        final long logEnd,
        final Function<ClientSession, DirectBuffer> lastMessage,
        final boolean mustCancelAhead)
    {
        service = new ExchangeClusteredService(status);
        this.logEnd = logEnd;
        this.lastMessage = lastMessage;
        this.mustCancelAhead = mustCancelAhead;
    }

    @Override
    public void onSessionMessage(
        final ClientSession session, final long timestamp, final DirectBuffer buffer, final int offset,
        final int length, final Header header)
    {
        if (null != lastMessage && null != session && logEnd == header.position())
        {
            service.onSessionMessage(session, timestamp, lastMessage.apply(session), 0, length, header);
        }
        else
        {
            service.onSessionMessage(session, timestamp, buffer, offset, length, header);
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
        final long termId, final long logPosition, final long timestamp, final long termBase, final int leaderId,
        final int logSessionId, final TimeUnit timeUnit, final int appVersion)
    {
        service.onNewLeadershipTermEvent(
            termId, logPosition, timestamp, termBase, leaderId, logSessionId, timeUnit, appVersion);
        if (mustCancelAhead && logPosition > logEnd)
        {
            mustCancelAhead = false;
            service.cancelAhead();
        }
    }

    @Override
    public void onStart(final Cluster cluster, final Image snapshotImage)
    {
        service.onStart(cluster, snapshotImage);
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp)
    {
        service.onSessionOpen(session, timestamp);
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason)
    {
        service.onSessionClose(session, timestamp, closeReason);
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp)
    {
        service.onTimerEvent(correlationId, timestamp);
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication)
    {
        service.onTakeSnapshot(snapshotPublication);
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole)
    {
        service.onRoleChange(newRole);
    }

    @Override
    public int doBackgroundWork(final long nowNs)
    {
        return service.doBackgroundWork(nowNs);
    }

    @Override
    public boolean hasUnsentOutput()
    {
        return service.hasUnsentOutput();
    }

    @Override
    public void onTerminate(final Cluster cluster)
    {
        service.onTerminate(cluster);
    }
}
