package io.lockstep.settlement.kafka;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.source.SettlementEvent;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Reads the topics as a consumer with Kafka's default isolation does. */
public final class TopicAssertions
{
    private TopicAssertions()
    {
    }

    static void assertExactlyOnce(final String bootstrap, final List<SettlementEvent> events)
    {
        final List<ConsumerRecord<byte[], byte[]>> outputs = read(bootstrap, KafkaTopics.ENGINE_OUTPUTS);
        assertEquals(events.size(), outputs.size(), "records in engine.outputs");
        for (int i = 0; i < events.size(); i++)
        {
            final ConsumerRecord<byte[], byte[]> record = outputs.get(i);
            assertArrayEquals(events.get(i).bytes(), record.value());
            assertEquals(i + 1, RecordHeaders.get(record, RecordHeaders.EVENT_SEQ));
            assertEquals(events.get(i).chainHash(), RecordHeaders.get(record, RecordHeaders.CHAIN_HASH));
        }
        final List<String> expected = new ArrayList<>();
        final EventView view = new EventView();
        events.forEach((event) -> LedgerLegs.forEach(view.wrap(event.buffer(), 0),
            (leg) -> expected.add(leg.eventSeq() + "/" + leg.leg() + "/" + leg.accountId())));
        final List<String> actual = read(bootstrap, KafkaTopics.BALANCE_EVENTS).stream()
            .map((record) -> RecordHeaders.get(record, RecordHeaders.EVENT_SEQ) + "/" +
            RecordHeaders.get(record, RecordHeaders.LEG) + "/" + new String(record.key(), StandardCharsets.US_ASCII))
            .toList();
        assertEquals(expected.size(), actual.size(), "records in balance.events");
        assertEquals(new TreeSet<>(expected), new TreeSet<>(actual));
        final List<Long> references = read(bootstrap, KafkaTopics.REFERENCE_DATA).stream()
            .map((record) -> RecordHeaders.get(record, RecordHeaders.EVENT_SEQ)).toList();
        assertEquals(List.copyOf(new TreeSet<>(references)), references, "events in reference.data");
    }

    /** All records below the high watermarks. */
    public static List<ConsumerRecord<byte[], byte[]>> read(final String bootstrap, final String name)
    {
        final SettlementConfiguration configuration = TestConfiguration.with("kafka.bootstrap", bootstrap);
        final String topic = configuration.kafkaTopic(name);
        final List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
            KafkaClients.settings(configuration, "fetch.max.wait.ms", 10),
            new ByteArrayDeserializer(), new ByteArrayDeserializer()))
        {
            final List<TopicPartition> all = consumer.partitionsFor(topic).stream()
                .map((partition) -> new TopicPartition(topic, partition.partition())).toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            final Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            while (all.stream().anyMatch((partition) -> consumer.position(partition) < ends.get(partition)))
            {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
            }
        }
        return records;
    }
}
