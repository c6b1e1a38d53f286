package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import org.agrona.DirectBuffer;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.function.BooleanSupplier;

import static io.lockstep.aeronpatch.Reflection.field;

/**
 * Keeps a node from standing for election while a condition holds. The node still follows, and still votes for a
 * candidate whose log is as complete as its own.
 * <p>
 * It abstains if its own log is longer. Aeron treats one vote against as a veto, so the other nodes could otherwise
 * never elect one of themselves. To abstain is as safe as to be down.
 * <p>
 * The guard does not depose a leader, and has no effect in a cluster of one node, which holds no ballot.
 */
public final class CandidacyGuard
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RequestVoteDecoder request = new RequestVoteDecoder();
    private final ConsensusModule.Context context;
    private final BooleanSupplier mayStand;
    private final Object agent;
    private final Field election;
    private final Field logTermId;
    private final Field appendPosition;
    private final Method changeState;

    private CandidacyGuard(final ConsensusModule consensusModule, final BooleanSupplier mayStand)
        throws ReflectiveOperationException
    {
        this.mayStand = mayStand;
        context = consensusModule.context();
        agent = Reflection.read(consensusModule, "conductor");
        election = field(agent.getClass(), "election");
        logTermId = field(election.getType(), "logLeadershipTermId");
        appendPosition = field(election.getType(), "appendPosition");
        changeState = Reflection.method(election.getType(), "state", ElectionState.class, long.class, String.class);
    }

    /**
     * Call it before the service container is launched, because the first election starts then. A node may have several
     * guards, and stands only if all allow it.
     *
     * @param mayStand evaluated on the consensus module's thread during elections. It must not block.
     */
    public static void install(
        final ConsensusModule consensusModule, final ConsensusThreadExecutor executor, final BooleanSupplier mayStand)
    {
        try
        {
            final CandidacyGuard guard = new CandidacyGuard(consensusModule, mayStand);
            ConsensusInterceptor.install(guard.agent, (next) -> (buffer, offset, length, frame) ->
            {
                if (!guard.abstains(buffer, offset))
                {
                    next.onFragment(buffer, offset, length, frame);
                }
            });
            executor.runDuringElections(guard.context.electionStateCounter(), guard::withdrawNomination);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    /** A nominated node requests votes in its next duty cycle at the earliest. */
    private void withdrawNomination()
    {
        if (ElectionState.NOMINATE.code() == context.electionStateCounter().getPlain() && !mayStand.getAsBoolean())
        {
            try
            {
                changeState.invoke(
                    election.get(agent), ElectionState.CANVASS, context.clusterClock().timeNanos(), "may not stand");
            }
            catch (final ReflectiveOperationException ex)
            {
                throw Reflection.unreachable(ex);
            }
        }
    }

    private boolean abstains(final DirectBuffer buffer, final int offset)
    {
        if (RequestVoteDecoder.TEMPLATE_ID != header.wrap(buffer, offset).templateId())
        {
            return false;
        }
        request.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        try
        {
            final Object current = election.get(agent);
            return null != current && hasLongerLog(current) && !mayStand.getAsBoolean();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    private boolean hasLongerLog(final Object current) throws ReflectiveOperationException
    {
        final long termId = logTermId.getLong(current);
        return termId > request.logLeadershipTermId() ||
            termId == request.logLeadershipTermId() && appendPosition.getLong(current) > request.logPosition();
    }
}
