package io.lockstep.node;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;

/**
 * Creates and tracks the threads of the node's agents. A thread that terminates while the node runs fails the node: an
 * error can kill an agent without calling any termination hook, which would leave the node half running.
 */
final class AgentThreadTracker
{
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    ThreadFactory threadFactory(final String name)
    {
        return (task) ->
        {
            final Thread thread = new Thread(task, name);
            threads.add(thread);
            return thread;
        };
    }

    /** Returns the name of a terminated agent thread, or null. */
    String findEnded()
    {
        for (final Thread thread : threads)
        {
            if (Thread.State.TERMINATED == thread.getState())
            {
                return thread.getName();
            }
        }
        return null;
    }
}
