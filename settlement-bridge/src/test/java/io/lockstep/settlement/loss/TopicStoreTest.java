package io.lockstep.settlement.loss;

import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.kafka.EmbeddedKafka;
import io.lockstep.settlement.kafka.KafkaSink;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Records from a real broker, which the Kafka sink has filled. */
@Tag("system")
class TopicStoreTest
{
    @TempDir
    private Path directory;

    @Test
    @Timeout(300)
    void shouldRecordTheEventsAndTheAnswersBeyondThem() throws Exception
    {
        try (EmbeddedKafka kafka = EmbeddedKafka.orUsers(directory.resolve("kafka"));
            RestoreFixture restore = new RestoreFixture(directory.resolve("losses"), 1, 100, 300);
            LossSources sources = new LossSources())
        {
            final SettlementConfiguration configuration = TestConfiguration.with(
                "kafka.bootstrap", kafka.bootstrap(), "journal.dir", Files.createDirectory(directory.resolve("journal"))
                .toString());
            final int lastSeq = restore.lost.size();
            final KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test");
            assertEquals(SinkPosition.EMPTY, sink.furthest());
            try (sink)
            {
                sink.open();
                sink.write(restore.lost);
            }
            answer(configuration, "in-the-events", lastSeq, true);
            answer(configuration, "rejected", lastSeq + 1, false);
            answer(configuration, "only-answered", lastSeq + 2, true);

            sources.openKafka(configuration);
            final LossRecord record = restore.record(LossRecorder.UNKNOWN, sources).get(0);

            assertEquals(List.of(new EventRange(restore.sharedSeq + 1, lastSeq)), record.ranges());
            assertTrue(restore.records.covers(sink.furthest()));
            final List<String> open = restore.apply(record);
            assertTrue(1 == open.size() && open.get(0).contains(" RECONCILE"), open::toString);
            final Map<String, Long> totals = new HistoryOutcome(restore.lost).totals;
            totals.merge("100/1", 7L, Long::sum);
            assertEquals(totals, new HistoryOutcome(restore.restoredEvents()).totals);
        }
    }

    private static void answer(
        final SettlementConfiguration configuration, final String id, final long eventSeq, final boolean isSuccess)
        throws Exception
    {
        final String topic = configuration.kafkaTopic(KafkaTopics.BALANCE_RESULTS);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(KafkaSink.producerSettings(configuration)))
        {
            producer.send(new ProducerRecord<>(topic, new ObjectMapper().writeValueAsBytes(Map.of(
                "request_id", id, "success", isSuccess, "type", "TransferIn", "user_id", 100, "asset_id", 1,
                "amount_raw", "7", "duplicate", false, "event_seq", eventSeq)))).get();
        }
    }
}
