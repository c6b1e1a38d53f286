package io.lockstep.tools;

import io.lockstep.sbe.common.RejectCode;

/** A command that a tool depends on was rejected, or its outcome is unknown. */
public final class NotAppliedException extends ToolException
{
    private static final long serialVersionUID = 1;

    private final RejectCode rejectCode;

    NotAppliedException(final String subject, final RejectCode rejectCode)
    {
        super(subject + (null == rejectCode ? ": no response, the outcome is unknown" : " rejected: " + rejectCode));
        this.rejectCode = rejectCode;
    }

    /** Returns null if the outcome is unknown. */
    public RejectCode rejectCode()
    {
        return rejectCode;
    }
}
