package io.lockstep.deploy.parts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads a topic up to its current end offsets. It joins no consumer group, so it leaves no state on the broker. Not
 * thread-safe.
 */
public final class TopicReader implements AutoCloseable
{
    private static final int TIMEOUT_MS = 10_000;
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);

    private final KafkaConsumer<byte[], byte[]> consumer;

    /** Connects to the broker on 127.0.0.1. */
    public TopicReader(final int port)
    {
        this(Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, "127.0.0.1:" + port));
    }

    /** @param connection see {@link StoreConnector#kafkaSettings}. */
    public TopicReader(final Map<String, Object> connection)
    {
        final Map<String, Object> config = new HashMap<>(connection);
        config.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        config.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS / 2);
        config.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /**
     * Passes the records that exist now to the handler.
     *
     * @param fromOffset first offset in every partition; a negative value counts back from the end.
     * @param maxCount limit over all partitions.
     * @return the number of records read.
     * @throws KafkaException if the broker does not respond or the topic does not exist.
     */
    public int read(
        final String topic, final long fromOffset, final int maxCount,
        final Consumer<ConsumerRecord<byte[], byte[]>> handler)
    {
        final List<TopicPartition> partitions = partitions(topic);
        final Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        final Map<TopicPartition, Long> begins = consumer.beginningOffsets(partitions);
        consumer.assign(partitions);
        for (final TopicPartition partition : partitions)
        {
            final long wanted = fromOffset < 0 ? ends.get(partition) + fromOffset : fromOffset;
            consumer.seek(partition, Math.min(ends.get(partition), Math.max(begins.get(partition), wanted)));
        }
        int count = 0;
        while (count < maxCount && partitions.stream().anyMatch((each) -> consumer.position(each) < ends.get(each)))
        {
            for (final ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL_TIMEOUT))
            {
                if (count < maxCount && record.offset() < ends.get(new TopicPartition(topic, record.partition())))
                {
                    handler.accept(record);
                    count++;
                }
            }
        }
        return count;
    }

    private List<TopicPartition> partitions(final String topic)
    {
        final List<PartitionInfo> infos = consumer.partitionsFor(topic);
        if (null == infos || infos.isEmpty())
        {
            throw new KafkaException("there is no such topic");
        }
        final List<TopicPartition> partitions = new ArrayList<>();
        infos.forEach((info) -> partitions.add(new TopicPartition(topic, info.partition())));
        return partitions;
    }

    @Override
    public void close()
    {
        consumer.close();
    }
}
