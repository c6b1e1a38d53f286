package io.lockstep.aeronpatch;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.concurrent.TimeUnit;

import static io.lockstep.aeronpatch.Reflection.field;

/**
 * Keeps a leader that was cut off from deposing its successor. When it returns, it receives the canvass messages of the
 * election that it missed, and takes them for current. Aeron then nominates it, and ignores the successor's heartbeats
 * from there on. Its vote request stops trading for a second election.
 * <p>
 * The guard delays a former leader's candidacy, and withdraws it if a leader is heard meanwhile. It runs on the
 * consensus module's thread.
 */
public final class FormerLeaderGuard implements Runnable
{
    /** The streams of the peers resume separately, each within Aeron's status message interval of 200 ms. */
    private static final long LISTEN_NS = TimeUnit.MILLISECONDS.toNanos(400);

    private final ConsensusModule.Context context;
    private final Object agent;
    private final Field election;
    private final Field leaderMember;
    private final Field leaderHeardNs;
    private final Field isNodeStartup;
    private final Field stateChangeNs;
    private final Field nominationDeadlineNs;
    private final Method changeState;

    public FormerLeaderGuard(final ConsensusModule consensusModule)
    {
        context = consensusModule.context();
        try
        {
            agent = Reflection.read(consensusModule, "conductor");
            election = field(agent.getClass(), "election");
            leaderMember = field(agent.getClass(), "leaderMember");
            leaderHeardNs = field(agent.getClass(), "timeOfLastLeaderUpdateNs");
            isNodeStartup = field(election.getType(), "isNodeStartup");
            stateChangeNs = field(election.getType(), "timeOfLastStateChangeNs");
            nominationDeadlineNs = field(election.getType(), "nominationDeadlineNs");
            changeState = Reflection.method(election.getType(), "state", ElectionState.class, long.class, String.class);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    @Override
    public void run()
    {
        if (ElectionState.NOMINATE.code() == context.electionStateCounter().getPlain())
        {
            try
            {
                onNominated(election.get(agent));
            }
            catch (final ReflectiveOperationException ex)
            {
                throw Reflection.unreachable(ex);
            }
        }
    }

    private void onNominated(final Object current) throws ReflectiveOperationException
    {
        // Only a former leader is delayed. A starting node is excluded, because it names itself as the leader until it
        // knows one.
        if (isNodeStartup.getBoolean(current) ||
            context.clusterMemberId() != ((ClusterMember)leaderMember.get(agent)).id())
        {
            return;
        }
        final long nominatedNs = stateChangeNs.getLong(current);
        if (leaderHeardNs.getLong(agent) >= nominatedNs)
        {
            changeState.invoke(current, ElectionState.CANVASS, context.clusterClock().timeNanos(), "a leader is heard");
        }
        else
        {
            nominationDeadlineNs.setLong(
                current, Math.max(nominationDeadlineNs.getLong(current), nominatedNs + LISTEN_NS));
        }
    }
}
