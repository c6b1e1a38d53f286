package io.lockstep.gateway.cluster;

/** The read model's start point belongs to another history than the cluster's events. */
final class OtherHistoryException extends IllegalStateException
{
    private static final long serialVersionUID = 1L;

    OtherHistoryException(final String message)
    {
        super(message);
    }
}
