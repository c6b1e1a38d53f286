package io.lockstep.node;

import io.aeron.cluster.ElectionState;

import java.util.function.LongSupplier;

/**
 * Tells the {@link ChainQuorum} when a node reads entries that others have applied earlier: at its start, and from a
 * peer's disk. It runs after each duty cycle of an election, so the quorum knows before the node can lead.
 */
final class CatchUpTracker implements Runnable
{
    private final LongSupplier electionState;
    private final LongSupplier commitPosition;
    private final ChainQuorum quorum;
    private boolean isCatchingUp = true;

    CatchUpTracker(final LongSupplier electionState, final LongSupplier commitPosition, final ChainQuorum quorum)
    {
        this.electionState = electionState;
        this.commitPosition = commitPosition;
        this.quorum = quorum;
    }

    @Override
    public void run()
    {
        final long state = electionState.getAsLong();
        if (isCatchingUp && ElectionState.CLOSED.code() == state)
        {
            isCatchingUp = false;
            quorum.onJoined(commitPosition.getAsLong());
        }
        else if (!isCatchingUp &&
            (ElectionState.FOLLOWER_LOG_REPLICATION.code() == state || ElectionState.FOLLOWER_CATCHUP.code() == state))
        {
            isCatchingUp = true;
            quorum.onCatchUp();
        }
    }
}
