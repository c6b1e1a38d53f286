package io.lockstep.client;

/** Signals that the event tail must fail over from its current node. Internal control flow, without a stack trace. */
final class NodeLeftException extends RuntimeException
{
    private static final long serialVersionUID = 1L;
    private final NodeVerdict verdict;

    NodeLeftException(final NodeVerdict verdict, final String message)
    {
        super(message, null, false, false);
        this.verdict = verdict;
    }

    NodeVerdict verdict()
    {
        return verdict;
    }
}
