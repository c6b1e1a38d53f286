package io.lockstep.settlement.loss;

/** A failure whose message tells the operator what to do. */
final class LossException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    LossException(final String message)
    {
        super(message);
    }
}
