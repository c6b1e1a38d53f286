package io.lockstep.gateway.cluster;

import io.lockstep.gateway.cluster.Caller.Lane;
import io.lockstep.gateway.cluster.ModelQuery.Awaited;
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

    /** Reads that belong to an order or a cancel. They do not queue behind queries. */
    private final Deque<PendingRequest> commandReads = new ArrayDeque<>();
    private final Deque<PendingRequest> queryReads = new ArrayDeque<>();
    private final Deque<PendingRequest> keyReads = new ArrayDeque<>();
    private final Long2LongCounterMap queryCountsByClient = new Long2LongCounterMap(0);
    private final ModelUpdater feed;
    private final AdmissionControl admission;
    private final long readTimeoutNs;
    private final NanoClock clock;

    ReadScheduler(
        final ModelUpdater feed, final AdmissionControl admission, final long readTimeoutNs, final NanoClock clock)
    {
        this.feed = feed;
        this.admission = admission;
        this.readTimeoutNs = readTimeoutNs;
        this.clock = clock;
    }

    void add(final PendingRequest request, final long minEventSeq)
    {
        if (Awaited.NOTHING == request.query.awaited())
        {
            run(request);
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

    /** @param isFarBehind whether the reads of commands fall back at once, so that no cancel waits in vain. */
    int poll(final long nowNs, final boolean isFarBehind)
    {
        return runReads(keyReads, nowNs, readTimeoutNs) +
            runReads(commandReads, nowNs, isFarBehind ? 0 : readTimeoutNs) + runReads(queryReads, nowNs, readTimeoutNs);
    }

    void timeOutAll()
    {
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
            final boolean isReadable = reads == keyReads ? feed.keys().eventSeq() >= request.seenEventSeq :
                feed.model().isAtCommandBoundary() && feed.eventSeq() >= request.seenEventSeq;
            if (!isReadable && null == feed.fault() && 0 != timeoutNs && nowNs - request.submittedNs < timeoutNs)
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
