package io.lockstep.settlement.loss;

import io.lockstep.settlement.kafka.KafkaClients;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.RecordHeaders;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The events in {@code engine.outputs}, and the answers in {@code balance.operations.results}. Single-threaded. */
final class TopicStore implements EventStore, AutoCloseable
{
    private static final int TIMEOUT_MS = 15_000;
    private static final Duration POLL = Duration.ofMillis(100);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final TopicPartition outputs;
    private final String resultsTopic;
    private long beginOffset;
    private long endOffset;
    private SinkPosition last = SinkPosition.EMPTY;

    /** @throws KafkaException when the brokers do not answer. */
    TopicStore(final SettlementConfiguration configuration)
    {
        outputs = new TopicPartition(configuration.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS), 0);
        resultsTopic = configuration.kafkaTopic(KafkaTopics.BALANCE_RESULTS);
        consumer = new KafkaConsumer<>(KafkaClients.settings(configuration,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 10,
            ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS),
            new ByteArrayDeserializer(), new ByteArrayDeserializer());
        try
        {
            findEnds();
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    private void findEnds()
    {
        if (!consumer.partitionsFor(outputs.topic()).isEmpty())
        {
            beginOffset = consumer.beginningOffsets(List.of(outputs)).get(outputs);
            endOffset = consumer.endOffsets(List.of(outputs)).get(outputs);
            scan(outputs, Math.max(beginOffset, endOffset - 1), endOffset, (record) ->
            {
                last = SinkPosition.after(event(record));
                return true;
            });
        }
    }

    /** Whether the topic had events, and has none left to tell how far it reached. */
    boolean isEmptied()
    {
        return endOffset > 0 && beginOffset == endOffset;
    }

    @Override
    public String name()
    {
        return "Kafka";
    }

    @Override
    public SinkPosition last()
    {
        return last;
    }

    /** The topic's offsets have no gaps, so an event's offset follows from the last one's. */
    @Override
    public void read(final long fromSeq, final Predicate<SettlementEvent> handler)
    {
        scan(outputs, Math.max(beginOffset, endOffset - 1 - (last.eventSeq() - fromSeq)), endOffset,
            (record) -> handler.test(event(record)));
    }

    private static SettlementEvent event(final ConsumerRecord<byte[], byte[]> record)
    {
        return new SettlementEvent(RecordHeaders.get(record, RecordHeaders.EVENT_SEQ),
            RecordHeaders.get(record, RecordHeaders.POSITION), RecordHeaders.get(record, RecordHeaders.CHAIN_HASH),
            RecordHeaders.get(record, RecordHeaders.CHAIN_ID), record.value());
    }

    /** Passes on the answers to {@code balance.operations} that were written since a time. */
    void answersSince(final long timeMs, final Consumer<ConsumerRecord<byte[], byte[]>> handler)
    {
        final List<TopicPartition> partitions = consumer.partitionsFor(resultsTopic).stream()
            .map((partition) -> new TopicPartition(partition.topic(), partition.partition())).toList();
        consumer.endOffsets(partitions).forEach((partition, end) ->
        {
            final OffsetAndTimestamp first = consumer.offsetsForTimes(Map.of(partition, timeMs)).get(partition);
            scan(partition, null == first ? end : first.offset(), end, (record) ->
            {
                handler.accept(record);
                return true;
            });
        });
    }

    private void scan(
        final TopicPartition partition, final long from, final long end,
        final Predicate<ConsumerRecord<byte[], byte[]>> handler)
    {
        if (from >= end)
        {
            return;
        }
        consumer.assign(List.of(partition));
        consumer.seek(partition, from);
        long heardNs = System.nanoTime();
        while (consumer.position(partition) < end)
        {
            for (final ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL))
            {
                if (record.offset() >= end || !handler.test(record))
                {
                    return;
                }
                heardNs = System.nanoTime();
            }
            if (System.nanoTime() - heardNs > TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS))
            {
                throw new KafkaException(partition + " cannot be read beyond offset " + consumer.position(partition));
            }
        }
    }

    @Override
    public void close()
    {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
