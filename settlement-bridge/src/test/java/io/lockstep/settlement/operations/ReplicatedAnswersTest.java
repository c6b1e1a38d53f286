package io.lockstep.settlement.operations;

import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.kafka.KafkaSink;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.ThreeBrokers;
import io.lockstep.settlement.kafka.TopicAssertions;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.testing.TestPrincipals;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Three real brokers and a real node. The answers are read with Kafka's default isolation. */
@Tag("system")
@Tag("slow")
@Timeout(300)
class ReplicatedAnswersTest
{
    private static final int RECORDS = 50;

    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean isReleased;
    @TempDir
    private Path directory;

    @Test
    void shouldNotRepeatAnswersThatASlowFollowerKeepsAboveTheHighWatermark() throws Exception
    {
        try (ThreeBrokers kafka = new ThreeBrokers(directory); Exchange exchange = new Exchange())
        {
            final SettlementConfiguration configuration = TestConfiguration.with(
                "kafka.bootstrap", kafka.bootstrap(), "kafka.replication", "3",
                "cluster.ingress", exchange.cluster().ingressEndpoints(),
                "aeron.dir", exchange.cluster().clientAeronDirectoryName(),
                "operations.key.file", exchange.cluster().keyFile(TestPrincipals.CASHIER).toString());
            kafka.create(KafkaTopics.BALANCE_RESULTS, 1, 1, 2, 3);
            kafka.create(KafkaTopics.BALANCE_OPERATIONS, 1, 2, 1, 3);
            kafka.create(KafkaTopics.WRITER, 1, 2, 1, 3);
            try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test");
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka.bootstrap()), new StringSerializer(), new StringSerializer()))
            {
                sink.open();
                IntStream.range(0, RECORDS)
                    .forEach((i) -> producer.send(new ProducerRecord<>(KafkaTopics.BALANCE_OPERATIONS, "rubbish")));
            }
            kafka.holdFollower(3, 1);
            await().until(() -> kafka.hasDelayedRequest(1));

            final CompletableFuture<Void> bridge = CompletableFuture.runAsync(() -> answerAll(configuration));
            // The second failure is that of a session which has looked for the hidden answers.
            await().atMost(120, TimeUnit.SECONDS).until(() -> failures.get() >= 2);
            kafka.release();
            isReleased = true;
            bridge.get(120, TimeUnit.SECONDS);

            final List<Integer> offsets = TopicAssertions.read(kafka.bootstrap(), KafkaTopics.BALANCE_RESULTS).stream()
                .map((answer) -> new String(answer.value(), StandardCharsets.UTF_8))
                .map((json) -> Integer.valueOf(json.replaceAll(".*\"offset\":(\\d+).*", "$1"))).toList();
            assertEquals(RECORDS, offsets.size(), "answers");
            assertEquals(IntStream.range(0, RECORDS).boxed().toList(), offsets);
        }
    }

    private void answerAll(final SettlementConfiguration configuration)
    {
        while (true)
        {
            try (BalanceOperationsConsumer operations = new BalanceOperationsConsumer(
                configuration, () -> false, (why) -> {}, (point) ->
            {
            }))
            {
                while (!isReleased || !operations.isWorking())
                {
                    operations.poll(new OperationCounts());
                }
                return;
            }
            catch (final Exception ex)
            {
                System.out.println("reopens after " + ex);
                failures.incrementAndGet();
            }
        }
    }
}
