package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.TailHaltedException;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.model.order.ChainRoleProjection;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.util.Threads;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads a closed order's place in a chain from the events, if neither the core, the read model nor the store can tell.
 * It starts only when asked, and continues where it has stopped, so a gateway reads each event once at most. It runs on
 * its own thread, at half a core at most. Thread-safe.
 */
final class ChainRoleReader implements AutoCloseable
{
    /** Requests wait only this long from the start of a run, because a FIX session's cancels queue behind them. */
    static final long WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * The events count as gone if a node rejects their replay, and no other supplies one for this long. The tail spends
     * 5 s on each node that is down, and must get past them.
     */
    static final long GONE_AFTER_NS = TimeUnit.SECONDS.toNanos(20);
    static final long RETRY_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private static final Logger LOGGER = LoggerFactory.getLogger(ChainRoleReader.class);
    private static final int EVENT_LIMIT = 1_024;
    private static final long PROGRESS_STEP = 5_000_000;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Tails tails;
    private final NanoClock clock;
    private final ChainRoleProjection roles = new ChainRoleProjection();
    private final List<Request> waiting = new ArrayList<>();
    /** That of the latest run. It may still be closing its tail when the run has ended. */
    private Thread thread;
    private boolean isRunning;
    private long startNs;
    private long targetEventSeq;
    private boolean areEventsGone;
    private long position;
    private long chainHash;
    private volatile long readEventSeq;
    private volatile boolean isClosed;

    /** Creates a feed of the events after a checkpoint. */
    interface Tails
    {
        /** @param skipsDeleted whether it continues at a node's oldest event, and leaves the event archive aside. */
        EventFeed open(Checkpoint after, EventHandler handler, boolean skipsDeleted);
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
        if (!isDecided(request) && !isClosed)
        {
            targetEventSeq = Math.max(targetEventSeq, lastEventSeq);
            if (!isRunning && (!areEventsGone || clock.nanoTime() - startNs >= RETRY_INTERVAL_NS))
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
        return readEventSeq >= request.lastEventSeq() || ChainRole.UNKNOWN != roles.roleOf(request.order());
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
            readWhatIsLeft();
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

    /** Skips events only after no node and no archive has supplied them. */
    private void readWhatIsLeft()
    {
        try (EventFeed tail = open(false))
        {
            readAll(tail);
        }
        catch (final TailHaltedException ex)
        {
            LOGGER.info("reading the chains of old orders from a node's oldest event: {}", ex.getMessage());
            try (EventFeed tail = open(true))
            {
                readAll(tail);
            }
        }
    }

    private EventFeed open(final boolean skipsDeleted)
    {
        return tails.open(new Checkpoint(readEventSeq, position, chainHash), this::onEvent, skipsDeleted);
    }

    private void readAll(final EventFeed tail)
    {
        long progressNs = clock.nanoTime();
        while (!tryEnd())
        {
            final long beginNs = clock.nanoTime();
            final long beginEventSeq = readEventSeq;
            final int work = tail.poll(EVENT_LIMIT);
            progressNs = beginEventSeq == readEventSeq ? progressNs : beginNs;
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
        if (Thread.currentThread() == thread)
        {
            areEventsGone |= isGone;
            isRunning = false;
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
