package io.lockstep.settlement.verify;

import io.lockstep.settlement.kafka.RecordHeaders;
import org.apache.kafka.clients.consumer.ConsumerRecord;

import java.util.HashMap;
import java.util.Map;

/**
 * Where the next range continues in each topic. The offsets count only for the range that follows theirs, and only
 * while the topic has not been recreated or cut short. Single-threaded.
 */
final class TopicOffsets
{
    private final Map<String, Cursor> cursors = new HashMap<>();
    private long nextSeq;
    /** Answers before this time have not been read. */
    private long answersSinceMs = Long.MIN_VALUE;

    record Cursor(String topicId, HashMap<Integer, Long> offsets)
    {
    }

    /** Returns the offset per partition, which retention may have passed; or null if it is unknown. */
    Map<Integer, Long> find(
        final KafkaCheck.RecordSource source, final String topic, final String cursorName, final long firstSeq)
    {
        final Map<Integer, Long> offsets = new HashMap<>();
        source.beginOffsets(topic).keySet().forEach((partition) -> offsets.put(partition, 0L));
        if (1 == firstSeq || offsets.isEmpty())
        {
            return offsets;
        }
        final Cursor cursor = firstSeq == nextSeq ? cursors.get(cursorName) : null;
        if (null == cursor || !cursor.topicId.equals(source.topicId(topic)))
        {
            return null;
        }
        final Map<Integer, Long> ends = source.endOffsets(topic);
        offsets.replaceAll((partition, zero) -> cursor.offsets.getOrDefault(partition, zero));
        return offsets.keySet().stream().allMatch((it) -> offsets.get(it) <= ends.get(it)) ? offsets : null;
    }

    /** Finds by binary search the first record of each partition that is of this event or a later one. */
    static Map<Integer, Long> search(final KafkaCheck.RecordSource source, final String topic, final long eventSeq)
    {
        final Map<Integer, Long> offsets = new HashMap<>(source.beginOffsets(topic));
        final Map<Integer, Long> ends = source.endOffsets(topic);
        offsets.replaceAll((partition, begin) ->
        {
            long low = begin;
            long high = ends.get(partition);
            while (low < high)
            {
                final long middle = low + high >>> 1;
                final long[] foundSeq = {Long.MAX_VALUE};
                source.scan(topic, Map.of(partition, middle), (record) ->
                {
                    foundSeq[0] = eventSeq(record);
                    return false;
                });
                if (foundSeq[0] < eventSeq)
                {
                    low = middle + 1;
                }
                else
                {
                    high = middle;
                }
            }
            return low;
        });
        return offsets;
    }

    static long eventSeq(final ConsumerRecord<byte[], byte[]> record)
    {
        return new TopicRecord(record, null).header(RecordHeaders.EVENT_SEQ);
    }

    long answersSinceMs()
    {
        return answersSinceMs;
    }

    /** Replaces all offsets with those at which the range of {@code firstSeq} begins. */
    void replace(final long firstSeq, final Map<String, Cursor> next, final long sinceMs)
    {
        nextSeq = firstSeq;
        answersSinceMs = sinceMs;
        cursors.clear();
        cursors.putAll(next);
    }
}
