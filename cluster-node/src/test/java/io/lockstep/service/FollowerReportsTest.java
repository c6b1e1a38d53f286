package io.lockstep.service;

import io.lockstep.sbe.common.Side;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** A follower encodes some reports to stay warm, which neither a client nor the event stream may notice. */
class FollowerReportsTest
{
    @Test
    void shouldSendNothingAndThenLeadLikeANodeThatAlwaysLed()
    {
        final ServiceFixture leader = new ServiceFixture().startEmpty().setUp();
        final ServiceFixture follower = new ServiceFixture().startEmpty().setUp();
        follower.trader("watcher", "1001");
        leader.trader("watcher", "1001");
        follower.egress.isLeader = false;
        for (int i = 0; i < 40; i++)
        {
            order(leader, i);
            assertEquals(List.of(), order(follower, i), "order " + i);
        }

        follower.egress.isLeader = true;
        final List<DirectBuffer> expected = order(leader, 40);
        assertFalse(expected.isEmpty());
        assertEquals(expected, order(follower, 40));
        assertEquals(leader.events.chainHash(), follower.events.chainHash());
    }

    private static List<DirectBuffer> order(final ServiceFixture node, final int number)
    {
        final boolean isSell = 0 == number % 2;
        node.send(node.limit(isSell ? 1001 : 1002, isSell ? Side.SELL : Side.BUY, 5_000_000, 10, "o" + number));
        return node.egress.replies;
    }
}
