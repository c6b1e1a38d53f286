package io.lockstep.settlement.verify;

import io.lockstep.settlement.kafka.KafkaTopics;
import org.apache.kafka.clients.consumer.ConsumerRecord;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** Compares all topics with one range of the event stream. Single-threaded. */
public final class KafkaCheck
{
    private static final Pattern LEASE = Pattern.compile("\\d+ (held|free) .+|-1 clock probe", Pattern.DOTALL);

    private final EventTopicCheck outputs;
    private final EventTopicCheck reference;
    private final BalanceTopicCheck balances;
    private final OperationTopicsCheck operations;
    private final Check writer = new Check("kafka " + KafkaTopics.WRITER);
    private final List<Check> absentTopics = new ArrayList<>();

    /** Supplies the topics' records: from Kafka, or from a test. */
    interface RecordSource
    {
        /** Returns the oldest retained offset per partition, or an empty map if the topic does not exist. */
        Map<Integer, Long> beginOffsets(String topic);

        /** Returns the bridge's committed offset per partition of balance.operations. */
        Map<Integer, Long> answeredOffsets();

        void scan(String topic, Consumer<ConsumerRecord<byte[], byte[]>> target);
    }

    /**
     * @param stream the reference copy of the events.
     * @param model built from that stream.
     */
    public KafkaCheck(final StreamCheck stream, final EventModel model)
    {
        outputs = new EventTopicCheck(KafkaTopics.ENGINE_OUTPUTS, stream, model);
        reference = new EventTopicCheck(KafkaTopics.REFERENCE_DATA, stream, model);
        balances = new BalanceTopicCheck(stream, model);
        operations = new OperationTopicsCheck(stream, model);
    }

    void read(final RecordSource source)
    {
        scan(source, KafkaTopics.ENGINE_OUTPUTS, outputs::onRecord);
        scan(source, KafkaTopics.REFERENCE_DATA, reference::onRecord);
        source.beginOffsets(KafkaTopics.BALANCE_EVENTS).forEach(balances::onPartition);
        scan(source, KafkaTopics.BALANCE_EVENTS, balances::onRecord);
        source.answeredOffsets().forEach(operations::onCommitted);
        source.beginOffsets(KafkaTopics.BALANCE_RESULTS).forEach(operations::onResultPartition);
        scan(source, KafkaTopics.BALANCE_RESULTS, operations::onAnswer);
        scan(source, KafkaTopics.BALANCE_OPERATIONS, operations::onOperation);
        scan(source, KafkaTopics.WRITER, this::onLease);
    }

    private void scan(
        final RecordSource source, final String topic, final Consumer<ConsumerRecord<byte[], byte[]>> target)
    {
        if (source.beginOffsets(topic).isEmpty())
        {
            final Check check = new Check("kafka topics");
            check.require(false, () -> "topic " + topic + " does not exist");
            absentTopics.add(check);
        }
        else
        {
            source.scan(topic, target);
        }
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
