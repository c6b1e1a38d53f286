package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;

import java.util.Arrays;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Measures each order's latency until a store holds its events. The latency ends at the first sample in which the
 * store's position is at or past the order's last event. The bridge advances the position only after it has written all
 * rows up to it. A latency is therefore never too low, and it is too high by at most the polling interval.
 * <p>
 * Thread-safe. An order may be registered before or after the sample that covers it; {@link #onOrder} never blocks.
 */
public final class StoreLatencyTracker implements OrderEventListener
{
    private record Order(long eventSeq, long intendedNs) implements Comparable<Order>
    {
        @Override
        public int compareTo(final Order other)
        {
            return Long.compare(eventSeq, other.eventSeq);
        }
    }

    private final Queue<Order> inbox = new ConcurrentLinkedQueue<>();
    private final PriorityQueue<Order> waiting = new PriorityQueue<>();
    private final MinuteHistograms rows;
    private long[] progressSeqs = new long[1024];
    private long[] progressNs = new long[1024];
    private int progressCount;

    public StoreLatencyTracker(final long startNs)
    {
        rows = new MinuteHistograms(startNs);
    }

    @Override
    public void onOrder(final long eventSeq, final long intendedNs)
    {
        inbox.add(new Order(eventSeq, intendedNs));
    }

    /** Records a sample: at {@code nowNs} the store held all rows up to {@code eventSeq}. */
    public synchronized void onProgress(final long eventSeq, final long nowNs)
    {
        if (0 == progressCount || eventSeq > progressSeqs[progressCount - 1])
        {
            append(eventSeq, nowNs);
        }
        for (Order order = inbox.poll(); null != order; order = inbox.poll())
        {
            if (order.eventSeq <= progressSeqs[progressCount - 1])
            {
                record(order, progressNs[firstCovering(order.eventSeq)]);
            }
            else
            {
                waiting.add(order);
            }
        }
        while (!waiting.isEmpty() && waiting.peek().eventSeq <= progressSeqs[progressCount - 1])
        {
            record(waiting.poll(), nowNs);
        }
    }

    private void append(final long eventSeq, final long nowNs)
    {
        if (progressCount == progressSeqs.length)
        {
            progressSeqs = Arrays.copyOf(progressSeqs, progressCount * 2);
            progressNs = Arrays.copyOf(progressNs, progressCount * 2);
        }
        progressSeqs[progressCount] = eventSeq;
        progressNs[progressCount] = nowNs;
        progressCount++;
    }

    private int firstCovering(final long eventSeq)
    {
        final int found = Arrays.binarySearch(progressSeqs, 0, progressCount, eventSeq);
        return found >= 0 ? found : -found - 1;
    }

    private void record(final Order order, final long nowNs)
    {
        rows.record(order.intendedNs, Math.max(0, nowNs - order.intendedNs));
    }

    /** The number of orders that no sample has covered yet. */
    public synchronized long missing()
    {
        return inbox.size() + waiting.size();
    }

    /** Returns a copy of the latencies from scheduled time to stored rows, in nanoseconds. */
    public synchronized Histogram rows()
    {
        return rows.between(0, Integer.MAX_VALUE);
    }

    /** As {@link #rows()}, for a range of minutes; the end is exclusive. */
    synchronized Histogram between(final int beginMinute, final int endMinute)
    {
        return rows.between(beginMinute, endMinute);
    }
}
