package io.lockstep.gateway.cluster;

/** The read model's start point belongs to another history than the cluster's events. */
final class HistoryMismatchException extends IllegalStateException
{
    private static final long serialVersionUID = 1L;

    HistoryMismatchException(final String message)
    {
        super(message);
    }
}
