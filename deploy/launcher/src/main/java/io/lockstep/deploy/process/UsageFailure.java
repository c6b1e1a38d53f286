package io.lockstep.deploy.process;

/** A bad value of an option or an argument. It is printed without the command's help, and the exit code is 2. */
public final class UsageFailure extends CommandFailure
{
    private static final long serialVersionUID = 1L;

    public UsageFailure(final String message)
    {
        super(message);
    }

    public UsageFailure(final String message, final Throwable cause)
    {
        super(message, cause);
    }
}
