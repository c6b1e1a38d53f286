package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import org.agrona.DirectBuffer;

import java.util.function.BooleanSupplier;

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
    private final ElectionInternals election;
    private final BooleanSupplier mayStand;

    private CandidacyGuard(final ConsensusModule consensusModule, final BooleanSupplier mayStand)
    {
        election = new ElectionInternals(consensusModule);
        this.mayStand = mayStand;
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
        final CandidacyGuard guard = new CandidacyGuard(consensusModule, mayStand);
        guard.election.intercept((next) -> (buffer, offset, length, frame) ->
        {
            if (!guard.abstains(buffer, offset))
            {
                next.onFragment(buffer, offset, length, frame);
            }
        });
        executor.runDuringElections(consensusModule.context().electionStateCounter(), guard::withdrawNomination);
    }

    /** A nominated node requests votes in its next duty cycle at the earliest. */
    private void withdrawNomination()
    {
        if (ElectionState.NOMINATE == election.state() && !mayStand.getAsBoolean())
        {
            election.canvassAgain("may not stand");
        }
    }

    private boolean abstains(final DirectBuffer buffer, final int offset)
    {
        if (RequestVoteDecoder.TEMPLATE_ID != header.wrap(buffer, offset).templateId())
        {
            return false;
        }
        request.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        return ElectionState.CLOSED != election.state() && hasLongerLog() && !mayStand.getAsBoolean();
    }

    private boolean hasLongerLog()
    {
        final long termId = election.logTermId();
        return termId > request.logLeadershipTermId() ||
            termId == request.logLeadershipTermId() && election.appendPosition() > request.logPosition();
    }
}
