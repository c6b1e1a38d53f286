package io.lockstep.settlement.kafka;

import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.util.Threads;
import org.apache.kafka.clients.producer.ProducerRecord;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Gathers legs by their partition of balance.events, and sends them. Their JSON and its compression are most of the
 * sink's work, so other threads can do both. One thread serves a whole partition, which keeps its order. Used by the
 * sink's thread, for one session.
 */
final class BalanceRecordSender implements AutoCloseable
{
    /** Holds everything that a record needs, because other threads must not read the sink's state. */
    record Leg(LedgerLeg leg, byte[] key, ReferenceData.Asset asset, long siteEpoch, byte[] eventSeqText)
    {
    }

    private final String topic;
    private final AckTrackingProducer sends;
    private final List<ExecutorService> lanes = new ArrayList<>();
    private final List<BalanceEventEncoder> encoders = new ArrayList<>();
    private final List<List<Leg>> gathered = new ArrayList<>();

    /** @param threadCount 0 to do all on the caller's thread. */
    BalanceRecordSender(final String topic, final AckTrackingProducer sends, final int threadCount)
    {
        this.topic = topic;
        this.sends = sends;
        for (int partition = 0; partition < KafkaTopics.BALANCE_PARTITIONS; partition++)
        {
            encoders.add(new BalanceEventEncoder());
            gathered.add(new ArrayList<>());
        }
        for (int i = 1; i <= threadCount; i++)
        {
            final String name = "sink-kafka-encoder-" + i;
            lanes.add(Executors.newSingleThreadExecutor((task) -> Threads.daemon(name, task)));
        }
    }

    /** Drops the legs that were added but not sent. */
    void clear()
    {
        gathered.replaceAll((legs) -> legs.isEmpty() ? legs : new ArrayList<>(legs.size()));
    }

    void add(final int partition, final Leg leg)
    {
        gathered.get(partition).add(leg);
    }

    /** @param isParallel whether to use the threads. It may change only while no record is in flight. */
    AckTrackingProducer.Group send(final long timestampMs, final byte[] chainIdText, final boolean isParallel)
        throws Exception
    {
        final AckTrackingProducer.Group group =
            new AckTrackingProducer.Group(gathered.stream().mapToInt(List::size).sum());
        for (int i = 0; i < gathered.size(); i++)
        {
            final int partition = i;
            final Executor lane = isParallel && !lanes.isEmpty() ? lanes.get(i % lanes.size()) : Runnable::run;
            sends.send(
                topic, i, gathered.get(i), (leg) -> record(partition, leg, timestampMs, chainIdText), group, lane);
        }
        clear();
        return group;
    }

    private ProducerRecord<byte[], byte[]> record(
        final int partition, final Leg it, final long timestampMs, final byte[] chainIdText)
    {
        final ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
            topic, partition, timestampMs, it.key, encoders.get(partition).encode(it.leg, it.asset, it.siteEpoch));
        record.headers()
            .add(RecordHeaders.EVENT_SEQ, it.eventSeqText)
            .add(RecordHeaders.LEG, RecordHeaders.smallText(it.leg.leg()))
            .add(RecordHeaders.CHAIN_ID, chainIdText);
        return record;
    }

    /** Close the producer first. That fails whatever a thread still tries to send. */
    @Override
    public void close()
    {
        lanes.forEach(ExecutorService::shutdownNow);
    }
}
