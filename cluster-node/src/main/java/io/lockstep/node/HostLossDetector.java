package io.lockstep.node;

import io.lockstep.aeronpatch.ConsensusInternals.Leader;
import io.lockstep.util.StoppableLoop;
import org.agrona.concurrent.NanoClock;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Detects the loss of the leader's host well before the leader timeout. After half of the host timeout without a Raft
 * heartbeat it sends a {@link KernelProbe} to the leader's status port, for the other half. A leader that is only
 * paused or starved answers that probe, and keeps the whole leader timeout.
 * <p>
 * A wrong verdict deposes nobody. The follower then canvasses, and can stand only if a quorum canvasses too.
 */
final class HostLossDetector extends StoppableLoop
{
    private static final long RECHECK_NS = TimeUnit.SECONDS.toNanos(10);

    private final List<NodeConfiguration.Member> members;
    private final long halfTimeoutNs;
    private final Supplier<Leader> leaders;
    private final NanoClock clock;
    private final Consumer<Leader> onLoss;
    /** The leader whose status port was last checked while it sent heartbeats. */
    private Leader checked;
    /**
     * The checked leader's status port, or null if it did not answer. Such a port is not probed, because behind a
     * firewall every pause would look like a lost host.
     */
    private InetSocketAddress address;
    private long probedHeartbeatNs;

    /**
     * @param leaders supplies the leader that this node follows, or null.
     * @param clock the clock of the leader's {@code lastHeartbeatNs}.
     * @param onLoss called on a background thread.
     */
    HostLossDetector(
        final List<NodeConfiguration.Member> members,
        final long timeoutNs,
        final Supplier<Leader> leaders,
        final NanoClock clock,
        final Consumer<Leader> onLoss)
    {
        super("leader-watch");
        this.members = members;
        this.halfTimeoutNs = timeoutNs / 2;
        this.leaders = leaders;
        this.clock = clock;
        this.onLoss = onLoss;
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            final Leader leader = leaders.get();
            final long leftNs = null == leader ? 0 : leader.lastHeartbeatNs() + halfTimeoutNs - clock.nanoTime();
            if (leftNs > 0)
            {
                checkPort(leader);
                pause(leftNs);
            }
            else
            {
                onSilence(leader);
                pause(halfTimeoutNs / 2);
            }
        }
    }

    private boolean isChecked(final Leader leader)
    {
        return null != leader && null != checked && checked.logSessionId() == leader.logSessionId();
    }

    /** Resolves the name now, because the name server may be lost together with the leader. */
    private void checkPort(final Leader leader)
    {
        final boolean isFirst = !isChecked(leader);
        if (isFirst || null == address && leader.lastHeartbeatNs() - checked.lastHeartbeatNs() > RECHECK_NS)
        {
            final NodeConfiguration.Member member = members.get(leader.memberId());
            final InetSocketAddress resolved = new InetSocketAddress(member.host(), member.httpPort());
            checked = leader;
            address = resolved.isUnresolved() || isUnreachable(resolved) ? null : resolved;
            if (isFirst && null == address)
            {
                NodeLog.LOG.warn("the leader's status port {} does not answer; until it does, the loss of that host " +
                    "is detected only after leader.timeout.ms", member.httpEndpoint());
            }
        }
    }

    /**
     * Probes only once for each silence. More probes would fill a paused leader's TCP accept backlog, and then go
     * unanswered.
     */
    private void onSilence(final Leader leader)
    {
        if (isChecked(leader) && null != address && probedHeartbeatNs != leader.lastHeartbeatNs())
        {
            probedHeartbeatNs = leader.lastHeartbeatNs();
            if (isUnreachable(address) && leader.equals(leaders.get()))
            {
                report(leader);
            }
        }
    }

    private boolean isUnreachable(final InetSocketAddress target)
    {
        try
        {
            return !KernelProbe.isAnswered(target, halfTimeoutNs);
        }
        catch (final IOException ex)
        {
            NodeLog.LOG.warn("cannot probe the leader's host at {}: {}", target, ex.toString());
            return false;
        }
    }

    private synchronized void report(final Leader leader)
    {
        if (!isStopped())
        {
            onLoss.accept(leader);
        }
    }

    /** Waits for a callback in progress. */
    @Override
    public synchronized void close()
    {
        stop();
    }
}
