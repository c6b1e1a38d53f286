package io.lockstep.service;

import io.lockstep.sbe.client.StandbyAckEncoder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.egress.PayoutFence;
import io.lockstep.service.session.ConnectedSession;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PayoutFenceTest
{
    private final ControlFixture exchange = new ControlFixture();

    @BeforeEach
    void setFence()
    {
        assertEquals("NONE", exchange.told(exchange.fence(true)));
        exchange.restart();
    }

    private String ack(final ConnectedSession from, final long logPosition)
    {
        final ServiceFixture service = exchange.service;
        service.send(from, new StandbyAckEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .logPosition(logPosition).limit());
        return exchange.told();
    }

    private void assertWaits(final String result, final int length)
    {
        assertEquals("", exchange.told(length));
        final long position = exchange.service.logPosition;
        assertEquals("", ack(exchange.node, position - 1));
        assertEquals("UNAUTHORISED", ack(exchange.operator, position));
        assertEquals(result, ack(exchange.node, position));
    }

    @Test
    void shouldHoldEveryVerdictOnAWithdrawalAndOnItsCopies()
    {
        for (int copy = 0; copy < 2; copy++)
        {
            assertWaits("NONE", exchange.withdraw(5, "w"));
            assertWaits("NONE", exchange.keyed(1, ServiceFixture.NOW_NS, exchange.hold(5, "h")));
            assertWaits("NONE", exchange.complete("h", false));
            assertWaits("INSUFFICIENT_BALANCE",
                exchange.keyed(2, ServiceFixture.NOW_NS, exchange.withdraw(Long.MAX_VALUE, "r")));
        }
    }

    @Test
    void shouldAnswerAllElseMeanwhileAndThenSayThatTheStandbyIsMissing()
    {
        assertEquals("", exchange.told(exchange.withdraw(5, "w")));
        assertEquals("NONE", exchange.told(exchange.transfer(5, "t")));
        exchange.send(exchange.service.limit(ControlFixture.CUSTOMER, Side.BUY, 5_000_000, 100, "order"));
        assertEquals(1, exchange.service.egress.reportsTo(exchange.gateway).size());

        exchange.service.tick(PayoutFence.TIMEOUT_NS / 2);
        assertEquals(exchange.node.id(), exchange.service.egress.receivers.get(0).id(), "the request is repeated");
        exchange.service.tick(PayoutFence.TIMEOUT_NS / 2);
        assertEquals("site:NO_STANDBY", exchange.told());
        assertEquals("", ack(exchange.node, Long.MAX_VALUE));
        assertEquals("", exchange.told(exchange.withdraw(5, "w")), "an acknowledgement covers no later command");
    }

    @Test
    void shouldGiveNoVerdictBeyondItsCapacity()
    {
        for (int i = 0; i < PayoutFence.MAX_RESULTS; i++)
        {
            assertEquals("", exchange.told(exchange.withdraw(1, "w" + i)));
        }
        assertEquals("site:NO_STANDBY", exchange.told(exchange.withdraw(1, "last")));
        assertEquals("NONE ".repeat(PayoutFence.MAX_RESULTS).strip(), ack(exchange.node, Long.MAX_VALUE));
        assertWaits("NONE", exchange.withdraw(1, "last"));
    }

    @Test
    void shouldNeedASecondPersonToGoOnWithoutTheStandby()
    {
        exchange.send(exchange.rule(100, 100));
        exchange.send(exchange.withdraw(5, "w"));
        assertEquals("APPROVAL_REQUIRED", exchange.told(exchange.fence(false)));
        exchange.as("bob", exchange.decide(exchange.lastApproval().approvalId(), true));

        exchange.service.tick(1);
        assertEquals("NONE", exchange.told());
        assertEquals("NONE", exchange.told(exchange.withdraw(5, "next")));
    }

    @Test
    void shouldKeepTheFenceOfASupersededSite()
    {
        exchange.send(exchange.close(ClosureReason.SUPERSEDED, 0));
        assertEquals("EXCHANGE_CLOSED", exchange.told(exchange.fence(false)));
    }
}
