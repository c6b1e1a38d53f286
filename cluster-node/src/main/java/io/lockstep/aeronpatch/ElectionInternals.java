package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.logbuffer.FragmentHandler;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.function.UnaryOperator;

import static io.lockstep.aeronpatch.Reflection.field;
import static io.lockstep.aeronpatch.Reflection.method;
import static io.lockstep.aeronpatch.Reflection.read;
import static io.lockstep.aeronpatch.Reflection.unreachable;

/**
 * Reaches the state of the running election, and sends its messages. Confined to the consensus module's thread. Only
 * {@link #state} and {@link #members} are valid outside an election.
 */
final class ElectionInternals
{
    private final ConsensusModule.Context context;
    private final Object agent;
    private final Object publisher;
    private final ClusterMember[] members;
    private final Field election;
    private final Field leaderTermId;
    private final Field candidateTermId;
    private final Field logTermId;
    private final Field appendPosition;
    private final Field notifiedCommitPosition;
    private final Method recordTerm;
    private final Method changeState;
    private final Method handleError;
    private final Method announceTerm;
    private final Method requestVote;
    private final Method canvassPosition;

    ElectionInternals(final ConsensusModule consensusModule)
    {
        context = consensusModule.context();
        try
        {
            agent = read(consensusModule, "conductor");
            publisher = read(agent, "consensusPublisher");
            members = (ClusterMember[])read(agent, "activeMembers");
            election = field(agent.getClass(), "election");
            leaderTermId = field(election.getType(), "leadershipTermId");
            candidateTermId = field(election.getType(), "candidateTermId");
            logTermId = field(election.getType(), "logLeadershipTermId");
            appendPosition = field(election.getType(), "appendPosition");
            notifiedCommitPosition = field(election.getType(), "notifiedCommitPosition");
            recordTerm = method(
                election.getType(), "ensureRecordingLogCoherent", long.class, long.class, long.class, long.class);
            changeState = method(election.getType(), "state", ElectionState.class, long.class, String.class);
            handleError = method(election.getType(), "handleError", long.class, Throwable.class);
            announceTerm = method(election.getType(), "publishNewLeadershipTerm",
                ClusterMember.class, long.class, long.class, long.class);
            final Class<?>[] parameters = {ExclusivePublication.class, long.class, long.class, long.class, int.class};
            requestVote = method(publisher.getClass(), "requestVote", parameters);
            canvassPosition = method(publisher.getClass(), "canvassPosition", parameters);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unreachable(ex);
        }
    }

    /** Call it before the service container is launched, because the first election starts then. */
    void intercept(final UnaryOperator<FragmentHandler> wrapper)
    {
        interceptor().add(wrapper);
    }

    ConsensusInterceptor interceptor()
    {
        return call(() -> ConsensusInterceptor.of(agent));
    }

    ElectionState state()
    {
        return ElectionState.get(context.electionStateCounter().getPlain());
    }

    ClusterMember[] members()
    {
        return members;
    }

    /** The term of the last leader that this node has followed, or has been. */
    long leaderTermId()
    {
        return get(leaderTermId);
    }

    void leaderTermId(final long termId)
    {
        set(leaderTermId, termId);
    }

    long candidateTermId()
    {
        return get(candidateTermId);
    }

    long appendPosition()
    {
        return get(appendPosition);
    }

    /** The term by which Aeron compares logs, and finds where they fork. */
    long logTermId()
    {
        return get(logTermId);
    }

    void logTermId(final long termId)
    {
        set(logTermId, termId);
    }

    /** The commit position that the leader has announced to this follower. */
    long notifiedCommitPosition()
    {
        return get(notifiedCommitPosition);
    }

    /** The follower then acknowledges its log, and replays nothing until the next announcement. */
    void forgetCommitPosition()
    {
        set(notifiedCommitPosition, 0);
    }

    /** Enters a term in the recording log, where it starts at the end of this node's log. */
    void recordTerm(final long termId)
    {
        call(() -> recordTerm.invoke(election.get(agent),
            termId, appendPosition(), Aeron.NULL_VALUE, context.clusterClock().timeNanos()));
    }

    /** Valid only in a state that has no replay, replication or log subscription open. */
    void canvassAgain(final String reason)
    {
        call(() -> changeState.invoke(
            election.get(agent), ElectionState.CANVASS, context.clusterClock().timeNanos(), reason));
    }

    /** Restarts the election in any state, as an event from a message handler does. Aeron logs the reason. */
    void restart(final String reason)
    {
        call(() ->
            handleError.invoke(election.get(agent), context.clusterClock().timeNanos(), new ClusterEvent(reason)));
    }

    /** Tells a member whose log ends in this term who leads. The message carries no commit position. */
    void announceTerm(final ClusterMember to, final long logTerm)
    {
        call(() -> announceTerm.invoke(election.get(agent), to, logTerm, 0L, context.clusterClock().time()));
    }

    /** Returns false if the request was not sent. */
    boolean requestVote(final ClusterMember to, final long logTerm, final long logPosition, final long term)
    {
        return (Boolean)call(() ->
            requestVote.invoke(publisher, to.publication(), logTerm, logPosition, term, context.clusterMemberId()));
    }

    void canvass(final ClusterMember to, final long logTerm, final long logPosition, final long term)
    {
        call(() ->
            canvassPosition.invoke(publisher, to.publication(), logTerm, logPosition, term, context.clusterMemberId()));
    }

    private long get(final Field field)
    {
        return call(() -> field.getLong(election.get(agent)));
    }

    private void set(final Field field, final long value)
    {
        call(() ->
        {
            field.setLong(election.get(agent), value);
            return null;
        });
    }

    private static <T> T call(final ReflectiveCall<T> action)
    {
        try
        {
            return action.call();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unreachable(ex);
        }
    }

    private interface ReflectiveCall<T>
    {
        T call() throws ReflectiveOperationException;
    }
}
