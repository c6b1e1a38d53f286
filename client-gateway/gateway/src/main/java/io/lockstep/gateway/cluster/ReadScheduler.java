package io.lockstep.gateway.cluster;

import io.lockstep.gateway.cluster.Caller.Lane;
import io.lockstep.gateway.cluster.ModelQuery.Awaited;
import io.lockstep.gateway.follow.ModelUpdater;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Runs each read once the model has reached the read's eventSeq and is at a command boundary, or times it out. Reads
 * get a bounded share of each duty cycle, so a backlog of them delays neither commands, keep-alives nor events.
 * Confined to the agent's thread.
 */
final class ReadScheduler
{
    private static final long READ_BUDGET_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long MAX_PREFETCH_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Reads that belong to an order or a cancel. They do not queue behind queries. */
    private final Deque<PendingRequest> commandReads = new ArrayDeque<>();
    private final Deque<PendingRequest> queryReads = new ArrayDeque<>();
    private final Deque<PendingRequest> keyReads = new ArrayDeque<>();
    private final Deque<PendingRequest> orderReads = new ArrayDeque<>();
    private final Long2LongCounterMap queryCountsByClient = new Long2LongCounterMap(0);
    private final ModelUpdater feed;
    private final AdmissionControl admission;
    private final long readTimeoutNs;
    private final NanoClock clock;
    /** The last event that was prefetched for the oldest waiting order read, and the time at which that happened. */
    private long progressEventSeq;
    private long progressNs;

    ReadScheduler(
        final ModelUpdater feed, final AdmissionControl admission, final long readTimeoutNs, final NanoClock clock)
    {
        this.feed = feed;
        this.admission = admission;
        this.readTimeoutNs = readTimeoutNs;
        this.clock = clock;
        this.progressNs = clock.nanoTime();
    }

    void add(final PendingRequest request, final long minEventSeq)
    {
        if (Awaited.NOTHING == request.query.awaited())
        {
            run(request);
            return;
        }
        if (Awaited.ORDERS == request.query.awaited())
        {
            orderReads.addLast(request);
            return;
        }
        request.seenEventSeq = minEventSeq;
        if (Awaited.KEYS == request.query.awaited())
        {
            keyReads.addLast(request);
        }
        else if (Lane.QUERY == request.caller.lane())
        {
            queryReads.addLast(request);
            queryCountsByClient.incrementAndGet(request.caller.clientId());
        }
        else
        {
            commandReads.addLast(request);
        }
    }

    boolean hasQueryOf(final long clientId)
    {
        return queryCountsByClient.containsKey(clientId);
    }

    /**
     * @param lagNs a lower bound of the model's lag.
     * @param isFarBehind whether reads that belong to commands use their fallback at once, so that no cancel waits for
     *     a timeout.
     */
    int poll(final long nowNs, final long lagNs, final boolean isFarBehind)
    {
        final int work = runReads(orderReads, nowNs, readTimeoutNs) + prefetchOrders(nowNs, lagNs);
        return work + runReads(keyReads, nowNs, readTimeoutNs) +
            runReads(commandReads, nowNs, isFarBehind ? 0 : readTimeoutNs) + runReads(queryReads, nowNs, readTimeoutNs);
    }

    private int prefetchOrders(final long nowNs, final long lagNs)
    {
        final PendingRequest first = orderReads.peekFirst();
        if (null == first ||
            Math.max(lagNs, nowNs - first.submittedNs) < Math.min(MAX_PREFETCH_DELAY_NS, readTimeoutNs / 4))
        {
            return 0;
        }
        if (!feed.orders().canServe(first.accountId))
        {
            // The prefetcher cannot serve this account. Move its read to the queue for the model, so that it does not
            // block other accounts.
            commandReads.addLast(orderReads.removeFirst());
            return 1;
        }
        feed.orders().require(first.accountId, () -> orderReads.stream().mapToLong((read) -> read.accountId), nowNs);
        final long eventSeq = feed.orders().eventSeq();
        if (eventSeq != progressEventSeq && 0 != eventSeq && eventSeq <= first.seenEventSeq)
        {
            progressEventSeq = eventSeq;
            progressNs = nowNs;
        }
        return 0;
    }

    void timeOutAll()
    {
        orderReads.forEach(this::timeOut);
        keyReads.forEach(this::timeOut);
        commandReads.forEach(this::timeOut);
        queryReads.forEach(this::timeOut);
    }

    void timeOut(final PendingRequest request)
    {
        admission.release(request);
        request.query.runFallback();
    }

    private void run(final PendingRequest request)
    {
        admission.release(request);
        request.query.run(feed.model());
    }

    private boolean isReadable(final PendingRequest request)
    {
        return switch (request.query.awaited())
        {
            case KEYS -> feed.keys().eventSeq() >= request.seenEventSeq;
            case ORDERS -> null != feed.orders().ordersOf(request.accountId, request.seenEventSeq);
            default -> feed.model().isAtCommandBoundary() && feed.eventSeq() >= request.seenEventSeq;
        };
    }

    private int runReads(final Deque<PendingRequest> reads, final long nowNs, final long timeoutNs)
    {
        if (reads.isEmpty())
        {
            return 0;
        }
        final long deadlineNs = clock.nanoTime() + READ_BUDGET_NS;
        int done = 0;
        while (!reads.isEmpty() && (0 == done || clock.nanoTime() - deadlineNs < 0))
        {
            final PendingRequest request = reads.peekFirst();
            // The stream may stall in the middle of a command during a fail-over. Reads must still time out.
            final boolean isReadable = isReadable(request);
            // Prefetching a long lag can take longer than the timeout, so the timeout restarts whenever the prefetcher
            // advances.
            final long waitedNs = Math.min(nowNs - request.submittedNs, reads == orderReads ?
                nowNs - progressNs : Long.MAX_VALUE);
            if (!isReadable && null == feed.fault() && 0 != timeoutNs && waitedNs < timeoutNs)
            {
                break;
            }
            reads.removeFirst();
            if (reads == queryReads)
            {
                queryCountsByClient.decrementAndGet(request.caller.clientId());
            }
            done++;
            if (isReadable)
            {
                run(request);
            }
            else
            {
                timeOut(request);
            }
        }
        return done;
    }
}
