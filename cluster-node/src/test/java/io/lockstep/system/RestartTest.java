package io.lockstep.system;

import io.aeron.cluster.client.AeronCluster;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

/** The client's leader timeout is an hour, so a closed session shows that the cluster notified it. */
@Tag("system")
@Timeout(120)
class RestartTest
{
    @Test
    void shouldTellClientsThatTheirSessionsEndedWithAllNodes()
    {
        try (TestCluster cluster = TestCluster.launch(1);
            AeronCluster client = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(cluster.clientAeronDirectoryName())
                .ingressChannel("aeron:udp?term-length=64k")
                .ingressEndpoints(cluster.ingressEndpoints())
                .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=64k")
                .egressListener((clusterSessionId, timestamp, buffer, offset, length, header) -> {})
                .newLeaderTimeoutNs(TimeUnit.HOURS.toNanos(1))
                .credentialsSupplier(new ChallengeResponse(
                    TestPrincipals.GATEWAY, TestPrincipals.secret(TestPrincipals.GATEWAY)))))
        {
            cluster.kill(0);
            cluster.start(0);
            Await.until("the client knows that its session is closed", () ->
            {
                client.pollEgress();
                return client.isClosed();
            });
        }
    }
}
