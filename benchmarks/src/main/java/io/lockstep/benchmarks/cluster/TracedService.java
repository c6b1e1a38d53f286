package io.lockstep.benchmarks.cluster;

import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.Header;
import io.lockstep.clock.SlewedClock;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.service.DeferringService;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/**
 * Times the leader's traced orders, and passes every call on to the exchange. It reads the clock on the service thread,
 * which a real node never does.
 */
final class TracedService extends ForwardingService
{
    /** The first character of the client order id of a traced order. */
    static final char PREFIX = 't';

    private final ProofEnvelope proof = new ProofEnvelope();
    /** Of the newest traced order. The client resends after a stall, and copies are not timed. */
    private long lastCorrelationId = Long.MIN_VALUE;

    TracedService(final DeferringService service)
    {
        super(service);
    }

    private boolean isFirstCopy(final DirectBuffer buffer, final int body)
    {
        final long correlationId =
            buffer.getLong(body + NewOrderDecoder.correlationIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        final boolean isFirst = correlationId > lastCorrelationId;
        lastCorrelationId = Math.max(correlationId, lastCorrelationId);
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
}
