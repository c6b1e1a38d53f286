package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.Caller.Lane;
import io.lockstep.gateway.error.ApiErrors;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Renders large responses on a separate thread, because the cluster agent and the event loops are on the path of
 * orders. Clients are served round-robin, and the rows of unfinished responses are bounded. Thread-safe.
 */
final class RenderQueue
{
    /** Up to this many rows, the thread hand-off would cost more than the rendering. */
    static final int MAX_INLINE_ROWS = 32;
    static final int MAX_CLIENT_ROWS = 100_000;
    static final int MAX_ROWS = 300_000;

    private final Map<Caller, Queue<Runnable>> renderers = new LinkedHashMap<>();
    private final Map<Caller, Long> rowsByClient = new HashMap<>();
    private final Executor executor;
    private long rows;

    /** The render thread ends when it is idle, so the queue need not be closed. */
    RenderQueue()
    {
        this(new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), new DefaultThreadFactory("render", true)));
    }

    RenderQueue(final Executor executor)
    {
        this.executor = executor;
    }

    /**
     * Reserves rows for a response. A query is rejected while too many rows are reserved, in total or by its client. A
     * command's response is always accepted, because the command has been applied.
     */
    synchronized void reserve(final Caller caller, final int rowCount)
    {
        if (Lane.QUERY == caller.lane() &&
            (rows >= MAX_ROWS || rowsByClient.getOrDefault(caller, 0L) >= MAX_CLIENT_ROWS))
        {
            throw ApiErrors.busy("too many long answers are waiting to be written");
        }
        rows += rowCount;
        rowsByClient.merge(caller, (long)rowCount, Long::sum);
    }

    synchronized void release(final Caller caller, final int rowCount)
    {
        rows -= rowCount;
        rowsByClient.computeIfPresent(caller, (key, known) -> known == rowCount ? null : known - rowCount);
    }

    void execute(final Caller caller, final Runnable renderer)
    {
        synchronized (this)
        {
            renderers.computeIfAbsent(caller, (key) -> new ArrayDeque<>()).add(renderer);
        }
        executor.execute(() -> next().run());
    }

    private synchronized Runnable next()
    {
        final Caller first = renderers.keySet().iterator().next();
        final Queue<Runnable> backlog = renderers.remove(first);
        final Runnable renderer = backlog.remove();
        if (!backlog.isEmpty())
        {
            renderers.put(first, backlog);
        }
        return renderer;
    }
}
