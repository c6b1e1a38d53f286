package io.lockstep.settlement.verify;

import io.lockstep.settlement.kafka.KafkaTopics;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.record.TimestampType;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Topics for a test to damage. Offsets follow from the order of the records. */
final class MemoryTopics implements KafkaCheck.RecordSource
{
    final Map<Integer, Long> answered = new HashMap<>();
    String topicId = "first";
    long recordsRead;
    private final Map<String, List<Message>> topics = new HashMap<>();
    private final Map<String, long[]> deleted = new HashMap<>();

    /** A record. Mutable. */
    static final class Message
    {
        int partition;
        byte[] key;
        byte[] value;
        long timeMs;
        final Map<String, String> headers = new TreeMap<>();

        Message(final int partition, final Object key, final byte[] value, final Map<String, ?> headers)
        {
            this.partition = partition;
            this.key = null == key ? null : key.toString().getBytes(StandardCharsets.UTF_8);
            this.value = value;
            headers.forEach((name, text) -> this.headers.put(name, text.toString()));
        }

        Message copy()
        {
            return new Message(partition, TopicRecord.text(key), value.clone(), headers);
        }
    }

    /** A copy of real topics. */
    static MemoryTopics of(final KafkaCheck.RecordSource source, final Collection<String> topics)
    {
        final MemoryTopics copy = new MemoryTopics();
        copy.answered.putAll(source.answeredOffsets());
        topics.forEach((topic) -> source.scan(topic, (record) ->
        {
            final Map<String, String> headers = new HashMap<>();
            record.headers().forEach((header) -> headers.put(header.key(), TopicRecord.text(header.value())));
            copy.messages(topic).add(
                new Message(record.partition(), TopicRecord.text(record.key()), record.value(), headers));
        }));
        return copy;
    }

    List<Message> messages(final String topic)
    {
        return topics.computeIfAbsent(topic, (any) -> new ArrayList<>());
    }

    /** By partition: the number of records that retention has deleted. */
    long[] deleted(final String topic)
    {
        return deleted.computeIfAbsent(topic, (any) -> new long[KafkaTopics.BALANCE_PARTITIONS]);
    }

    @Override
    public Map<Integer, Long> beginOffsets(final String topic)
    {
        return IntStream.range(0, KafkaTopics.BALANCE_PARTITIONS).boxed()
            .collect(Collectors.toMap((partition) -> partition, (partition) -> deleted(topic)[partition]));
    }

    @Override
    public Map<Integer, Long> answeredOffsets()
    {
        return answered;
    }

    @Override
    public Map<Integer, Long> endOffsets(final String topic)
    {
        final Map<Integer, Long> ends = beginOffsets(topic);
        messages(topic).forEach((message) -> ends.merge(message.partition, 1L, Long::sum));
        return ends;
    }

    @Override
    public Map<Integer, Long> offsetsAt(final String topic, final long timeMs)
    {
        final Map<Integer, Long> offsets = beginOffsets(topic);
        messages(topic).stream().filter((message) -> message.timeMs < timeMs)
            .forEach((message) -> offsets.merge(message.partition, 1L, Long::sum));
        return offsets;
    }

    @Override
    public String topicId(final String topic)
    {
        return topicId;
    }

    @Override
    public Map<Integer, Long> scan(
        final String topic, final Map<Integer, Long> from, final Predicate<ConsumerRecord<byte[], byte[]>> target)
    {
        final long[] offsets = deleted(topic).clone();
        final Map<Integer, Long> stops = new HashMap<>();
        for (final Message message : messages(topic))
        {
            if (offsets[message.partition] < from.getOrDefault(message.partition, Long.MAX_VALUE) ||
                stops.containsKey(message.partition))
            {
                offsets[message.partition]++;
                continue;
            }
            recordsRead++;
            final ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(topic, message.partition,
                offsets[message.partition]++, message.timeMs, TimestampType.CREATE_TIME, 0, 0, message.key,
                message.value, new org.apache.kafka.common.header.internals.RecordHeaders(), Optional.empty());
            message.headers.forEach((name, text) -> record.headers().add(name, text.getBytes(StandardCharsets.UTF_8)));
            if (!target.test(record))
            {
                stops.put(message.partition, record.offset());
            }
        }
        from.keySet().forEach((partition) -> stops.putIfAbsent(partition, offsets[partition]));
        return stops;
    }
}
