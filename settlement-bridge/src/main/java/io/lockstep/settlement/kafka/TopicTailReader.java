package io.lockstep.settlement.kafka;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import org.agrona.collections.MutableReference;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Reads the last records of Kafka partitions. A writer may resume only from an end that {@link EndOffsetResolver}
 * returned. Single-threaded.
 */
public final class TopicTailReader implements AutoCloseable
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final String REBUILD = KafkaTopics.rebuildAdvice(KafkaTopics.ENGINE_OUTPUTS);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration LOG_END_TIMEOUT = Duration.ofSeconds(1);
    /**
     * A lookup by timestamp starts this much earlier. Timestamps of several writers are not monotonic, but a broker's
     * time index may assume that they are.
     */
    private static final long TIME_INDEX_SLACK_MS = 60_000;

    private final KafkaConsumer<byte[], byte[]> consumer;

    public TopicTailReader(final SettlementConfiguration configuration)
    {
        consumer = new KafkaConsumer<>(KafkaClients.settings(configuration,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
            // A truncated log must fail the read, not end it early.
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none",
            // A fetch at the end of one partition must not delay the fetch from the next.
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10,
            ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, KafkaClients.API_TIMEOUT_MS),
            new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    boolean exists(final TopicPartition partition)
    {
        return !consumer.partitionsFor(partition.topic()).isEmpty();
    }

    /** Returns whether there were records before {@code end}, and all of them are deleted. */
    boolean hasExpired(final TopicPartition partition, final long end)
    {
        return end > 0 && consumer.beginningOffsets(List.of(partition)).get(partition) >= end;
    }

    /** Returns the high watermark. */
    long endOffset(final TopicPartition partition)
    {
        return consumer.endOffsets(List.of(partition)).get(partition);
    }

    /**
     * Returns whether the leader's log ends at the offset, by fetching from the offset after it. A fetch beyond the
     * high watermark but within the log returns no records. A fetch beyond the log end offset fails as out of range, so
     * that error proves where the log ends.
     */
    boolean isLogEnd(final TopicPartition partition, final long offset)
    {
        try
        {
            next(partition, offset + 1, LOG_END_TIMEOUT);
            return false;
        }
        catch (final OffsetOutOfRangeException ex)
        {
            return Long.valueOf(offset + 1).equals(ex.offsetOutOfRangePartitions().get(partition));
        }
    }

    /** Polls once from an offset. Returns the last record fetched, or null on timeout. */
    ConsumerRecord<byte[], byte[]> next(final TopicPartition partition, final long from, final Duration timeout)
    {
        consumer.assign(List.of(partition));
        consumer.seek(partition, from);
        final List<ConsumerRecord<byte[], byte[]>> records = consumer.poll(timeout).records(partition);
        return records.isEmpty() ? null : records.getLast();
    }

    /** Returns the sink position in the last record of engine.outputs before {@code end}. */
    SinkPosition position(final TopicPartition partition, final long end) throws Exception
    {
        final ConsumerRecord<byte[], byte[]> last = last(partition, end);
        if (null == last)
        {
            if (end > 0)
            {
                throw new SinkHaltedException(
                    "all " + end + " records of " + partition + " were deleted, so the sink's position is lost; " +
                    REBUILD);
            }
            return SinkPosition.EMPTY;
        }
        final long eventSeq = RecordHeaders.get(last, RecordHeaders.EVENT_SEQ);
        final long chainHash = RecordHeaders.get(last, RecordHeaders.CHAIN_HASH);
        final EventView event = new EventView().wrap(new UnsafeBuffer(last.value()), 0);
        if (event.header().eventSeq() != eventSeq)
        {
            throw new SinkHaltedException("record " + last.offset() + " of " + partition + " has header eventSeq " +
                eventSeq + " but contains event " + event.header().eventSeq() + "; " + REBUILD);
        }
        return new SinkPosition(RecordHeaders.get(last, RecordHeaders.CHAIN_ID),
            new Checkpoint(eventSeq, RecordHeaders.get(last, RecordHeaders.POSITION), chainHash));
    }

    /**
     * Returns the positions before and after the last event of engine.outputs; the latter twice if the former is
     * unknown. The list is empty if the topic does not end with an event, which the sink reports.
     */
    public List<SinkPosition> lastTwoPositions(final TopicPartition partition) throws Exception
    {
        try
        {
            final long end = exists(partition) ? endOffset(partition) : 0;
            if (0 == end)
            {
                return List.of();
            }
            final SinkPosition last = position(partition, end);
            final SinkPosition before = null == last(partition, end - 1) ? last : position(partition, end - 1);
            return List.of(before.eventSeq() + 1 == last.eventSeq() ? before : last, last);
        }
        catch (final SinkHaltedException | IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            return List.of();
        }
    }

    /** Returns the last record before {@code end}, or null if there is none. */
    ConsumerRecord<byte[], byte[]> last(final TopicPartition partition, final long end) throws Exception
    {
        final long begin = consumer.beginningOffsets(List.of(partition)).get(partition);
        if (begin >= end)
        {
            return null;
        }
        consumer.assign(List.of(partition));
        ConsumerRecord<byte[], byte[]> last = null;
        // Offsets can have gaps, so widen the window until it holds a record.
        for (long distance = 1; null == last && end - distance >= begin; distance *= 16)
        {
            last = lastFrom(partition, end - distance, end);
        }
        return null == last ? lastFrom(partition, begin, end) : last;
    }

    /** Returns the record at offset 0, or null if there is none. */
    ConsumerRecord<byte[], byte[]> first(final TopicPartition partition, final long end) throws Exception
    {
        return last(partition, Math.min(1, end));
    }

    private ConsumerRecord<byte[], byte[]> lastFrom(final TopicPartition partition, final long from, final long end)
        throws Exception
    {
        final MutableReference<ConsumerRecord<byte[], byte[]>> last = new MutableReference<>();
        readFrom(partition, from, end, last::set);
        return last.get();
    }

    private void readFrom(
        final TopicPartition partition, final long from, final long end,
        final Consumer<ConsumerRecord<byte[], byte[]>> handler) throws Exception
    {
        consumer.seek(partition, from);
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (consumer.position(partition) < end)
        {
            for (final ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL))
            {
                if (record.offset() < end)
                {
                    handler.accept(record);
                }
            }
            checkTime(partition, deadlineNs);
        }
    }

    /** Passes at most the last {@code count} records before {@code end} to the handler, in order. */
    void read(
        final TopicPartition partition, final int count, final long end,
        final Consumer<ConsumerRecord<byte[], byte[]>> handler) throws Exception
    {
        final long begin = consumer.beginningOffsets(List.of(partition)).get(partition);
        consumer.assign(List.of(partition));
        readFrom(partition, Math.max(begin, end - count), end, handler);
    }

    /** Passes the records at or after a timestamp, and before offset {@code end}, to the handler in order. */
    public void readSince(
        final TopicPartition partition, final long timestampMs, final long end,
        final Consumer<ConsumerRecord<byte[], byte[]>> handler) throws Exception
    {
        final OffsetAndTimestamp first =
            consumer.offsetsForTimes(Map.of(partition, timestampMs - TIME_INDEX_SLACK_MS)).get(partition);
        if (null != first)
        {
            consumer.assign(List.of(partition));
            readFrom(partition, first.offset(), end, (record) ->
            {
                if (record.timestamp() >= timestampMs)
                {
                    handler.accept(record);
                }
            });
        }
    }

    /**
     * Returns the position after an earlier event of engine.outputs, or the start of the chain if that event is not at
     * its expected offset.
     *
     * @param newest the position in the last record before {@code end}.
     */
    SinkPosition positionAfter(
        final TopicPartition partition, final long end, final SinkPosition newest, final long eventSeq)
        throws Exception
    {
        final long next = end - (newest.eventSeq() - eventSeq);
        final SinkPosition found = next <= 0 || hasExpired(partition, next) ?
            SinkPosition.EMPTY : position(partition, next);
        return 0 != eventSeq && found.eventSeq() == eventSeq ? found :
            new SinkPosition(newest.chainId(), Checkpoint.START);
    }

    /** Loads reference.data into {@code target}. Returns its highest eventSeq, or 0 if it is empty. */
    long referenceData(final TopicPartition partition, final long end, final ReferenceData target) throws Exception
    {
        final long begin = consumer.beginningOffsets(List.of(partition)).get(partition);
        final EventView view = new EventView();
        consumer.assign(List.of(partition));
        final long[] newest = new long[1];
        readFrom(partition, begin, end, (record) ->
        {
            target.learn(view.wrap(new UnsafeBuffer(record.value()), 0));
            newest[0] = Math.max(newest[0], view.header().eventSeq());
        });
        return newest[0];
    }

    private static void checkTime(final TopicPartition partition, final long deadlineNs) throws Exception
    {
        if (System.nanoTime() - deadlineNs > 0)
        {
            throw new TimeoutException(partition + " cannot be read to its end");
        }
        if (Thread.currentThread().isInterrupted())
        {
            throw new InterruptedException();
        }
    }

    @Override
    public void close()
    {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
