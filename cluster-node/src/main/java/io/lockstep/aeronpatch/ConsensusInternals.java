package io.lockstep.aeronpatch;

import io.aeron.Image;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterClock;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;

import static io.lockstep.aeronpatch.Reflection.field;
import static io.lockstep.aeronpatch.Reflection.unreachable;

/**
 * Reaches two things for which the consensus module has no API: a follower's view of its leader, and the start of an
 * election. All members are looked up at the start, so another version of Aeron fails then. Thread-safe.
 */
public final class ConsensusInternals
{
    private final ConsensusThreadExecutor executor;
    private final ClusterClock clock;
    private final Object agent;
    private final Field election;
    private final Field role;
    private final Field state;
    private final Field leadershipTermId;
    private final Field leaderMember;
    private final Field lastHeartbeatNs;
    private final Object logAdapter;
    private final Field logImage;
    private final Method enterElection;

    /**
     * The leader that this node follows.
     *
     * @param logSessionId the session id of the leader's log publication.
     * @param lastHeartbeatNs the cluster clock's time at the last Raft heartbeat.
     */
    public record Leader(int memberId, int logSessionId, long lastHeartbeatNs)
    {
    }

    public ConsensusInternals(final ConsensusModule consensusModule, final ConsensusThreadExecutor executor)
    {
        this.executor = executor;
        clock = consensusModule.context().clusterClock();
        try
        {
            agent = Reflection.read(consensusModule, "conductor");
            final Class<?> type = agent.getClass();
            election = field(type, "election");
            role = field(type, "role");
            state = field(type, "state");
            leadershipTermId = field(type, "leadershipTermId");
            leaderMember = field(type, "leaderMember");
            lastHeartbeatNs = field(type, "timeOfLastLogUpdateNs");
            logAdapter = Reflection.read(agent, "logAdapter");
            logImage = field(logAdapter.getClass(), "image");
            enterElection = Reflection.method(type, "enterElection", boolean.class, String.class);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unreachable(ex);
        }
    }

    /**
     * Returns null unless this node is a follower outside an election. The fields are read without a lock, so the
     * result may be outdated. Use it only for a report, or to decide on an election, which is safe at any time.
     */
    public Leader followedLeader()
    {
        try
        {
            final Image image = (Image)logImage.get(logAdapter);
            final ClusterMember leader = (ClusterMember)leaderMember.get(agent);
            return null == image || null != election.get(agent) || Cluster.Role.FOLLOWER != role.get(agent) ?
                null : new Leader(leader.id(), image.sessionId(), lastHeartbeatNs.getLong(agent));
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unreachable(ex);
        }
    }

    /**
     * Makes a follower start an election as if its leader had ended the log, so that it waits neither for the heartbeat
     * timeout nor for that node's vote. It does nothing if the leader has been replaced meanwhile.
     * <p>
     * A forged end-of-stream frame would do the same, but is unsafe. Late datagrams can extend the log beyond it, and
     * then the service stops reading at the frame while the consensus module goes on.
     */
    public void abandon(final Leader leader, final String reason) throws InterruptedException
    {
        enterElection(true, reason, () ->
        {
            final Leader current = followedLeader();
            return null != current && current.memberId() == leader.memberId() &&
                current.logSessionId() == leader.logSessionId();
        });
    }

    /**
     * Makes the leader end its log and start an election, as it does when it loses its quorum.
     *
     * @return false if this node does not lead that term, or is taking a snapshot.
     */
    public boolean resign(final long termId, final String reason) throws InterruptedException
    {
        return enterElection(false, reason,
            () -> Cluster.Role.LEADER == role.get(agent) && termId == leadershipTermId.getLong(agent));
    }

    /** Like {@link #resign(long, String)}, in whichever term this node leads. */
    public boolean resign(final String reason) throws InterruptedException
    {
        return enterElection(false, reason, () -> Cluster.Role.LEADER == role.get(agent));
    }

    /** The time that this node would stamp on a log entry now. */
    public long timeNs()
    {
        return clock.timeNanos();
    }

    private boolean enterElection(final boolean hasLogEnded, final String reason, final Precondition precondition)
        throws InterruptedException
    {
        final AtomicBoolean hasEntered = new AtomicBoolean();
        executor.run(() ->
        {
            try
            {
                if (null == election.get(agent) && ConsensusModule.State.ACTIVE == state.get(agent) &&
                    precondition.holds())
                {
                    enterElection.invoke(agent, hasLogEnded, reason);
                    hasEntered.set(true);
                }
            }
            catch (final ReflectiveOperationException ex)
            {
                throw unreachable(ex);
            }
        });
        return hasEntered.get();
    }

    /** Evaluated on the consensus module's thread. */
    private interface Precondition
    {
        boolean holds() throws ReflectiveOperationException;
    }
}
