package io.lockstep.system;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ClusterTool;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.node.security.Principals;
import io.lockstep.sbe.EventStream;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import io.lockstep.util.Recording;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the key of an event reader gets from a node's archive. */
@Tag("system")
@Timeout(120)
class ArchiveAccessTest
{
    private static final int REPLAY_STREAM_ID = 4_711;
    private static final int MAX_READERS = 40;
    private static final String NODE = Principals.NODE_PRINCIPAL_ID;

    private final TestCluster cluster = TestCluster.launch(1);

    @AfterEach
    void stop()
    {
        cluster.close();
    }

    @Test
    void shouldShowAReaderNoSessionAndLetItControlOnlyItsOwnReplays()
    {
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
        cluster.connectWithProof(TestPrincipals.TRADER_1001);
        Await.until("a snapshot is taken",
            () -> ClusterTool.snapshot(cluster.dataDir(0).resolve("cluster").toFile(), System.out));
        try (AeronArchive node = connect(NODE); AeronArchive reader = connect(TestPrincipals.FEED))
        {
            final Set<Integer> withSessions = new TreeSet<>();
            final Set<Integer> readable = new TreeSet<>();
            for (final Recording recording : Recording.list(reader))
            {
                final String whole = read(node, recording);
                if (whole.contains(";TRADER;"))
                {
                    withSessions.add(recording.streamId());
                }
                try
                {
                    final String part = read(reader, recording);
                    assertFalse(part.contains(";TRADER;"), recording::toString);
                    assertTrue(part.contains("BTC") && whole.endsWith(part), recording::toString);
                    readable.add(recording.streamId());
                }
                catch (final ArchiveException ex)
                {
                    assertEquals(ArchiveException.UNAUTHORISED_ACTION, ex.errorCode());
                }
            }
            assertEquals(Set.of(100, 106), withSessions);
            assertEquals(Set.of(106, EventStream.STREAM_ID), readable);
            assertControlsOnlyItsOwn(reader, node);
        }
    }

    @Test
    void shouldReplayToANodeWhenReadersHaveReachedTheLimit()
    {
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
        try (AeronArchive node = connect(NODE);
            AeronArchive reader = connect(TestPrincipals.FEED);
            Subscription subscription = subscribe(reader))
        {
            final long events = cluster.eventRecording(0);
            final String channel = subscription.tryResolveChannelEndpointPort();
            final Runnable follow = () -> reader.startReplay(events, 0, Long.MAX_VALUE, channel, REPLAY_STREAM_ID);
            assertEquals(ArchiveException.MAX_REPLAYS, assertThrows(ArchiveException.class,
                () -> Collections.nCopies(MAX_READERS + 1, follow).forEach(Runnable::run)).errorCode());

            assertTrue(read(node, Recording.list(node).get(0)).contains("BTC"));
            // So must the check of a leader's history.
            reader.stopReplay(reader.startReplay(events, 0, Long.MAX_VALUE, channel, EventStream.CHECK_STREAM_ID));

            assertEquals(ArchiveException.MAX_REPLAYS, assertThrows(ArchiveException.class, follow::run).errorCode());
        }
    }

    private void assertControlsOnlyItsOwn(final AeronArchive reader, final AeronArchive node)
    {
        final long events = cluster.eventRecording(0);
        try (Subscription subscription = subscribe(node))
        {
            final String channel = subscription.tryResolveChannelEndpointPort();
            final long replayId = node.startReplay(events, 0, Long.MAX_VALUE, channel, REPLAY_STREAM_ID);
            reader.archiveProxy().closeSession(node.controlSessionId());
            reader.archiveProxy().stopReplay(replayId, 1, node.controlSessionId());
            reader.stopReplay(reader.startReplay(events, 0, Long.MAX_VALUE, channel, REPLAY_STREAM_ID));

            // A replay that had ended would get no error.
            assertEquals(ArchiveException.UNAUTHORISED_ACTION,
                assertThrows(ArchiveException.class, () -> reader.stopReplay(replayId)).errorCode());
            assertEquals(0, node.getStartPosition(events));
        }
    }

    private AeronArchive connect(final String principal)
    {
        return AeronArchive.connect(new AeronArchive.Context().aeronDirectoryName(cluster.clientAeronDirectoryName())
            .controlRequestChannel("aeron:udp?endpoint=" + cluster.archiveEndpoints())
            .controlResponseChannel("aeron:udp?endpoint=127.0.0.1:0")
            .credentialsSupplier(new ChallengeResponse(principal, TestPrincipals.secret(principal))));
    }

    private static Subscription subscribe(final AeronArchive archive)
    {
        final Subscription subscription =
            archive.context().aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:0", REPLAY_STREAM_ID);
        Await.until("the port is bound", () -> null != subscription.tryResolveChannelEndpointPort());
        return subscription;
    }

    private static String read(final AeronArchive archive, final Recording recording)
    {
        final StringBuilder text = new StringBuilder();
        final long end = archive.getMaxRecordedPosition(recording.id());
        try (Subscription subscription = subscribe(archive))
        {
            archive.startReplay(recording.id(), 0, end, subscription.tryResolveChannelEndpointPort(), REPLAY_STREAM_ID);
            Await.until("the replay begins", subscription::isConnected);
            final Image image = subscription.imageAtIndex(0);
            Await.until("the replay ends", () -> 0 == image.poll((buffer, offset, length, header) ->
                buffer.getStringWithoutLengthAscii(offset, length, text), 1_000) && image.position() >= end);
        }
        return text.toString();
    }
}
