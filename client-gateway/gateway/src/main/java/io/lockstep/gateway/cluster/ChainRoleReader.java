package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.model.order.ChainRoleProjection;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.util.Threads;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Finds a closed order's role in a cancel-replace chain by replaying events, when neither the core, the read model nor
 * the store knows it. It starts on demand and resumes where it stopped. So a gateway reads each event once, unless
 * events that it had to skip become available again. It runs on its own thread, at half a core at most. Thread-safe.
 */
final class ChainRoleReader implements AutoCloseable
{
    /** Requests wait only this long from the start of a run, because a FIX session's cancels queue behind them. */
    static final long WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * Events count as lost if one node rejects their replay and no other source supplies an event for this long. That
     * allows for skipping each node that is down (5 s) and an event archive that hangs (30 s).
     */
    static final long GONE_AFTER_NS = TimeUnit.SECONDS.toNanos(60);
    static final long RETRY_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private static final Logger LOGGER = LoggerFactory.getLogger(ChainRoleReader.class);
    private static final int EVENT_LIMIT = 1_024;
    private static final int MAX_GAPS = 8;
    private static final long PROGRESS_STEP = 5_000_000;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Tails tails;
    private final NanoClock clock;
    private final List<Request> waiting = new ArrayList<>();
    /** The most recent ranges of skipped events. A node or an archive that was down at the time may still have them. */
    private final Deque<Gap> gaps = new ArrayDeque<>();
    private ChainRoleProjection roles = new ChainRoleProjection();
    /** The thread of the latest run. It may still be closing its event tail after the run has ended. */
    private Thread thread;
    private boolean isRunning;
    private long startNs;
    private long endNs;
    private long targetEventSeq;
    private boolean areEventsGone;
    private boolean isProbingGaps;
    private long probedNs;
    private long position;
    private long chainHash;
    private volatile long readEventSeq;
    private volatile boolean isClosed;

    /** Creates a feed of the events after a checkpoint. It skips those that no node or archive supplies. */
    interface Tails
    {
        EventFeed open(Checkpoint after, EventHandler handler);
    }

    private record Gap(Checkpoint after, long nextEventSeq)
    {
    }

    private record Request(OrderInfo order, long lastEventSeq, CompletableFuture<ChainRole> role)
    {
    }

    ChainRoleReader(final Tails tails, final NanoClock clock)
    {
        this.tails = tails;
        this.clock = clock;
    }

    /**
     * As {@link AsyncClusterClient#readChainRole}.
     *
     * @param lastEventSeq ends a command, and the order has closed by then.
     */
    synchronized CompletableFuture<ChainRole> read(final OrderInfo closed, final long lastEventSeq)
    {
        final Request request = new Request(closed, lastEventSeq, new CompletableFuture<>());
        if (!isRunning && !gaps.isEmpty() && !isKnown(request) && clock.nanoTime() - probedNs >= RETRY_INTERVAL_NS)
        {
            isProbingGaps = true;
        }
        if (!isDecided(request) && !isClosed)
        {
            targetEventSeq = Math.max(targetEventSeq, lastEventSeq);
            if (!isRunning && (!areEventsGone || clock.nanoTime() - endNs >= RETRY_INTERVAL_NS))
            {
                isRunning = true;
                startNs = clock.nanoTime();
                thread = Threads.daemon("chain-reader", this::run);
                thread.start();
            }
        }
        final Runnable answer = answerOf(request);
        if (null == answer)
        {
            waiting.add(request);
        }
        else
        {
            answer.run();
        }
        return request.role();
    }

    synchronized boolean isRunning()
    {
        return isRunning;
    }

    private boolean isDecided(final Request request)
    {
        return isKnown(request) || !isProbingGaps && readEventSeq >= request.lastEventSeq();
    }

    private boolean isKnown(final Request request)
    {
        return ChainRole.UNKNOWN != roles.roleOf(request.order());
    }

    /** Returns null while the request must wait. */
    private Runnable answerOf(final Request request)
    {
        if (areEventsGone || isDecided(request))
        {
            final ChainRole role = roles.roleOf(request.order());
            return () -> request.role().complete(role);
        }
        if (isRunning && clock.nanoTime() - startNs < WAIT_NS)
        {
            return null;
        }
        return () -> request.role().completeExceptionally(ApiErrors.busy(
            "order " + request.order().orderId() + " is being looked up in the recorded events; repeat the request"));
    }

    /** The futures complete outside the lock, because their dependents write replies. */
    private void answerWaiting()
    {
        final List<Runnable> answers = new ArrayList<>();
        synchronized (this)
        {
            waiting.removeIf((request) ->
            {
                final Runnable answer = answerOf(request);
                return null != answer && answers.add(answer);
            });
        }
        answers.forEach(Runnable::run);
    }

    private void run()
    {
        try
        {
            probeGaps();
            try (EventFeed tail = tails.open(checkpoint(), this::onEvent))
            {
                pollUntil(tail, () -> readEventSeq, this::tryEnd);
            }
        }
        catch (final TailHaltedException ex)
        {
            LOGGER.warn("cannot read the chains of old orders; events.archive.dir may have them: {}", ex.getMessage());
            end(true);
        }
        catch (final RuntimeException ex)
        {
            LOGGER.warn("cannot read the chains of old orders after event {} yet", readEventSeq, ex);
        }
        finally
        {
            end(false);
            answerWaiting();
        }
    }

    /** Restarts the scan if an event that was skipped has become readable. */
    private void probeGaps()
    {
        final List<Gap> toProbe;
        synchronized (this)
        {
            toProbe = isProbingGaps ? List.copyOf(gaps) : List.of();
        }
        final boolean hasShrunk = toProbe.stream().anyMatch(this::hasShrunk);
        synchronized (this)
        {
            isProbingGaps = false;
            probedNs = toProbe.isEmpty() ? probedNs : clock.nanoTime();
            if (hasShrunk)
            {
                roles = new ChainRoleProjection();
                gaps.clear();
                readEventSeq = 0;
                position = 0;
                chainHash = 0;
            }
        }
    }

    private boolean hasShrunk(final Gap gap)
    {
        final MutableLong firstEventSeq = new MutableLong(Long.MAX_VALUE);
        try (EventFeed tail = tails.open(gap.after(), (buffer, offset, length, eventSeq, endPosition, eventHash) ->
            firstEventSeq.set(Math.min(firstEventSeq.get(), eventSeq))))
        {
            pollUntil(tail, firstEventSeq::get, () -> isClosed || Long.MAX_VALUE != firstEventSeq.get());
        }
        catch (final TailHaltedException ex)
        {
            LOGGER.info("cannot look for the events after {}: {}", gap.after().eventSeq(), ex.getMessage());
        }
        return firstEventSeq.get() < gap.nextEventSeq();
    }

    private Checkpoint checkpoint()
    {
        return new Checkpoint(readEventSeq, position, chainHash);
    }

    private void pollUntil(final EventFeed tail, final LongSupplier eventSeq, final BooleanSupplier isDone)
    {
        long progressNs = clock.nanoTime();
        while (!isDone.getAsBoolean())
        {
            final long beginNs = clock.nanoTime();
            final long beginEventSeq = eventSeq.getAsLong();
            final int work = tail.poll(EVENT_LIMIT);
            progressNs = beginEventSeq == eventSeq.getAsLong() ? progressNs : beginNs;
            // The tail itself halts only after half a minute, and never while a node is unreachable.
            if (beginNs - progressNs >= GONE_AFTER_NS && null != tail.refusal())
            {
                throw new TailHaltedException(tail.refusal());
            }
            answerWaiting();
            LockSupport.parkNanos(0 == work ? PAUSE_NS : clock.nanoTime() - beginNs);
        }
    }

    private synchronized boolean tryEnd()
    {
        if (!isClosed && readEventSeq < targetEventSeq)
        {
            return false;
        }
        end(false);
        return true;
    }

    private synchronized void end(final boolean isGone)
    {
        if (Thread.currentThread() == thread && isRunning)
        {
            areEventsGone |= isGone;
            isRunning = false;
            endNs = clock.nanoTime();
        }
    }

    private synchronized void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long eventHash)
    {
        if (eventSeq != readEventSeq + 1)
        {
            roles.onGap();
            probedNs = clock.nanoTime();
            gaps.add(new Gap(checkpoint(), eventSeq));
            if (gaps.size() > MAX_GAPS)
            {
                gaps.remove();
            }
        }
        roles.apply(buffer, offset);
        readEventSeq = eventSeq;
        position = endPosition;
        chainHash = eventHash;
        areEventsGone = false;
        if (0 == eventSeq % PROGRESS_STEP)
        {
            LOGGER.info("read {} of {} events for the chains of old orders", eventSeq, targetEventSeq);
        }
    }

    /** Waits for the thread, because its tail uses the media driver. */
    @Override
    public void close()
    {
        final Thread running;
        synchronized (this)
        {
            isClosed = true;
            running = thread;
        }
        if (null != running)
        {
            Threads.join(running);
        }
    }
}
