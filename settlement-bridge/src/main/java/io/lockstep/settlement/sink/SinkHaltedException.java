package io.lockstep.settlement.sink;

/** A failure that a retry cannot fix. The sink halts until an operator intervenes; the other sinks keep running. */
public final class SinkHaltedException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    public SinkHaltedException(final String message)
    {
        super(message);
    }
}
