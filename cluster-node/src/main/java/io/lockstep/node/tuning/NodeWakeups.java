package io.lockstep.node.tuning;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.TimerService;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.status.ReadableCounter;
import io.lockstep.aeronpatch.DeadlineTimerService;
import io.lockstep.aeronpatch.LogPositionReader;
import io.lockstep.idle.AgentIdleStrategy;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.service.DeferringService;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Defines which of a node's threads wakes which. Each wakes only its successors on a command's path, because a needless
 * wake-up costs more processor time than the command.
 * <pre>
 * media driver     -&gt; consensus module (ingress, consensus messages), archive (all other streams)
 * consensus module -&gt; media driver, archive (when the leader appends), service (when the commit position moves)
 * archive          -&gt; consensus module (after a write to the log), media driver (after a replay or a response)
 * service          -&gt; archive (events, if a client replays), media driver (replies, on the leader)
 * </pre>
 * A follower's service is not latency-critical unless a client replays its events. It applies the log in batches,
 * whenever all threads are woken or its sleep times out. On few cores the consensus module's thread runs the media
 * driver, so the wake-ups between these two cost nothing.
 * <p>
 * A thread reads counters only through its own Aeron client, because each client unmaps them when it closes.
 */
public final class NodeWakeups
{
    private static final int INGRESS_STREAM_ID = AeronCluster.Configuration.ingressStreamId();
    private static final int CONSENSUS_STREAM_ID = ConsensusModule.Configuration.consensusStreamId();
    /** All threads are woken after the archive has recorded this many bytes: a quarter of a receiver window. */
    private static final int ARCHIVE_BROADCAST_BYTES = 32 * 1024;
    private static final int HEARTBEATS_PER_TIMEOUT = 20;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MIN_DRIVER_WAIT_NS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long MIN_TIMER_SLEEP_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private final WakeupGroup group;
    private final AgentIdleStrategy consensus;
    private final AgentIdleStrategy archive;
    private final AgentIdleStrategy service;
    private final GroupCommitPacer pacer;
    /** Null until the consensus module has been launched. */
    private volatile LogPositionReader log;
    private volatile BooleanSupplier holdsCommand = () -> false;
    private volatile boolean isLeader;
    private volatile boolean hasReplays;
    /** The counter of the archive's position in the log, if it is known. */
    private volatile int recordedLogCounterId = CountersReader.NULL_COUNTER_ID;
    /** Confined to the consensus module's thread. */
    private DeadlineTimerService timers;
    private long commitPosition;
    private long appendedPosition;
    /** Confined to the archive's thread. */
    private long writtenBytes;
    private long recordedLogPosition;

    public NodeWakeups(final WakeupGroup group, final GroupCommit groupCommit)
    {
        this.group = group;
        final long intervalNs = groupCommit.interval().toNanos();
        pacer = new GroupCommitPacer(intervalNs, System::nanoTime);
        group.coalesce(INGRESS_STREAM_ID, groupCommit.isAdaptive() ? pacer : () -> intervalNs);
        consensus = group.newAgent(NodeWakeups::isForConsensusModule);
        archive = group.newAgent((streamId) -> !isForConsensusModule(streamId));
        service = group.newAgent((streamId) -> false);
    }

    private static boolean isForConsensusModule(final int streamId)
    {
        return INGRESS_STREAM_ID == streamId || CONSENSUS_STREAM_ID == streamId;
    }

    public TimerService newTimerService(final TimeUnit timeUnit, final TimerService.TimerHandler handler)
    {
        timers = new DeadlineTimerService(new PriorityHeapTimerServiceSupplier().newInstance(timeUnit, handler));
        return timers;
    }

    /** Returns the consensus module's idle strategy. The context must be concluded. */
    public IdleStrategy consensusModule(final ConsensusModule.Context context)
    {
        group.addMember(context.aeron());
        // The thread must wake regularly to send heartbeats.
        final long heartbeatIntervalNs = context.leaderHeartbeatTimeoutNs() / HEARTBEATS_PER_TIMEOUT;
        if (WakeupGroup.HAS_FEW_CORES)
        {
            consensus.borrowDriver();
        }
        return consensus
            .onWork((workCount) -> onConsensusWork(context))
            .timeoutNs(() -> Math.min(heartbeatIntervalNs, consensusTimeoutNs(context)));
    }

    /**
     * Returns the idle strategy with which the consensus module blocks until the archive answers. It keeps the other
     * threads polling. Otherwise neither the archive nor a media driver that is lent to the blocked thread would notice
     * the request.
     */
    public IdleStrategy awaitingArchive()
    {
        return new PollingRequester(group, new BackoffIdleStrategy());
    }

    /**
     * Returns an idle strategy with which one thread blocks until the media driver answers. It parks, because a thread
     * that yields on a busy host loses a whole time slice for each request.
     */
    public IdleStrategy awaitingDriver()
    {
        return new PollingRequester(group, new BackoffIdleStrategy(0, 0, MIN_DRIVER_WAIT_NS, RETRY_NS));
    }

    /** Any thread may call it. */
    public void wakeAll()
    {
        group.startPolling();
    }

    public void onLaunched(final ConsensusModule consensusModule)
    {
        log = new LogPositionReader(consensusModule);
    }

    /** The consensus module sleeps only briefly while it holds a command back. */
    public void pollWhile(final BooleanSupplier holdsCommand)
    {
        this.holdsCommand = holdsCommand;
    }

    private void onConsensusWork(final ConsensusModule.Context context)
    {
        final boolean leads = Cluster.Role.LEADER.code() == context.clusterNodeRoleCounter().get();
        if (leads != isLeader)
        {
            isLeader = leads;
        }
        final long committed = context.commitPositionCounter().get();
        final boolean hasCommitted = committed != commitPosition;
        commitPosition = committed;
        if (null == log || hasAppended(committed))
        {
            archive.wake();
        }
        if (hasCommitted && (leads || hasReplays))
        {
            service.wake();
        }
        group.wakeDriver();
        pollDuringElection(context);
    }

    private boolean hasAppended(final long committed)
    {
        final ReadableCounter recorded = log.recordedPosition();
        final int counterId = null == recorded ? CountersReader.NULL_COUNTER_ID : recorded.counterId();
        if (counterId != recordedLogCounterId)
        {
            recordedLogCounterId = counterId;
        }
        final long before = appendedPosition;
        appendedPosition = log.appendedPosition();
        pacer.onPositions(appendedPosition, committed);
        return before != appendedPosition;
    }

    private void pollDuringElection(final ConsensusModule.Context context)
    {
        if (ElectionState.CLOSED.code() != context.electionStateCounter().get())
        {
            group.startPolling();
        }
    }

    private long consensusTimeoutNs(final ConsensusModule.Context context)
    {
        pollDuringElection(context);
        if (holdsCommand.getAsBoolean())
        {
            return RETRY_NS;
        }
        return isLeader ?
            Math.max(MIN_TIMER_SLEEP_NS, timers.deadline() - context.clusterClock().time()) : Long.MAX_VALUE;
    }

    /** Returns the archive's idle strategy. The context must be concluded. */
    public IdleStrategy archive(final Archive.Context context)
    {
        group.addMember(context.aeron());
        return archive
            .onWork((workCount) -> onArchiveWork(workCount, context))
            .broadcastEvery(ARCHIVE_BROADCAST_BYTES);
    }

    private void onArchiveWork(final int workCount, final Archive.Context context)
    {
        final boolean isReplaying = context.replaySessionCounter().get() > 0;
        if (isReplaying != hasReplays)
        {
            hasReplays = isReplaying;
        }
        final long totalWrittenBytes = context.totalWriteBytesCounter().get();
        final long written = totalWrittenBytes - writtenBytes;
        writtenBytes = totalWrittenBytes;
        if (written > 0 && hasRecordedLog(context.aeron().countersReader()))
        {
            consensus.wake();
        }
        if (written != workCount)
        {
            group.wakeDriver();
        }
    }

    private boolean hasRecordedLog(final CountersReader counters)
    {
        final int counterId = recordedLogCounterId;
        if (CountersReader.NULL_COUNTER_ID == counterId)
        {
            return true;
        }
        final long before = recordedLogPosition;
        recordedLogPosition = counters.getCounterValue(counterId);
        return before != recordedLogPosition;
    }

    public IdleStrategy service(final ClusteredService clusteredService)
    {
        if (clusteredService instanceof DeferringService deferring)
        {
            service.timeoutNs(() -> deferring.hasUnsentOutput() ? RETRY_NS : Long.MAX_VALUE);
        }
        return service.onWork((workCount) ->
        {
            if (isLeader)
            {
                group.wakeDriver();
            }
            // Without a reader, the events can wait for the archive's next write to the log.
            if (hasReplays)
            {
                archive.wake();
            }
        });
    }
}
