package io.lockstep.service;

import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Cancel-on-disconnect: a trader's orders are cancelled when its last session closes. */
class DisconnectTest
{
    private static final String WISHES = "TRADER,CANCEL_ON_DISCONNECT";

    private final ServiceFixture service = new ServiceFixture().startEmpty().setUp();
    private final ConnectedSession maker = service.trader("maker", WISHES, "1001-1002,7777");

    private Principal close(final ConnectedSession session)
    {
        return service.sessions.close(session.clientSession().id());
    }

    @Test
    void shouldCancelAllOrdersOfATraderThatIsGone()
    {
        service.send(maker, service.limit(1001, Side.SELL, 5_000_000, 100, "s"));
        service.send(maker, service.limit(1002, Side.BUY, 4_000_000, 100, "b"));
        final long heldBefore = service.core.balances().account(1001).accountSeq();
        final ConnectedSession watcher = service.trader("watcher", "1001");
        final int before = service.channel.frames.size();
        service.egress.forget();

        final long timeNs = service.core.nowNs() + 1;
        service.ingress.onDisconnect(maker.id(), close(maker), service.logPosition + 64, timeNs);

        assertEquals(before + 2, service.channel.frames.size());
        for (int i = 0; i < 2; i++)
        {
            final OrderClosedDecoder closed = new OrderClosedDecoder().wrapAndApplyHeader(
                new UnsafeBuffer(service.channel.event(before + i)), 0, new MessageHeaderDecoder());
            assertEquals(1001 + i, closed.accountId());
            assertEquals(CloseReason.DISCONNECT, closed.closeReason());
            assertEquals(0, closed.balance().held());
            assertEquals(service.logPosition + 64, closed.eventHeader().logPosition());
            assertEquals(timeNs, closed.eventHeader().clusterTimeNs());
            assertEquals(i, closed.eventHeader().lastOfCommand());
        }
        assertEquals(List.of(heldBefore + 1), service.egress.reportsTo(watcher).stream()
            .map((report) -> report.accountSeq()).toList());
    }

    @Test
    void shouldWaitForTheLastSession()
    {
        final ConnectedSession second = service.trader("maker", WISHES, "1001-1002,7777");
        assertNull(close(maker));
        assertNotNull(close(second));
    }

    @Test
    void shouldLeaveOrdersOfThoseWhoDoNotWishIt()
    {
        assertNull(close(service.trader("other", "1001")));
    }

    /** The file of principals refuses such ids, but the log of an older release may hold them. */
    @Test
    @Timeout(10)
    void shouldEndWithARangeThatEndsWhereALongDoes()
    {
        final List<Long> accountIds = new ArrayList<>();
        final Principal trader = Principal.decode(
            "t;TRADER,CANCEL_ON_DISCONNECT;5-6,9223372036854775806-9223372036854775807".getBytes(US_ASCII));
        trader.forEachAccount((accountId) ->
        {
            accountIds.add(accountId);
            assertTrue(accountIds.size() < 5, "goes on for ever");
        });
        assertEquals(List.of(5L, 6L, Long.MAX_VALUE - 1, Long.MAX_VALUE), accountIds);
    }

    @Test
    void shouldBoundWhatOneDisconnectMayCost()
    {
        Principal.of("t", WISHES, "1-999,5000");
        for (final String accounts : List.of("1-1001", "1-1000,5000", "1-9223372036854775807,5"))
        {
            assertThrows(IllegalArgumentException.class, () -> Principal.of("t", WISHES, accounts), accounts);
        }
        assertThrows(IllegalArgumentException.class, () -> Principal.of("t", "GATEWAY,CANCEL_ON_DISCONNECT", ""));
    }
}
