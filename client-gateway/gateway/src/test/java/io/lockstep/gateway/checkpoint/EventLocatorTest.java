package io.lockstep.gateway.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventTail;
import io.lockstep.client.PrincipalKey;
import io.lockstep.gateway.checkpoint.BackfillWindow.Start;
import io.lockstep.gateway.checkpoint.EventLocator.Probe;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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

    /** Each file has its term's first event and the next one's. An event's time is its number. */
    @Test
    void shouldGoBackIntoTheArchiveUpToItsFirstGap(@TempDir final Path dir) throws IOException
    {
        final EventArchive archive = new EventArchive(dir);
        Files.createFile(dir.resolve(EventArchive.MARKER));
        final UnsafeBuffer event = new UnsafeBuffer(new byte[128]);
        EventFile.Builder file = null;
        long hash = 7;
        for (long seq = 3; seq <= 12; seq++)
        {
            new EventHeaderEncoder().wrap(event, MessageHeaderEncoder.ENCODED_LENGTH).eventSeq(seq).clusterTimeNs(seq);
            hash = EventChain.next(hash, event, 0, event.capacity());
            event.putLong(event.capacity() - EventChain.HASH_LENGTH, hash);
            if (null != file)
            {
                archive.write(file.add(event, 0, event.capacity()).build("test"));
            }
            file = new EventFile.Builder(seq * EventStream.TERM_LENGTH).add(event, 0, event.capacity());
        }
        final Probe end = new Probe(new Checkpoint(12, 12L * EventStream.TERM_LENGTH + 160, hash), 12);

        final Start found = EventLocator.searchArchive(archive, 12, end, 7);
        final Start clipped = EventLocator.searchArchive(archive, 12, end, 1);

        assertEquals(List.of(7L, false), List.of(found.checkpoint().eventSeq(), found.isClipped()));
        assertEquals(List.of(3L, true), List.of(clipped.checkpoint().eventSeq(), clipped.isClipped()));
        assertEquals(new Start(end.after(), true),
            EventLocator.searchArchive(new EventArchive(dir.resolve("not-mounted")), 12, end, 7));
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
            final EventLocator locator = new EventLocator(nodes, "127.0.0.1", null);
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
