package io.lockstep.aeronpatch;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import org.agrona.DirectBuffer;

import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a node that may have lost entries from voting and from standing, until it has caught up with a leader. Its
 * vote could otherwise elect a peer that lacks entries which were committed with this node's acknowledgement.
 * <p>
 * An empty node may be allowed to create a cluster. It then votes until any peer shows a log.
 */
public final class VoteSuppressor
{
    /**
     * After this time without a leader, the node stops canvassing. Otherwise a peer would start one term after another.
     */
    private static final long CANVASS_NS = TimeUnit.SECONDS.toNanos(10);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final RequestVoteDecoder request = new RequestVoteDecoder();
    private final ConsensusModule.Context context;
    private final Object agent;
    private final Field election;
    private final Field canvassedNs;
    private final Field leaderHeardNs;
    private long lastLeaderHeard;
    private long silentFromNs = System.nanoTime() + CANVASS_NS;
    private boolean mayCreate;
    private volatile boolean hasCaughtUp;

    /** Create it before the service container is launched, because the first election starts then. */
    public VoteSuppressor(
        final ConsensusModule consensusModule, final ConsensusThreadExecutor executor, final boolean mayCreate)
    {
        this.mayCreate = mayCreate;
        context = consensusModule.context();
        try
        {
            agent = Reflection.read(consensusModule, "conductor");
            election = Reflection.field(agent.getClass(), "election");
            leaderHeardNs = Reflection.field(agent.getClass(), "timeOfLastLeaderUpdateNs");
            canvassedNs = Reflection.field(election.getType(), "timeOfLastUpdateNs");
            ConsensusInterceptor.of(agent).add((next) -> (buffer, offset, length, frame) ->
            {
                if (hasCaughtUp || admits(buffer, offset))
                {
                    next.onFragment(buffer, offset, length, frame);
                }
            });
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
        CandidacyGuard.install(consensusModule, executor, () -> hasCaughtUp || this.mayCreate);
        executor.runDuringElections(context.electionStateCounter(), this::onCycle);
    }

    /** Thread-safe. */
    public boolean hasCaughtUp()
    {
        return hasCaughtUp;
    }

    private boolean admits(final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (CanvassPositionDecoder.TEMPLATE_ID == templateId)
        {
            mayCreate &= 0 == canvass.wrapAndApplyHeader(buffer, offset, header).logPosition();
        }
        else if (RequestVoteDecoder.TEMPLATE_ID == templateId)
        {
            mayCreate &= 0 == request.wrapAndApplyHeader(buffer, offset, header).logPosition();
            return mayCreate;
        }
        return true;
    }

    /** A follower's election closes only when it has recorded the log that the leader had when they met. */
    private void onCycle()
    {
        if (hasCaughtUp)
        {
            return;
        }

        final long state = context.electionStateCounter().getPlain();
        hasCaughtUp = ElectionState.CLOSED.code() == state;
        try
        {
            if (lastLeaderHeard != leaderHeardNs.getLong(agent))
            {
                lastLeaderHeard = leaderHeardNs.getLong(agent);
                silentFromNs = System.nanoTime() + CANVASS_NS;
            }
            if (ElectionState.CANVASS.code() == state && !mayCreate && System.nanoTime() - silentFromNs > 0)
            {
                canvassedNs.setLong(election.get(agent), context.clusterClock().timeNanos());
            }
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }
}
