package io.lockstep.deploy.chaos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SettlementFaultPlanTest
{
    private static final SettlementFaultPlan NUMBERS = SettlementFaultPlan.ofRounds(10);

    @Test
    void shouldHaveAllThatTenRoundsPromise()
    {
        assertEquals(new SettlementFaultPlan(200, 30, 30, 10, 3), NUMBERS);
        final List<ChaosFault> bridge = NUMBERS.bridge(new Random(7));
        assertEquals(100, Collections.frequency(bridge, ChaosFault.BRIDGE_DEAD_AT_POINT));
        assertEquals(100, Collections.frequency(bridge, ChaosFault.BRIDGE_KILLED));
        assertEquals(3, Collections.frequency(bridge, ChaosFault.JOURNAL_WIPED));
        assertEquals(3, Collections.frequency(NUMBERS.stored(), ChaosFault.TOPICS_WIPED));
        assertEquals(3, Collections.frequency(NUMBERS.stored(), ChaosFault.KEYSPACE_WIPED));
    }

    @Test
    void shouldFollowFromTheSeed()
    {
        assertEquals(NUMBERS.bridge(new Random(7)), NUMBERS.bridge(new Random(7)));
        assertNotEquals(NUMBERS.bridge(new Random(7)), NUMBERS.bridge(new Random(8)));
    }

    @Test
    void shouldLoseNoneWhereTheyAreDivided()
    {
        for (int parts = 1; parts <= 7; parts++)
        {
            int bridgeKills = 0;
            int kafkaFaults = 0;
            int databaseFaults = 0;
            int leaderKills = 0;
            int wipes = 0;
            for (int i = 0; i < parts; i++)
            {
                final SettlementFaultPlan part = NUMBERS.part(i, parts);
                bridgeKills += part.bridgeKills();
                kafkaFaults += part.kafkaFaults();
                databaseFaults += part.databaseFaults();
                leaderKills += part.leaderKills();
                wipes += part.wipes();
            }
            assertEquals(NUMBERS,
                new SettlementFaultPlan(bridgeKills, kafkaFaults, databaseFaults, leaderKills, wipes),
                parts + " parts");
        }
    }
}
