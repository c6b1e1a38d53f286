package io.lockstep.deploy.hosts;

import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.WaitReporter;
import io.lockstep.raft.Leadership;
import io.lockstep.status.BridgeStatus;
import io.lockstep.status.NodeStatus;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the hosts of a restore wait for. They see each other's progress only on the status pages. Not thread-safe. */
final class RestoreWaiter
{
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(12);
    private static final long JOURNAL_STALL_MS = 30_000;
    private static final long POLL_INTERVAL_MS = 500;

    private final List<ClusterProcess> processes;
    private final Function<List<ClusterProcess>, SystemStatus> poller;
    private final Progress progress;

    RestoreWaiter(
        final List<ClusterProcess> processes,
        final Function<List<ClusterProcess>, SystemStatus> poller,
        final Progress progress)
    {
        this.processes = processes;
        this.poller = poller;
        this.progress = progress;
    }

    /** A number of the leader's status, or -1. If no majority tells who leads, it is the highest of any claimant. */
    long leaderPosition(final ToLongFunction<NodeStatus> field)
    {
        return claimants().mapToLong(field).max().orElse(-1);
    }

    /**
     * Whether the restored nodes have a leader. Only they can elect a leader with this restore id, so a node's claim to
     * lead is trusted unless a majority follows another node.
     */
    boolean isRunning(final String id)
    {
        return claimants().anyMatch((node) -> id.equals(node.raft().restoreId()));
    }

    private Stream<NodeStatus> claimants()
    {
        return leadership().claimants().stream().filter((node) -> node.raft().isJoined());
    }

    private Optional<NodeStatus> confirmedLeader(final String id)
    {
        return leadership().confirmed().filter((node) -> id.equals(node.raft().restoreId()));
    }

    private Leadership<NodeStatus> leadership()
    {
        return NodeStatus.leadership(poll(Role.NODE).map(SystemStatus.Entry::node).toList());
    }

    /**
     * Waits until these roles have stopped. The wait also ends once the restored nodes run: a process that answers then
     * has been restarted, and a late host must not wait for it.
     */
    void awaitStopped(final String id, final Role... roles)
    {
        await(() -> isRunning(id) ? "" : hostsOf(poll(roles).filter((entry) -> !ClusterPoller.isDown(entry))));
    }

    void awaitNoOtherHistory(final String id)
    {
        await(() -> isRunning(id) ? "" : hostsOf(poll(Role.NODE)
            .filter((entry) -> !id.equals(entry.node().restoreId().orElse(id)))));
    }

    private static String hostsOf(final Stream<SystemStatus.Entry> entries)
    {
        final String hosts = entries.map(SystemStatus.Entry::host).distinct().collect(Collectors.joining(", "));
        return hosts.isEmpty() ? "" : "this restore's command on " + hosts;
    }

    /**
     * If the old nodes still run, the journal takes all their events, so that the record lacks none.
     *
     * @param sharedSeq the backup's last event, or 0 if it is unknown.
     * @param ownNode this host's node, whose old data the record reads; or null.
     * @param hasOldData whether the operator has given the record another node's data.
     * @return the old nodes' last event if the record must find it in old data, or else 0.
     */
    long awaitJournal(
        final ClusterProcess bridge, final long sharedSeq, final ClusterProcess ownNode, final boolean hasOldData)
    {
        final long last = leaderPosition(NodeStatus::eventSeq);
        final LongSupplier journaled = () -> poll(bridge).bridge().stage(BridgeStatus.JOURNAL).eventSeq();
        final long firstSeq = journaled.getAsLong();
        if (firstSeq >= 0 && last >= 0 && RestoreProcedure.isFarBehind(firstSeq, sharedSeq))
        {
            if (hasOldData || null != ownNode && poll(ownNode).node().eventSeq() >= last)
            {
                progress.say("the journal is far behind the backup, so the record reads the old node's data instead");
                return last;
            }
            progress.say("the journal has only " + firstSeq + " of the old nodes' " + last + " events. To save the " +
                "wait, interrupt this command, and repeat it with --old-data and a copy of an old node's data");
        }
        for (long reached = journaled.getAsLong(); reached < last; reached = journaled.getAsLong())
        {
            final long before = reached;
            if (reached < 0 || !Await.until(JOURNAL_STALL_MS, () -> journaled.getAsLong() > before))
            {
                progress.say("WARNING: the journal may lack events up to " + last + ". Before you open, run loss " +
                    "record --old-data with a copy of an old node's data");
                break;
            }
        }

        return 0;
    }

    void awaitNodes(final String id)
    {
        await(() -> confirmedLeader(id).isPresent() ? "" : "the nodes to elect a leader with restore " + id);
    }

    /** The first bridge starts only after the corrections. */
    void awaitCorrections()
    {
        await(() -> hostsOf(poll(Role.BRIDGE).limit(1).filter(ClusterPoller::isDown)));
    }

    void awaitOpen(final String id)
    {
        await(() -> confirmedLeader(id).filter((node) -> NodeStatus.Closure.NONE == node.closure()).isPresent() ?
            "" : "the command open, after which this bridge starts");
    }

    void awaitReady(final ClusterProcess process)
    {
        await(() -> poller.apply(List.of(process)).notReady());
    }

    private SystemStatus.Entry poll(final ClusterProcess process)
    {
        return poller.apply(List.of(process)).entries().get(0);
    }

    private Stream<SystemStatus.Entry> poll(final Role... roles)
    {
        return poller.apply(processes.stream().filter((it) -> List.of(roles).contains(it.role())).toList())
            .entries().stream();
    }

    private void await(final Supplier<String> missing)
    {
        final WaitReporter waiting = new WaitReporter(progress::say);
        final long deadlineMs = progress.elapsedMs() + TIMEOUT_MS;
        for (String left = missing.get(); !left.isEmpty(); left = missing.get())
        {
            if (progress.elapsedMs() > deadlineMs)
            {
                throw new CommandFailure("gave up waiting for " + left + "; run this command again");
            }
            waiting.on(left::toString);
            Await.until(POLL_INTERVAL_MS, () -> false);
        }
    }
}
