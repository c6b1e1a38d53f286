package io.lockstep.client;

/** Signals that the event tail must fail over from its current node. Internal control flow, without a stack trace. */
final class NodeFailoverException extends RuntimeException
{
    private static final long serialVersionUID = 1L;
    private final NodeFailureReason failureReason;

    NodeFailoverException(final NodeFailureReason failureReason, final String message)
    {
        super(message, null, false, false);
        this.failureReason = failureReason;
    }

    NodeFailureReason failureReason()
    {
        return failureReason;
    }
}
