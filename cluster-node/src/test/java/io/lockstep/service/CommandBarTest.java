package io.lockstep.service;

import io.lockstep.sbe.client.SetCommandBarEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.ingress.LoggedCommand;
import io.lockstep.service.verdict.VerdictStore;
import io.lockstep.testing.TestClient;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Which resends a bar stops, and which commands it leaves alone. */
class CommandBarTest
{
    private static final long PRICE = 5_000_000;

    private final ServiceFixture service = new ServiceFixture(new VerdictStore(64)).startEmpty().setUp();

    @Test
    void shouldBarAnOrderUnderAnyIdAndLeaveTheOutcomeOfAnOlderOneOpen()
    {
        final int length = bar(service.limit(1001, Side.SELL, PRICE, 100, "fatal"));
        service.newOrder.requestTimeNs(ServiceFixture.NOW_NS);

        assertEquals(RejectCode.STALE_REQUEST, send(length));
        assertEquals(RejectCode.INVALID_COMBINATION, send(service.limit(1001, Side.SELL, PRICE, 100, "another id")));
        assertEquals(0, service.core.openOrderCount());
        service.send(service.limit(1001, Side.SELL, PRICE, 101, "fatal"));
        assertEquals(1, service.core.openOrderCount());
    }

    @Test
    void shouldKeepTheRejectOfABarredTransferAfterTheLift()
    {
        assertEquals(RejectCode.INVALID_COMBINATION, send(bar(service.deposit(1001, 1, 5, "fatal"))));
        assertEquals(RejectCode.NONE, send(service.deposit(1001, 1, 5, "other")));

        assertEquals(RejectCode.NONE, send(setBar(0)));

        assertEquals(0, service.verdicts.bars.size());
        assertEquals(RejectCode.INVALID_COMBINATION, send(service.deposit(1001, 1, 5, "fatal")));
    }

    @Test
    void shouldLetNoAdministratorSetABar()
    {
        assertEquals(RejectCode.UNAUTHORISED,
            TestClient.result(service.send(service.trader("admin", "ADMIN", ""), setBar(1))).code());
    }

    private int bar(final int length)
    {
        service.verdicts.bars.add(
            LoggedCommand.of(service.buffer, 0, length).get(0).fingerprint(), service.core.nowNs());
        return length;
    }

    private int setBar(final long fingerprint)
    {
        return new SetCommandBarEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(2).fingerprint(fingerprint).limit();
    }

    private RejectCode send(final int length)
    {
        return TestClient.result(service.send(length)).code();
    }
}
