package io.lockstep.settlement.verify;

import io.lockstep.settlement.kafka.KafkaClients;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads Kafka topics by offset, and retries failed requests. Single-threaded. */
public final class KafkaReader implements KafkaCheck.RecordSource, AutoCloseable
{
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int TIMEOUT_MS = 15_000;
    private static final int FETCH_WAIT_MS = 20;
    private static final int MAX_PASSES = 5;
    /**
     * The timeout of one attempt to read. Three attempts take 90 s, longer than the 60 s after which a broker aborts
     * the open transaction of a dead bridge.
     */
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(30);

    private final SettlementConfiguration configuration;
    private final ReadRetrier retrier;
    private final Admin admin;
    /** Uses read_uncommitted, to see the topics as a consumer with Kafka's defaults does. */
    private final KafkaConsumer<byte[], byte[]> consumer;
    /** Uses read_committed, because operations, and the answers of earlier releases, may be transactional. */
    private final KafkaConsumer<byte[], byte[]> committedConsumer;
    /** The begin offsets that this pass has reported, at which its scans start. */
    private final Map<TopicPartition, Long> begins = new HashMap<>();
    private final Map<String, String> topicIds = new HashMap<>();
    private final ReadCounter counter = new ReadCounter();
    private final Duration timeout;
    private String overtakenTopic;

    public KafkaReader(final SettlementConfiguration configuration)
    {
        this(configuration, TIMEOUT_MS);
    }

    KafkaReader(final SettlementConfiguration configuration, final int timeoutMs)
    {
        this.configuration = configuration;
        timeout = Duration.ofMillis(timeoutMs);
        retrier = new ReadRetrier(configuration.verifyWaitMs());
        admin = retrier.call("connect", () -> Admin.create(KafkaClients.settings(configuration)));
        consumer = retrier.call("connect", () -> consumer(configuration, "read_uncommitted"));
        committedConsumer = retrier.call("connect", () -> consumer(configuration, "read_committed"));
    }

    private static KafkaConsumer<byte[], byte[]> consumer(
        final SettlementConfiguration configuration, final String isolation)
    {
        return new KafkaConsumer<>(KafkaClients.settings(configuration,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
            ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation,
            // A silent reset would make records that retention has just deleted look lost.
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none",
            // A pending fetch at the end of one topic delays the first fetch of the next.
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MS),
            new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Waits until the bridge has written the event. A timeout is silent: the comparison then reports the gap. */
    public void awaitEvent(final long eventSeq)
    {
        // Offsets in engine.outputs have no gaps, and the other topics are written before it.
        retrier.await(() ->
            highWatermarks(KafkaTopics.ENGINE_OUTPUTS).values().stream()
            .anyMatch((end) -> end >= eventSeq || end + KafkaCheck.baseSeq(this) >= eventSeq));
    }

    public void read(final KafkaCheck check)
    {
        check.read(this);
    }

    /** Repeats a pass over the topics until retention has deleted no record before the pass could read it. */
    <T> T withoutGaps(final Supplier<T> pass)
    {
        for (int i = 0; i < MAX_PASSES; i++)
        {
            begins.clear();
            overtakenTopic = null;
            final T result = pass.get();
            if (null == overtakenTopic)
            {
                return result;
            }
            System.err.println("verify: Kafka has deleted records of " + overtakenTopic + " meanwhile, reading again");
        }
        throw new UnreadableStoreException(
            "Kafka deletes the records of " + overtakenTopic + " faster than they are read", null);
    }

    private List<TopicPartition> partitions(final String topic)
    {
        return consumer.partitionsFor(configuration.kafkaTopic(topic), timeout).stream()
            .map((partition) -> new TopicPartition(partition.topic(), partition.partition())).toList();
    }

    /**
     * Returns the high watermarks. A read_committed scan up to these offsets waits until the open transactions below
     * them have ended.
     */
    private Map<TopicPartition, Long> highWatermarks(final String topic)
    {
        return retrier.call("find the end of " + topic, () -> consumer.endOffsets(partitions(topic), timeout));
    }

    @Override
    public Map<Integer, Long> beginOffsets(final String topic)
    {
        final Map<Integer, Long> offsets = new HashMap<>();
        retrier.call("find the start of " + topic, () -> consumer.beginningOffsets(partitions(topic), timeout)).forEach(
            (partition, now) -> offsets.put(partition.partition(), begins.computeIfAbsent(partition, (any) -> now)));
        return offsets;
    }

    @Override
    public Map<Integer, Long> answeredOffsets()
    {
        final Map<Integer, Long> offsets = new HashMap<>();
        retrier.call("read the offsets of group " + configuration.kafkaGroup(), () ->
            admin.listConsumerGroupOffsets(configuration.kafkaGroup()).partitionsToOffsetAndMetadata()
            .get(timeout.toMillis(), TimeUnit.MILLISECONDS)).forEach((partition, committed) ->
            {
                if (null != committed &&
                    configuration.kafkaTopic(KafkaTopics.BALANCE_OPERATIONS).equals(partition.topic()))
                {
                    offsets.put(partition.partition(), committed.offset());
                }
            });
        return offsets;
    }

    @Override
    public Map<Integer, Long> endOffsets(final String topic)
    {
        final Map<Integer, Long> offsets = new HashMap<>();
        highWatermarks(topic).forEach((partition, end) -> offsets.put(partition.partition(), end));
        return offsets;
    }

    @Override
    public Map<Integer, Long> offsetsAt(final String topic, final long timeMs)
    {
        final Map<Integer, Long> offsets = endOffsets(topic);
        retrier.call("find a time in " + topic, () -> consumer.offsetsForTimes(
            partitions(topic).stream().collect(Collectors.toMap((it) -> it, (it) -> timeMs)), timeout))
            .forEach((partition, found) ->
            {
                if (null != found)
                {
                    offsets.put(partition.partition(), found.offset());
                }
            });
        return offsets;
    }

    @Override
    public String topicId(final String topic)
    {
        final String name = configuration.kafkaTopic(topic);
        return topicIds.computeIfAbsent(topic, (any) -> retrier.call("describe " + topic, () ->
            admin.describeTopics(List.of(name)).allTopicNames().get(timeout.toMillis(), TimeUnit.MILLISECONDS)
            .get(name).topicId().toString()));
    }

    ReadCounter counter()
    {
        return counter;
    }

    @Override
    public Map<Integer, Long> scan(
        final String topic, final Map<Integer, Long> from, final Predicate<ConsumerRecord<byte[], byte[]>> target)
    {
        final boolean isOperations = KafkaTopics.BALANCE_OPERATIONS.equals(topic);
        final KafkaConsumer<byte[], byte[]> reader =
            isOperations || KafkaTopics.BALANCE_RESULTS.equals(topic) ? committedConsumer : consumer;
        // Stop at an external producer's open transaction: it may last long, and the bridge has not read it either.
        final Map<TopicPartition, Long> ends = new HashMap<>(isOperations ?
            retrier.call("find the end of " + topic, () -> reader.endOffsets(partitions(topic), timeout)) :
            highWatermarks(topic));
        ends.keySet().removeIf((partition) -> !from.containsKey(partition.partition()));
        final Map<Integer, Long> beginOffsets = beginOffsets(topic);
        reader.assign(Set.copyOf(ends.keySet()));
        reader.resume(ends.keySet());
        ends.forEach((partition, end) -> reader.seek(partition,
            Math.max(beginOffsets.get(partition.partition()), Math.min(end, from.get(partition.partition())))));

        final Map<Integer, Long> stops = new HashMap<>();
        ConsumerRecords<byte[], byte[]> records;
        while (null != (records = retrier.call("read " + topic, () -> next(reader, ends))))
        {
            for (final ConsumerRecord<byte[], byte[]> record : records)
            {
                counter.add(1, Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize()));
                if (!stops.containsKey(record.partition()) && !target.test(record))
                {
                    final TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                    stops.put(record.partition(), record.offset());
                    ends.remove(partition);
                    reader.pause(List.of(partition));
                }
            }
        }
        ends.keySet().forEach((partition) -> stops.put(
            partition.partition(), retrier.call("read " + topic, () -> reader.position(partition, timeout))));
        return stops;
    }

    /** Returns the next records, or null once all partitions are read to their ends. */
    private ConsumerRecords<byte[], byte[]> next(
        final KafkaConsumer<byte[], byte[]> reader, final Map<TopicPartition, Long> ends) throws TimeoutException
    {
        final long startNs = System.nanoTime();
        while (ends.entrySet().stream().anyMatch((end) -> reader.position(end.getKey(), timeout) < end.getValue()))
        {
            final ConsumerRecords<byte[], byte[]> records = poll(reader);
            if (!records.isEmpty())
            {
                return records;
            }
            if (System.nanoTime() - startNs > STALL_NS)
            {
                throw new TimeoutException("no record for " + TimeUnit.NANOSECONDS.toSeconds(STALL_NS) + " s");
            }
        }
        return null;
    }

    private ConsumerRecords<byte[], byte[]> poll(final KafkaConsumer<byte[], byte[]> reader)
    {
        try
        {
            return reader.poll(POLL);
        }
        catch (final OffsetOutOfRangeException ex)
        {
            overtakenTopic = ex.partitions().iterator().next().topic();
            reader.seekToBeginning(ex.partitions());
            return ConsumerRecords.empty();
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(() -> admin.close(Duration.ZERO),
            () -> consumer.close(CloseOptions.timeout(Duration.ZERO)),
            () -> committedConsumer.close(CloseOptions.timeout(Duration.ZERO)));
    }
}
