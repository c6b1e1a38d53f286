package io.lockstep.client;

import io.aeron.security.AuthenticationException;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.service.status.ProofFailure;
import io.lockstep.service.status.ServiceCounters;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The client against a real node. */
@Tag("system")
@Timeout(120)
class ProofOfSenderTest
{
    private final RecordingListener listener = new RecordingListener();
    private final TestCluster cluster = TestCluster.prepare(1);

    @BeforeEach
    void start() throws IOException
    {
        Files.writeString(Path.of(cluster.properties(0).getProperty("principals.file")),
            "principal.cashier.proof=required\n", StandardOpenOption.APPEND);
        cluster.start(0);
        cluster.awaitReady();
    }

    @AfterEach
    void stop()
    {
        cluster.close();
    }

    @Test
    void shouldTakeUpTheProofWhenTheClusterReachesLevel7()
    {
        try (ExchangeClient client = ExchangeClient.connect(context(TestPrincipals.GATEWAY)))
        {
            apply(client, () -> client.genesis(1, 6));
            apply(client, () -> client.createAccount(1001, 0));
            assertFalse(client.hasProofOfSender());

            apply(client, () -> client.setFeatureLevel(7));
            await(client, "the proof", client::hasProofOfSender);
            apply(client, () -> client.createAccount(1002, 0));

            final ServiceCounters counters = cluster.node(0).status().counters();
            await(client, "the end of the old session",
                () -> 0 == counters.stock(ServiceCounters.Stock.SESSIONS_WITHOUT_PROOF));
            assertEquals(List.of("connected 0"),
                listener.lines.stream().filter((line) -> line.contains("connected")).toList());
        }
    }

    @Test
    void shouldTakeUpTheProofWithoutAPauseAndApplyEachCommandOnce()
    {
        final TestTrading admin = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        admin.setUpAtFirstLevel();
        final ServiceCounters counters = cluster.node(0).status().counters();
        final long changesBefore = counters.events(BalanceChangedDecoder.TEMPLATE_ID);
        try (ExchangeClient client = ExchangeClient.connect(context(TestPrincipals.GATEWAY)))
        {
            final int[] sent = new int[1];
            // Each result sends the next deposit, so one is always in flight.
            listener.onResult = () -> sent[0] +=
                !client.hasProofOfSender() && client.deposit(1001, TestTrading.BTC, 1, "d" + sent[0]) > 0 ? 1 : 0;
            listener.onResult.run();
            admin.setFeatureLevel(7);

            await(client, "the proof", () -> client.hasProofOfSender() && 0 == client.inFlight());

            assertTrue(client.resendCount() > 0);
            assertEquals(sent[0], listener.lines.stream().filter((line) -> line.endsWith(" NONE")).count());
            assertEquals(changesBefore + sent[0], counters.events(BalanceChangedDecoder.TEMPLATE_ID));
        }
    }

    @Test
    void shouldProveByDefaultAndBeRejectedWithoutARequiredProof()
    {
        new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();

        assertThrows(AuthenticationException.class,
            () -> ExchangeClient.connect(context(TestPrincipals.CASHIER).proofOfSender(false)));
        try (ExchangeClient client = ExchangeClient.connect(context(TestPrincipals.CASHIER).resendIntervalNs(1)))
        {
            assertTrue(client.hasProofOfSender());
            apply(client, () -> client.createAccount(1003, 0));
            apply(client, () -> client.createAccount(1004, 0));
            assertTrue(client.resendCount() > 0);
        }
        for (final ProofFailure failure : ProofFailure.values())
        {
            assertEquals(0, cluster.node(0).status().counters().proofFailures(failure), "a resend is signed anew");
        }
    }

    private void apply(final ExchangeClient client, final LongSupplier command)
    {
        final long[] correlationId = new long[1];
        await(client, "the command is sent", () -> (correlationId[0] = command.getAsLong()) > 0);
        await(client, "its result", () -> listener.lines.contains("result " + correlationId[0] + " NONE"));
    }

    private void await(final ExchangeClient client, final String what, final BooleanSupplier condition)
    {
        Await.until(() -> what + ": " + listener.lines, () ->
        {
            client.poll();
            return condition.getAsBoolean();
        });
    }

    private ExchangeClient.Context context(final String principalId)
    {
        return new ExchangeClient.Context()
            .ingressEndpoints(cluster.ingressEndpoints())
            .aeronDirectoryName(cluster.clientAeronDirectoryName())
            .keyFile(cluster.keyFile(principalId))
            .listener(listener)
            .connectTimeoutNs(TimeUnit.SECONDS.toNanos(30))
            .replyTimeoutNs(TimeUnit.SECONDS.toNanos(20));
    }
}
