package io.lockstep.aeronpatch;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Replaces the random delay before a member nominates itself in a Raft election. Aeron randomises the delay to avoid
 * split votes. Here the members nominate in id order, a short step apart, which also avoids split votes and elects a
 * leader sooner. Only {@link #prefer} may be called from another thread.
 */
public final class OrderedNominationDelay extends Random
{
    /** The step between members, as a fraction of the maximum delay. A vote completes within one step. */
    private static final double STEP = 0.1;
    /** How long a member waits for a preferred one, as a multiple of the maximum delay. */
    private static final double STAND_BACK = 4;
    /** A preference lapses if its election does not come, so that it cannot delay a later failover. */
    private static final long PREFERENCE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long FIRST_PREFERENCE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long NEVER = -1;
    private static final long serialVersionUID = 2;

    private final int memberId;
    private final transient LongSupplier electionCount;
    private long drawnInElection = NEVER;
    private transient volatile Preference preference;

    private record Preference(int memberId, long election, long deadlineNs)
    {
    }

    /** @param electionCount supplies the number of elections that this node has started; retries do not count. */
    public OrderedNominationDelay(final int memberId, final LongSupplier electionCount)
    {
        this.memberId = memberId;
        this.electionCount = electionCount;
    }

    /**
     * If this node has no log, lets member 0 go first in its first election, even if member 0 starts last and has yet
     * to compare its clock. Consumers try member 0 first, and serving them costs more processor time if that member is
     * a follower.
     */
    public OrderedNominationDelay withoutLog(final boolean hasNoLog)
    {
        preference = hasNoLog ? new Preference(0, 1, System.nanoTime() + FIRST_PREFERENCE_NS) : null;
        return this;
    }

    /** Lets a member go first in the next election. The others stand only if it does not. */
    public void prefer(final int preferredId)
    {
        preference = new Preference(preferredId, electionCount.getAsLong() + 1, System.nanoTime() + PREFERENCE_NS);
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
        final Preference preferred = preference;
        if (isFirst && null != preferred && election == preferred.election &&
            System.nanoTime() - preferred.deadlineNs < 0)
        {
            return memberId == preferred.memberId ? 0 : STAND_BACK + memberId * STEP;
        }
        return isFirst ? Math.min(memberId * STEP, 1 - STEP) : super.nextDouble();
    }
}
