package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkStatus;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Sends Kafka records and awaits their acknowledgements. One thread sends and waits; callbacks run on the producer's
 * thread. The sending thread may pass a partition's records to another one, which encodes and compresses them.
 * <p>
 * The first record to a partition, and the first after a long idle period, is acknowledged before more are sent. The
 * reason: a broker has no sequence state for a new topic or an expired producer id, and would accept in-flight batches
 * out of order.
 * <p>
 * After {@link #expect}, a partition's offsets must be consecutive. An offset above the expected one means that another
 * producer has written, and an offset below it means that the brokers lost acknowledged records.
 */
final class AckTrackingProducer
{
    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long GIVE_UP_NS = TimeUnit.SECONDS.toNanos(60);
    /**
     * After this long without a send to a partition, the next record is sent alone. Well below
     * producer.id.expiration.ms, which is one day by default.
     */
    private static final long QUIET_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long ANY_OFFSET = -1;
    /** Acknowledgements unpark the waiting thread; this only paces the checks for a stall. */
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Producer<byte[], byte[]> producer;
    private final SinkStatus status;
    private final LongSupplier nanoClock;
    private final Map<String, List<Target>> targets = new HashMap<>();
    private final AtomicLong acked = new AtomicLong();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    /** Includes the records that another thread has yet to send, so none is sent once all are acknowledged. */
    private final AtomicLong sent = new AtomicLong();
    private volatile Thread waiter;
    /** Set when a send has failed, so that waiting for all acknowledgements is futile. */
    private volatile boolean isBroken;

    /** Records that can be awaited together. */
    static final class Group
    {
        private final AtomicInteger missing;

        Group(final int size)
        {
            missing = new AtomicInteger(size);
        }
    }

    /** The send state of one partition. */
    private static final class Target
    {
        private boolean isKnown;
        private long sentNs;
        private long nextOffset = ANY_OFFSET;
    }

    AckTrackingProducer(final Producer<byte[], byte[]> producer, final SinkStatus status)
    {
        this(producer, status, System::nanoTime);
    }

    AckTrackingProducer(final Producer<byte[], byte[]> producer, final SinkStatus status, final LongSupplier nanoClock)
    {
        this.nanoClock = nanoClock;
        this.producer = producer;
        this.status = status;
    }

    Producer<byte[], byte[]> producer()
    {
        return producer;
    }

    /** Sets the offset that the next record must get, in a partition that has no other writer. */
    void expect(final TopicPartition partition, final long offset)
    {
        target(partition.topic(), partition.partition()).nextOffset = offset;
    }

    /** Returns the offset that the partition's next record must get. */
    long expected(final TopicPartition partition)
    {
        return target(partition.topic(), partition.partition()).nextOffset;
    }

    private Target target(final String topic, final int partition)
    {
        final List<Target> ofTopic = targets.computeIfAbsent(topic, (name) -> new ArrayList<>());
        while (ofTopic.size() <= partition)
        {
            ofTopic.add(new Target());
        }
        return ofTopic.get(partition);
    }

    Group send(final List<ProducerRecord<byte[], byte[]>> records) throws Exception
    {
        final Group group = new Group(records.size());
        int begin = 0;
        for (int end = 1; end <= records.size(); end++)
        {
            final ProducerRecord<byte[], byte[]> first = records.get(begin);
            if (end == records.size() || !first.topic().equals(records.get(end).topic()) ||
                !first.partition().equals(records.get(end).partition()))
            {
                send(first.topic(), first.partition(), records.subList(begin, end), (it) -> it, group, Runnable::run);
                begin = end;
            }
        }
        return group;
    }

    /**
     * Sends a record for each item, all to one partition.
     *
     * @param items must not change until they are acknowledged.
     * @param group counts these records already.
     * @param lane runs its tasks in order. A partition may change its lane only while nothing is in flight.
     */
    <T> void send(
        final String topic,
        final int partition,
        final List<T> items,
        final Function<T, ProducerRecord<byte[], byte[]>> encoder,
        final Group group,
        final Executor lane) throws Exception
    {
        if (items.isEmpty())
        {
            return;
        }
        final Target target = target(topic, partition);
        final long nowNs = nanoClock.getAsLong();
        final int aloneCount = !target.isKnown || nowNs - target.sentNs > QUIET_NS ? 1 : 0;
        target.isKnown = true;
        target.sentNs = nowNs;
        if (aloneCount > 0)
        {
            submit(target, items.subList(0, aloneCount), encoder, group, lane);
            await();
        }
        submit(target, items.subList(aloneCount, items.size()), encoder, group, lane);
        checkFailure();
    }

    private <T> void submit(
        final Target target,
        final List<T> items,
        final Function<T, ProducerRecord<byte[], byte[]>> encoder,
        final Group group,
        final Executor lane)
    {
        final long firstOffset = target.nextOffset;
        target.nextOffset += ANY_OFFSET == firstOffset ? 0 : items.size();
        sent.addAndGet(items.size());
        lane.execute(() ->
        {
            int count = 0;
            try
            {
                // After a failure, a later record would leave a gap.
                while (count < items.size() && null == failure.get())
                {
                    final long offset = ANY_OFFSET == firstOffset ? ANY_OFFSET : firstOffset + count;
                    producer.send(encoder.apply(items.get(count++)),
                        (metadata, exception) -> onAck(metadata, exception, offset, group));
                }
            }
            catch (final RuntimeException | Error ex)
            {
                // If an earlier failure closed the producer, that root cause stays.
                failure.compareAndSet(null, ex);
                isBroken = true;
            }
            if (null != failure.get())
            {
                sent.addAndGet(count - items.size());
                LockSupport.unpark(waiter);
            }
        });
    }

    private void onAck(
        final RecordMetadata metadata, final Exception exception, final long expectedOffset, final Group group)
    {
        if (null != exception)
        {
            failure.compareAndSet(null, exception);
            isBroken = true;
            // Otherwise the producer would send the records after the failed ones, and leave a gap.
            producer.close(Duration.ZERO);
            LockSupport.unpark(waiter);
            return;
        }
        if (ANY_OFFSET != expectedOffset && metadata.offset() != expectedOffset)
        {
            failure.compareAndSet(null, misplaced(metadata, expectedOffset));
        }
        final boolean isLast = acked.incrementAndGet() == sent.get();
        if (0 == group.missing.decrementAndGet() || isLast)
        {
            LockSupport.unpark(waiter);
        }
    }

    private static Exception misplaced(final RecordMetadata metadata, final long expectedOffset)
    {
        if (!metadata.hasOffset() || metadata.offset() > expectedOffset)
        {
            return new KafkaException(
                metadata + " acknowledged where offset " + expectedOffset + " was expected: another writer");
        }
        // Halt instead of reopening. The record just appended hides the loss, because a reopened sink resumes from the
        // partition's last record.
        return new SinkHaltedException(metadata.topic() + " has lost acknowledged records, or was recreated: " +
            "partition " + metadata.partition() + " went back from offset " + expectedOffset + " to " +
            metadata.offset() + "; " + KafkaTopics.rebuildAdvice(
            KafkaTopics.ALL.stream().filter(metadata.topic()::endsWith).findFirst().orElse(metadata.topic())));
    }

    /** Blocks until every sent record is acknowledged. */
    void await() throws Exception
    {
        await(() -> acked.get() == sent.get());
    }

    /** Blocks until the group is acknowledged; later records may still be in flight. */
    void await(final Group group) throws Exception
    {
        await(() -> 0 == group.missing.get());
    }

    private void await(final BooleanSupplier isDone) throws Exception
    {
        waiter = Thread.currentThread();
        long progress = acked.get();
        long progressNs = System.nanoTime();
        while (!isDone.getAsBoolean())
        {
            checkFailure();
            if (Thread.interrupted())
            {
                throw new InterruptedException();
            }
            LockSupport.parkNanos(STEP_NS);
            final long nowNs = System.nanoTime();
            if (acked.get() != progress)
            {
                progress = acked.get();
                progressNs = nowNs;
                status.running();
            }
            else if (nowNs - progressNs > GIVE_UP_NS)
            {
                throw new KafkaException("no acknowledgement for " + TimeUnit.NANOSECONDS.toSeconds(GIVE_UP_NS) + " s");
            }
            else if (nowNs - progressNs > SLOW_NS)
            {
                status.retrying("no acknowledgement for " + TimeUnit.NANOSECONDS.toSeconds(nowNs - progressNs) + " s");
            }
        }
        checkFailure();
    }

    private void checkFailure() throws Exception
    {
        final Throwable ex = failure.get();
        if (ex instanceof Error error)
        {
            throw error;
        }
        if (null != ex)
        {
            throw (Exception)ex;
        }
    }

    /** Returns whether every sent record is acknowledged within the timeout. */
    boolean drain(final Duration timeout)
    {
        waiter = Thread.currentThread();
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (acked.get() != sent.get() && !isBroken && System.nanoTime() - deadlineNs < 0)
        {
            LockSupport.parkNanos(STEP_NS);
        }
        return acked.get() == sent.get();
    }

    void close(final Duration timeout)
    {
        producer.close(timeout);
    }
}
