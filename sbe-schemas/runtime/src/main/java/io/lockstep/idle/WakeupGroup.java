package io.lockstep.idle;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.agrona.concurrent.AgentRunner;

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
 * A media driver and the threads of this process that use it. They block when idle, and wake each other for every
 * message.
 * <p>
 * Some steps of Aeron's control protocols wake no thread. The group therefore polls while such steps may be running,
 * and for a short time afterwards: following a client command, at the start and end of a stream, during loss recovery,
 * and on request. It also polls while the driver has a client that is not a member of the group, because another
 * process cannot wake the driver. Such a client's first command waits until the driver's current sleep ends.
 * <p>
 * While the group does not poll, one agent can {@linkplain AgentIdleStrategy#borrowDriver run the driver} itself.
 * <p>
 * Thread safe.
 */
public final class WakeupGroup
{
    /**
     * The default limit on a thread's sleep. It is half of Aeron's heartbeat interval, and half of the duty cycle time
     * above which Aeron's counters report a stall.
     */
    public static final long MAX_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * Whether the machine has so few cores that a context switch costs more than a second thread gains. Agents should
     * then borrow the driver.
     */
    public static final boolean HAS_FEW_CORES = Runtime.getRuntime().availableProcessors() <= 4;

    private static final Map<File, WakeupGroup> RUNNING = new ConcurrentHashMap<>();

    private final long maxSleepNs;
    private final SocketSleeper driver = new SocketSleeper();
    private final ReceiveCoalescer coalescer = new ReceiveCoalescer(this::onData, System::nanoTime);
    private final DriverLender lender = new DriverLender(driver, this::needsDriverThread);
    private final Set<Long> memberIds = ConcurrentHashMap.newKeySet();
    private final List<Sleeper> conductors = new CopyOnWriteArrayList<>();
    /** Copy-on-write, so that iterating needs no lock and no iterator. */
    private volatile AgentIdleStrategy[] agents = {};
    /** Null until the group has a driver. */
    private volatile MediaDriver.Context driverContext;
    private volatile DriverBorrower borrowedDriver;
    private volatile AgentIdleStrategy borrower;
    private volatile boolean isPolling = true;
    private volatile boolean isPollingRequested = true;

    public WakeupGroup()
    {
        this(MAX_SLEEP_NS);
    }

    /**
     * @param maxSleepNs the longest sleep of a thread, and so the longest delay of a timer. It does not delay messages,
     *     because they wake their consumer.
     */
    public WakeupGroup(final long maxSleepNs)
    {
        this.maxSleepNs = maxSleepNs;
    }

    /**
     * Returns the group of the media driver with this directory. For a driver in another process, returns a driverless
     * group that always polls.
     */
    public static WakeupGroup of(final String aeronDirectoryName)
    {
        final WakeupGroup group = RUNNING.get(new File(aeronDirectoryName).getAbsoluteFile());
        return null == group ? new WakeupGroup() : group;
    }

    /**
     * Configures a media driver as this group's driver, and returns the context. Set a custom shared thread factory
     * before this call. Custom channel endpoints must extend the ones installed here.
     */
    public MediaDriver.Context configure(final MediaDriver.Context context)
    {
        final DriverIdleStrategy idleStrategy = new DriverIdleStrategy(this);
        final ConductorIdleStrategy executor = new ConductorIdleStrategy(this);
        final ThreadFactory threads =
            null == context.sharedThreadFactory() ? Thread::new : context.sharedThreadFactory();
        conductors.add(executor);
        driverContext = context;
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
                borrowedDriver = new DriverBorrower(driver, idleStrategy, ((AgentRunner)runner).agent(),
                    context.countedErrorHandler(), System::nanoTime);
                return threads.newThread(open(context.aeronDirectory().getAbsoluteFile(), runner));
            });
    }

    /**
     * Receives a stream in batches while its datagrams overlap. Call this before the driver starts.
     *
     * @param streamId the stream, which must have its own socket.
     */
    public void coalesce(final int streamId, final ReceivePacer pacer)
    {
        coalescer.enable(streamId, pacer);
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
     * Gives a client the clock and the timeout of this group's driver, and returns the context. Driver and client judge
     * each other's heartbeats by their own clocks, so the clocks must agree.
     */
    public Aeron.Context matchDriver(final Aeron.Context context)
    {
        if (null == driverContext)
        {
            return context;
        }
        return context
            .epochClock(null == context.epochClock() ? driverContext.epochClock() : context.epochClock())
            .driverTimeoutMs(Math.max(context.driverTimeoutMs(), driverContext.driverTimeoutMs()));
    }

    /** Connects an Aeron client as a {@linkplain #addMember member}, with a conductor that blocks when idle. */
    public Aeron connect(final Aeron.Context context)
    {
        final ConductorIdleStrategy conductor = new ConductorIdleStrategy(this);
        final Aeron aeron = Aeron.connect(matchDriver(context).idleStrategy(conductor));
        conductors.add(conductor);
        addMember(aeron);
        // The driver keeps a closed client's heartbeat counter for up to a second. That counter looks like a non-member
        // client, so the group polls until it is gone.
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
     * Makes a client a member of the group. Its threads must wake the consumer of every message that they publish, so
     * the group need not poll on the client's behalf.
     */
    public void addMember(final Aeron client)
    {
        memberIds.add(client.clientId());
    }

    /**
     * Creates the idle strategy for one agent thread. It stays registered for the life of the group.
     *
     * @param streams selects the stream ids whose datagrams wake the thread.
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

    /** Returns a borrowed driver to its own thread, until the borrower next idles. */
    public void recallDriver()
    {
        lender.alertOwner();
    }

    /** Makes all threads of the group poll for a short period. */
    public void startPolling()
    {
        if (!isPollingRequested)
        {
            isPollingRequested = true;
            if (!isPolling)
            {
                driver.wake();
                lender.alertOwner();
            }
        }
    }

    /** Control protocols block their agent until the driver answers, so the driver needs its own thread for them. */
    private boolean needsDriverThread()
    {
        return isPollingRequested || isPolling;
    }

    void lendTo(final AgentIdleStrategy agent)
    {
        borrower = agent;
    }

    /** An interrupted thread must not run the driver, because its I/O would close the driver's channels. */
    boolean tryBorrowDriver(final AgentIdleStrategy agent)
    {
        return agent == borrower && !Thread.currentThread().isInterrupted() && lender.tryBorrow();
    }

    void wakeBorrower()
    {
        borrower.wake();
    }

    DriverLender lender()
    {
        return lender;
    }

    DriverBorrower borrowedDriver()
    {
        return borrowedDriver;
    }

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
