package io.lockstep.deploy.process;

import io.lockstep.tools.ToolException;

/**
 * An expected failure of a command, printed without a stack trace and with exit code 1. The message tells the user what
 * failed and how to proceed.
 */
public sealed class CommandFailure extends ToolException permits UsageFailure
{
    private static final long serialVersionUID = 1L;

    public CommandFailure(final String message)
    {
        super(message);
    }

    public CommandFailure(final String message, final Throwable cause)
    {
        super(message, cause);
    }
}
