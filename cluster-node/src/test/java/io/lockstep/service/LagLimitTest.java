package io.lockstep.service;

import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.SetLimitEncoder;
import io.lockstep.sbe.client.SettlementAckEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.TestClient;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static io.lockstep.sbe.LimitKind.SETTLEMENT_LAG;
import static io.lockstep.sbe.common.RejectCode.BUSY;
import static io.lockstep.sbe.common.RejectCode.NONE;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

class LagLimitTest
{
    private final ServiceFixture service = new ServiceFixture().startEmpty().setUp();
    private long lastId;

    @Test
    void shouldRejectNothingAndKeepTheStateHashWithoutALimit()
    {
        final long nowNs = service.core.nowNs();
        final long stateHash = service.core.stateHash();
        service.stopClockAt(nowNs);
        assertEquals(stateHash, service.core.stateHash());

        pass(3_600);
        assertEquals(NONE, order());
    }

    @Test
    void shouldRejectOnlyNewOrdersWhileTheBridgeIsDead()
    {
        assertEquals(NONE, setLimit(120));
        pass(120);
        assertEquals(NONE, order());
        pass(1);

        assertEquals(BUSY, order());
        assertEquals(BUSY, send(service.asks(1001, service.core.nowNs(), 100, 5_000_000)));
        assertEquals(NONE, send(service.massCancel(1001)));
        assertEquals(0, service.core.openOrderCount());
        assertEquals(NONE, send(service.deposit(1001, 1, 5, "late")));
        assertEquals(NONE, send(service.createAccount(1003)));

        acknowledge(service.events.eventSeq());
        pass(1);
        assertEquals(NONE, order());
    }

    @Test
    void shouldNeverRejectOnAnIdleExchangeWhoseEventsAreSettled()
    {
        setLimit(120);
        pass(30);
        acknowledge(service.events.eventSeq());
        pass(3_600);

        assertEquals(0, lagSeconds());
        assertEquals(NONE, order());
        pass(30);
        assertEquals(NONE, order());
    }

    @Test
    void shouldResumeOnceALongBacklogIsWithinTheLimit()
    {
        setLimit(120);
        final List<Long> eventSeqs = new ArrayList<>();
        for (int second = 0; second <= 1_000; second++)
        {
            order();
            eventSeqs.add(service.events.eventSeq());
            pass(1);
        }
        assertEquals(1_000, lagSeconds());

        acknowledge(eventSeqs.get(500));
        pass(1);
        assertEquals(BUSY, order());
        acknowledge(eventSeqs.get(878));
        pass(1);
        assertEquals(BUSY, order());
        acknowledge(eventSeqs.get(886));
        pass(1);
        assertEquals(NONE, order());
    }

    @Test
    void shouldAcceptTheLimitsThatClientsAccept()
    {
        for (final int seconds : List.of(-1, 0, 1, 119, 120, 86_400, 86_401))
        {
            assertEquals(SETTLEMENT_LAG.isValid(seconds), NONE == setLimit(seconds), seconds + " s");
        }
    }

    @Test
    void shouldFollowAChangedLimitAtOnce()
    {
        setLimit(120);
        pass(200);
        assertEquals(RejectCode.INVALID_REFERENCE_DATA, setLimit(119));
        assertEquals(BUSY, order());
        setLimit(240);
        assertEquals(NONE, order());
        setLimit(180);
        assertEquals(BUSY, order());
        setLimit(0);
        assertEquals(NONE, order());
    }

    @Test
    void shouldKeepTheLagInTheSnapshotAndTheStateHash()
    {
        final Replica replica = new Replica(service.session);
        apply(replica, service.genesis());
        apply(replica, encodeLimit(120));
        final long withoutSample = replica.service().core.stateHash();
        replica.apply(new Replica.Entry(Replica.Entry.Kind.TIMER, null, 0, 0, ServiceFixture.NOW_NS));
        assertNotEquals(withoutSample, replica.service().core.stateHash());

        replica.apply(new Replica.Entry(Replica.Entry.Kind.SNAPSHOT, null, 0, 0, 0));
        replica.crash(0, 0);

        assertEquals(120, replica.service().core.settlementLag().limitSeconds());
        assertEquals(7, replica.service().core.settlementLag().lagNs(ServiceFixture.NOW_NS + 7));
    }

    private void apply(final Replica replica, final int length)
    {
        final byte[] bytes = new byte[length];
        service.buffer.getBytes(0, bytes);
        replica.apply(new Replica.Entry(Replica.Entry.Kind.MESSAGE, bytes, 0, 0, ServiceFixture.NOW_NS));
    }

    private long lagSeconds()
    {
        return NANOSECONDS.toSeconds(service.core.settlementLag().lagNs(service.core.nowNs()));
    }

    private void pass(final int seconds)
    {
        for (int i = 0; i < seconds; i++)
        {
            service.tick(SECONDS.toNanos(1));
        }
    }

    private void acknowledge(final long eventSeq)
    {
        service.send(new SettlementAckEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .eventSeq(eventSeq).position(0).limit());
    }

    private RejectCode setLimit(final int seconds)
    {
        return send(encodeLimit(seconds));
    }

    private int encodeLimit(final int seconds)
    {
        return new SetLimitEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++lastId).limitCode(SETTLEMENT_LAG.value()).limitValue(seconds).limit();
    }

    private RejectCode order()
    {
        final int length = service.limit(1001, Side.SELL, 5_000_000, 100, "o" + ++lastId);
        service.newOrder.requestTimeNs(service.core.nowNs() + 1);
        return send(length);
    }

    private RejectCode send(final int length)
    {
        final DirectBuffer reply = service.send(length);
        return ExecutionReportDecoder.TEMPLATE_ID == new MessageHeaderDecoder().wrap(reply, 0).templateId() ?
            NONE : TestClient.result(reply).code();
    }
}
