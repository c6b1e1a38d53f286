package io.lockstep.gateway.checkpoint;

/** The read model's start point was built from a different event stream than the cluster's. */
final class HistoryMismatchException extends IllegalStateException
{
    private static final long serialVersionUID = 1L;

    HistoryMismatchException(final String message)
    {
        super(message);
    }
}
