package io.lockstep.system;

import io.aeron.cluster.client.AeronCluster;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.sbe.client.OrderQueryEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A client that sends many queries and reads late gets every reply once and in order, and delays no other client. */
@Tag("system")
@Timeout(60)
class SlowReaderTest
{
    /** Their answers need ten times the window that the client leaves open. */
    private static final int QUERIES = 3_000;

    @Test
    void shouldAnswerWhoeverReadsLate()
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final TestTrading other = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            other.setUp();
            final List<Long> answered = new ArrayList<>();
            try (AeronCluster late = connect(cluster, answered))
            {
                final long positionBefore = cluster.node(0).status().logPosition();
                final UnsafeBuffer query = new UnsafeBuffer(
                    new byte[MessageHeaderEncoder.ENCODED_LENGTH + OrderQueryEncoder.BLOCK_LENGTH]);
                for (int i = 0; i < QUERIES; i++)
                {
                    new OrderQueryEncoder().wrapAndApplyHeader(query, 0, new MessageHeaderEncoder())
                        .correlationId(i).accountId(1001).orderId(i + 1);
                    Await.until("cluster takes a query", () -> late.offer(query, 0, query.capacity()) > 0);
                }
                Await.until("queries are in the log", () -> cluster.node(0).status().logPosition() - positionBefore >
                    (long)QUERIES * query.capacity());
                other.balances(1001);
                assertEquals(List.of(), answered, "nothing was read yet");

                Await.until(() -> "all answers, got " + answered.size(), () ->
                {
                    while (late.pollEgress() > 0)
                    {
                        late.sendKeepAlive();
                    }
                    return answered.size() >= QUERIES;
                });
                assertEquals(LongStream.range(0, QUERIES).boxed().toList(), answered);
                assertEquals(0, cluster.node(0).status().droppedReplyCount());
            }
        }
    }

    private static AeronCluster connect(final TestCluster cluster, final List<Long> answered)
    {
        return AeronCluster.connect(new AeronCluster.Context()
            .aeronDirectoryName(cluster.clientAeronDirectoryName())
            .ingressChannel("aeron:udp?term-length=64k")
            .ingressEndpoints(cluster.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=64k")
            .egressListener((clusterSessionId, timestamp, buffer, offset, length, header) ->
                answered.add(buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN)))
            .credentialsSupplier(new ChallengeResponse(
                TestPrincipals.GATEWAY, TestPrincipals.secret(TestPrincipals.GATEWAY))));
    }
}
