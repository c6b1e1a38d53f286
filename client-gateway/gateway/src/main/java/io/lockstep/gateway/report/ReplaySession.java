package io.lockstep.gateway.report;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.client.AeronCluster;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Sends one client's replays to its egress channel. A new query replaces the current one. Not thread-safe. */
final class ReplaySession implements AutoCloseable
{
    private static final long IDLE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long BUSY_POLL_US = 500;
    private static final long CONNECT_POLL_US = 20_000;
    private static final long IDLE_POLL_US = 1_000_000;

    private final Deque<byte[]> unsent = new ArrayDeque<>();
    private final UnsafeBuffer message = new UnsafeBuffer();
    private final Aeron aeron;
    private final String endpoint;
    private final long registrationId;
    private final long reportCostNs;
    private ExclusivePublication publication;
    private ReplayJob job;
    private ReplayJob nextJob;
    private CompletableFuture<List<byte[]>> page;
    private byte[] answer;
    private long activeNs;
    private long resumeNs;

    /** @param endpoint has an IP address, so that the media driver looks nothing up. */
    ReplaySession(final Aeron aeron, final String endpoint, final long reportCostNs, final long nowNs)
    {
        this.aeron = aeron;
        this.endpoint = endpoint;
        this.reportCostNs = reportCostNs;
        resumeNs = nowNs;
        // The channel URI comes from the client, so take only its endpoint and set all other parameters here.
        registrationId = aeron.asyncAddExclusivePublication("aeron:udp?term-length=256k|linger=0|endpoint=" + endpoint,
            AeronCluster.Configuration.egressStreamId());
    }

    String endpoint()
    {
        return endpoint;
    }

    void start(final ReplayJob newJob, final long nowNs)
    {
        nextJob = newJob;
        activeNs = nowNs;
    }

    /** Sends one message that is not part of the replay. It replaces an earlier such message that is still unsent. */
    void answer(final byte[] bytes, final long nowNs)
    {
        answer = bytes;
        activeNs = nowNs;
    }

    private boolean hasPages()
    {
        return null != job && !job.isEnded();
    }

    /** The time until the next poll. A client behind a firewall never connects, and must not keep the thread busy. */
    long pollIntervalUs()
    {
        return !hasWork() ? IDLE_POLL_US : isConnected() ? BUSY_POLL_US : CONNECT_POLL_US;
    }

    boolean hasWork()
    {
        return null != answer || null != nextJob || null != page || !unsent.isEmpty() || hasPages();
    }

    long activeNs()
    {
        return activeNs;
    }

    private boolean isConnected()
    {
        return null != publication && publication.isConnected();
    }

    boolean isExpired(final long nowNs)
    {
        return nowNs - activeNs > IDLE_TIMEOUT_NS;
    }

    /** @param executor runs on this thread. */
    void poll(final Executor executor, final long nowNs)
    {
        publication = null == publication ? aeron.getExclusivePublication(registrationId) : publication;
        if (null != answer && isConnected() && offer(answer))
        {
            answer = null;
        }
        if (!isConnected() || null != page && !page.isDone())
        {
            return;
        }
        if (null != page)
        {
            unsent.addAll(page.join());
            page = null;
        }
        if (null != nextJob)
        {
            resumeNs = nowNs + Math.max(resumeNs - nowNs, null == job ? 0 : job.unpaidReports() * reportCostNs);
            job = nextJob;
            nextJob = null;
            unsent.clear();
        }
        while (!unsent.isEmpty() && offer(unsent.element()))
        {
            unsent.remove();
            activeNs = nowNs;
        }
        if (unsent.isEmpty() && hasPages() && nowNs - resumeNs >= 0)
        {
            page = job.nextPage(executor);
        }
    }

    private boolean offer(final byte[] bytes)
    {
        message.wrap(bytes);
        return publication.offer(message) > 0;
    }

    @Override
    public void close()
    {
        aeron.asyncRemovePublication(registrationId);
    }
}
