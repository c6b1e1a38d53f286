package io.lockstep.idle;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;

import java.io.File;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * A media driver and the threads of this process that use it. They sleep, and wake each other for every message.
 * <p>
 * Aeron's control paths have steps that nothing signals, so the group polls while one of them may run, and a little
 * longer: after a client's command, at the start and the end of a stream, during loss, and on request. It also polls
 * while the driver has a client that is no member, since another process cannot signal. Such a client's first command
 * waits for the end of one sleep.
 * <p>
 * Thread safe.
 */
public final class WakeupGroup
{
    /** Half of Aeron's heartbeat interval, and of the duty cycle that its counters report as too long. */
    public static final long MAX_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final Map<File, WakeupGroup> RUNNING = new ConcurrentHashMap<>();

    private final long maxSleepNs;
    private final SocketSleeper driver = new SocketSleeper();
    private final ReceiveCoalescer coalescer = new ReceiveCoalescer(this::onData, System::nanoTime);
    private final Set<Long> memberIds = ConcurrentHashMap.newKeySet();
    private final List<Sleeper> conductors = new CopyOnWriteArrayList<>();
    /** Copied on write, so that a loop over it takes no lock and no iterator. */
    private volatile AgentIdleStrategy[] agents = {};
    private volatile boolean isPolling = true;
    private volatile boolean isPollingRequested = true;

    /** A group whose threads sleep for {@link #MAX_SLEEP_NS} at most. */
    public WakeupGroup()
    {
        this(MAX_SLEEP_NS);
    }

    /**
     * @param maxSleepNs bounds the delay of timers. No message waits for it.
     */
    public WakeupGroup(final long maxSleepNs)
    {
        this.maxSleepNs = maxSleepNs;
    }

    /**
     * @param aeronDirectoryName of a media driver.
     * @return its group. If it has none in this process, a group without a driver, which always polls.
     */
    public static WakeupGroup of(final String aeronDirectoryName)
    {
        final WakeupGroup group = RUNNING.get(new File(aeronDirectoryName).getAbsoluteFile());
        return null == group ? new WakeupGroup() : group;
    }

    /**
     * Make a driver the one of this group. Endpoints that replace those set here must extend them.
     *
     * @param context of the driver, with its shared thread's factory if it has one.
     * @return the same, ready to launch.
     */
    public MediaDriver.Context configure(final MediaDriver.Context context)
    {
        final DriverIdleStrategy idleStrategy = new DriverIdleStrategy(this);
        final ConductorIdleStrategy executor = new ConductorIdleStrategy(this);
        final ThreadFactory threads =
            null == context.sharedThreadFactory() ? Thread::new : context.sharedThreadFactory();
        conductors.add(executor);
        return context
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(idleStrategy)
            .asyncExecutorIdleStrategy(executor)
            .sendChannelEndpointSupplier((channel, status, ctx) -> new SelectedSendEndpoint(channel, status, ctx, this))
            .receiveChannelEndpointSupplier((channel, dispatcher, status, ctx) ->
                new SelectedReceiveEndpoint(channel, dispatcher, status, ctx, this))
            .sharedThreadFactory((runner) ->
            {
                idleStrategy.start(new DriverMonitor(context));
                return threads.newThread(open(context.aeronDirectory().getAbsoluteFile(), runner));
            });
    }

    /**
     * Receive a stream in batches while its datagrams overlap. Call this before the driver starts.
     *
     * @param streamId   of the stream, which must have a socket of its own.
     * @param intervalNs between two batches; 0 receives each datagram at once.
     */
    public void coalesce(final int streamId, final long intervalNs)
    {
        coalescer.enable(streamId, intervalNs);
    }

    private Runnable open(final File directory, final Runnable runner)
    {
        driver.open();
        RUNNING.put(directory, this);
        return () ->
        {
            try
            {
                runner.run();
            }
            finally
            {
                RUNNING.remove(directory, this);
                isPolling = true;
                wakeConductors();
                driver.close();
            }
        };
    }

    /**
     * Connect a client as a {@linkplain #addMember member}, with a conductor that sleeps too.
     *
     * @param context of the client.
     * @return the client.
     */
    public Aeron connect(final Aeron.Context context)
    {
        final ConductorIdleStrategy conductor = new ConductorIdleStrategy(this);
        final Aeron aeron = Aeron.connect(context.idleStrategy(conductor));
        conductors.add(conductor);
        addMember(aeron);
        // A closed client's counter outlives it by up to a second. The group polls until then.
        aeron.addCloseHandler(() ->
        {
            conductors.remove(conductor);
            memberIds.remove(aeron.clientId());
            conductor.wake();
        });
        startPolling();
        return aeron;
    }

    /**
     * @param client whose threads wake the consumer of every message that they publish.
     */
    public void addMember(final Aeron client)
    {
        memberIds.add(client.clientId());
    }

    /**
     * @param streams tells the ids of the streams whose datagrams wake the thread.
     * @return an idle strategy for one thread, which lives as long as the group.
     */
    public synchronized AgentIdleStrategy newAgent(final IntPredicate streams)
    {
        final AgentIdleStrategy agent = new AgentIdleStrategy(this, streams);
        final AgentIdleStrategy[] more = Arrays.copyOf(agents, agents.length + 1);
        more[agents.length] = agent;
        agents = more;
        return agent;
    }

    /** Call this after an offer to a network publication. */
    public void wakeDriver()
    {
        driver.wake();
    }

    /** Have all threads poll for a while. */
    public void startPolling()
    {
        if (!isPollingRequested)
        {
            isPollingRequested = true;
            if (!isPolling)
            {
                driver.wake();
            }
        }
    }

    /**
     * @return false while the threads sleep until they are woken.
     */
    public boolean isPolling()
    {
        return isPolling;
    }

    void isPolling(final boolean value)
    {
        isPolling = value;
    }

    boolean takePollingRequest()
    {
        final boolean isRequested = isPollingRequested;
        if (isRequested)
        {
            isPollingRequested = false;
        }
        return isRequested;
    }

    boolean isMember(final long clientId)
    {
        return memberIds.contains(clientId);
    }

    long maxSleepNs()
    {
        return maxSleepNs;
    }

    ReceiveCoalescer coalescer()
    {
        return coalescer;
    }

    SocketSleeper driver()
    {
        return driver;
    }

    private void onData(final int streamId)
    {
        for (final AgentIdleStrategy agent : agents)
        {
            if (agent.reads(streamId))
            {
                agent.wake();
            }
        }
    }

    void wakeAgents(final AgentIdleStrategy except)
    {
        for (final AgentIdleStrategy agent : agents)
        {
            if (agent != except)
            {
                agent.wake();
            }
        }
    }

    void wakeConductors()
    {
        conductors.forEach(Sleeper::wake);
    }
}
