package io.lockstep.settlement.operations;

import io.lockstep.settlement.kafka.BrokerClock;
import io.lockstep.settlement.kafka.EndOffsetResolver;
import io.lockstep.settlement.kafka.KafkaClients;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.TopicTailReader;
import io.lockstep.settlement.kafka.WaitListener;
import io.lockstep.settlement.operations.BalanceOperationsConsumer.FailPoint;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Writes each answer to balance.operations.results exactly once, and then commits the consumer offset past the answered
 * request.
 * <p>
 * A Kafka transaction would show aborted answers to consumers with the default isolation level. Instead, an {@link
 * AnswerOffsetMetadata} is committed before the answers are sent. When a partition changes owner, the consumer group's
 * generation fences the former owner's commits, and the topic's timestamp limit fences the former owner's late answers.
 * A new owner that finds an intent reads the answers that arrived, and skips their requests. Single-threaded.
 */
final class AnswerWriter implements AutoCloseable
{
    /** Partition and offset of the answered record, as in {@code 0@17}. */
    private static final String SOURCE_HEADER = "source";
    private static final int BUFFER_BYTES = 4 << 20;
    private static final int MAX_BLOCK_MS = 10_000;
    private static final int DELIVERY_TIMEOUT_MS = 15_000;
    private static final long KEEPALIVE_MS = 200;
    /** Draining on close spares the next owner the wait for in-flight answers to expire. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private final SettlementConfiguration configuration;
    private final KafkaConsumer<byte[], byte[]> group;
    private final String resultsTopic;
    private final WaitListener listener;
    private final Consumer<FailPoint> failPoints;
    private final KafkaProducer<byte[], byte[]> producer;
    private final BrokerClock clock = new BrokerClock();
    /** The partitions with answers at or beyond their committed offset. */
    private final Map<TopicPartition, Unfinished> unfinished = new HashMap<>();
    private UnaryOperator<String> withIds = UnaryOperator.identity();

    /** An answer, and the record of balance.operations that it belongs to. */
    record Answer(ConsumerRecord<byte[], byte[]> source, byte[] key, byte[] value)
    {
    }

    private static final class Unfinished
    {
        private final long position;
        private final AnswerOffsetMetadata intent;
        /** Offsets of the answered records; null until the results topic has been read. */
        private NavigableSet<Long> answered;

        private Unfinished(final long position, final AnswerOffsetMetadata intent)
        {
            this.position = position;
            this.intent = intent;
        }
    }

    /**
     * @param group    the member that consumes balance.operations.
     * @param listener called during long waits.
     */
    AnswerWriter(
        final SettlementConfiguration configuration,
        final KafkaConsumer<byte[], byte[]> group,
        final WaitListener listener,
        final Consumer<FailPoint> failPoints)
    {
        this.configuration = configuration;
        this.group = group;
        resultsTopic = configuration.kafkaTopic(KafkaTopics.BALANCE_RESULTS);
        this.listener = listener;
        this.failPoints = failPoints;
        producer = new KafkaProducer<>(KafkaClients.settings(configuration,
            ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true,
            // A broker accepts any sequence number from a producer that it does not know yet. With two requests in
            // flight, the second could overtake the first.
            ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1,
            ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES,
            ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS,
            ProducerConfig.MAX_BLOCK_MS_CONFIG, MAX_BLOCK_MS),
            new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Has every commit name the topics. */
    void commitWith(final OperationTopicIds ids)
    {
        withIds = ids::appendTo;
    }

    /** Whether the partition's committed offset carries an intent, which must not be overwritten. */
    boolean isUnfinished(final TopicPartition partition)
    {
        return unfinished.containsKey(partition);
    }

    /** @param committed the partition's committed offset, or null. */
    void onAssigned(final TopicPartition partition, final OffsetAndMetadata committed)
    {
        final AnswerOffsetMetadata intent = null == committed ? null : AnswerOffsetMetadata.parse(committed.metadata());
        unfinished.compute(partition, (key, old) -> null == intent ? null : new Unfinished(committed.offset(), intent));
    }

    void refreshClock() throws Exception
    {
        if (clock.isStale())
        {
            try (TopicTailReader tails = new TopicTailReader(configuration))
            {
                clock.synchronise(new TopicPartition(configuration.kafkaTopic(KafkaTopics.WRITER), 0), tails, producer);
            }
        }
    }

    /** Returns whether an earlier session answered the record. The first call for a partition may block. */
    boolean isAnswered(final TopicPartition partition, final long offset) throws Exception
    {
        final Unfinished earlier = unfinished.get(partition);
        if (null != earlier && null == earlier.answered)
        {
            refreshClock();
            NavigableSet<Long> answered = readAnswered(partition, earlier);
            if (!earlier.intent.isFulfilledBy(answered))
            {
                clock.awaitRejection(earlier.intent.newestMs(), listener);
                answered = readAnswered(partition, earlier);
            }
            earlier.answered = answered;
        }
        return null != earlier && earlier.answered.contains(offset);
    }

    private NavigableSet<Long> readAnswered(final TopicPartition source, final Unfinished earlier) throws Exception
    {
        final List<TopicPartition> partitions = producer.partitionsFor(resultsTopic).stream()
            .map((info) -> new TopicPartition(info.topic(), info.partition())).toList();
        final String prefix = source.partition() + "@";
        final NavigableSet<Long> answered = new TreeSet<>();
        try (TopicTailReader tails = new TopicTailReader(configuration))
        {
            final Map<TopicPartition, Long> ends =
                new EndOffsetResolver(configuration, tails, clock).await(partitions, listener);
            for (final TopicPartition partition : partitions)
            {
                tails.readSince(partition, earlier.intent.oldestMs(), ends.get(partition), (answer) ->
                {
                    final Header header = answer.headers().lastHeader(SOURCE_HEADER);
                    final String place = null == header ? "" : new String(header.value(), StandardCharsets.US_ASCII);
                    if (place.startsWith(prefix) && answer.timestamp() <= earlier.intent.newestMs())
                    {
                        answered.add(Long.parseLong(place.substring(prefix.length())));
                    }
                });
            }
        }
        return answered.tailSet(earlier.position, true);
    }

    /**
     * Commits the intent, sends the answers, and commits the offsets.
     *
     * @param records of one poll.
     * @param answers one for each record that was not {@link #isAnswered}.
     */
    void write(final ConsumerRecords<byte[], byte[]> records, final List<Answer> answers) throws Exception
    {
        refreshClock();
        final long timestampMs = clock.nowMs();
        final Map<TopicPartition, OffsetAndMetadata> before = new HashMap<>();
        final Map<TopicPartition, OffsetAndMetadata> after = new HashMap<>();
        for (final TopicPartition partition : records.partitions())
        {
            final List<ConsumerRecord<byte[], byte[]>> its = records.records(partition);
            final OffsetAndMetadata next = records.nextOffsets().get(partition);
            final Unfinished earlier = unfinished.remove(partition);
            final long oldestMs = null == earlier ? timestampMs : Math.min(timestampMs, earlier.intent.oldestMs());
            final long newestMs = null == earlier ? timestampMs : Math.max(timestampMs, earlier.intent.newestMs());
            before.put(partition, new OffsetAndMetadata(
                its.get(0).offset(),
                new AnswerOffsetMetadata(oldestMs, newestMs, next.offset(), its.size()).metadata()));
            after.put(partition, next);
            // The earlier session may have answered records beyond this batch. If so, keep an intent in the committed
            // offset, so that those records are not answered again.
            if (null != earlier && null != earlier.answered.ceiling(next.offset()))
            {
                unfinished.put(partition, earlier);
                after.put(partition, new OffsetAndMetadata(next.offset(), next.leaderEpoch(),
                    new AnswerOffsetMetadata(oldestMs, newestMs, next.offset(), 0).metadata()));
            }
        }
        failPoints.accept(FailPoint.OPERATIONS_APPLIED);
        commit(before);
        send(answers, timestampMs);
        failPoints.accept(FailPoint.ANSWERS_DURABLE);
        commit(after);
    }

    void commit(final Map<TopicPartition, OffsetAndMetadata> offsets)
    {
        final Map<TopicPartition, OffsetAndMetadata> named = new HashMap<>();
        offsets.forEach((partition, it) ->
            named.put(partition, new OffsetAndMetadata(it.offset(), it.leaderEpoch(), withIds.apply(it.metadata()))));
        if (!named.isEmpty())
        {
            group.commitSync(named);
        }
    }

    private void send(final List<Answer> answers, final long timestampMs) throws Exception
    {
        final List<Future<RecordMetadata>> acks = new ArrayList<>();
        for (final Answer answer : answers)
        {
            final ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(resultsTopic, null, timestampMs, answer.key(), answer.value());
            record.headers().add(SOURCE_HEADER,
                (answer.source().partition() + "@" + answer.source().offset()).getBytes(StandardCharsets.US_ASCII));
            acks.add(producer.send(record, (metadata, failure) ->
            {
                if (null != failure)
                {
                    // Later answers to the same user must not overtake this one.
                    producer.close(Duration.ZERO);
                }
            }));
            failPoints.accept(FailPoint.ANSWER_SENT);
        }
        for (final Future<RecordMetadata> ack : acks)
        {
            await(ack);
        }
    }

    private void await(final Future<RecordMetadata> ack) throws Exception
    {
        while (true)
        {
            try
            {
                ack.get(KEEPALIVE_MS, TimeUnit.MILLISECONDS);
                return;
            }
            catch (final TimeoutException ex)
            {
                listener.onWait("no acknowledgement of an answer");
            }
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(() -> producer.close(DRAIN_TIMEOUT));
    }
}
