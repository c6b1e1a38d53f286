package io.lockstep.settlement.operations;

import io.lockstep.client.LeaderGuard;
import io.lockstep.settlement.kafka.KafkaClients;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.TopicProvisioner;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Consumes {@code balance.operations}, submits each request to the exchange, and writes one answer per record.
 * <p>
 * The exchange and the {@link AnswerWriter} are both idempotent. So after any failure this is closed, and a new
 * instance resumes at the committed offsets. Single-threaded.
 */
public final class BalanceOperationsConsumer implements AutoCloseable
{
    /** Points at which a test can inject a failure. */
    public enum FailPoint
    {
        /** The exchange has applied a batch, but nothing is committed in Kafka. */
        OPERATIONS_APPLIED,
        /** The intent is committed, and one more answer was sent. */
        ANSWER_SENT,
        /** All answers are acknowledged, but the final offsets are not committed. */
        ANSWERS_DURABLE
    }

    /** A poll returns early when records arrive, so this only bounds the delay of keep-alives and of a stop. */
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration CLOSE = Duration.ofSeconds(2);
    /** An answer repeats at most this much of an unreadable record's key, so that the broker always accepts it. */
    private static final int MAX_KEY_BYTES = 1_024;

    private final BooleanSupplier isStopped;
    private final Admin admin;
    private final OffsetGuard offsets;
    private final CashierClient cashier;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final AnswerWriter answers;
    private final OperationParser reader = new OperationParser();
    /**
     * Assigned partitions that are not yet known to work: none of their records has been answered, and their lag has
     * not been seen at 0.
     */
    private final Set<TopicPartition> unproven = new HashSet<>();
    private boolean hasJoined;
    private boolean isWorking;

    /** A consumed record, with either its pending operation or the rejection of its content. */
    private record Task(
        ConsumerRecord<byte[], byte[]> source, String requestId, PendingOperation pending, OperationAnswer rejection)
    {
        OperationAnswer answer()
        {
            return null == pending ? rejection : pending.answer;
        }
    }

    /** Creates a consumer that trusts any leader. */
    BalanceOperationsConsumer(
        final SettlementConfiguration configuration,
        final BooleanSupplier isStopped,
        final Consumer<String> onWithheld,
        final Consumer<FailPoint> failPoints) throws Exception
    {
        this(configuration, null, isStopped, onWithheld, failPoints);
    }

    /**
     * Connects to the cluster and to Kafka.
     *
     * @param guard checks each leader.
     * @param isStopped aborts waits when it returns true.
     * @param onWithheld gets the reason whenever the cluster withholds a result, for which {@link #poll} waits.
     * @param failPoints called at each fail point; may throw.
     * @throws Exception when either is unreachable, or the topics do not exist yet.
     */
    public BalanceOperationsConsumer(
        final SettlementConfiguration configuration,
        final LeaderGuard guard,
        final BooleanSupplier isStopped,
        final Consumer<String> onWithheld,
        final Consumer<FailPoint> failPoints) throws Exception
    {
        this.isStopped = isStopped;
        admin = KafkaClients.admin(configuration);
        CashierClient client = null;
        KafkaConsumer<byte[], byte[]> member = null;
        AnswerWriter writer = null;
        try
        {
            final List<String> topics =
                List.of(KafkaTopics.BALANCE_OPERATIONS, KafkaTopics.BALANCE_RESULTS, KafkaTopics.WRITER);
            admin.describeTopics(topics.stream().map(configuration::kafkaTopic).toList()).allTopicNames().get();
            new TopicProvisioner(admin, configuration).requireFence(topics);
            client = new CashierClient(configuration, guard, isStopped, onWithheld);
            client.awaitLeader();
            member = new KafkaConsumer<>(KafkaClients.groupSettings(configuration, configuration.kafkaGroup()));
            writer = new AnswerWriter(configuration, member, this::onWait, failPoints);
            offsets = new OffsetGuard(configuration, admin, member, writer);
        }
        catch (final Exception ex)
        {
            CloseHelper.quietCloseAll(writer, member, client, this::closeAdmin);
            throw ex;
        }
        cashier = client;
        answers = writer;
        consumer = member;
        consumer.subscribe(List.of(configuration.kafkaTopic(KafkaTopics.BALANCE_OPERATIONS)), new Partitions());
    }

    private void onWait(final String reason)
    {
        if (isStopped.getAsBoolean())
        {
            throw new IllegalStateException("the bridge is stopping: " + reason);
        }
        cashier.poll();
    }

    /**
     * Returns true once every assigned partition has had a record answered, or has had no lag. Joining the group is not
     * enough: the failure that closed the last instance may recur at the next record.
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
     * Polls Kafka once, answers the records, and adds them to the counts.
     *
     * @throws Exception when Kafka or the cluster fails; then close this instance and open another.
     */
    public void poll(final OperationCounts counts) throws Exception
    {
        cashier.poll();
        final ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
        counts.waiting(records.count() + lag());
        offsets.onPolled(records);
        if (records.isEmpty())
        {
            if (isWorking)
            {
                // A refresh takes up to a second, so do it while idle rather than delay the next operation.
                answers.refreshClock();
            }
            return;
        }
        final List<Task> tasks = new ArrayList<>();
        for (final ConsumerRecord<byte[], byte[]> source : records)
        {
            if (!answers.isAnswered(new TopicPartition(source.topic(), source.partition()), source.offset()))
            {
                tasks.add(task(source));
            }
        }
        cashier.settle(tasks.stream().map(Task::pending).filter(Objects::nonNull).toList());
        answers.write(records, tasks.stream().map(BalanceOperationsConsumer::answer).toList());
        unproven.removeAll(records.partitions());
        tasks.forEach((task) -> counts.add(task.answer()));
    }

    private long lag()
    {
        return consumer.assignment().stream().mapToLong((partition) -> consumer.currentLag(partition).orElse(0)).sum();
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
            return new Task(source, reader.requestId(), null, OperationAnswer.rejected(ex.code(), ex.getMessage(), 0));
        }
    }

    private static AnswerWriter.Answer answer(final Task task)
    {
        final ConsumerRecord<byte[], byte[]> source = task.source();
        final BalanceOperation operation = null == task.pending() ? null : task.pending().operation;
        final byte[] key = null == operation ?
            truncated(source.key()) : Long.toString(operation.userId()).getBytes(StandardCharsets.US_ASCII);
        return new AnswerWriter.Answer(source, key,
            AnswerEncoder.encode(source.partition(), source.offset(), task.requestId(), operation, task.answer()));
    }

    private static byte[] truncated(final byte[] key)
    {
        return null == key || key.length <= MAX_KEY_BYTES ? key : Arrays.copyOf(key, MAX_KEY_BYTES);
    }

    @Override
    public void close()
    {
        answers.close();
        CloseHelper.quietClose(() -> consumer.close(CloseOptions.timeout(CLOSE)));
        cashier.close();
        closeAdmin();
    }

    private void closeAdmin()
    {
        admin.close(Duration.ZERO);
    }

    private final class Partitions implements ConsumerRebalanceListener
    {
        @Override
        public void onPartitionsAssigned(final Collection<TopicPartition> partitions)
        {
            offsets.onAssigned(partitions);
            unproven.addAll(partitions);
            hasJoined = true;
        }

        @Override
        public void onPartitionsRevoked(final Collection<TopicPartition> partitions)
        {
            unproven.removeAll(partitions);
        }
    }
}
