package io.lockstep.aeronpatch;

import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import static io.lockstep.aeronpatch.Reflection.field;

/**
 * Hides a step of the cluster clock from the consensus module's timeouts. Aeron uses one clock both for the log's
 * timestamps and for liveness. A forward step would close every session and start an election, and a backward step
 * would suspend all timeouts. Call it on the consensus module's thread, between duty cycles.
 */
public final class TimeoutShifter
{
    private final ConsensusModule.Context context;
    private final Object agent;
    private final Field election;
    private final Field logReplication;
    private final Field termination;
    private final List<Field> agentTimes;
    private final List<Field> electionTimes;
    private final ClusterMember[] members;
    private final List<Collection<?>> sessionLists = new ArrayList<>();

    public TimeoutShifter(final ConsensusModule consensusModule)
    {
        context = consensusModule.context();
        try
        {
            agent = Reflection.read(consensusModule, "conductor");
            election = field(agent.getClass(), "election");
            logReplication = field(election.getType(), "logReplication");
            termination = field(agent.getClass(), "clusterTermination");
            agentTimes = fields(agent.getClass(), "timeOfLastLogUpdateNs", "timeOfLastAppendPositionUpdateNs",
                "timeOfLastAppendPositionSendNs", "timeOfLastLeaderUpdateNs", "slowTickDeadlineNs",
                "markFileUpdateDeadlineNs");
            electionTimes = fields(election.getType(), "initialTimeOfLastUpdateNs", "timeOfLastStateChangeNs",
                "timeOfLastUpdateNs", "timeOfLastCommitPositionUpdateNs", "nominationDeadlineNs",
                "replicationDeadlineNs");
            members = (ClusterMember[])Reflection.read(agent, "activeMembers");
            final Object manager = Reflection.read(agent, "sessionManager");
            for (final Field list : fields(manager.getClass(), "sessions", "pendingUserSessions",
                "rejectedUserSessions", "redirectUserSessions", "pendingBackupSessions", "rejectedBackupSessions"))
            {
                sessionLists.add((Collection<?>)list.get(manager));
            }
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    private static List<Field> fields(final Class<?> type, final String... names) throws NoSuchFieldException
    {
        final List<Field> fields = new ArrayList<>();
        for (final String name : names)
        {
            fields.add(field(type, name));
        }
        return fields;
    }

    /**
     * Moves every recorded time and deadline by the step. The caller then steps the clock.
     *
     * @return false, with nothing changed, while a follower replicates a term or the cluster terminates. Those have
     *     deadlines of their own, and append nothing.
     */
    public boolean shift(final long stepNs)
    {
        try
        {
            final Object current = election.get(agent);
            if (null != termination.get(agent) || null != current && null != logReplication.get(current))
            {
                return false;
            }
            shift(agent, agentTimes, stepNs);
            if (null != current)
            {
                shift(current, electionTimes, stepNs);
            }
        }
        catch (final IllegalAccessException ex)
        {
            throw Reflection.unreachable(ex);
        }
        for (final ClusterMember member : members)
        {
            member.timeOfLastAppendPositionNs(member.timeOfLastAppendPositionNs() + stepNs);
        }
        sessionLists.stream().flatMap(Collection::stream).map(ClusterClientSession.class::cast)
            .forEach((session) -> session.timeOfLastActivityNs(session.timeOfLastActivityNs() + stepNs));
        context.dutyCycleTracker().update(context.clusterClock().timeNanos() + stepNs);
        return true;
    }

    private static void shift(final Object owner, final List<Field> times, final long stepNs)
        throws IllegalAccessException
    {
        for (final Field time : times)
        {
            time.setLong(owner, time.getLong(owner) + stepNs);
        }
    }
}
