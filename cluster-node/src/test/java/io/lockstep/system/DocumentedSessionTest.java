package io.lockstep.system;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.codecs.ChallengeDecoder;
import io.aeron.cluster.codecs.ChallengeResponseEncoder;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeaderEventDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.cluster.codecs.SessionEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.client.StateHashRequestEncoder;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Follows the steps and settings that docs/api/sbe.md gives a client in another language, without AeronCluster. */
@Tag("system")
@Timeout(180)
class DocumentedSessionTest
{
    private static final int NODES = 3;

    private final TestCluster cluster = TestCluster.launch(NODES);
    private final Aeron aeron =
        Aeron.connect(new Aeron.Context().aeronDirectoryName(cluster.clientAeronDirectoryName()));
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Queue<DirectBuffer> received = new ArrayDeque<>();
    private final ProofSigner signer = new ProofSigner();
    private Subscription egress;
    private Publication ingress;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(aeron, cluster);
    }

    @Test
    void shouldLogOnAtAFollowerAndGoOnAtANewLeader() throws IOException
    {
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
        final String[] key = Files.readString(cluster.keyFile(TestPrincipals.ADMIN)).strip().split(":");
        final String egressChannel = setting("egress channel").replace("HOST:PORT", "127.0.0.1:" + cluster.freePort());
        egress = aeron.addSubscription(egressChannel, Integer.parseInt(setting("egress stream")));
        final int leader = cluster.awaitReady();

        sendTo((leader + 1) % NODES, cluster.ingressEndpoints());
        requestSession(egressChannel, key[0]);
        final SessionEventDecoder redirect = awaitEvent(EventCode.REDIRECT);
        sendTo(redirect.leaderMemberId(), redirect.detail());

        requestSession(egressChannel, key[0]);
        answerChallenge(new ProofSigner(), new byte[32]);
        awaitEvent(EventCode.AUTHENTICATION_REJECTED);

        requestSession(egressChannel, key[0]);
        answerChallenge(signer, Base64.getDecoder().decode(key[1]));
        final SessionEventDecoder session = awaitEvent(EventCode.OK);
        assertAnswered(session.clusterSessionId(), session.leadershipTermId(), 7);

        cluster.kill(leader);
        final NewLeaderEventDecoder change = new NewLeaderEventDecoder()
            .wrapAndApplyHeader(await(NewLeaderEventDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder());
        sendTo(change.leaderMemberId(), change.ingressEndpoints());
        assertAnswered(session.clusterSessionId(), change.leadershipTermId(), 8);
    }

    private static String setting(final String name) throws IOException
    {
        return find("\\| " + name + " \\| `([^`]+)`", Files.readString(Path.of("..", "docs", "api", "sbe.md")))
            .replace("\\|", "|");
    }

    private static String find(final String regex, final String text)
    {
        final Matcher match = Pattern.compile(regex).matcher(text);
        assertTrue(match.find(), regex);
        return match.group(1);
    }

    private void sendTo(final int nodeId, final String endpoints) throws IOException
    {
        CloseHelper.close(ingress);
        ingress = aeron.addExclusivePublication(
            setting("ingress channel").replace("HOST:PORT", find(nodeId + "=([^,]+)", endpoints)),
            Integer.parseInt(setting("ingress stream")));
    }

    private void requestSession(final String egressChannel, final String principalId) throws IOException
    {
        final byte[] credentials = principalId.getBytes(StandardCharsets.US_ASCII);
        send(new SessionConnectRequestEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(aeron.nextCorrelationId())
            .responseStreamId(egress.streamId())
            .version(Integer.parseInt(setting("protocol version")))
            .responseChannel(egressChannel)
            .putEncodedCredentials(credentials, 0, credentials.length)
            .clientInfo("").limit());
    }

    private void answerChallenge(final ProofSigner answering, final byte[] secret)
    {
        final ChallengeDecoder challenge = new ChallengeDecoder()
            .wrapAndApplyHeader(await(ChallengeDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder());
        final byte[] bytes = new byte[challenge.encodedChallengeLength()];
        challenge.getEncodedChallenge(bytes, 0, bytes.length);
        final byte[] response = answering.onChallenge(secret, bytes);
        send(new ChallengeResponseEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(aeron.nextCorrelationId())
            .clusterSessionId(challenge.clusterSessionId())
            .putEncodedCredentials(response, 0, response.length).limit());
    }

    private void assertAnswered(final long sessionId, final long termId, final long correlationId)
    {
        final ExpandableArrayBuffer command = new ExpandableArrayBuffer();
        final int length = new StateHashRequestEncoder()
            .wrapAndApplyHeader(command, 0, new io.lockstep.sbe.common.MessageHeaderEncoder())
            .correlationId(correlationId).limit();
        final SessionMessageHeaderEncoder envelope = new SessionMessageHeaderEncoder()
            .wrapAndApplyHeader(buffer, 0, header).clusterSessionId(sessionId).leadershipTermId(termId);
        buffer.putBytes(envelope.limit(), signer.sign(sessionId, command, 0, length), 0, ProofEnvelope.LENGTH + length);
        send(envelope.limit() + ProofEnvelope.LENGTH + length);

        assertEquals(correlationId, new StateHashReportDecoder().wrapAndApplyHeader(
            await(SessionMessageHeaderDecoder.TEMPLATE_ID), envelope.limit(),
            new io.lockstep.sbe.common.MessageHeaderDecoder()).correlationId());
    }

    private void send(final int length)
    {
        Await.until("the message is sent", () -> ingress.offer(buffer, 0, length) > 0);
    }

    private SessionEventDecoder awaitEvent(final EventCode code)
    {
        final SessionEventDecoder event = new SessionEventDecoder()
            .wrapAndApplyHeader(await(SessionEventDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder());
        assertEquals(code, event.code());
        return event;
    }

    private static boolean isOk(final DirectBuffer message)
    {
        final MessageHeaderDecoder type = new MessageHeaderDecoder().wrap(message, 0);
        return SessionEventDecoder.TEMPLATE_ID == type.templateId() &&
            EventCode.OK == new SessionEventDecoder().wrapAndApplyHeader(message, 0, type).code();
    }

    private DirectBuffer await(final int templateId)
    {
        Await.until("template " + templateId + " arrives", () ->
        {
            egress.poll((fragment, offset, length, frame) ->
            {
                final byte[] copy = new byte[length];
                fragment.getBytes(offset, copy);
                received.add(new UnsafeBuffer(copy));
            }, 1);
            received.removeIf((message) -> SessionEventDecoder.TEMPLATE_ID != templateId && isOk(message));
            return !received.isEmpty();
        });
        assertEquals(templateId, new MessageHeaderDecoder().wrap(received.element(), 0).templateId());
        return received.remove();
    }
}
