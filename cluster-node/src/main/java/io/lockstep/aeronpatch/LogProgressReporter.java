package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NodeStateFile;
import io.aeron.status.ReadableCounter;
import org.agrona.concurrent.status.AtomicCounter;

import java.lang.reflect.Field;

/**
 * Reports each change of a node's appended position, committed position and last voted term. It runs on the consensus
 * module's thread.
 */
public final class LogProgressReporter implements Runnable
{
    private final AtomicCounter commitPosition;
    private final LogPositionReader log;
    private final NodeStateFile.CandidateTerm vote;
    private final Listener listener;
    private final Object agent;
    private final Field election;
    private final Field electionPosition;
    private long appendedPosition = Aeron.NULL_VALUE;
    private long committedPosition;
    private long termId;

    /** Must not block. */
    public interface Listener
    {
        void onLog(long appendedPosition, long committedPosition, long candidateTermId);
    }

    public LogProgressReporter(final ConsensusModule consensusModule, final Listener listener)
    {
        this.listener = listener;
        commitPosition = consensusModule.context().commitPositionCounter();
        log = new LogPositionReader(consensusModule);
        vote = consensusModule.context().nodeStateFile().candidateTerm();
        try
        {
            agent = Reflection.read(consensusModule, "conductor");
            election = Reflection.field(agent.getClass(), "election");
            electionPosition = Reflection.field(election.getType(), "appendPosition");
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    @Override
    public void run()
    {
        final long appended = appendedPosition();
        final long committed = commitPosition.getPlain();
        if (appended >= 0 &&
            (appended != appendedPosition || committed != committedPosition || vote.candidateTermId() != termId))
        {
            appendedPosition = appended;
            committedPosition = committed;
            termId = vote.candidateTermId();
            listener.onLog(appended, committed, termId);
        }
    }

    /** A follower also acknowledges entries that it copies during an election, before it records the live log. */
    private long appendedPosition()
    {
        final ReadableCounter recorded = log.recordedPosition();
        if (null != recorded)
        {
            return recorded.get();
        }
        try
        {
            final Object current = election.get(agent);
            return null == current ? Aeron.NULL_VALUE : electionPosition.getLong(current);
        }
        catch (final IllegalAccessException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }
}
