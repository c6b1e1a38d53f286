package io.lockstep.benchmarks.load;

import io.lockstep.tools.HttpConnection;
import io.lockstep.util.Threads;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Polls the bridge's status page on its own thread, and passes the sinks' positions to the run's latency tracker. Any
 * thread may read the latest sample.
 */
final class BridgeProbe implements AutoCloseable
{
    private static final long SELECT_TIMEOUT_MS = 100;
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    /** One sample of the status page, with the times of the response ({@code atNs}) and of the request. */
    record Sample(BridgeStatus bridge, long atNs, long askedNs)
    {
    }

    private final Selector selector;
    private final HttpConnection connection;
    private final byte[] request;
    private final long intervalNs;
    private final NanoClock clock;
    private final Histogram intervals = new Histogram(3);
    private final Thread thread = Threads.daemon("bridge-probe", this::watch);
    private volatile SettlementLatencyTracker tracker;
    private volatile Sample sample;
    private volatile String lastError;
    private volatile boolean isClosed;

    /**
     * @param url base URL of the bridge's status server.
     * @param intervalNs between polls.
     */
    BridgeProbe(final URI url, final long intervalNs, final NanoClock clock) throws IOException
    {
        this.selector = Selector.open();
        this.connection = new HttpConnection(new InetSocketAddress(url.getHost(), url.getPort()), true, selector);
        this.request = ("GET /status HTTP/1.1\r\nHost: " + url.getAuthority() + "\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
        this.intervalNs = intervalNs;
        this.clock = clock;
    }

    /**
     * Starts polling, and waits for the first sample.
     *
     * @throws IOException if the bridge does not respond in time.
     */
    void start(final long timeoutNs) throws IOException
    {
        thread.start();
        if (!Polling.until(timeoutNs, () -> null != sample))
        {
            throw new IOException("no status from the bridge: " + lastError);
        }
    }

    /** Sets the tracker that receives further samples; null for none. */
    void tracker(final SettlementLatencyTracker rowTracker)
    {
        tracker = rowTracker;
    }

    /** The latest sample. */
    Sample sample()
    {
        return sample;
    }

    /**
     * Waits until both sinks hold an event.
     *
     * @param eventSeq of the event, or {@link CommandOutcomeListener#NO_EVENT_SEQ} for the last event that the bridge
     *     has received at the next poll.
     * @return the clock's time at which both sinks held the event, or -1 on timeout.
     */
    long awaitCaughtUp(final long eventSeq, final long timeoutNs)
    {
        final long startNs = clock.nanoTime();
        long wanted = eventSeq;
        while (clock.nanoTime() - startNs < timeoutNs)
        {
            final Sample last = sample;
            if (last.askedNs - startNs >= 0)
            {
                wanted = CommandOutcomeListener.NO_EVENT_SEQ == wanted ? last.bridge.tailEventSeq() : wanted;
                if (last.bridge.covers(wanted))
                {
                    return last.atNs;
                }
            }
            LockSupport.parkNanos(WAIT_NS);
        }
        return -1;
    }

    /**
     * Returns a percentile of the actual polling interval in nanoseconds. That interval is the resolution of the
     * measured latencies to the stores.
     */
    long intervalAtPercentile(final double percentile)
    {
        synchronized (intervals)
        {
            return intervals.getValueAtPercentile(percentile);
        }
    }

    private void watch()
    {
        long dueNs = clock.nanoTime();
        while (!isClosed)
        {
            final long nowNs = clock.nanoTime();
            if (nowNs - dueNs < 0)
            {
                LockSupport.parkNanos(Math.min(dueNs - nowNs, intervalNs));
                continue;
            }
            // Schedule from now: missed polls are not made up.
            dueNs = nowNs + intervalNs;
            try
            {
                pollStatus(nowNs);
            }
            catch (final IOException ex)
            {
                lastError = ex.toString();
                connection.close();
            }
        }
        connection.close();
        CloseHelper.quietClose(selector);
    }

    private void pollStatus(final long askedNs) throws IOException
    {
        connection.send(request);
        while (!connection.poll())
        {
            if (isClosed || clock.nanoTime() - askedNs > RESPONSE_TIMEOUT_NS)
            {
                throw new IOException("no response within 2 s");
            }
            selector.select((key) -> connection.onReadable(), SELECT_TIMEOUT_MS);
        }
        if (200 != connection.response().status())
        {
            throw new IOException("status " + connection.response().status());
        }
        final BridgeStatus bridge = BridgeStatus.parse(connection.response().body());
        final long atNs = clock.nanoTime();
        if (null != sample)
        {
            synchronized (intervals)
            {
                intervals.recordValue(atNs - sample.atNs);
            }
        }
        final SettlementLatencyTracker current = tracker;
        if (null != current)
        {
            current.onStatus(bridge, atNs);
        }
        sample = new Sample(bridge, atNs, askedNs);
    }

    /** Stops polling and joins the thread, so that its results can be read safely. */
    @Override
    public void close()
    {
        isClosed = true;
        Threads.join(thread, CLOSE_TIMEOUT_MS);
    }
}
