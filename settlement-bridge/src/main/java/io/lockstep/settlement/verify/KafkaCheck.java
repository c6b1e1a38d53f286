package io.lockstep.settlement.verify;

import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.RecordHeaders;
import org.apache.kafka.clients.consumer.ConsumerRecord;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Compares all topics with one range of the event stream. Single-threaded. */
public final class KafkaCheck
{
    private static final Pattern LEASE = Pattern.compile("\\d+ (held|free) .+|-1 clock probe", Pattern.DOTALL);

    /** Allows for skew between the cluster's clock and the bridge's. */
    private static final long SKEW_MS = TimeUnit.MINUTES.toMillis(10);
    /**
     * Answers are not strictly in the order of their events, so a range reads on for this many answers of later events.
     */
    private static final int ANSWER_LOOKAHEAD = 1_000;
    private static final String UNPAIRED_ANSWERS = "unpaired answers";
    private static final String UNREAD_ANSWERS = "unread answers";

    private final StreamCheck stream;
    private final EventModel model;
    private final RangeMode mode;
    private final Map<String, TopicOffsets.Cursor> next = new HashMap<>();
    private final EventTopicCheck outputs;
    private final EventTopicCheck reference;
    private final BalanceTopicCheck balances;
    private final OperationTopicsCheck operations;
    private final Check writer = new Check("kafka " + KafkaTopics.WRITER);
    private final List<Check> absentTopics = new ArrayList<>();
    private long answersSinceMs = Long.MIN_VALUE;

    private interface PartitionListener
    {
        /** @param isResumed whether reading begins after the oldest record, so that retention explains no gap. */
        void onPartition(int partition, long beginOffset, boolean isResumed);
    }

    /** Supplies the topics' records: from Kafka, or from a test. */
    interface RecordSource
    {
        /** Returns the oldest retained offset per partition, or an empty map if the topic does not exist. */
        Map<Integer, Long> beginOffsets(String topic);

        /** Returns the bridge's committed offset per partition of balance.operations. */
        Map<Integer, Long> answeredOffsets();

        Map<Integer, Long> endOffsets(String topic);

        /** Returns per partition the first offset at or after a time, or else the end. */
        Map<Integer, Long> offsetsAt(String topic, long timeMs);

        /** Returns an id that changes when the topic is recreated. */
        String topicId(String topic);

        /**
         * Reads the given partitions, each from its offset or its oldest record, until the target returns false for
         * one of its records. Returns per partition that record's offset, or the end.
         */
        Map<Integer, Long> scan(
            String topic, Map<Integer, Long> from, Predicate<ConsumerRecord<byte[], byte[]>> target);

        default void scan(final String topic, final Consumer<ConsumerRecord<byte[], byte[]>> target)
        {
            scan(topic, beginOffsets(topic), all(target));
        }
    }

    /** Returns the event after which engine.outputs and balance.events begin, or 0. */
    static long baseSeq(final RecordSource source)
    {
        final long[] baseSeq = {-1};
        // Retention may have emptied engine.outputs, but never reference.data.
        for (final String topic : List.of(KafkaTopics.ENGINE_OUTPUTS, KafkaTopics.REFERENCE_DATA))
        {
            if (baseSeq[0] < 0)
            {
                source.scan(topic, source.beginOffsets(topic), (record) ->
                {
                    baseSeq[0] = RecordHeaders.startsAfter(record).eventSeq();
                    return false;
                });
            }
        }

        return Math.max(0, baseSeq[0]);
    }

    /**
     * @param stream the reference copy of the events.
     * @param model built from that stream.
     */
    public KafkaCheck(final StreamCheck stream, final EventModel model)
    {
        this(stream, model, RangeMode.LAST);
    }

    KafkaCheck(final StreamCheck stream, final EventModel model, final RangeMode mode)
    {
        this.stream = stream;
        this.model = model;
        this.mode = mode;
        outputs = new EventTopicCheck(KafkaTopics.ENGINE_OUTPUTS, stream, model);
        reference = new EventTopicCheck(KafkaTopics.REFERENCE_DATA, stream, model);
        balances = new BalanceTopicCheck(stream, model);
        operations = new OperationTopicsCheck(stream, model);
    }

    void read(final RecordSource source)
    {
        if (exists(source, KafkaTopics.ENGINE_OUTPUTS))
        {
            final long baseSeq = baseSeq(source);
            outputs.beginAfter(baseSeq);
            balances.beginAfter(baseSeq);
            readEvents(source, KafkaTopics.ENGINE_OUTPUTS, outputs::onPartition, outputs::onRecord);
        }
        if (exists(source, KafkaTopics.REFERENCE_DATA))
        {
            source.scan(KafkaTopics.REFERENCE_DATA, reference::onRecord);
        }
        if (exists(source, KafkaTopics.BALANCE_EVENTS))
        {
            readEvents(source, KafkaTopics.BALANCE_EVENTS, balances::onPartition, balances::onRecord);
        }
        final boolean hasResults = exists(source, KafkaTopics.BALANCE_RESULTS);
        if (exists(source, KafkaTopics.BALANCE_OPERATIONS) && hasResults)
        {
            readOperations(source);
        }
        if (exists(source, KafkaTopics.WRITER))
        {
            final String topic = KafkaTopics.WRITER;
            keep(source, topic, topic, source.scan(topic, findByTime(source, topic, topic), all(this::onLease)));
        }
    }

    private static Predicate<ConsumerRecord<byte[], byte[]>> all(final Consumer<ConsumerRecord<byte[], byte[]>> target)
    {
        return (record) ->
        {
            target.accept(record);
            return true;
        };
    }

    private boolean exists(final RecordSource source, final String topic)
    {
        final boolean exists = !source.beginOffsets(topic).isEmpty();
        if (!exists)
        {
            final Check check = new Check("kafka topics");
            check.require(false, () -> "topic " + topic + " does not exist");
            absentTopics.add(check);
        }
        return exists;
    }

    private Map<Integer, Long> find(final RecordSource source, final String topic, final String cursor)
    {
        return model.topicOffsets().find(source, topic, cursor, stream.firstSeq());
    }

    private Map<Integer, Long> findByTime(final RecordSource source, final String topic, final String cursor)
    {
        final Map<Integer, Long> known = find(source, topic, cursor);
        return null == known ? source.offsetsAt(topic, rangeBeginMs()) : known;
    }

    private long rangeBeginMs()
    {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(model.timeNs(stream.firstSeq())) - SKEW_MS);
    }

    private void keep(final RecordSource source, final String topic, final String cursor, final Map<Integer, Long> at)
    {
        next.put(cursor, new TopicOffsets.Cursor(source.topicId(topic), new HashMap<>(at)));
    }

    /** Reads a topic whose partitions are in event order. Ranges adjoin, so every record belongs to one of them. */
    private void readEvents(
        final RecordSource source, final String topic, final PartitionListener listener,
        final Consumer<ConsumerRecord<byte[], byte[]>> target)
    {
        final Map<Integer, Long> known = find(source, topic, topic);
        final Map<Integer, Long> from = null == known ? TopicOffsets.search(source, topic, stream.firstSeq()) : known;
        source.beginOffsets(topic).forEach(
            (partition, begin) -> listener.onPartition(partition, begin, from.getOrDefault(partition, 0L) > begin));
        final boolean readsToEnd = RangeMode.LAST == mode || RangeMode.SCAN == mode;
        final Map<Integer, Long> later = new HashMap<>();
        final Map<Integer, Long> ends = new HashMap<>(source.scan(topic, from, (record) ->
        {
            target.accept(record);
            final boolean isLater = TopicOffsets.eventSeq(record) > stream.size();
            if (isLater)
            {
                later.putIfAbsent(record.partition(), record.offset());
            }
            return readsToEnd || !isLater;
        }));
        ends.putAll(later);
        keep(source, topic, topic, ends);
    }

    /** Each range compares answers with its events. The last one also pairs all new operations with their answers. */
    private void readOperations(final RecordSource source)
    {
        final String results = KafkaTopics.BALANCE_RESULTS;
        final String requests = KafkaTopics.BALANCE_OPERATIONS;
        final Map<Integer, Long> from = findByTime(source, results, results);
        final Map<Integer, Long> known = find(source, results, UNPAIRED_ANSWERS);
        final Map<Integer, Long> unpaired = null == known ? from : known;
        final Map<Integer, Long> unread = null == known ? from : find(source, results, UNREAD_ANSWERS);
        final Map<Integer, Long> firstOperations = null == known ? null : find(source, requests, requests);
        if (stream.firstSeq() > 1)
        {
            answersSinceMs = null == known ? rangeBeginMs() : model.topicOffsets().answersSinceMs();
        }

        final Map<Integer, Long> ends;
        if (RangeMode.INNER == mode)
        {
            ends = source.scan(results, from, (record) -> operations.onAnswerOfRange(record) < ANSWER_LOOKAHEAD);
            keep(source, results, UNPAIRED_ANSWERS, unpaired);
            keep(source, results, UNREAD_ANSWERS, null == unread ? unpaired : unread);
            if (null != firstOperations)
            {
                keep(source, requests, requests, firstOperations);
            }
        }
        else
        {
            source.answeredOffsets().forEach(operations::onCommitted);
            operations.resume(firstOperations, null == unread ? unpaired : unread);
            source.beginOffsets(results).forEach((partition, begin) ->
                operations.onResultPartition(partition, begin > unpaired.getOrDefault(partition, 0L), answersSinceMs));
            ends = source.scan(results, lowest(from, unpaired), all(operations::onAnswer));
            final Set<Integer> partitions = source.beginOffsets(requests).keySet();
            source.scan(requests, operations.firstOperations(partitions), all(operations::onOperation));
            keep(source, results, UNPAIRED_ANSWERS, lowest(ends, operations.uncommittedAnswers()));
            keep(source, results, UNREAD_ANSWERS, ends);
            keep(source, requests, requests, operations.committedOffsets());
            answersSinceMs = Long.MIN_VALUE;
        }
        keep(source, results, results, lowest(ends, operations.laterAnswers()));
    }

    private static Map<Integer, Long> lowest(final Map<Integer, Long> offsets, final Map<Integer, Long> others)
    {
        final Map<Integer, Long> lowest = new HashMap<>(offsets);
        others.forEach((partition, offset) -> lowest.merge(partition, offset, Math::min));
        return lowest;
    }

    /** Lease records do not derive from events, so only their format is checked. */
    private void onLease(final ConsumerRecord<byte[], byte[]> stored)
    {
        final TopicRecord record = new TopicRecord(stored, writer);
        writer.countItem();
        record.expectKey(null);
        record.expectPartition(0);
        record.expectHeaders(Map.of());
        if (!LEASE.matcher(String.valueOf(TopicRecord.text(stored.value()))).matches())
        {
            record.fail("value", "is not a lease record");
        }
    }

    /** Returns one check per topic. Call this after the last record. */
    public List<Check> finish()
    {
        model.topicOffsets().replace(stream.size() + 1, next, answersSinceMs);
        final List<Check> checks = new ArrayList<>(absentTopics);
        checks.addAll(List.of(outputs.finish(), reference.finish(), balances.finish()));
        checks.addAll(operations.finish());
        checks.add(writer);
        return checks;
    }

    long newestSeq()
    {
        return LongStream.of(outputs.newestSeq(), reference.newestSeq(), balances.newestSeq(), operations.newestSeq())
            .max().orElseThrow();
    }
}
