package io.lockstep.deploy.chaos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class OutageRecorderTest
{
    @Test
    void shouldTellMedianHighPercentileAndMostOfEachFault()
    {
        final OutageRecorder outages = new OutageRecorder();
        for (long i = 200; i > 0; i--)
        {
            outages.add(ChaosFault.LEADER_KILLED, i);
        }
        outages.add(ChaosFault.LEADER_ASLEEP, 7);

        assertEquals("leader killed 100, 198, 200; leader asleep 7, 7, 7", outages.toString());
    }
}
