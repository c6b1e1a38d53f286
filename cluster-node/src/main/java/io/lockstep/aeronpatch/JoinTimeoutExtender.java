package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;

import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;

/**
 * Gives a follower more time to join its leader after repeated failures. Aeron bounds each step of a join by the leader
 * timeout, which is short here for a fast fail-over. A step creates streams and fsyncs the catalog, so on a slow host
 * every attempt could time out.
 * <p>
 * From the third attempt on, the timeout doubles, up to Aeron's default. It reverts when the election ends or the
 * leader falls silent. Only a replication that has begun keeps its timeout. This runs on the consensus module's thread.
 */
public final class JoinTimeoutExtender implements Runnable
{
    static final long MAX_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final ConsensusModule.Context context;
    private final long leaderTimeoutNs;
    private final Object agent;
    private final Field leaderHeardNs;
    private final Field agentTimeoutNs;
    private ElectionState previousState = ElectionState.CLOSED;
    private long cycleStartNs;
    private long joinTimeoutNs;
    private boolean hasFailed;

    public JoinTimeoutExtender(final ConsensusModule consensusModule)
    {
        context = consensusModule.context();
        leaderTimeoutNs = context.leaderHeartbeatTimeoutNs();
        joinTimeoutNs = leaderTimeoutNs;
        try
        {
            agent = Reflection.read(consensusModule, "conductor");
            leaderHeardNs = Reflection.field(agent.getClass(), "timeOfLastLeaderUpdateNs");
            agentTimeoutNs = Reflection.field(agent.getClass(), "leaderHeartbeatTimeoutNs");
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    /** Whether a node in this state knows its leader, and is acquiring its log. */
    public static boolean isJoining(final ElectionState state)
    {
        return state.code() >= ElectionState.FOLLOWER_LOG_REPLICATION.code() && ElectionState.CLOSED != state;
    }

    @Override
    public void run()
    {
        final ElectionState state = ElectionState.get(context.electionStateCounter().getPlain());
        if (ElectionState.CLOSED != state)
        {
            if (ElectionState.INIT == state && isJoining(previousState))
            {
                onFailedAttempt();
            }
            if (hasFailed)
            {
                updateTimeout();
            }
            cycleStartNs = context.clusterClock().timeNanos();
        }
        else if (hasFailed)
        {
            hasFailed = false;
            joinTimeoutNs = leaderTimeoutNs;
            updateTimeout();
        }
        previousState = state;
    }

    /** The first retry often clashes with the old stream, and a longer timeout would only delay the next. */
    private void onFailedAttempt()
    {
        if (hasFailed)
        {
            joinTimeoutNs = Math.max(leaderTimeoutNs, Math.min(2 * joinTimeoutNs, MAX_TIMEOUT_NS));
        }
        hasFailed = true;
    }

    private void updateTimeout()
    {
        try
        {
            // Heartbeats are polled at the start of a duty cycle, so a long cycle says nothing about the leader.
            final boolean isLeaderHeard = Cluster.Role.FOLLOWER.code() == context.clusterNodeRoleCounter().getPlain() &&
                cycleStartNs - leaderHeardNs.getLong(agent) < leaderTimeoutNs;
            context.leaderHeartbeatTimeoutNs(isLeaderHeard ? joinTimeoutNs : leaderTimeoutNs);
            agentTimeoutNs.setLong(agent, context.leaderHeartbeatTimeoutNs());
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }
}
