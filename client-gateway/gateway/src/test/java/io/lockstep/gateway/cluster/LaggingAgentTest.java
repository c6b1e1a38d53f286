package io.lockstep.gateway.cluster;

import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.KeyReplica;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class LaggingAgentTest extends AgentFixture
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private String whyKeysAreStale;

    /** A second passes, and the probe's reply names an event. */
    private void probe(final long eventSeq)
    {
        nowNs += SECOND_NS;
        agent.doWork();
        balanceReport(link.lastId, eventSeq);
        agent.doWork();
    }

    @Test
    void shouldPollRepliesBetweenSmallBatchesOfTheEventsThatItReadsAhead()
    {
        agent.confirmKeys(SECOND_NS, SECOND_NS, () -> null);
        probe(0);
        probe(1_000_000);
        final Map<Integer, Integer> eventsByLinkPoll = new HashMap<>();
        feed.secondTail = new EventFeed()
        {
            @Override
            public int poll(final int eventLimit)
            {
                eventsByLinkPoll.merge(link.polls, eventLimit, Integer::sum);
                return eventLimit;
            }

            @Override
            public void close()
            {
            }
        };
        nowNs += 2 * SECOND_NS;
        agent.doWork();

        assertEquals(256, Collections.max(eventsByLinkPoll.values()));
        assertEquals(4_096, eventsByLinkPoll.values().stream().mapToInt(Integer::intValue).sum());
    }

    @Test
    void shouldStayInServiceWhileItLagsOnlyIfSoConfiguredAndItsKeysAreCurrent()
    {
        agent.confirmKeys(SECOND_NS, SECOND_NS, () -> whyKeysAreStale);
        probe(0);
        probe(1_000_000);
        nowNs += 6 * SECOND_NS;
        agent.doWork();
        assertEquals("the read model is 6000 ms behind", agent.whyOutOfService());

        agent.stayReadyWhileLagging();
        assertNull(agent.whyOutOfService());
        assertEquals("the read model is 6000 ms behind", agent.status().notReady());
        whyKeysAreStale = "stale";
        assertEquals("stale", agent.whyOutOfService());
    }

    @Test
    void shouldServeAsALaggingGatewayIfItCannotCatchUpAfterItsStart()
    {
        whyKeysAreStale = ApiKeyStore.NOT_RECONCILED;
        agent.confirmKeys(SECOND_NS, SECOND_NS, () -> whyKeysAreStale);
        for (int second = 1; second < 30; second++)
        {
            probe(20 + second);
        }
        assertEquals("the read model is catching up", agent.status().notReady(), "it lacks events of before its start");

        script(21);
        for (int second = 1; second <= 10; second++)
        {
            assertEquals(KeyReplica.NEVER_CONFIRMED, agent.keysAgeNs());
            probe(50 + second);
        }

        assertEquals(ApiKeyStore.NOT_RECONCILED, agent.status().notReady(), "the key file is to be compared now");
        assertNotEquals(KeyReplica.NEVER_CONFIRMED, agent.keysAgeNs());
        whyKeysAreStale = null;
        assertEquals("the read model is 38000 ms behind", agent.status().notReady());
    }
}
