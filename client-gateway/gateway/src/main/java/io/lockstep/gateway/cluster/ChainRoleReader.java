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

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;

/**
 * Reads a closed order's place in a chain from the events, if neither the core, the read model nor the store can tell.
 * It reads only when asked, and continues where it has stopped, so a gateway reads each event once at most. It runs on
 * its own thread, at half a core at most. Thread-safe.
 */
final class ChainRoleReader implements AutoCloseable
{
    /** After the events were found to be gone, they are not asked for again for this long. */
    static final long RETRY_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private static final Logger LOGGER = LoggerFactory.getLogger(ChainRoleReader.class);
    private static final int MAX_WAITING = 256;
    private static final int EVENT_LIMIT = 1_024;
    private static final long PROGRESS_STEP = 5_000_000;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final BiFunction<Checkpoint, EventHandler, EventFeed> tails;
    private final NanoClock clock;
    private final long timeoutNs;
    private final ChainRoleProjection roles = new ChainRoleProjection();
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(
        0, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(MAX_WAITING),
        (task) -> Threads.daemon("chain-reader", task));
    private long readEventSeq;
    private long position;
    private long chainHash;
    private long retryNs;

    /** @param timeoutNs after this a request is busy. The reading goes on, so that a repeat finds its answer. */
    ChainRoleReader(
        final BiFunction<Checkpoint, EventHandler, EventFeed> tails, final NanoClock clock, final long timeoutNs)
    {
        this.tails = tails;
        this.clock = clock;
        this.timeoutNs = timeoutNs;
        retryNs = clock.nanoTime();
    }

    /**
     * As {@link AsyncClusterClient#readChainRole}.
     *
     * @param lastEventSeq ends a command, and the order has closed by then.
     */
    CompletableFuture<ChainRole> read(final OrderInfo closed, final long lastEventSeq)
    {
        final CompletableFuture<ChainRole> role = new CompletableFuture<>();
        final Runnable timeOut = () -> role.completeExceptionally(ApiErrors.busy(
            "order " + closed.orderId() + " is being looked up in the recorded events; repeat the request"));
        try
        {
            executor.execute(() -> complete(role, closed, lastEventSeq, timeOut));
            CompletableFuture.delayedExecutor(timeoutNs, TimeUnit.NANOSECONDS, Runnable::run).execute(timeOut);
        }
        catch (final RejectedExecutionException ex)
        {
            timeOut.run();
        }
        return role;
    }

    private void complete(
        final CompletableFuture<ChainRole> role, final OrderInfo closed, final long lastEventSeq, final Runnable busy)
    {
        try
        {
            if (needsMore(closed, lastEventSeq) && clock.nanoTime() - retryNs >= 0)
            {
                readUntilKnown(closed, lastEventSeq);
            }
            if (!executor.isShutdown())
            {
                role.complete(roles.roleOf(closed));
            }
        }
        catch (final TailHaltedException ex)
        {
            LOGGER.warn("cannot read the chains of old orders; events.archive.dir may have them: {}", ex.getMessage());
            retryNs = clock.nanoTime() + RETRY_INTERVAL_NS;
            role.complete(ChainRole.UNKNOWN);
        }
        catch (final RuntimeException ex)
        {
            LOGGER.warn("cannot read the chains of old orders after event {} yet", readEventSeq, ex);
        }
        if (!role.isDone())
        {
            busy.run();
        }
    }

    private boolean needsMore(final OrderInfo closed, final long lastEventSeq)
    {
        // A read that stops inside a command leaves every role undecided.
        return ChainRole.UNKNOWN == roles.roleOf(closed) &&
            (readEventSeq < lastEventSeq || !roles.isAtCommandBoundary());
    }

    private void readUntilKnown(final OrderInfo closed, final long lastEventSeq)
    {
        final EventFeed tail = tails.apply(new Checkpoint(readEventSeq, position, chainHash), this::onEvent);
        try
        {
            while (!executor.isShutdown() && needsMore(closed, lastEventSeq))
            {
                final long beginNs = clock.nanoTime();
                final int work = tail.poll(roles.isAtCommandBoundary() ? EVENT_LIMIT : 1);
                LockSupport.parkNanos(0 == work ? PAUSE_NS : clock.nanoTime() - beginNs);
            }
        }
        finally
        {
            tail.close();
        }
    }

    private void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long eventHash)
    {
        roles.apply(buffer, offset);
        readEventSeq = eventSeq;
        position = endPosition;
        chainHash = eventHash;
        if (0 == eventSeq % PROGRESS_STEP)
        {
            LOGGER.info("read {} events for the chains of orders that closed below feature level 9", eventSeq);
        }
    }

    /** Waits for the thread, because its tail uses the media driver. */
    @Override
    public void close()
    {
        executor.shutdown();
        Threads.awaitTermination(executor, timeoutNs, TimeUnit.NANOSECONDS);
    }
}
