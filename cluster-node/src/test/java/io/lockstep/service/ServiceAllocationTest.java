package io.lockstep.service;

import com.sun.management.ThreadMXBean;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.ReplaceQuotesEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.egress.Egress;
import io.lockstep.service.egress.ExecutionReportPublisher;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.events.EventChannel;
import io.lockstep.service.events.EventEncoder;
import io.lockstep.service.events.EventFanOut;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.ingress.IngressAdapter;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * From a message to its events and replies nothing is allocated, once warm.
 */
class ServiceAllocationTest
{
    /** Until as many orders have ended as are remembered; two end with a trade. */
    private static final int WARM_UP = ExchangeLimits.MAX_CLOSED_ORDERS / 2 + 10_000;
    private static final int MEASURED = 10_000;
    private static final int ID_INDEX =
        MessageHeaderEncoder.ENCODED_LENGTH + NewOrderEncoder.clientOrderIdEncodingOffset();

    private static final int REQUEST_TIME_INDEX =
        MessageHeaderEncoder.ENCODED_LENGTH + NewOrderEncoder.requestTimeNsEncodingOffset();

    /** Events into one buffer, over and over. */
    private static final class Discarded implements EventChannel
    {
        private final UnsafeBuffer frame = new UnsafeBuffer(ByteBuffer.allocateDirect(2048));

        @Override
        public long claim(final long endPosition, final int length)
        {
            return frame.addressOffset();
        }

        @Override
        public void commit()
        {
            // The event is discarded.
        }
    }

    /** Replies counted. */
    private static final class Counted extends Egress
    {
        private long count;

        private Counted(final ServiceStatus status)
        {
            super(status);
        }

        @Override
        public boolean isSending()
        {
            return true;
        }

        @Override
        public void send(final ConnectedSession session, final DirectBuffer buffer, final int length)
        {
            count++;
            super.send(session, buffer, length);
        }

        @Override
        protected void sendNow(final ConnectedSession session, final DirectBuffer buffer, final int length)
        {
            // The reply is discarded.
        }
    }

    private final ServiceFixture fixture = new ServiceFixture();
    private final CommandContext command = new CommandContext();
    private final EventPublisher events = new EventPublisher(command, fixture.status);
    private final Counted egress = new Counted(fixture.status);
    private final ExecutionReportPublisher reports =
        new ExecutionReportPublisher(command, fixture.sessions, events, egress);
    private final ExchangeStateMachine core = new ExchangeStateMachine(
        new EventFanOut(new EventEncoder(command, events, fixture.status), reports));
    private final IngressAdapter ingress =
        new IngressAdapter(
            command, core, events, reports, new ResultPublisher(command, events, egress), new VerdictStore());
    private final BatchWriter batch = new BatchWriter(CommandBatchEncoder.TEMPLATE_ID);
    private long sequence;

    private void send(final int length)
    {
        sequence++;
        ingress.onMessage(
            fixture.session, sequence * 256, ServiceFixture.NOW_NS + sequence, fixture.buffer, 0, length);
    }

    /** The same two orders with new ids: the id's last characters count. Every second pair is a batch. */
    private void trade(final UnsafeBuffer sell, final UnsafeBuffer buy)
    {
        sequence++;
        final long id = 0x4141_4141_4141_4141L + (sequence & 0xF) + ((sequence >>> 4 & 0xF) << 8) +
            ((sequence >>> 8 & 0xF) << 16) + ((sequence >>> 12 & 0xF) << 24) + ((sequence >>> 16 & 0xF) << 32);
        sell.putLong(ID_INDEX, id, ByteOrder.LITTLE_ENDIAN);
        buy.putLong(ID_INDEX, id, ByteOrder.LITTLE_ENDIAN);
        final long timeNs = ServiceFixture.NOW_NS + sequence;
        sell.putLong(REQUEST_TIME_INDEX, timeNs, ByteOrder.LITTLE_ENDIAN);
        buy.putLong(REQUEST_TIME_INDEX, timeNs, ByteOrder.LITTLE_ENDIAN);
        if (0 == sequence % 2)
        {
            batch.begin(0 == sequence % 4 ? Packing.XOR : Packing.NONE, BatchFormat.MAX_LENGTH);
            batch.add(sell, 0, sell.capacity());
            batch.add(buy, 0, buy.capacity());
            ingress.onMessage(fixture.session, sequence * 256, timeNs, batch.buffer(), 0, batch.length());
            return;
        }
        ingress.onMessage(fixture.session, sequence * 256, timeNs, sell, 0, sell.capacity());
        ingress.onMessage(fixture.session, sequence * 256, timeNs, buy, 0, buy.capacity());
    }

    @BeforeEach
    void setUp()
    {
        events.start(new Discarded(), RecordedTail.emptyAt(0));
        events.onNewLeadershipTerm(0);
        send(fixture.genesis());
        send(fixture.createAsset(1, "BTC"));
        send(fixture.createAsset(2, "USDT"));
        send(fixture.createInstrument());
        send(fixture.createAccount(1001));
        send(fixture.createAccount(1002));
        send(fixture.deposit(1001, 1, 1_000_000_000_000L, "d1"));
        send(fixture.deposit(1002, 2, 100_000_000_000_000_000L, "d2"));
    }

    @Test
    void shouldAllocateNothingForAnOrderAndItsTrade()
    {
        final UnsafeBuffer sell = copy(fixture.limit(1001, Side.SELL, 5_000_000, 10, "sssssssss"));
        final UnsafeBuffer buy = copy(fixture.limit(1002, Side.BUY, 5_000_000, 10, "sssssssss"));
        for (int i = 0; i < WARM_UP; i++)
        {
            trade(sell, buy);
        }
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long threadId = Thread.currentThread().threadId();
        threads.getThreadAllocatedBytes(threadId);
        final long eventsBefore = events.eventSeq();
        final long repliesBefore = egress.count;
        final long before = threads.getThreadAllocatedBytes(threadId);
        for (int i = 0; i < MEASURED; i++)
        {
            trade(sell, buy);
        }
        final long allocated = threads.getThreadAllocatedBytes(threadId) - before;
        assertEquals(3 * MEASURED, events.eventSeq() - eventsBefore, "every order was new and traded");
        assertEquals(3 * MEASURED, egress.count - repliesBefore, "two NEW and one fill asked for");
        assertTrue(allocated < MEASURED, "allocated " + allocated + " bytes for " + 2 * MEASURED + " orders");
    }

    @Test
    void shouldAllocateNothingForQuotes()
    {
        final UnsafeBuffer[] quotes = {
            copy(fixture.asks(1001, 0, 20, 500, 501, 502)),
            copy(fixture.asks(1001, 0, 10, 500, 503, 504)),
            copy(fixture.asks(1001, 0, 10, 500, 505, 506))};
        for (int i = 0; i < ExchangeLimits.MAX_CLOSED_ORDERS / 7 + 1_000; i++)
        {
            quote(quotes);
        }
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final long eventsBefore = events.eventSeq();
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < MEASURED; i++)
        {
            quote(quotes);
        }
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertEquals(15 * MEASURED, events.eventSeq() - eventsBefore, "7 orders placed, 1 reduced and 7 cancelled");
        assertTrue(allocated < MEASURED, "allocated " + allocated + " bytes for " + 3 * MEASURED + " commands");
    }

    /** A command every 10 ms, so that verdicts expire and their number is steady. */
    private void quote(final UnsafeBuffer[] commands)
    {
        for (final UnsafeBuffer quotes : commands)
        {
            final long timeNs = ServiceFixture.NOW_NS + ++sequence * 10_000_000;
            quotes.putLong(MessageHeaderEncoder.ENCODED_LENGTH + ReplaceQuotesEncoder.requestTimeNsEncodingOffset(),
                timeNs, ByteOrder.LITTLE_ENDIAN);
            ingress.onMessage(fixture.session, sequence * 256, timeNs, quotes, 0, quotes.capacity());
        }
    }

    private UnsafeBuffer copy(final int length)
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, fixture.buffer, 0, length);
        return copy;
    }
}
