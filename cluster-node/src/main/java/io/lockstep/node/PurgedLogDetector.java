package io.lockstep.node;

import io.lockstep.node.storage.RestoreGuard;
import io.lockstep.status.NodeStatus;
import io.lockstep.util.StoppableLoop;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Stops a node that cannot join, because the leader has purged the log that it needs next. Aeron cannot send a snapshot
 * to a running member. At the node's next start, its {@link DataGate} has it rebuilt.
 */
final class PurgedLogDetector extends StoppableLoop
{
    /** The page with the position at which a node's log begins. */
    static final String PAGE = "/log-start";

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final NodeConfiguration configuration;
    private final BooleanSupplier isJoining;
    private final LongSupplier logEnd;
    private final Runnable onFailure;

    /** @param onFailure stops the node. */
    PurgedLogDetector(
        final NodeConfiguration configuration,
        final BooleanSupplier isJoining,
        final LongSupplier logEnd,
        final Runnable onFailure)
    {
        super("purged-log-watch");
        this.configuration = configuration;
        this.isJoining = isJoining;
        this.logEnd = logEnd;
        this.onFailure = onFailure;
    }

    /**
     * Describes the gap between a node's log and the leader's, or returns null if there is none.
     *
     * @param leader null if there is none.
     */
    static String findGap(final NodeConfiguration configuration, final NodeStatus leader, final LongSupplier logEnd)
    {
        if (null == leader || leader.nodeId() < 0 || leader.nodeId() >= configuration.members().size() ||
            RestoreGuard.isOfOtherRestore(configuration.dataDir(), leader.raft().restoreId()))
        {
            return null;
        }

        // A leader of release 0.7.0 has no such page, and purges nothing that a peer needs.
        final String start = PeerHttpClient.get(configuration.members().get((int)leader.nodeId()), PAGE).trim();
        // This is read last, because the node may have caught up meanwhile.
        final long end = logEnd.getAsLong();
        return start.matches("\\d{1,18}") && Long.parseLong(start) > end ?
            "its log ends at position " + end + ", and the leader has purged the log before " + start : null;
    }

    @Override
    public void run()
    {
        for (pause(INTERVAL_NS); !isStopped(); pause(INTERVAL_NS))
        {
            final String gap = isJoining.getAsBoolean() ?
                findGap(configuration, PeerHttpClient.leaderOfPeers(configuration), logEnd) : null;
            if (null != gap && !isStopped())
            {
                NodeLog.LOG.error("the node stops, because {}. Start it again, and it rebuilds itself", gap);
                onFailure.run();
                stop();
            }
        }
    }

    /** Waits briefly, because the thread reads a counter of the media driver before it asks the peers. */
    @Override
    public void close()
    {
        stopAndJoin(TimeUnit.SECONDS.toMillis(1));
    }
}
