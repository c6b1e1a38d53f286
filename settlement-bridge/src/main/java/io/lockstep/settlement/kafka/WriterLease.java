package io.lockstep.settlement.kafka;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The right to write to the topics: a lease in a topic of its own, which its holder renews every second.
 * <p>
 * A claim counts only at the offset that its writer expected, so the first of two concurrent claims wins. All other
 * records carry the {@link BrokerClock}'s time, and the brokers reject old ones. A session starts writing only when the
 * records of every earlier session are acknowledged or too old. Only the clocks of the brokers need to agree.
 * Single-threaded.
 * <p>
 * Transactions would fence too. But readers that do not ask for committed records would then see a batch twice whenever
 * a bridge was killed in it.
 */
final class WriterLease
{
    /** The time of records runs ahead of the last renewal by at most this. */
    static final long USABLE_MS = 5_000;

    private static final long USABLE_NS = TimeUnit.MILLISECONDS.toNanos(USABLE_MS);
    private static final long EXPIRES_AFTER_NS =
        TimeUnit.MILLISECONDS.toNanos(USABLE_MS + BrokerClock.REJECTED_AFTER_MS + BrokerClock.SKEW_MS);
    private static final long RENEWED_EVERY_NS = TimeUnit.SECONDS.toNanos(1);
    /** Of these at least one counts: a record that does not is written only when its writer saw none for long. */
    private static final int RECORDS_READ = 64;
    private static final long TAKE_TIMEOUT_MS = 10_000;
    private static final long RENEWAL_TIMEOUT_MS = 2_000;
    private static final long RELEASE_TIMEOUT_MS = 1_000;
    private static final String HELD = "held";
    private static final String FREE = "free";
    /** Expects an impossible offset, so it never counts as a claim. */
    private static final byte[] PROBE = "-1 clock probe".getBytes(StandardCharsets.UTF_8);

    private final TopicPartition partition;
    private final String owner;
    private final InFlightMarker inFlight;
    private final BrokerClock clock = new BrokerClock();
    private Producer<byte[], byte[]> producer;
    private long nextOffset;
    private long seenOffset = -1;
    private long seenSinceNs;
    private boolean isHeld;
    private long sentNs;
    private long renewalTimestampMs;
    private long renewalSentNs;
    private Future<RecordMetadata> renewal;

    private record Claim(long offset, long timestampMs, long expectedOffset, boolean isHeld, String owner)
    {
        private static Claim of(final ConsumerRecord<byte[], byte[]> stored)
        {
            final String[] words = new String(stored.value(), StandardCharsets.UTF_8).split(" ", 3);
            return new Claim(
                stored.offset(), stored.timestamp(), Long.parseLong(words[0]), HELD.equals(words[1]), words[2]);
        }
    }

    /**
     * @param owner name of this bridge, the same after it was started again.
     */
    WriterLease(final TopicPartition partition, final String owner, final InFlightMarker inFlight)
    {
        this.partition = partition;
        this.owner = owner;
        this.inFlight = inFlight;
    }

    /** A record that only asks for the brokers' time. */
    static ProducerRecord<byte[], byte[]> probe(final TopicPartition partition)
    {
        return new ProducerRecord<>(partition.topic(), partition.partition(), null, PROBE);
    }

    static boolean isProbe(final ConsumerRecord<byte[], byte[]> record)
    {
        return Arrays.equals(PROBE, record.value());
    }

    BrokerClock clock()
    {
        return clock;
    }

    /**
     * Take the lease if it is free, has run out, or is this bridge's already. {@link #awaitFence} must follow.
     *
     * @param tails       to read it by.
     * @param newProducer to write it by from now on.
     * @return who has it instead, or null when this bridge has it.
     * @throws Exception when Kafka does not answer.
     */
    String take(final TopicTails tails, final Producer<byte[], byte[]> newProducer) throws Exception
    {
        producer = newProducer;
        isHeld = false;
        renewal = null;
        while (true)
        {
            final long end = tails.endOffset(partition);
            final Claim[] last = new Claim[1];
            tails.read(partition, RECORDS_READ, end, (stored) ->
            {
                final Claim claim = Claim.of(stored);
                last[0] = claim.offset() == claim.expectedOffset() ? claim : last[0];
            });
            if (null != last[0] && last[0].isHeld())
            {
                if (!owner.equals(last[0].owner()) && !hasRunOut(last[0].offset()))
                {
                    return last[0].owner();
                }
                if (owner.equals(last[0].owner()) && !inFlight.covers(last[0].offset()))
                {
                    inFlight.mark(last[0].timestampMs() + USABLE_MS);
                }
            }
            nextOffset = end;
            send(HELD);
            finishRenewal(TAKE_TIMEOUT_MS);
            if (isHeld)
            {
                clock.set(tails.last(partition, nextOffset).timestamp(), System.nanoTime());
                return null;
            }
        }
    }

    /** Wait until no unacknowledged record of this bridge's last session can be appended. */
    void awaitFence(final WaitListener listener) throws Exception
    {
        clock.awaitRejection(inFlight.timestampMs(), listener);
        inFlight.clear();
    }

    private boolean hasRunOut(final long offset)
    {
        if (offset != seenOffset)
        {
            seenOffset = offset;
            seenSinceNs = System.nanoTime();
        }
        return System.nanoTime() - seenSinceNs > EXPIRES_AFTER_NS;
    }

    private void send(final String state)
    {
        inFlight.cover(nextOffset);
        renewalSentNs = System.nanoTime();
        renewalTimestampMs = clock.isSet() ? clock.nowMs() : System.currentTimeMillis();
        renewal = producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), renewalTimestampMs, null,
            (nextOffset + " " + state + " " + owner).getBytes(StandardCharsets.UTF_8)));
    }

    private void finishRenewal(final long timeoutMs) throws Exception
    {
        final RecordMetadata stored;
        try
        {
            stored = renewal.get(timeoutMs, TimeUnit.MILLISECONDS);
        }
        catch (final ExecutionException ex)
        {
            throw ex.getCause() instanceof Exception cause ? cause : ex;
        }
        catch (final TimeoutException ex)
        {
            throw new TimeoutException("Kafka has not answered for " + timeoutMs + " ms");
        }
        renewal = null;
        isHeld = stored.offset() == nextOffset;
        nextOffset = stored.offset() + 1;
        sentNs = renewalSentNs;
        // Early releases of Redpanda 25.3 leave the append time out, and the producer then reports the create time.
        if (stored.timestamp() != renewalTimestampMs)
        {
            clock.set(stored.timestamp(), sentNs);
        }
    }

    /**
     * Go on holding it. This blocks only when the last renewal is too old to write under.
     *
     * @throws Exception when another bridge has the lease, or Kafka does not answer.
     */
    void renew() throws Exception
    {
        finishRenewalWhenDue();
        if (null == renewal && System.nanoTime() - sentNs > RENEWED_EVERY_NS)
        {
            send(HELD);
            finishRenewalWhenDue();
        }
    }

    private void finishRenewalWhenDue() throws Exception
    {
        if (null != renewal && (renewal.isDone() || System.nanoTime() - sentNs > USABLE_NS))
        {
            finishRenewal(RENEWAL_TIMEOUT_MS);
        }
        if (!isHeld)
        {
            throw new KafkaException("another bridge has become the writer");
        }
    }

    /**
     * Renew, and note that records are about to be sent.
     *
     * @return the timestamp that they must carry.
     * @throws Exception when another bridge has the lease, or Kafka does not answer.
     */
    long stamp() throws Exception
    {
        renew();
        // Read before the age is checked, so that a pause between the two cannot extend the lease.
        final long timestampMs = clock.nowMs();
        final long ageNs = System.nanoTime() - sentNs;
        if (ageNs > USABLE_NS)
        {
            throw new TimeoutException("Kafka took " + TimeUnit.NANOSECONDS.toMillis(ageNs) +
                " ms to renew the writer's lease");
        }
        inFlight.mark(timestampMs);
        return timestampMs;
    }

    /** Every record that was stamped is acknowledged. */
    void onAcknowledged()
    {
        inFlight.clear();
    }

    /** Let another bridge have it at once, unless records may be in flight. */
    void release() throws Exception
    {
        if (isHeld && InFlightMarker.NONE == inFlight.timestampMs())
        {
            if (null != renewal)
            {
                finishRenewal(RELEASE_TIMEOUT_MS);
            }
            if (isHeld)
            {
                send(FREE);
                isHeld = false;
                renewal.get(RELEASE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            }
        }
    }
}
