package io.lockstep.settlement.verify;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.RecordHeaders;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

import java.nio.ByteOrder;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Compares a topic of raw SBE events with one range of the stream: engine.outputs, which has every event, or
 * reference.data, which has at least the latest event per key. Single-threaded.
 */
final class EventTopicCheck
{
    private static final int MIN_EVENT_LENGTH =
        MessageHeaderDecoder.ENCODED_LENGTH + EventHeaderDecoder.ENCODED_LENGTH + EventChain.HASH_LENGTH;

    private final Check check;
    private final boolean isCompacted;
    private final StreamCheck stream;
    private final EventModel model;
    private final EventView view = new EventView();
    private final UnsafeBuffer buffer = new UnsafeBuffer();
    private final BitSet seen = new BitSet();
    private final Map<String, Long> latestSeqs = new HashMap<>();
    /** Retention has deleted the events up to this one. */
    private long deletedSeq;
    private long baseSeq;
    private long previousSeq;
    private long newestSeq;

    EventTopicCheck(final String topic, final StreamCheck stream, final EventModel model)
    {
        this.stream = stream;
        this.model = model;
        isCompacted = KafkaTopics.REFERENCE_DATA.equals(topic);
        check = new Check("kafka " + topic);
        check.tally(Check.REPEATS, 0);
    }

    /** After a restore the topic may begin at the fork. */
    void beginAfter(final long eventSeq)
    {
        baseSeq = eventSeq;
    }

    /** Offsets in engine.outputs count the events, so a lost event cannot be mistaken for an expired one. */
    void onPartition(final int partition, final long beginOffset, final boolean isResumed)
    {
        if (0 == partition && !isResumed)
        {
            deletedSeq = baseSeq + beginOffset;
        }
    }

    void onRecord(final ConsumerRecord<byte[], byte[]> stored)
    {
        final TopicRecord record = new TopicRecord(stored, check);
        final long intactSeq = intactSeq(stored.value());
        final long eventSeq = intactSeq > 0 ? intactSeq : record.header(RecordHeaders.EVENT_SEQ);
        final boolean isInOrder = eventSeq > previousSeq;
        previousSeq = eventSeq;
        newestSeq = Math.max(newestSeq, eventSeq);
        if (isCompacted)
        {
            latestSeqs.merge(String.valueOf(TopicRecord.text(stored.key())), eventSeq, Math::max);
        }

        if (eventSeq < 1)
        {
            record.fail("value", "matches no event");
        }
        else if (eventSeq < stream.firstSeq() && !isCompacted)
        {
            check.failRepeated(() -> "event " + eventSeq + ", which follows later ones,");
        }
        else if (stream.isInRange(eventSeq))
        {
            check.countItem();
            final int index = (int)(eventSeq - stream.firstSeq());
            if (seen.get(index))
            {
                check.failRepeated(() -> "event " + eventSeq);
            }
            else if (!isInOrder)
            {
                record.fail("order", "has event " + eventSeq + " after a later one");
            }
            seen.set(index);

            if (intactSeq > 0)
            {
                compare(record, stored, eventSeq);
            }
            else
            {
                record.fail("value", "differs from event " + eventSeq + " of the stream");
            }
        }
    }

    /** Returns the eventSeq of the event in the range that has exactly these bytes, or 0. */
    private long intactSeq(final byte[] value)
    {
        if (null == value || value.length < MIN_EVENT_LENGTH)
        {
            return 0;
        }
        buffer.wrap(value);
        final long eventSeq = buffer.getLong(MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        return stream.isInRange(eventSeq) &&
            stream.hash(eventSeq) == EventChain.next(stream.hash(eventSeq - 1), buffer, 0, value.length) &&
            stream.hash(eventSeq) == buffer.getLong(value.length - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN) ?
            eventSeq : 0;
    }

    private void compare(final TopicRecord record, final ConsumerRecord<byte[], byte[]> stored, final long eventSeq)
    {
        view.wrap(buffer, 0);
        final String key = isCompacted ? ExpectedReference.recordKey(view) : Long.toString(eventSeq);
        if (null == key)
        {
            record.fail("value", "has event " + eventSeq + ", which is not reference data");
        }
        record.expectKey(key);
        record.expectPartition(0);

        final Map<String, String> headers = new HashMap<>();
        headers.put(RecordHeaders.EVENT_SEQ, Long.toString(eventSeq));
        headers.put(RecordHeaders.TEMPLATE_ID, Integer.toString(view.templateId()));
        headers.put(RecordHeaders.CHAIN_ID, Long.toUnsignedString(stream.chainId()));
        headers.put(RecordHeaders.CHAIN_HASH, Long.toUnsignedString(stream.hash(eventSeq)));
        headers.put(RecordHeaders.POSITION, Long.toString(stream.position(eventSeq)));
        final Header skipped = stored.headers().lastHeader(RecordHeaders.SKIPPED);
        if (null != skipped && !isCompacted)
        {
            check.tally("skipped by an operator", 1);
            headers.put(RecordHeaders.SKIPPED, TopicRecord.text(skipped.value()));
        }
        final Header base = stored.headers().lastHeader(RecordHeaders.STARTS_AFTER);
        if (null != base && isCompacted)
        {
            // Accept any value: the other topics may have been rebuilt since this record was written.
            headers.put(RecordHeaders.STARTS_AFTER, TopicRecord.text(base.value()));
        }
        if (0 != baseSeq)
        {
            final Checkpoint stated = RecordHeaders.startsAfter(stored);
            final boolean isKnown = stream.isInRange(baseSeq);
            headers.put(RecordHeaders.STARTS_AFTER, (eventSeq - stored.offset() - 1) + " " +
                (isKnown ? stream.position(baseSeq) : stated.position()) + " " +
                Long.toUnsignedString(isKnown ? stream.hash(baseSeq) : stated.chainHash()));
        }
        record.expectHeaders(headers);
    }

    Check finish()
    {
        if (isCompacted)
        {
            model.referenceRows().latestSeqs().forEach((key, eventSeq) ->
            {
                if (stream.isInRange(eventSeq) && latestSeqs.getOrDefault(key, 0L) < eventSeq)
                {
                    check.failMissing(() -> "event " + eventSeq + " with key " + key);
                }
            });
        }
        else
        {
            for (int i = seen.nextClearBit(0); stream.isInRange(stream.firstSeq() + i); i = seen.nextClearBit(i + 1))
            {
                final long eventSeq = stream.firstSeq() + i;
                if (eventSeq <= baseSeq)
                {
                    check.tally("before the topic's start at a fork", 1);
                }
                else if (eventSeq <= deletedSeq)
                {
                    check.tally("deleted by Kafka", 1);
                }
                else
                {
                    check.failMissing(() -> "event " + eventSeq);
                }
            }
        }
        return check;
    }

    long newestSeq()
    {
        return newestSeq;
    }
}
