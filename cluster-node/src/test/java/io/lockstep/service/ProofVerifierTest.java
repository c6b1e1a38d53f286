package io.lockstep.service;

import com.sun.management.ThreadMXBean;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.lockstep.node.security.ProofFilter;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.sbe.proof.ProofLogon;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.sbe.proof.SessionKey;
import io.lockstep.service.egress.ProofOfferPublisher;
import io.lockstep.service.ingress.ProofVerifier;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;
import io.lockstep.service.snapshot.SnapshotLoader;
import io.lockstep.service.snapshot.SnapshotTaker;
import io.lockstep.service.status.ProofFailure;
import io.lockstep.service.status.SuspectSessions;
import io.lockstep.service.verdict.ProofCounters;
import io.lockstep.service.verdict.VerdictStore;
import io.lockstep.testing.TestClient;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The service drops every message that is not the next one of its session's real client. */
class ProofVerifierTest
{
    private static final byte[] SECRET = new byte[32];

    private final ServiceFixture service = new ServiceFixture(new VerdictStore(1024)).startEmpty().setUp();
    private final ProofSigner signer = new ProofSigner();
    private final byte[] principal = logOn();
    private final ConnectedSession session = open(service, 1, principal);

    private byte[] logOn()
    {
        final byte[] challenge = new byte[32];
        ProofLogon.markAsOffer(challenge);
        return Principal.of("maker", "TRADER", "1001")
            .encode(ProofLogon.sessionKey(SECRET, challenge, signer.onChallenge(SECRET, challenge)));
    }

    private static ConnectedSession open(final ServiceFixture node, final long sessionId, final byte[] principal)
    {
        final Long id = sessionId;
        node.sessions.open((ClientSession)Proxy.newProxyInstance(
            ClientSession.class.getClassLoader(), new Class<?>[]{ClientSession.class},
            (proxy, method, args) -> "id".equals(method.getName()) ? id : principal));
        return node.sessions.get(sessionId);
    }

    private byte[] order(final String clientOrderId)
    {
        return Arrays.copyOf(service.buffer.byteArray(), service.limit(1001, Side.SELL, 5_000_000, 10, clientOrderId));
    }

    private byte[] sign(final byte[] command)
    {
        final byte[] message = new byte[ProofEnvelope.LENGTH + command.length];
        signer.sign(session.id(), new UnsafeBuffer(command), 0, command.length).getBytes(0, message);
        return message;
    }

    private static DirectBuffer send(final ServiceFixture node, final ConnectedSession from, final byte[] message)
    {
        node.buffer.putBytes(0, message);
        return node.send(from, message.length);
    }

    /** Offers a message to the leader's filter. Returns whether it went on to the log. */
    private boolean offer(final long sessionId, final byte[] message, final Action ofLog)
    {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH + message.length]);
        new SessionMessageHeaderEncoder()
            .wrapAndApplyHeader(frame, 0, new io.aeron.cluster.codecs.MessageHeaderEncoder())
            .clusterSessionId(sessionId);
        frame.putBytes(AeronCluster.SESSION_HEADER_LENGTH, message);
        final boolean[] hasPassed = new boolean[1];
        new ProofFilter(service.status.suspectSessions(), (buffer, offset, length, header) ->
        {
            hasPassed[0] = true;
            return ofLog;
        }).onFragment(frame, 0, frame.capacity(), null);
        return hasPassed[0];
    }

    private void assertApplied(final byte[] message)
    {
        final long eventSeq = service.events.eventSeq();
        send(service, session, message);
        assertEquals(eventSeq + 1, service.events.eventSeq());
        assertEquals(1, service.egress.reportsTo(session).size());
    }

    private static void assertDropped(
        final ServiceFixture node, final ConnectedSession from, final byte[] message, final ProofFailure failure)
    {
        final long count = node.status.counters().proofFailures(failure);
        assertNull(send(node, from, message), "a reply");
        assertEquals(count + 1, node.status.counters().proofFailures(failure), failure.name());
    }

    /** The whole replicated state: the core with its time and rates, the event stream, verdicts and counters. */
    private List<String> snapshot()
    {
        final List<UnsafeBuffer> frames = new ArrayList<>();
        new SnapshotTaker((length, claim) ->
        {
            frames.add(new UnsafeBuffer(new byte[EventStream.FRAME_HEADER_LENGTH + length]));
            claim.wrap(frames.getLast(), 0, EventStream.FRAME_HEADER_LENGTH + length);
        }).take(service.core, service.events, service.verdicts);
        return frames.stream().map((frame) ->
            HexFormat.of().formatHex(frame.byteArray(), EventStream.FRAME_HEADER_LENGTH, frame.capacity())).toList();
    }

    private static ServiceFixture load(final List<String> snapshot)
    {
        final ServiceFixture node = new ServiceFixture(new VerdictStore(1024));
        final SnapshotLoader loader = new SnapshotLoader(node.core, node.events, node.verdicts);
        snapshot.stream().map(HexFormat.of()::parseHex)
            .forEach((record) -> loader.onFragment(new UnsafeBuffer(record), 0, record.length, null));
        return node;
    }

    @Test
    void shouldKeepAFloodOfBadProofsOutOfTheLogAndLetTheRealClientThrough()
    {
        final SuspectSessions suspects = service.status.suspectSessions();
        service.ingress.suspects(suspects);
        final byte[] applied = sign(order("applied"));
        assertApplied(applied);
        final byte[] junk = new byte[1_024 - 64];
        for (int i = 0; i <= 256; i++)
        {
            assertTrue(offer(1, junk, Action.CONTINUE));
            assertDropped(service, session, junk, ProofFailure.MISSING);
        }

        final byte[] next = sign(order("next"));
        final byte[] altered = next.clone();
        altered[altered.length - 1]++;
        assertFalse(offer(1, junk, Action.CONTINUE));
        assertFalse(offer(1, altered, Action.CONTINUE));
        assertFalse(offer(1, applied, Action.CONTINUE));
        assertTrue(offer(1, next, Action.ABORT));
        assertTrue(offer(1, next, Action.CONTINUE));
        assertFalse(offer(1, next, Action.CONTINUE), "a replay before the service has seen the original");
        assertEquals(List.of(1L, 1L, 2L), Arrays.stream(ProofFailure.values()).map(suspects::droppedCount).toList());

        suspects.onOpen(2, "maker", session.principal().sessionKey());
        suspects.onOpen(3, "other", session.principal().sessionKey());
        assertFalse(offer(2, junk, Action.CONTINUE));
        assertTrue(offer(3, junk, Action.CONTINUE));
        suspects.onClose(1);
        suspects.onClose(2);
        assertTrue(suspects.isEmpty());
    }

    @Test
    void shouldChangeNothingForAnAlteredMessageAndStillApplyTheRealOne()
    {
        assertApplied(sign(order("first")));
        final byte[] real = sign(order("second"));
        final List<String> before = snapshot();

        for (int bit = 0; bit < real.length * Byte.SIZE; bit++)
        {
            final byte[] altered = real.clone();
            altered[bit / Byte.SIZE] ^= (byte)(1 << bit % Byte.SIZE);
            assertDropped(service, session, altered, bit < Long.SIZE ? ProofFailure.MISSING : ProofFailure.FORGED);
        }
        for (int length = 0; length < real.length + 16; length++)
        {
            if (length != real.length)
            {
                assertDropped(service, session, Arrays.copyOf(real, length),
                    length < ProofEnvelope.LENGTH ? ProofFailure.MISSING : ProofFailure.FORGED);
            }
        }
        assertDropped(service, session, order("bare"), ProofFailure.MISSING);
        assertDropped(service, open(service, 2, principal), real, ProofFailure.FORGED);

        assertEquals(before, snapshot());
        assertApplied(real);
    }

    @Test
    void shouldAllowGapsButNoStepBack()
    {
        final byte[] lost = sign(order("lost"));
        final byte[] next = sign(order("next"));
        assertApplied(next);
        final List<String> before = snapshot();

        assertDropped(service, session, next, ProofFailure.REPLAYED);
        assertDropped(service, session, lost, ProofFailure.REPLAYED);
        assertEquals(before, snapshot());
    }

    @Test
    void shouldAnswerAResendAsACopy()
    {
        final byte[] order = order("resent");
        assertApplied(sign(order));
        final long eventSeq = service.events.eventSeq();

        send(service, session, sign(order));

        assertEquals(Bool.TRUE, service.egress.reportsTo(session).get(0).duplicate());
        assertEquals(eventSeq, service.events.eventSeq());
    }

    @Test
    void shouldKeepTheCounterInASnapshot()
    {
        final byte[] applied = sign(order("applied"));
        assertApplied(applied);
        final List<String> snapshot = new ArrayList<>(snapshot());

        final ServiceFixture restarted = load(snapshot);
        assertDropped(restarted, open(restarted, 1, principal), applied, ProofFailure.REPLAYED);
        assertEquals(1, restarted.verdicts.proofCounters.get(1));

        final int index = snapshot.size() - 2;
        snapshot.set(index, snapshot.get(index).substring(0, 32) + "02" + snapshot.get(index).substring(34));
        assertTrue(assertThrows(RuntimeException.class, () -> load(snapshot)).getMessage().contains("proof counter"));
    }

    @Test
    void shouldRejectTheEnvelopeInASessionWithoutProofAsEarlierReleasesDo()
    {
        assertEquals(
            RejectCode.UNKNOWN_MESSAGE, TestClient.result(send(service, service.session, sign(order("o")))).code());
    }

    @Test
    void shouldAllocateNothingToSignAndToVerify()
    {
        final int count = 20_000;
        final DirectBuffer order = new UnsafeBuffer(order("o"));
        final ConnectedSession direct = new ConnectedSession(null, Principal.decode(principal));
        final ProofVerifier verifier = new ProofVerifier(new ProofCounters());
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        // Loads the classes.
        assertEquals(ProofFailure.MISSING, verifier.verify(direct, order, 0, order.capacity()));
        assertNull(verifier.verify(
            direct, signer.sign(0, order, 0, order.capacity()), 0, ProofEnvelope.LENGTH + order.capacity()));
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < count; i++)
        {
            final DirectBuffer message = signer.sign(direct.id(), order, 0, order.capacity());
            assertNull(verifier.verify(direct, message, 0, ProofEnvelope.LENGTH + order.capacity()));
        }
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(allocated < count, "allocated " + allocated + " bytes");
    }

    @Test
    void shouldOfferTheProofOnceAtLevel7ButNotToTraders()
    {
        final ConnectedSession gateway = open(service, 2, Principal.of("gateway", "GATEWAY", "").encode());
        open(service, 3, Principal.of("trader", "TRADER", "1002").encode());
        open(service, 4, Principal.of("gateway", "GATEWAY", "").encode(new byte[SessionKey.LENGTH]));
        final ConnectedSession declined = open(service, 5, Principal.of("old", "ADMIN", "").encode(new byte[0]));
        assertTrue(declined.principal().has(Role.ADMIN));
        final ProofOfferPublisher offers = new ProofOfferPublisher(service.sessions, service.egress);
        service.egress.forget();

        offers.onTick(6);
        assertEquals(List.of(), service.egress.receivers);
        offers.onTick(7);
        offers.onTick(7);

        assertEquals(List.of(gateway), service.egress.receivers);
        assertEquals(3, service.sessions.withoutProofCount());
    }
}
