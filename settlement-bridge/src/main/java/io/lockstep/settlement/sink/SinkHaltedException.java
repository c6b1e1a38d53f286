package io.lockstep.settlement.sink;

/** A failure that a retry cannot fix. The sink halts until an operator intervenes; the other sinks keep running. */
public final class SinkHaltedException extends RuntimeException
{
    /** The remedy for a store that holds another exchange's events. */
    public static final String FOREIGN_CURE = "it belongs to another exchange: set another cql.keyspace or " +
        "kafka.prefix, or delete that exchange's tables or topics and resume";

    private static final long serialVersionUID = 1L;

    private final long eventSeq;

    public SinkHaltedException(final String message)
    {
        this(0, message);
    }

    /** @param eventSeq the event that cannot be written, and that an operator may skip. */
    public SinkHaltedException(final long eventSeq, final String message)
    {
        super(message);
        this.eventSeq = eventSeq;
    }

    /** Returns 0 if no single event is the cause. */
    long eventSeq()
    {
        return eventSeq;
    }
}
