package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.gateway.cluster.ClusterCommand.MassCancel;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A cluster that answers slowly gets fewer orders, but all that ends trading. */
class BusyClusterTest extends AgentFixture
{
    private static final int MOST = 100;
    private static final PlainCommand HALT =
        new PlainCommand("HaltTrading", OrderState.NONE, false, ExchangeCommands::haltTrading);

    BusyClusterTest()
    {
        super(MOST, TimeUnit.MILLISECONDS.toNanos(1));
    }

    @Test
    void shouldLetThroughWhatEndsTrading()
    {
        ready();
        for (int i = 0; i < 3; i++)
        {
            assertTrue(agent.submit(HALT, FOREVER, outcomes::add));
            agent.doWork();
            nowNs += TimeUnit.SECONDS.toNanos(1);
            result(link.lastId, 4, RejectCode.NONE);
            agent.doWork();
        }
        assertEquals(3, outcomes.size());
        int orders = 0;
        while (agent.submit(ORDER, FOREVER, outcomes::add))
        {
            orders++;
        }
        assertEquals(WaitingLine.LEAST, orders);
        assertTrue(agent.submit(HALT, FOREVER, outcomes::add));
        assertTrue(agent.submit(new MassCancel(1001, 1), FOREVER, outcomes::add));
        assertFalse(agent.submit(ORDER, FOREVER, outcomes::add));
    }
}
