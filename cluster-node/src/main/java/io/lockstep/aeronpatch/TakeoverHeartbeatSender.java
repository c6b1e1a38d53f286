package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import org.agrona.concurrent.IdleStrategy;

import java.lang.reflect.Method;

/**
 * Sends Raft heartbeats while a new leader takes over the sessions. Aeron opens the reply channel of every session in
 * the last duty cycle of the election, and blocks on the media driver for each. With enough sessions that cycle
 * outlasts the leader timeout, and so does the takeover of every later leader.
 * <p>
 * The consensus module's Aeron client waits for the driver with this strategy, and resets it once for each request.
 * Heartbeats thus depend on progress, and a leader that is stuck still times out. Single-threaded.
 */
public final class TakeoverHeartbeatSender implements IdleStrategy
{
    private final ConsensusModule.Context context;
    private final IdleStrategy idleStrategy;
    private final Object agent;
    private final Method publishCommitPosition;
    private final ClusterMember[] members;
    private long termId = Aeron.NULL_VALUE;
    private long lastHeartbeatNs;

    private TakeoverHeartbeatSender(final ConsensusModule consensusModule, final IdleStrategy idleStrategy)
        throws ReflectiveOperationException
    {
        this.idleStrategy = idleStrategy;
        context = consensusModule.context();
        agent = Reflection.read(consensusModule, "conductor");
        publishCommitPosition = Reflection.method(agent.getClass(), "publishCommitPosition", long.class, long.class);
        members = (ClusterMember[])Reflection.read(agent, "activeMembers");
    }

    /** @param idleStrategy waits for the driver's response. */
    public static void install(final ConsensusModule consensusModule, final IdleStrategy idleStrategy)
    {
        try
        {
            final Object client = Reflection.read(consensusModule.context().aeron(), "conductor");
            Reflection.field(client.getClass(), "awaitingIdleStrategy")
                .set(client, new TakeoverHeartbeatSender(consensusModule, idleStrategy));
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    @Override
    public void reset()
    {
        if (isTakingOver())
        {
            onProgress(context.leadershipTermIdCounter().getPlain(), context.clusterClock().timeNanos());
        }
        idleStrategy.reset();
    }

    /** A leader activates the control toggle in the last duty cycle of its election, just before the takeover. */
    private boolean isTakingOver()
    {
        return ElectionState.LEADER_READY.code() == context.electionStateCounter().getPlain() &&
            ClusterControl.ToggleState.INACTIVE.code() != context.controlToggleCounter().get();
    }

    private void onProgress(final long currentTermId, final long nowNs)
    {
        if (currentTermId != termId)
        {
            termId = currentTermId;
            sendHeartbeat(nowNs);
        }
        else if (nowNs - lastHeartbeatNs >= context.leaderHeartbeatIntervalNs())
        {
            discountSilence(nowNs - lastHeartbeatNs);
            sendHeartbeat(nowNs);
        }
    }

    /**
     * The leader checks its quorum before it reads the followers' queued messages. A member that was inactive when the
     * takeover began stays inactive, so its old log position never counts towards a commit.
     */
    private void discountSilence(final long durationNs)
    {
        for (final ClusterMember member : members)
        {
            member.timeOfLastAppendPositionNs(member.timeOfLastAppendPositionNs() + durationNs);
        }
    }

    /** Repeats a commit position that a quorum already has. */
    private void sendHeartbeat(final long nowNs)
    {
        lastHeartbeatNs = nowNs;
        try
        {
            publishCommitPosition.invoke(agent, context.commitPositionCounter().getPlain(), termId);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    @Override
    public void idle(final int workCount)
    {
        idleStrategy.idle(workCount);
    }

    @Override
    public void idle()
    {
        idleStrategy.idle();
    }
}
