package io.lockstep.node.tuning;

import io.lockstep.util.StoppableLoop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;

/**
 * Creates and tracks the threads of the node's agents. A thread that terminates while the node runs fails the node: an
 * error can kill an agent without calling any termination hook, which would leave the node half running.
 */
public final class AgentThreadTracker
{
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<StoppableLoop> guards = new CopyOnWriteArrayList<>();
    private final Map<String, String> kernelIds = new ConcurrentHashMap<>();

    public ThreadFactory threadFactory(final String name)
    {
        return (task) ->
        {
            final Thread thread = new Thread(() -> run(name, task), name);
            threads.add(thread);
            return thread;
        };
    }

    /** Tracks a loop without which the node would stay ready, but unchecked. */
    public void track(final StoppableLoop guard)
    {
        guards.add(guard);
    }

    private void run(final String name, final Runnable task)
    {
        try
        {
            kernelIds.put(name, Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName().toString());
        }
        catch (final IOException ex)
        {
            // The thread's kernel id is readable only on Linux, and only CPU pinning needs it.
            kernelIds.put(name, "unknown");
        }
        task.run();
    }

    /** Returns the kernel's id of a started thread. */
    public String kernelId(final String name)
    {
        return kernelIds.get(name);
    }

    public boolean haveStarted(final Collection<String> names)
    {
        return kernelIds.keySet().containsAll(names);
    }

    /** Returns an exception that carries the stack of each agent's thread, for the log. */
    public Throwable stacks()
    {
        final Throwable all = new Throwable("the agents' threads");
        for (final Thread thread : threads)
        {
            final Throwable stack = new Throwable(thread.getName());
            stack.setStackTrace(thread.getStackTrace());
            all.addSuppressed(stack);
        }
        return all;
    }

    /** Returns the name of a terminated agent thread, or null. */
    public String findEnded()
    {
        for (final Thread thread : threads)
        {
            if (Thread.State.TERMINATED == thread.getState())
            {
                return thread.getName();
            }
        }
        for (final StoppableLoop guard : guards)
        {
            final Thread crashed = guard.crashedThread();
            if (null != crashed)
            {
                return crashed.getName();
            }
        }
        return null;
    }
}
