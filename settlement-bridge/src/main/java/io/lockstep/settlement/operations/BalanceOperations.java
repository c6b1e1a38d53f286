package io.lockstep.settlement.operations;

import io.lockstep.settlement.SettlementConfiguration;
import io.lockstep.settlement.kafka.KafkaClients;
import io.lockstep.settlement.kafka.KafkaTopics;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Takes what {@code balance.operations} asks for to the exchange, and writes one answer to each record.
 * <p>
 * The exchange applies an operation once however often it is asked, and an answer and the position behind its record
 * are one transaction. So after any failure the way on is to close, open, and go on from the last position: what was
 * applied without an answer is asked for again, and answered then. Single-threaded.
 */
public final class BalanceOperations implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(BalanceOperations.class);
    /** Names the consumers' position, and with a partition's number the producer that answers its records. */
    private static final String GROUP = "lockstep-balance-operations";
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration CLOSE = Duration.ofSeconds(2);
    private static final int TIMEOUT_MS = 10_000;
    private static final int BUFFER_BYTES = 4 << 20;
    /** An answer repeats at most this much of an unreadable record's key, so that the broker always accepts it. */
    private static final int MAX_KEY_BYTES = 1_024;

    private final SettlementConfiguration configuration;
    private final CashDesk desk;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, KafkaProducer<byte[], byte[]>> producers = new HashMap<>();
    private final OperationReader reader = new OperationReader();
    /** Assigned partitions that have neither had a record answered nor been seen without lag. */
    private final Set<TopicPartition> unproven = new HashSet<>();
    private boolean hasJoined;
    private boolean isWorking;

    /** A record of the topic and what becomes of it. */
    private record Task(
        ConsumerRecord<byte[], byte[]> source, String requestId, PendingOperation pending, OperationAnswer refusal)
    {
        OperationAnswer answer()
        {
            return null == pending ? refusal : pending.answer;
        }
    }

    /**
     * Connect to the cluster and to Kafka.
     *
     * @param configuration with both.
     * @param isStopped     whether to give up waiting for the cluster.
     * @throws Exception when one of them cannot be reached, or the topics are not there yet.
     */
    public BalanceOperations(final SettlementConfiguration configuration, final BooleanSupplier isStopped)
        throws Exception
    {
        this.configuration = configuration;
        try (Admin admin = Admin.create(KafkaClients.settings(configuration, "default.api.timeout.ms", TIMEOUT_MS)))
        {
            admin.describeTopics(List.of(KafkaTopics.BALANCE_OPERATIONS, KafkaTopics.BALANCE_RESULTS))
                .allTopicNames().get();
        }
        desk = new CashDesk(configuration, isStopped);
        try
        {
            consumer = new KafkaConsumer<>(KafkaClients.settings(configuration,
                ConsumerConfig.GROUP_ID_CONFIG, GROUP,
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
                ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
                // A process that dies holds up its partitions for this long.
                ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, TIMEOUT_MS,
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS),
                new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }
        catch (final RuntimeException ex)
        {
            desk.close();
            throw ex;
        }
        consumer.subscribe(List.of(KafkaTopics.BALANCE_OPERATIONS), new Partitions());
    }

    /**
     * Joining the group proves nothing: the failure that closed the last instance may recur at the next record.
     *
     * @return true once every assigned partition has had a record answered, or has had none waiting.
     */
    public boolean isWorking()
    {
        if (!isWorking && hasJoined)
        {
            unproven.removeIf((partition) -> 0 == consumer.currentLag(partition).orElse(1));
            isWorking = unproven.isEmpty();
        }
        return isWorking;
    }

    /**
     * Wait for records a little, and answer those that there are.
     *
     * @param counts of what was done, to be added to.
     * @throws RuntimeException when Kafka or the cluster fails; then close this and open another.
     */
    public void poll(final OperationCounts counts)
    {
        desk.poll();
        final ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        if (records.isEmpty())
        {
            return;
        }
        final List<PendingOperation> pending = new ArrayList<>();
        final Map<TopicPartition, List<Task>> tasks = new HashMap<>();
        for (final ConsumerRecord<byte[], byte[]> source : records)
        {
            final Task task = task(source);
            if (null != task.pending())
            {
                pending.add(task.pending());
            }
            tasks.computeIfAbsent(new TopicPartition(source.topic(), source.partition()), (key) -> new ArrayList<>())
                .add(task);
        }
        desk.settle(pending);
        tasks.forEach((partition, its) ->
        {
            answer(partition, its, records.nextOffsets().get(partition));
            unproven.remove(partition);
            its.forEach((task) -> counts.add(task.answer()));
        });
    }

    private Task task(final ConsumerRecord<byte[], byte[]> source)
    {
        try
        {
            final BalanceOperation operation = reader.read(source.value(), source.timestamp());
            return new Task(source, operation.requestId(), new PendingOperation(operation), null);
        }
        catch (final UnreadableOperationException ex)
        {
            return new Task(source, reader.requestId(), null, OperationAnswer.refused(ex.code(), ex.getMessage(), 0));
        }
    }

    private void answer(final TopicPartition partition, final List<Task> tasks, final OffsetAndMetadata next)
    {
        final KafkaProducer<byte[], byte[]> producer = producers.get(partition);
        producer.beginTransaction();
        for (final Task task : tasks)
        {
            final ConsumerRecord<byte[], byte[]> source = task.source();
            final BalanceOperation operation = null == task.pending() ? null : task.pending().operation;
            final byte[] key = null == operation ?
                truncated(source.key()) : Long.toString(operation.userId()).getBytes(StandardCharsets.US_ASCII);
            producer.send(new ProducerRecord<>(KafkaTopics.BALANCE_RESULTS, key, AnswerJson.encode(
                source.partition(), source.offset(), task.requestId(), operation, task.answer())));
        }
        producer.sendOffsetsToTransaction(Map.of(partition, next), consumer.groupMetadata());
        producer.commitTransaction();
    }

    private static byte[] truncated(final byte[] key)
    {
        return null == key || key.length <= MAX_KEY_BYTES ? key : Arrays.copyOf(key, MAX_KEY_BYTES);
    }

    @Override
    public void close()
    {
        closeProducers(Set.copyOf(producers.keySet()));
        CloseHelper.quietClose(() -> consumer.close(CloseOptions.timeout(CLOSE)));
        desk.close();
    }

    private void closeProducers(final Collection<TopicPartition> partitions)
    {
        for (final TopicPartition partition : partitions)
        {
            final KafkaProducer<byte[], byte[]> producer = producers.remove(partition);
            CloseHelper.quietClose(null == producer ? null : () -> producer.close(CLOSE));
        }
    }

    /**
     * Opens a producer for each partition before its position is asked for: that ends what a process that died has left
     * open, and shuts out one that lives on without knowing that the partition has gone.
     */
    private final class Partitions implements ConsumerRebalanceListener
    {
        @Override
        public void onPartitionsAssigned(final Collection<TopicPartition> partitions)
        {
            for (final TopicPartition partition : partitions)
            {
                final KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(KafkaClients.settings(configuration,
                    ProducerConfig.TRANSACTIONAL_ID_CONFIG, GROUP + '-' + partition.partition(),
                    ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES,
                    ProducerConfig.MAX_BLOCK_MS_CONFIG, TIMEOUT_MS),
                    new ByteArraySerializer(), new ByteArraySerializer());
                producers.put(partition, producer);
                producer.initTransactions();
            }
            unproven.addAll(partitions);
            hasJoined = true;
            warnOfLoss(partitions);
        }

        private void warnOfLoss(final Collection<TopicPartition> partitions)
        {
            final Map<TopicPartition, Long> begins = consumer.beginningOffsets(partitions);
            consumer.committed(Set.copyOf(partitions)).forEach((partition, position) ->
            {
                if (null != position && position.offset() < begins.get(partition))
                {
                    LOG.error("ALARM {}: Kafka has deleted records {} to {} before they were read, and " +
                        "they get no answer (kafka.retention.balances.ms)",
                        partition, position.offset(), begins.get(partition) - 1);
                }
            });
        }

        @Override
        public void onPartitionsRevoked(final Collection<TopicPartition> partitions)
        {
            unproven.removeAll(partitions);
            closeProducers(partitions);
        }
    }
}
