package io.lockstep.aeronpatch;

import java.util.Random;
import java.util.function.LongSupplier;

/**
 * Replaces the random delay before a member nominates itself in a Raft election. Aeron randomises the delay to avoid
 * split votes. Here the members nominate in id order, a short step apart, which also avoids split votes and elects a
 * leader sooner. Single-threaded.
 */
public final class OrderedNominationDelay extends Random
{
    /** The step between members, as a fraction of the maximum delay. A vote completes within one step. */
    private static final double STEP = 0.1;
    private static final long NEVER = -1;
    private static final long serialVersionUID = 2;

    private final int memberId;
    private final transient LongSupplier electionCount;
    private long drawnInElection = NEVER;

    /** @param electionCount supplies the number of elections that this node has started; retries do not count. */
    public OrderedNominationDelay(final int memberId, final LongSupplier electionCount)
    {
        this.memberId = memberId;
        this.electionCount = electionCount;
    }

    /**
     * Returns the nomination delay as a fraction of the maximum. Only the first attempt of an election uses id order;
     * retries are random. Otherwise the member with the lowest id, if it could send but not receive, would disrupt
     * every attempt without ever winning.
     */
    @Override
    public double nextDouble()
    {
        final long election = electionCount.getAsLong();
        final boolean isFirst = election != drawnInElection;
        drawnInElection = election;
        return isFirst ? Math.min(memberId * STEP, 1 - STEP) : super.nextDouble();
    }
}
