package io.lockstep.gateway.http;

import io.lockstep.gateway.ApiErrors;
import io.lockstep.gateway.cluster.Requester;
import io.lockstep.gateway.cluster.Requester.Lane;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Renders long answers on a thread of its own, because orders wait for the cluster agent and for the event loops.
 * Clients take turns, and the rows that wait are bounded. Any thread.
 */
final class RenderQueue
{
    /** Up to here the hand-over costs more than the rendering. */
    static final int MAX_INLINE_ROWS = 32;
    static final int MAX_CLIENT_ROWS = 100_000;
    static final int MAX_ROWS = 300_000;

    private final Map<Requester, Backlog> backlogs = new LinkedHashMap<>();
    private final Executor executor;
    private long rows;

    private record Task(int rows, Runnable renderer)
    {
    }

    private static final class Backlog
    {
        private final Queue<Task> tasks = new ArrayDeque<>();
        private long rows;
    }

    /** Its thread ends when it is idle, so there is nothing to close. */
    RenderQueue()
    {
        this(new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), new DefaultThreadFactory("render", true)));
    }

    RenderQueue(final Executor executor)
    {
        this.executor = executor;
    }

    /** A query beyond the bounds is rejected. The answer to a command never is, for the command has been applied. */
    void execute(final Requester requester, final int rowCount, final Runnable renderer)
    {
        if (rowCount <= MAX_INLINE_ROWS)
        {
            renderer.run();
            return;
        }
        add(requester, new Task(rowCount, renderer));
        executor.execute(() -> next().renderer().run());
    }

    private synchronized void add(final Requester requester, final Task task)
    {
        final Backlog known = backlogs.get(requester);
        if (Lane.QUERY == requester.lane() && (rows >= MAX_ROWS || null != known && known.rows >= MAX_CLIENT_ROWS))
        {
            throw ApiErrors.busy("too many long answers are waiting to be written");
        }
        final Backlog backlog = backlogs.computeIfAbsent(requester, (key) -> new Backlog());
        backlog.tasks.add(task);
        backlog.rows += task.rows();
        rows += task.rows();
    }

    private synchronized Task next()
    {
        final Requester first = backlogs.keySet().iterator().next();
        final Backlog backlog = backlogs.remove(first);
        final Task task = backlog.tasks.remove();
        backlog.rows -= task.rows();
        rows -= task.rows();
        if (!backlog.tasks.isEmpty())
        {
            backlogs.put(first, backlog);
        }
        return task;
    }
}
