package io.lockstep.deploy.chaos.fault;

/** The exchange has broken a guarantee during a fault. It ends the run, so that the nodes' data stays as evidence. */
public final class ViolationException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    ViolationException(final String message)
    {
        super(message);
    }
}
