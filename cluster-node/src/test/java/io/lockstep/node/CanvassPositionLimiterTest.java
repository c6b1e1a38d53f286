package io.lockstep.node;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * A leader has lost its only follower, and a former leader claims a long log. Timer ticks advance the commit position
 * whenever two nodes count towards the quorum.
 */
@Tag("system")
@Timeout(120)
class CanvassPositionLimiterTest
{
    private static final int NODES = 3;
    private static final long LONG_LOG = 1L << 40;
    private static final int MANY = 500;
    /** A leader without followers gives up after it. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(20);

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[128]);

    /** Say it as often as a node would in some seconds. */
    private void canvass(final Publication publication, final int memberId, final long leadershipTermId)
    {
        final CanvassPositionEncoder encoder = new CanvassPositionEncoder()
            .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(leadershipTermId)
            .logPosition(LONG_LOG)
            .leadershipTermId(leadershipTermId)
            .followerMemberId(memberId)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        final int[] sentCount = {0};
        Await.until("the former leader is heard", () ->
        {
            sentCount[0] += publication.offer(message, 0, encoder.limit()) > 0 ? 1 : 0;
            return MANY == sentCount[0];
        });
    }

    /** A leader is ready a moment before its service applies the first entry of its term. */
    private static long awaitTermAfter(final ExchangeNode leader, final long termId)
    {
        Await.until("the service has the new term", () -> leader.status().leadershipTermId() > termId);
        return leader.status().leadershipTermId();
    }

    @Test
    void shouldNotCountWhatAFormerLeaderAloneHas()
    {
        try (TestCluster cluster = TestCluster.prepare(NODES);
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(cluster.clientAeronDirectoryName())))
        {
            cluster.leaderTimeout(LONG_ENOUGH);
            for (int i = 0; i < NODES; i++)
            {
                cluster.start(i);
            }
            final int former = cluster.awaitReady();
            final long formerTerm = awaitTermAfter(cluster.node(former), -1);
            cluster.kill(former);
            final ExchangeNode leader = cluster.node(cluster.awaitReady());
            final long term = awaitTermAfter(leader, formerTerm);
            try (Publication publication = aeron.addPublication(
                "aeron:udp?term-length=64k|endpoint=" + leader.configuration().self().consensusEndpoint(),
                ConsensusModule.Configuration.consensusStreamId()))
            {
                canvass(publication, former, term - 1);
                cluster.kill(NODES - former - leader.configuration().nodeId());
                canvass(publication, former, term - 1);
                final long position = leader.status().logPosition();
                canvass(publication, former, term - 1);
                assertEquals(position, leader.status().logPosition(), "nobody else has what the leader records");

                Await.until("the log goes on when a node is believed, as Aeron believes each", () ->
                {
                    canvass(publication, former, term);
                    return leader.status().logPosition() > position;
                });
            }
        }
    }
}
