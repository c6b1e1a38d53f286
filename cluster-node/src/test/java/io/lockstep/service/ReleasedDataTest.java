package io.lockstep.service;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClientSessionDecoder;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.aeron.cluster.service.ClientSession;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.session.Principal;
import io.lockstep.service.snapshot.SnapshotLoader;
import io.lockstep.service.snapshot.SnapshotTaker;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Data that a release stored. Its log comes to the events that it recorded and to the snapshot that it took,
 * byte for byte, and its snapshot is a state to go on from. Whoever breaks this test breaks every exchange that runs.
 */
class ReleasedDataTest
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final List<Release> RELEASES = new ArrayList<>();
    /** A standby's copy and a backup, which only go on from their snapshots. */
    private static final List<Release> COPIES = new ArrayList<>();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ServiceFixture service = new ServiceFixture();
    /** Records of the snapshots that were taken on the way. */
    private final List<UnsafeBuffer> snapshot = new ArrayList<>();

    /** The later hash is that of a week later, when no transfer is remembered any more. */
    private record Release(
        String name, ReleasedNode node, int events, long snapshotPosition, String stateHash, String laterStateHash)
    {
        @Override
        public String toString()
        {
            return name;
        }
    }

    @BeforeAll
    static void unpack(@TempDir final Path dir) throws IOException
    {
        RELEASES.add(new Release("2e72cd1", ReleasedNode.of(ReleasedNode.unpack("node.tar.gz", dir), 2),
            5_736, 1_964_480, "17896346069155850007", "10242308882672258860"));

        // Each node took its snapshot at another position.
        final Path data = ReleasedNode.unpack("089c10d9/instance.tar.gz", dir).resolve("run").resolve("data");
        final long[] snapshotPositions = {519_968, 394_912, 457_504};
        for (int node = 0; node < snapshotPositions.length; node++)
        {
            RELEASES.add(new Release("089c10d9, node " + node, ReleasedNode.of(data.resolve("node" + node), 3),
                739, snapshotPositions[node], "10956168423200873618", "10115280133070724788"));
        }

        final Path node = ReleasedNode.unpack("e7cff65d/instance.tar.xz", dir.resolve("format3"))
            .resolve("run").resolve("data").resolve("node0");
        RELEASES.add(new Release("e7cff65d", ReleasedNode.of(node, 7),
            44_269, 15_011_488, "14309148779688583780", "17874985063197283784"));

        final Path site = ReleasedNode.unpack("f9d01ff7/instance.tar.xz", dir.resolve("format4"));
        RELEASES.add(new Release("f9d01ff7", ReleasedNode.of(site.resolve("run/data/node0"), 3, 2, 0, 7),
            100_339, 16_193_888, "8999262811354754445", "494362597072868542"));
        COPIES.add(new Release("f9d01ff7, standby",
            ReleasedNode.of(site.resolve("run/data/standby/replica"), 3, 2, 16_193_888, 0),
            100_339, 16_193_888, "8999262811354754445", null));
        COPIES.add(new Release("f9d01ff7, backup", ReleasedNode.of(site.resolve("backup"), 3, 2, 0, 0),
            100_296, 16_220_320, "9704307925027632739", null));
    }

    static List<Release> releases()
    {
        return RELEASES;
    }

    static List<Release> copies()
    {
        return COPIES;
    }

    @ParameterizedTest
    @MethodSource("releases")
    void shouldReplayTheLogToTheSameEventsAndTheSameSnapshot(final Release release)
    {
        service.startEmpty();
        replayFrom(release, 0);
        assertRecorded(release, 0);

        final List<UnsafeBuffer> expected = release.node().snapshot().stream().map(ReleasedNode.Frame::message)
            .filter(message -> SnapshotBeginDecoder.SCHEMA_ID == header.wrap(message, 0).schemaId()).toList();
        assertEquals(expected.size(), snapshot.size());
        for (int i = 0; i < expected.size(); i++)
        {
            assertEquals(expected.get(i), snapshot.get(i), "snapshot record " + i);
        }

        service.ingress.onTimer(Long.MAX_VALUE, service.core.nowNs() + ExchangeLimits.TRANSFER_MEMORY_NS + 1);
        assertEquals(release.laterStateHash(), Long.toUnsignedString(service.core.stateHash()));
    }

    @ParameterizedTest
    @MethodSource({"releases", "copies"})
    void shouldGoOnFromTheSnapshot(final Release release)
    {
        final SnapshotLoader loader = new SnapshotLoader(service.core, service.events, service.verdicts);
        for (final ReleasedNode.Frame frame : release.node().snapshot())
        {
            final UnsafeBuffer message = frame.message();
            header.wrap(message, 0);
            if (SnapshotBeginDecoder.SCHEMA_ID == header.schemaId())
            {
                loader.onFragment(message, 0, message.capacity(), null);
            }
            else if (ClientSessionDecoder.TEMPLATE_ID == header.templateId())
            {
                final ClientSessionDecoder session = new ClientSessionDecoder().wrapAndApplyHeader(message, 0, header);
                session.skipResponseChannel();
                final byte[] principal = new byte[session.encodedPrincipalLength()];
                session.getEncodedPrincipal(principal, 0, principal.length);
                service.sessions.open(session(session.clusterSessionId(), principal));
            }
        }
        final int eventsBefore = (int)service.events.eventSeq();
        service.channel.position = service.events.eventPosition();
        service.events.start(service.channel, RecordedTail.emptyAt(service.events.eventPosition()));
        replayFrom(release, release.snapshotPosition());
        assertRecorded(release, eventsBefore);
    }

    private void assertRecorded(final Release release, final int eventsBefore)
    {
        assertEquals(release.events(), release.node().events().size());
        assertEquals(release.events() - eventsBefore, service.channel.frames.size());
        for (int i = 0; i < service.channel.frames.size(); i++)
        {
            assertEquals(
                release.node().events().get(eventsBefore + i).message(), new UnsafeBuffer(service.channel.event(i)),
                "event " + (eventsBefore + i + 1));
        }
        assertEquals(release.stateHash(), Long.toUnsignedString(service.core.stateHash()));
    }

    private void replayFrom(final Release release, final long position)
    {
        for (final ReleasedNode.Frame frame : release.node().log())
        {
            if (frame.position() > position)
            {
                apply(frame.message(), frame.position());
                if (frame.position() == release.snapshotPosition())
                {
                    takeSnapshot();
                }
            }
        }
    }

    /** As {@link ExchangeClusteredService} is given the entries of a log. */
    private void apply(final UnsafeBuffer entry, final long logPosition)
    {
        service.egress.forget();
        header.wrap(entry, 0);
        switch (header.templateId())
        {
            case SessionMessageHeaderDecoder.TEMPLATE_ID:
                final SessionMessageHeaderDecoder message =
                    new SessionMessageHeaderDecoder().wrapAndApplyHeader(entry, 0, header);
                service.ingress.onMessage(
                    service.sessions.get(message.clusterSessionId()), logPosition, message.timestamp(), entry,
                    AeronCluster.SESSION_HEADER_LENGTH, entry.capacity() - AeronCluster.SESSION_HEADER_LENGTH);
                break;

            case TimerEventDecoder.TEMPLATE_ID:
                service.ingress.onTimer(
                    logPosition, new TimerEventDecoder().wrapAndApplyHeader(entry, 0, header).timestamp());
                break;

            case SessionOpenEventDecoder.TEMPLATE_ID:
                final SessionOpenEventDecoder opened =
                    new SessionOpenEventDecoder().wrapAndApplyHeader(entry, 0, header);
                opened.skipResponseChannel();
                final byte[] principal = new byte[opened.encodedPrincipalLength()];
                opened.getEncodedPrincipal(principal, 0, principal.length);
                service.sessions.open(session(opened.clusterSessionId(), principal));
                break;

            case SessionCloseEventDecoder.TEMPLATE_ID:
                final SessionCloseEventDecoder closed =
                    new SessionCloseEventDecoder().wrapAndApplyHeader(entry, 0, header);
                service.verdicts.proofCounters.remove(closed.clusterSessionId());
                final Principal gone = service.sessions.close(closed.clusterSessionId());
                service.ingress.onDisconnect(closed.clusterSessionId(), gone, logPosition, closed.timestamp());
                break;

            case NewLeadershipTermEventDecoder.TEMPLATE_ID:
                service.events.onNewLeadershipTerm(
                    new NewLeadershipTermEventDecoder().wrapAndApplyHeader(entry, 0, header).leadershipTermId());
                break;

            case ClusterActionRequestDecoder.TEMPLATE_ID:
                break;

            default:
                throw new IllegalStateException("an entry of the log that is not known: " + header.templateId());
        }
    }

    private void takeSnapshot()
    {
        new SnapshotTaker((length, claim) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[EventStream.FRAME_HEADER_LENGTH + length]);
            claim.wrap(frame, 0, frame.capacity());
            snapshot.add(new UnsafeBuffer(frame, EventStream.FRAME_HEADER_LENGTH, length));
        }).take(service.core, service.events, service.verdicts);
    }

    private static ClientSession session(final long id, final byte[] encodedPrincipal)
    {
        return (ClientSession)Proxy.newProxyInstance(
            ClientSession.class.getClassLoader(), new Class<?>[]{ClientSession.class},
            (proxy, method, args) -> switch (method.getName())
            {
                case "id" -> id;
                case "responseChannel" -> "aeron:udp?endpoint=127.0.0.1:0";
                default -> encodedPrincipal;
            });
    }
}
