package io.lockstep.service;

import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.IdempotentCommandEncoder;
import io.lockstep.sbe.client.ReplaceOrderEncoder;
import io.lockstep.sbe.client.SetDiskGuardEncoder;
import io.lockstep.sbe.client.SetLimitEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.testing.TestClient;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import static io.lockstep.sbe.LimitKind.TRANSFER_CAPACITY;
import static io.lockstep.sbe.common.RejectCode.BUSY;
import static io.lockstep.sbe.common.RejectCode.INVALID_REFERENCE_DATA;
import static io.lockstep.sbe.common.RejectCode.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CapacityTest
{
    private final ServiceFixture service = new ServiceFixture().startEmpty().setUp();
    private long lastId;

    @Test
    void shouldRejectOnlyNewOrdersAndWithoutEventsWhileTheDisksAreFull()
    {
        assertEquals(NONE, send(order("resting")));
        guard(Bool.TRUE);

        final long eventSeq = service.events.eventSeq();
        assertEquals(BUSY, send(order("late")));
        assertEquals(BUSY, send(service.asks(1001, service.core.nowNs(), 100, 5_000_000)));
        assertEquals(eventSeq, service.events.eventSeq());

        assertEquals(NONE, send(service.massCancel(1001)));
        assertEquals(0, service.core.openOrderCount());
        assertEquals(NONE, send(service.deposit(1001, 1, 5, "late")));
        assertEquals(NONE, send(service.createAccount(1003)));

        guard(Bool.FALSE);
        assertEquals(NONE, send(order("resumed")));
    }

    /** Only the core can tell a replacement that merely cancels the rest. Its reject has an event. */
    @Test
    void shouldLetTheCoreRejectAReplacement()
    {
        assertEquals(NONE, send(order("resting")));
        guard(Bool.TRUE);

        final long eventSeq = service.events.eventSeq();
        final int length = new ReplaceOrderEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1).accountId(1001).orderId(ReplaceOrderEncoder.orderIdNullValue()).price(5_000_001)
            .quantity(100).requestTimeNs(service.core.nowNs() + ++lastId).instrumentId(1).orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC).selfTradePrevention(SelfTradePrevention.NULL_VAL)
            .origClientOrderId("resting").clientOrderId("next").limit();
        assertEquals(BUSY, send(length));
        assertEquals(eventSeq + 1, service.events.eventSeq());
        assertEquals(1, service.core.openOrderCount());
    }

    @Test
    void shouldNotRejectTheCopyOfAPlacedOrder()
    {
        assertEquals(NONE, send(order("resting")));
        guard(Bool.TRUE);

        service.send(order("resting"));
        assertEquals(0, service.status.counters().rejects(io.lockstep.core.types.RejectCode.BUSY));
        assertEquals(BUSY, send(order("late")));
    }

    @Test
    void shouldRejectASignedRequestOfAGatewayWithoutAnEvent()
    {
        guard(Bool.TRUE);
        final long eventSeq = service.events.eventSeq();
        final byte[] order = new byte[order("signed")];
        service.buffer.getBytes(0, order);
        final int offset = new IdempotentCommandEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .keyHigh(1).keyLow(1).requestTimeNs(service.core.nowNs())
            .clientOrderIdReuse(ClientOrderIdReuse.AS_COMMAND).limit();
        service.buffer.putBytes(offset, order);

        assertEquals(BUSY, send(offset + order.length));
        assertEquals(eventSeq, service.events.eventSeq());
    }

    @Test
    void shouldRememberAsManyTransfersAsIsSet()
    {
        assertEquals(INVALID_REFERENCE_DATA, send(encodeCapacity(TRANSFER_CAPACITY.min() - 1)));
        assertEquals(INVALID_REFERENCE_DATA, send(encodeCapacity(TRANSFER_CAPACITY.max() + 1)));
        assertEquals(NONE, send(encodeCapacity(TRANSFER_CAPACITY.min())));
        assertEquals(NONE, send(encodeCapacity(2_100)));
        for (int i = service.core.capacities().transferCount(); i < 2_100; i++)
        {
            assertEquals(NONE, send(service.deposit(1001, 1, 5, "d" + i)));
        }
        assertEquals(BUSY, send(service.deposit(1001, 1, 5, "surplus")));
        assertEquals(INVALID_REFERENCE_DATA, send(encodeCapacity(2_099)));

        assertEquals(NONE, send(encodeCapacity(TRANSFER_CAPACITY.max())));
        assertEquals(NONE, send(service.deposit(1001, 1, 5, "more")));
        assertEquals(RejectCode.DUPLICATE_TRANSFER_ID, send(service.deposit(1001, 1, 6, "d2099")));
    }

    @Test
    void shouldRejectALimitThatItDoesNotKnow()
    {
        for (final int limitCode : new int[] {-1, 0, LimitKind.values().length + 1})
        {
            assertEquals(INVALID_REFERENCE_DATA, send(encodeLimit(limitCode, 5_000)));
        }
    }

    /** The ingress checks only the command's level, so a later limit depends on this check of the core. */
    @Test
    void shouldRejectALimitAboveTheFeatureLevel()
    {
        final ServiceFixture early = new ServiceFixture().startEmpty();
        early.send(early.genesisAtFirstLevel());
        early.events.beginCommand(early.core.nowNs());

        assertEquals(io.lockstep.core.types.RejectCode.INVALID_REFERENCE_DATA,
            early.core.capacities().setLimit(TRANSFER_CAPACITY.value(), 5_000).code());
    }

    @Test
    void shouldKeepBothInTheSnapshotAndTheStateHash()
    {
        final Replica replica = new Replica(service.session);
        apply(replica, service.genesis());
        for (int i = 0; i < 2; i++)
        {
            final long stateHash = replica.service().core.stateHash();
            apply(replica, 0 == i ? encodeGuard(Bool.TRUE) : encodeCapacity(9_000_000));
            assertNotEquals(stateHash, replica.service().core.stateHash());
        }

        replica.apply(new Replica.Entry(Replica.Entry.Kind.SNAPSHOT, null, 0, 0, 0));
        replica.crash(0, 0);

        assertTrue(replica.service().core.capacities().isDiskFull());
        assertEquals(9_000_000, replica.service().core.capacities().transferCapacity());
    }

    private void apply(final Replica replica, final int length)
    {
        final byte[] bytes = new byte[length];
        service.buffer.getBytes(0, bytes);
        replica.apply(new Replica.Entry(Replica.Entry.Kind.MESSAGE, bytes, 0, 0, ServiceFixture.NOW_NS));
    }

    private void guard(final Bool isFull)
    {
        assertEquals(NONE, send(encodeGuard(isFull)));
    }

    private int encodeGuard(final Bool isFull)
    {
        return new SetDiskGuardEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++lastId).diskFull(isFull).limit();
    }

    private int encodeCapacity(final long count)
    {
        return encodeLimit(TRANSFER_CAPACITY.value(), count);
    }

    private int encodeLimit(final int limitCode, final long value)
    {
        return new SetLimitEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++lastId).limitCode(limitCode).limitValue(value).limit();
    }

    private int order(final String id)
    {
        final int length = service.limit(1001, Side.SELL, 5_000_000, 100, id);
        service.newOrder.requestTimeNs(service.core.nowNs() + ++lastId);
        return length;
    }

    private RejectCode send(final int length)
    {
        final DirectBuffer reply = service.send(length);
        return ExecutionReportDecoder.TEMPLATE_ID == new MessageHeaderDecoder().wrap(reply, 0).templateId() ?
            NONE : TestClient.result(reply).code();
    }
}
