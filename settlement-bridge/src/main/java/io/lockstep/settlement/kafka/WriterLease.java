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
 * The exclusive right to write to the topics: a lease in its own topic, which the holder renews every second.
 * <p>
 * Each lease record is a claim that names the offset its writer expects it to get. A claim is valid only at that
 * offset, so the first of two concurrent claims wins. Data records carry the {@link BrokerClock}'s time, and the
 * brokers reject old ones. A session starts writing only once the records of all earlier sessions are acknowledged or
 * expired. Only the brokers' clocks need to agree. Single-threaded.
 * <p>
 * Kafka transactions would fence too, but read_uncommitted consumers would see a batch twice whenever a bridge was
 * killed in the middle of it.
 */
final class WriterLease
{
    /** How long after a renewal the holder may still timestamp records. */
    static final long USABLE_MS = 5_000;

    private static final long USABLE_NS = TimeUnit.MILLISECONDS.toNanos(USABLE_MS);
    private static final long EXPIRES_AFTER_NS =
        TimeUnit.MILLISECONDS.toNanos(USABLE_MS + BrokerClock.REJECTED_AFTER_MS + BrokerClock.SKEW_MS);
    private static final long RENEWED_EVERY_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * How many of the lease topic's last records are searched for the latest valid claim. Invalid claims are too rare
     * to fill them: a bridge competes for a held lease only after a long time without a valid claim.
     */
    private static final int RECORDS_READ = 64;
    private static final long TAKE_TIMEOUT_MS = 10_000;
    private static final long RENEWAL_TIMEOUT_MS = 2_000;
    private static final long RELEASE_TIMEOUT_MS = 1_000;
    private static final String HELD = "held";
    private static final String FREE = "free";
    /**
     * The value of a probe record. It names the expected offset -1, which no record gets, so it is never a valid claim.
     */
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

    /** @param owner this bridge's name; stable across restarts. */
    WriterLease(final TopicPartition partition, final String owner, final InFlightMarker inFlight)
    {
        this.partition = partition;
        this.owner = owner;
        this.inFlight = inFlight;
    }

    /** Returns a record that only serves to learn the brokers' time. */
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
     * Acquires the lease if it is free, expired or already this bridge's. Call {@link #awaitFence} afterwards.
     *
     * @param newProducer used for all later lease records.
     * @return the other holder's name, or null if this bridge now holds the lease.
     */
    String take(final TopicTailReader tails, final Producer<byte[], byte[]> newProducer) throws Exception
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
                if (!owner.equals(last[0].owner()) && !hasExpired(last[0].offset()))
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

    /** Waits until no unacknowledged record of this bridge's last session can still be appended. */
    void awaitFence(final WaitListener listener) throws Exception
    {
        clock.awaitRejection(inFlight.timestampMs(), listener);
        inFlight.clear();
    }

    private boolean hasExpired(final long offset)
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
        // Early releases of Redpanda 25.3 omit the append time, and the producer then reports the create time.
        if (stored.timestamp() != renewalTimestampMs)
        {
            clock.set(stored.timestamp(), sentNs);
        }
    }

    /**
     * Renews the lease when that is due. Blocks only if the last acknowledged renewal is older than {@link #USABLE_MS}.
     *
     * @throws Exception when another bridge has the lease, or Kafka does not respond.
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
     * Renews the lease, marks records as in flight, and returns the timestamp that they must carry.
     *
     * @throws Exception when another bridge has the lease, or Kafka does not respond.
     */
    long stamp() throws Exception
    {
        renew();
        // Read the clock before checking the age, so that a pause between the two cannot extend the lease.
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

    /** Call this once every stamped record is acknowledged. */
    void onAcknowledged()
    {
        inFlight.clear();
    }

    /** Releases the lease, unless records may be in flight: then it must expire instead. */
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
