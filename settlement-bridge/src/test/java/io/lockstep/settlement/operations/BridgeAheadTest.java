package io.lockstep.settlement.operations;

import io.lockstep.settlement.SettlementBridge;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.kafka.EmbeddedKafka;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.testing.Await;
import io.lockstep.testing.HistoryForker;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A whole bridge, without a CQL store, meets a leader that lacks a deposit which the bridge has answered. */
@Tag("system")
@Tag("slow")
@Timeout(300)
class BridgeAheadTest
{
    private static final long USER = 7;

    @TempDir
    private Path directory;
    private final HttpClient http = HttpClient.newHttpClient();
    private TestCluster cluster;
    private SettlementBridge bridge;
    private int port;

    @Test
    void shouldSendNoOperationUntilTheHistoryIsBack() throws Exception
    {
        try (EmbeddedKafka kafka = EmbeddedKafka.orUsers(directory); Exchange exchange = new Exchange())
        {
            cluster = exchange.cluster();
            exchange.createAccount(USER);
            final HistoryForker forker = new HistoryForker(cluster, directory.resolve("copy"));
            final long forkSeq = eventSeq();
            restartBridge(kafka, "journal");
            awaitPage("/status", "\"kafka\":{\"eventSeq\":" + forkSeq + ',');
            deposit(kafka, "lost");
            awaitPage("/status", "\"applied\":1,");
            awaitPage("/status", "\"kafka\":{\"eventSeq\":" + (forkSeq + 1) + ',');

            forker.swap();
            deposit(kafka, "waiting");
            assertSendsNothing(forkSeq);
            restartBridge(kafka, "journal");
            assertSendsNothing(forkSeq);
            restartBridge(kafka, "empty-journal");
            assertSendsNothing(forkSeq);

            forker.swap();
            awaitPage("/status", "\"applied\":1,");
            assertEquals(forkSeq + 2, eventSeq());
        }
        finally
        {
            CloseHelper.quietClose(bridge);
        }
    }

    private void assertSendsNothing(final long forkSeq)
    {
        Await.until(() -> "the operations wait: " + get("/status"), () ->
        {
            assertEquals(forkSeq, eventSeq());
            return get("/status").matches(".*\"operations\":.*lacks event " + (forkSeq + 1) + ",.*");
        });
        assertTrue(get("/readyz").contains("lockstep restore"), get("/readyz"));
        assertTrue(get("/metrics").contains("\nlockstep_history_unconfirmed 1"));
    }

    private long eventSeq()
    {
        return cluster.node(0).status().eventSeq();
    }

    private void restartBridge(final EmbeddedKafka kafka, final String journal) throws IOException
    {
        CloseHelper.quietClose(bridge);
        port = cluster.freePort();
        bridge = new SettlementBridge(TestConfiguration.with(
            "kafka.bootstrap", kafka.bootstrap(), "cql.contact", "127.0.0.1:" + cluster.freePort(),
            "cluster.ingress", cluster.ingressEndpoints(), "cluster.archives", cluster.archiveEndpoints(),
            "cluster.key.file", cluster.keyFile(TestPrincipals.BRIDGE).toString(),
            "operations.key.file", cluster.keyFile(TestPrincipals.CASHIER).toString(),
            "aeron.dir", directory.resolve("aeron").toString(), "journal.dir", directory.resolve(journal).toString(),
            "http.port", "" + port));
    }

    private static void deposit(final EmbeddedKafka kafka, final String requestId) throws Exception
    {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
            Map.of("bootstrap.servers", kafka.bootstrap()), new StringSerializer(), new StringSerializer()))
        {
            producer.send(new ProducerRecord<>(KafkaTopics.BALANCE_OPERATIONS, "{\"type\":\"TransferIn\",\"data\":{" +
                "\"request_id\":\"" + requestId + "\",\"user_id\":" + USER + ",\"asset_id\":1,\"amount\":5}}")).get();
        }
    }

    private void awaitPage(final String path, final String text)
    {
        Await.until(() -> text + " in " + get(path), () -> get(path).contains(text));
    }

    private String get(final String path)
    {
        return http.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
            HttpResponse.BodyHandlers.ofString()).join().body();
    }
}
