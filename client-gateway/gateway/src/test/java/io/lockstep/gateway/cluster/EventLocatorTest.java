package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventTail;
import io.lockstep.client.PrincipalKey;
import io.lockstep.gateway.cluster.BackfillWindow.Start;
import io.lockstep.gateway.cluster.EventLocator.Probe;
import io.lockstep.sbe.EventStream;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.collections.MutableLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EventLocatorTest
{
    /** The terms of a day at 1,000 orders/s. */
    private static final long DAY = 2_450;

    private int probeCount;

    /** The time is the term's number. */
    private Probe probe(final long term)
    {
        probeCount++;
        return new Probe(new Checkpoint(1 + 1_000 * term, term * EventStream.TERM_LENGTH + 64, term), term);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 10, 365, 3_650})
    void shouldStartAboutADayBeforeTheEndAtAnyAge(final long days)
    {
        final Start start = EventLocator.search(0, days * DAY, (days - 1) * DAY, this::probe);

        final long termsToRead = days * DAY - start.checkpoint().position() / EventStream.TERM_LENGTH;
        assertTrue(termsToRead >= DAY && termsToRead <= DAY + DAY / 16, termsToRead + " terms");
        assertTrue(probeCount <= 18, probeCount + " probes");
    }

    @Test
    void shouldStartAtTheOldestEventIfTheTimeIsEarlier()
    {
        assertEquals(new Start(Checkpoint.START, false), EventLocator.search(0, 9, -1, this::probe));
        assertEquals(new Start(probe(5).after(), true), EventLocator.search(5, 9, 4, this::probe));
        assertEquals(new Start(probe(9).after(), false), EventLocator.search(5, 9, 20, this::probe));
    }

    @Test
    @Tag("system")
    @Tag("slow")
    void shouldFindAStartFromWhichANodeReplays()
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            final PrincipalKey key = PrincipalKey.read(cluster.keyFile(TestPrincipals.GATEWAY));
            final SnapshotFetcher nodes =
                new SnapshotFetcher(cluster.archiveEndpoints(), "127.0.0.1", cluster.clientAeronDirectoryName(), key);
            final EventLocator locator = new EventLocator(nodes, "127.0.0.1");
            assertEquals(new Start(Checkpoint.START, false), locator.locate(0, () -> false));

            final Checkpoint start = nodes.ask("read", () -> false,
                (archive) -> locator.read(archive, cluster.eventRecording(0), 0, Long.MAX_VALUE)).after();

            final MutableLong next = new MutableLong();
            try (EventTail tail = EventTail.launch(new EventTail.Context().archives(cluster.archiveEndpoints())
                .aeronDirectoryName(cluster.clientAeronDirectoryName()).key(key).checkpoint(start)
                .handler((buffer, offset, length, eventSeq, endPosition, chainHash) -> next.set(eventSeq))))
            {
                Await.until("the next event arrives", () -> tail.poll(1) >= 0 && 0 != next.get());
            }
            assertEquals(start.eventSeq() + 1, next.get());
        }
    }
}
