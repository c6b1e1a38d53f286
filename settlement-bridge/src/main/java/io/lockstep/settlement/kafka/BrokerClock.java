package io.lockstep.settlement.kafka;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Estimates the brokers' time: the append time of a lease record, advanced by {@link System#nanoTime()}. The bridge
 * timestamps its records with this time, and the brokers reject records that are too old. That fences the late requests
 * of a former writer, regardless of this machine's clock. Single-threaded.
 */
public final class BrokerClock
{
    /** The topics' message.timestamp.before.max.ms: the brokers reject older records. */
    static final long REJECTED_AFTER_MS = 10_000;
    /** Maximum tolerated clock skew between two brokers. */
    static final long SKEW_MS = 2_000;

    /** Bounds the wait when the brokers' clocks have been set back since a timestamp was taken. */
    private static final long MAX_WAIT_MS = REJECTED_AFTER_MS + WriterLease.USABLE_MS + SKEW_MS;
    private static final long WAIT_STEP_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long DRIFT_INTERVAL_NS = TimeUnit.MINUTES.toNanos(10);
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(3);
    private static final long PROBE_TIMEOUT_MS = 10_000;

    private long baseMs;
    private long baseNs;

    void set(final long brokerMs, final long nanoTime)
    {
        baseMs = brokerMs;
        baseNs = nanoTime;
    }

    boolean isSet()
    {
        return 0 != baseMs;
    }

    /** Returns the brokers' time since the epoch. */
    public long nowMs()
    {
        return baseMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - baseNs);
    }

    /** Returns true if the clock was never set, or may have drifted since. */
    public boolean isStale()
    {
        return !isSet() || System.nanoTime() - baseNs > DRIFT_INTERVAL_NS;
    }

    /**
     * Sets the clock from the append time of the next lease renewal. If no renewal arrives, this appends a probe record
     * to the lease topic and uses its time. The probe is a last resort, because it forces the lease holder to reopen
     * its sink.
     */
    public void synchronise(
        final TopicPartition lease, final TopicTailReader tails, final Producer<byte[], byte[]> producer)
        throws Exception
    {
        final long end = tails.endOffset(lease);
        final ConsumerRecord<byte[], byte[]> last = tails.last(lease, end);
        ConsumerRecord<byte[], byte[]> fresh =
            null != last && WriterLease.isProbe(last) ? null : tails.next(lease, end, RENEWAL_TIMEOUT);
        if (null == fresh)
        {
            final long offset =
                producer.send(WriterLease.probe(lease)).get(PROBE_TIMEOUT_MS, TimeUnit.MILLISECONDS).offset();
            fresh = tails.last(lease, offset + 1);
        }
        set(fresh.timestamp(), System.nanoTime());
    }

    /**
     * Waits until every broker rejects the given timestamp as too old. Until then, a request of an earlier session may
     * still be in the network or a socket buffer, and be appended after the partition's end was read.
     *
     * @param timestampMs of the newest record that may be in flight.
     */
    public void awaitRejection(final long timestampMs, final WaitListener listener) throws Exception
    {
        final long waitMs = Math.min(MAX_WAIT_MS, timestampMs + REJECTED_AFTER_MS + SKEW_MS - nowMs());
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.max(0, waitMs));
        for (long leftNs = deadlineNs - System.nanoTime(); leftNs > 0; leftNs = deadlineNs - System.nanoTime())
        {
            listener.onWait("unacknowledged records of the last session expire in " +
                (TimeUnit.NANOSECONDS.toSeconds(leftNs) + 1) + " s");
            TimeUnit.NANOSECONDS.sleep(Math.min(leftNs, WAIT_STEP_NS));
        }
    }
}
