package io.lockstep.system;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** A client's channel settings must not exhaust a node's shared memory. */
@Tag("system")
@Timeout(120)
class ClientChannelTest
{
    private static final int KIB = 1024;

    private final TestCluster cluster = TestCluster.launch(1);
    private final String nodeDirectory = cluster.properties(0).getProperty("aeron.dir");
    private final Aeron aeron = connect(cluster.clientAeronDirectoryName());

    @AfterEach
    void stop()
    {
        aeron.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"term-length=64m|sparse=false", "mtu=64"})
    void shouldReplyThroughBuffersOfItsOwnChoice(final String settings)
    {
        final String channel = "aeron:udp?endpoint=127.0.0.1:0|" + settings;
        try (AeronCluster session = AeronCluster.connect(new AeronCluster.Context().aeron(aeron)
            .ingressChannel("aeron:udp?term-length=1m").ingressEndpoints(cluster.ingressEndpoints())
            .egressChannel(channel).credentialsSupplier(credentials(TestPrincipals.TRADER_1001)));
            AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(cluster.clientAeronDirectoryName())
                .controlRequestChannel("aeron:udp?endpoint=" + cluster.archiveEndpoints())
                .controlResponseChannel(channel).credentialsSupplier(credentials(TestPrincipals.FEED))))
        {
            assertEquals(List.of(1024 * KIB, 64 * KIB), List.of(
                termLength(session.egressSubscription()), termLength(archive.controlResponsePoller().subscription())));
        }
    }

    @Test
    void shouldAdmitLargeIngressBuffersOnlyUpToAQuarterOfTheSharedMemory()
    {
        final long budget = new File(nodeDirectory).getTotalSpace() / 4;
        final int termLength = (int)Math.min(LogBufferDescriptor.TERM_MAX_LENGTH, Long.highestOneBit(budget / 3));
        final List<Publication> admitted = new ArrayList<>();
        while (3L * termLength * (admitted.size() + 1) <= budget)
        {
            admitted.add(awaitConnected(ingress(termLength)));
        }

        try (Aeron node = connect(nodeDirectory))
        {
            final int errors = SystemCounterDescriptor.ERRORS.id();
            final long errorsBefore = node.countersReader().getCounterValue(errors);
            final Publication surplus = ingress(termLength);
            Await.until("the node decides",
                () -> surplus.isConnected() || node.countersReader().getCounterValue(errors) > errorsBefore);
            assertFalse(surplus.isConnected());
            surplus.close();
        }
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
    }

    private Publication ingress(final int termLength)
    {
        final String endpoint = cluster.ingressEndpoints().substring("0=".length());
        return aeron.addExclusivePublication(
            "aeron:udp?sparse=true|term-length=" + termLength + "|endpoint=" + endpoint,
            AeronCluster.Configuration.ingressStreamId());
    }

    private static Publication awaitConnected(final Publication publication)
    {
        Await.until("the node admits " + publication.channel(), publication::isConnected);
        return publication;
    }

    private static int termLength(final Subscription subscription)
    {
        return subscription.imageAtIndex(0).termBufferLength();
    }

    private static ChallengeResponse credentials(final String principal)
    {
        return new ChallengeResponse(principal, TestPrincipals.secret(principal));
    }

    private static Aeron connect(final String directory)
    {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(directory));
    }
}
