package io.lockstep.benchmarks.cluster;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.Header;
import io.lockstep.clock.SlewedClock;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.service.DeferringService;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableLong;

import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

/**
 * Times the leader's traced orders, and passes every call on to the exchange. It reads the clock on the service thread,
 * which a real node never does.
 *
 * @param lastCorrelationId of the newest traced order. The client resends after a stall, and copies are not timed.
 * @param proof a flyweight.
 */
record TracedService(DeferringService service, MutableLong lastCorrelationId, ProofEnvelope proof)
    implements DeferringService
{
    /** The first character of the client order id of a traced order. */
    static final char PREFIX = 't';

    TracedService(final DeferringService service)
    {
        this(service, new MutableLong(Long.MIN_VALUE), new ProofEnvelope());
    }

    private boolean isFirstCopy(final DirectBuffer buffer, final int body)
    {
        final long correlationId =
            buffer.getLong(body + NewOrderDecoder.correlationIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        final boolean isFirst = correlationId > lastCorrelationId.get();
        lastCorrelationId.set(Math.max(correlationId, lastCorrelationId.get()));
        return isFirst;
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        final long beginNs = System.nanoTime();
        service.onSessionMessage(session, timestamp, buffer, offset, length, header);
        final int command = offset + (proof.wrap(buffer, offset, length) ? ProofEnvelope.LENGTH : 0);
        final int templateId =
            buffer.getShort(command + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        final int body = command + MessageHeaderDecoder.ENCODED_LENGTH;
        if (NewOrderDecoder.TEMPLATE_ID == templateId &&
            PREFIX == buffer.getByte(body + NewOrderDecoder.clientOrderIdEncodingOffset()) && isFirstCopy(buffer, body))
        {
            final FlightTrace.OrderApplied event = new FlightTrace.OrderApplied();
            event.beginNs = beginNs;
            event.endNs = System.nanoTime();
            event.appendedNs = event.endNs - (SlewedClock.INSTANCE.timeNs() - timestamp);
            event.commit();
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
