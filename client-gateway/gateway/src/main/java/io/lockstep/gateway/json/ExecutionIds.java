package io.lockstep.gateway.json;

/**
 * The execution id schemes of the Binance API. An event yields at most two reports. Their ids are derived from the
 * event alone, and so are equal on every gateway that uses the same scheme.
 */
public enum ExecutionIds
{
    /**
     * The id is the event's sequence number, so both reports of an event share it. Clients written for release 0.6.0
     * may rely on that.
     */
    EVENT,
    /** Each event has two distinct ids, one per report. They are higher than all ids of the other scheme. */
    REPORT;

    private static final long BASE = 100_000_000_000_000L;

    /** The id of a buyer's fill, and of every change of an order but its acceptance. */
    public long first(final long eventSeq)
    {
        return EVENT == this ? eventSeq : BASE + 2 * eventSeq;
    }

    /**
     * The id of a seller's fill, and of an acceptance. An acceptance takes the second id so that it follows the cancel
     * of the order that it replaces.
     */
    public long second(final long eventSeq)
    {
        return EVENT == this ? eventSeq : first(eventSeq) + 1;
    }

    /** The first event whose {@link #first} id is at least {@code executionId}, which may belong to either scheme. */
    public static long firstEventSeqFrom(final long executionId)
    {
        return executionId < BASE ? executionId : (executionId - BASE + 1) / 2;
    }
}
