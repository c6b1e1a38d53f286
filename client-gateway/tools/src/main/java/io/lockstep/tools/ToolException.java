package io.lockstep.tools;

/** An expected failure of a tool. The message is written for the operator, and is printed without a stack trace. */
public class ToolException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public ToolException(final String message)
    {
        super(message);
    }

    public ToolException(final String message, final Throwable cause)
    {
        super(message, cause);
    }
}
