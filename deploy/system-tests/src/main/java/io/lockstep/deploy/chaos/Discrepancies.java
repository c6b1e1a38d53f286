package io.lockstep.deploy.chaos;

/**
 * Counts of mismatches between the clients' responses and the nodes' events. Immutable.
 *
 * @param lost acknowledged but not recorded.
 * @param doubled applied more than once.
 * @param otherwise the response contradicts the events, or a recorded command was never sent.
 * @param disordered sent after another command was acknowledged, but recorded before that command.
 */
record Discrepancies(long lost, long doubled, long otherwise, long disordered)
{
    static final Discrepancies NONE = new Discrepancies(0, 0, 0, 0);

    boolean isNone()
    {
        return equals(NONE);
    }

    /** The maximum of each count, so that a command missing on several nodes counts once. */
    Discrepancies most(final Discrepancies other)
    {
        return new Discrepancies(Math.max(lost, other.lost), Math.max(doubled, other.doubled),
            Math.max(otherwise, other.otherwise), Math.max(disordered, other.disordered));
    }

    @Override
    public String toString()
    {
        return "acknowledged and lost " + lost + ", applied twice " + doubled + ", answered otherwise " + otherwise +
            ", out of order " + disordered;
    }
}
