package io.lockstep.settlement.operations;

import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.TopicHalts;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.agrona.LangUtil;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the consumer of balance.operations from skipping a record. Kafka's client identifies a topic by name, so it
 * would keep its offsets in a recreated topic. It also skips deleted records silently. Single-threaded.
 */
final class OffsetGuard
{
    private static final Logger LOG = LoggerFactory.getLogger(OffsetGuard.class);
    private static final long IDLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final Admin admin;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final AnswerWriter answers;
    private final TopicHalts halts;
    private final String operationsTopic;
    private final String resultsTopic;
    private final Layout layout;
    /** The first offset that this consumer has not read, by partition. */
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private long checkedNs = System.nanoTime();

    private record Layout(OperationTopicIds ids, int partitionCount)
    {
    }

    OffsetGuard(
        final SettlementConfiguration configuration,
        final Admin admin,
        final KafkaConsumer<byte[], byte[]> consumer,
        final AnswerWriter answers)
    {
        this.admin = admin;
        this.consumer = consumer;
        this.answers = answers;
        halts = new TopicHalts(configuration.journalDir());
        operationsTopic = configuration.kafkaTopic(KafkaTopics.BALANCE_OPERATIONS);
        resultsTopic = configuration.kafkaTopic(KafkaTopics.BALANCE_RESULTS);
        layout = readLayout();
        answers.commitWith(layout.ids());
    }

    private Layout readLayout()
    {
        final Map<String, TopicDescription> topics =
            await(admin.describeTopics(List.of(operationsTopic, resultsTopic)).allTopicNames());
        final TopicDescription operations = topics.get(operationsTopic);
        return new Layout(
            new OperationTopicIds(operations.topicId().toString(), topics.get(resultsTopic).topicId().toString()),
            operations.partitions().size());
    }

    /** Uses the admin client, because KafkaConsumer.beginningOffsets overwrites the end offset used for the lag. */
    private Map<TopicPartition, ListOffsetsResultInfo> readBegins(final Collection<TopicPartition> partitions)
    {
        final Map<TopicPartition, OffsetSpec> earliest = new HashMap<>();
        partitions.forEach((partition) -> earliest.put(partition, OffsetSpec.earliest()));
        return await(admin.listOffsets(earliest).all());
    }

    private static <T> T await(final Future<T> answer)
    {
        try
        {
            return answer.get();
        }
        catch (final ExecutionException | InterruptedException ex)
        {
            LangUtil.rethrowUnchecked(ex);
            return null;
        }
    }

    /**
     * Throws if the topics were recreated or have more partitions, so that the consumer is replaced. A running Kafka
     * client would find new partitions only after minutes.
     */
    private void requireSameLayout()
    {
        if (!layout.equals(readLayout()))
        {
            throw new IllegalStateException(operationsTopic + " or its results were recreated, or got more partitions");
        }
        checkedNs = System.nanoTime();
    }

    /** Positions the consumer and the answers, and commits each offset that does not name these topics yet. */
    void onAssigned(final Collection<TopicPartition> partitions)
    {
        requireSameLayout();
        final Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(Set.copyOf(partitions));
        final Map<TopicPartition, ListOffsetsResultInfo> begins = readBegins(partitions);
        final Map<TopicPartition, OffsetAndMetadata> changed = new HashMap<>();
        for (final TopicPartition partition : partitions)
        {
            final OffsetAndMetadata stored = committed.get(partition);
            final OffsetAndMetadata start = start(partition, stored, begins.get(partition).offset());
            if (start != stored)
            {
                consumer.seek(partition, start);
            }
            if (!layout.ids().equals(OperationTopicIds.parse(start.metadata())))
            {
                changed.put(partition, start);
            }
            nextOffsets.put(partition, start.offset());
            answers.onAssigned(partition, start);
        }
        answers.commit(changed);
    }

    private OffsetAndMetadata start(final TopicPartition partition, final OffsetAndMetadata stored, final long begin)
    {
        if (null == stored)
        {
            return new OffsetAndMetadata(begin);
        }
        final OperationTopicIds ids = OperationTopicIds.parse(stored.metadata());
        if (null != ids && !ids.results().equals(layout.ids().results()) && stored.offset() > 0)
        {
            halt(KafkaTopics.BALANCE_RESULTS, resultsTopic + " was deleted with its results");
        }
        if (null != ids && !ids.operations().equals(layout.ids().operations()))
        {
            LOG.warn("ALARM {} was recreated, and is read from its start. Records of the old topic from offset {} " +
                "on, if it had any, get no answer", partition, stored.offset());
            return new OffsetAndMetadata(begin);
        }
        if (stored.offset() >= begin)
        {
            return stored;
        }
        if (null == ids)
        {
            // An earlier release left its offset before a transaction's marker, which is no request.
            LOG.error("ALARM {}", deletion(partition, stored.offset(), begin));
        }
        else
        {
            halt(KafkaTopics.BALANCE_OPERATIONS, deletion(partition, stored.offset(), begin));
        }
        final AnswerOffsetMetadata intent = AnswerOffsetMetadata.parse(stored.metadata());
        return new OffsetAndMetadata(begin, null == intent ? "" : intent.metadata());
    }

    /**
     * Call this after each poll, and before its records are used.
     *
     * @throws IllegalStateException if the consumer must be replaced.
     */
    void onPolled(final ConsumerRecords<byte[], byte[]> records)
    {
        if (records.isEmpty() && System.nanoTime() - checkedNs < IDLE_INTERVAL_NS)
        {
            return;
        }
        requireSameLayout();
        final Map<TopicPartition, OffsetAndMetadata> passed = new HashMap<>();
        for (final TopicPartition partition : consumer.assignment())
        {
            final List<ConsumerRecord<byte[], byte[]>> its = records.records(partition);
            final long next = nextOffsets.get(partition);
            final long reached = its.isEmpty() ? position(partition, next) : its.get(0).offset();
            // A gap in the offsets need not be a deletion, because transactions leave gaps too.
            final long begin = reached > next ? readBegins(List.of(partition)).get(partition).offset() : 0;
            if (begin > next)
            {
                halt(KafkaTopics.BALANCE_OPERATIONS, deletion(partition, next, begin));
            }
            if (reached > next && its.isEmpty() && !answers.isUnfinished(partition))
            {
                // Commit past the gap in the offsets. Otherwise it would look like lost requests once retention has
                // deleted it.
                passed.put(partition, new OffsetAndMetadata(reached));
            }
            nextOffsets.put(partition, its.isEmpty() ? reached : records.nextOffsets().get(partition).offset());
        }
        answers.commit(passed);
    }

    private long position(final TopicPartition partition, final long ifUnknown)
    {
        try
        {
            return consumer.position(partition, Duration.ZERO);
        }
        catch (final TimeoutException ex)
        {
            return ifUnknown;
        }
    }

    private static String deletion(final TopicPartition partition, final long from, final long begin)
    {
        return partition + ": Kafka has deleted records " + from + " to " + (begin - 1) +
            " before they were read, and they get no answer (kafka.retention.balances.ms)";
    }

    /**
     * Raises an alarm and halts the Kafka sink, which an operator can resume. This consumer keeps answering later
     * requests.
     */
    private void halt(final String topic, final String loss)
    {
        LOG.error("ALARM {}", loss);
        halts.add(topic, loss + "; " + TopicHalts.resendAdvice());
    }
}
