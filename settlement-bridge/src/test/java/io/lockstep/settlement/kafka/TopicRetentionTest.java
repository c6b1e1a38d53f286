package io.lockstep.settlement.kafka;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.ForkedHistory;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.Check;
import io.lockstep.settlement.verify.KafkaCheck;
import io.lockstep.settlement.verify.KafkaReader;
import io.lockstep.settlement.verify.VerifiedStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The tests delete records as a broker's retention would. */
@Tag("system")
@Timeout(90)
class TopicRetentionTest
{
    private static final String DAY_MS = "86400000";
    @TempDir
    private static Path directory;
    private static EmbeddedKafka kafka;

    private final List<SettlementEvent> events = EventStreamFixture.random(3, 600).events();
    @TempDir
    private Path journal;

    @BeforeAll
    static void startBroker() throws Exception
    {
        kafka = new EmbeddedKafka(directory);
    }

    @AfterAll
    static void stopBroker()
    {
        kafka.close();
    }

    private SettlementConfiguration configuration(final String retentionMs, final String retentionBytes)
    {
        return TestConfiguration.with("kafka.bootstrap", kafka.bootstrap(), "journal.dir", journal.toString(),
            "kafka.prefix", journal.getFileName() + ".", "kafka.retention.outputs.ms", retentionMs,
            "kafka.retention.outputs.bytes", retentionBytes);
    }

    private void write(final SettlementConfiguration configuration, final int afterSeq, final int lastSeq)
        throws Exception
    {
        try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test"))
        {
            assertEquals(0 == afterSeq ? SinkPosition.EMPTY : SinkPosition.after(events.get(afterSeq - 1)),
                sink.open());
            sink.write(events.subList(afterSeq, lastSeq));
        }
    }

    private static void expire(final Admin admin, final String topic, final long beforeOffset) throws Exception
    {
        admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(beforeOffset)))
            .all().get();
    }

    private static String retention(final Admin admin, final String topic) throws Exception
    {
        final ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        final Config config = admin.describeConfigs(List.of(resource)).all().get().get(resource);

        return config.get("retention.ms").value() + " " + config.get("retention.bytes").value();
    }

    @Test
    void shouldSetARetentionOnAnOldTopicAndResumeAfterAllItsRecordsHaveExpired() throws Exception
    {
        final SettlementConfiguration forEver = configuration("-1", "-1");
        final String topic = forEver.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS);
        try (Admin admin = KafkaClients.admin(forEver))
        {
            write(forEver, 0, 200);
            write(configuration(DAY_MS, "-1"), 200, 300);
            assertEquals(DAY_MS + " -1", retention(admin, topic));
            expire(admin, topic, 150);
            write(configuration(DAY_MS, "-1"), 300, 350);

            write(configuration(DAY_MS, "2000000000"), 350, 400);
            assertEquals(DAY_MS + " 2000000000", retention(admin, topic));
            expire(admin, topic, 400);
            write(forEver, 400, 500);
            assertEquals("-1 -1", retention(admin, topic));

            expire(admin, topic, 450);
            assertTrue(assertThrows(SinkHaltedException.class, () -> write(forEver, 500, 600)).getMessage()
                .contains("which had not expired"));
        }
    }

    @Test
    void shouldBeginAtTheForkWithAllReferenceDataThroughRestarts() throws Exception
    {
        final ForkedHistory history = ForkedHistory.random(2, 500, 300);
        final List<SettlementEvent> kept = history.kept();
        final int sharedSeq = history.sharedSeq();
        final SettlementConfiguration configuration = configuration("-1", "-1");
        try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test"))
        {
            sink.open();
            sink.write(history.lost());
            sink.check();
        }
        try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test"))
        {
            sink.undo(history.fork(), history.next());
            sink.undo(history.fork(), history.next());
            assertEquals(history.fork().shared(), sink.recentPosition());
            assertEquals(history.fork().shared(), sink.open());
        }
        int afterSeq = sharedSeq;
        for (final int lastSeq : new int[]{sharedSeq + 1, kept.size()})
        {
            try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test"))
            {
                final int resumedSeq = (int)sink.open().eventSeq();
                assertTrue(resumedSeq >= sharedSeq && resumedSeq <= afterSeq, "resumed after " + resumedSeq);
                sink.write(kept.subList(resumedSeq, lastSeq));
                afterSeq = lastSeq;
            }
        }

        final EventView view = new EventView();
        final List<Long> legSeqs = new ArrayList<>();
        kept.stream().skip(sharedSeq).forEach(
            (event) -> LedgerLegs.forEach(view.wrap(event.buffer(), 0), (leg) -> legSeqs.add(leg.eventSeq())));
        assertEquals(legSeqs, read(configuration, KafkaTopics.BALANCE_EVENTS).stream()
            .map((record) -> RecordHeaders.get(record, RecordHeaders.EVENT_SEQ)).sorted().toList());
        assertArrayEquals(kept.stream().skip(sharedSeq).map(SettlementEvent::bytes).toArray(),
            read(configuration, KafkaTopics.ENGINE_OUTPUTS).stream().map(ConsumerRecord::value).toArray());
        assertArrayEquals(kept.stream().filter((event) -> new ReferenceData().learn(view.wrap(event.buffer(), 0)))
            .map(SettlementEvent::bytes).toArray(),
            read(configuration, KafkaTopics.REFERENCE_DATA).stream().map(ConsumerRecord::value).toArray());
        assertEquals(history.fork().shared().checkpoint(),
            RecordHeaders.startsAfter(read(configuration, KafkaTopics.ENGINE_OUTPUTS).get(5)));

        assertVerified(configuration, kept);
        try (Admin admin = KafkaClients.admin(configuration))
        {
            expire(admin, configuration.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS), kept.size() - sharedSeq);
        }
        assertVerified(configuration, kept);
    }

    @Test
    void shouldBeginAtARecentEventAfterAllTopicsWereLost() throws Exception
    {
        final SettlementConfiguration configuration = configuration("-1", "-1");
        final SinkPosition recent = SinkPosition.after(events.get(398));
        try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test"))
        {
            assertEquals(SinkPosition.EMPTY, sink.recentPosition());
            sink.open();
            sink.write(events.subList(0, 400));
            sink.check();
            sink.write(events.subList(400, 500));
        }
        try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test"))
        {
            sink.wipe("");
            assertEquals(SinkPosition.EMPTY, sink.open());
            sink.write(events.subList(0, 50));
            sink.check();
        }
        try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test"))
        {
            assertEquals(recent, sink.recentPosition(), "the refill has left it alone");
            try (KafkaSink standby = new KafkaSink(configuration, new SinkStatus(), "standby"))
            {
                standby.open();
                assertThrows(UndoRejectedException.class, sink::wipeToRecent);
                assertEquals(50, read(configuration, KafkaTopics.ENGINE_OUTPUTS).size());
            }
            sink.wipeToRecent();
            assertEquals(recent, sink.open());
            sink.write(events.subList(399, events.size()));
        }

        assertEquals(events.size() - 399, read(configuration, KafkaTopics.ENGINE_OUTPUTS).size());
        assertVerified(configuration, events);
    }

    private static void assertVerified(final SettlementConfiguration configuration, final List<SettlementEvent> all)
    {
        final VerifiedStream verified = VerifiedStream.of(all);
        final KafkaCheck check = new KafkaCheck(verified.stream(), verified.model());
        try (KafkaReader reader = new KafkaReader(configuration))
        {
            reader.read(check);
        }
        assertEquals(List.of(), check.finish().stream().filter((it) -> !it.isOk()).map(Check::line).toList());
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(
        final SettlementConfiguration configuration, final String topic)
    {
        return TopicAssertions.read(kafka.bootstrap(), configuration.kafkaTopic(topic));
    }

    @Test
    void shouldRejectARetentionInTheWrongUnit()
    {
        assertEquals("kafka.retention.outputs.ms: must be -1 or at least 3600000, not 30",
            assertThrows(ConfigurationException.class, () -> configuration("30", "-1")).getMessage());
        assertEquals("kafka.retention.outputs.bytes: must be -1 or at least 1073741824, not 0",
            assertThrows(ConfigurationException.class, () -> configuration("-1", "0")).getMessage());
    }
}
