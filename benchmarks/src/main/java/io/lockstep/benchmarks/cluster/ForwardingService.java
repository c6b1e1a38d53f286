package io.lockstep.benchmarks.cluster;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.lockstep.service.DeferringService;

import java.util.concurrent.TimeUnit;

/** Passes every call but a session's message on to the exchange. */
abstract class ForwardingService implements DeferringService
{
    final DeferringService service;

    ForwardingService(final DeferringService service)
    {
        this.service = service;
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
    public void onNewLeadershipTermEvent(
        final long termId,
        final long position,
        final long timestamp,
        final long termBasePosition,
        final int leaderId,
        final int logSessionId,
        final TimeUnit timeUnit,
        final int appVersion)
    {
        service.onNewLeadershipTermEvent(
            termId, position, timestamp, termBasePosition, leaderId, logSessionId, timeUnit, appVersion);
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
