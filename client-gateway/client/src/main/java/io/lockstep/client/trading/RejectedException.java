package io.lockstep.client.trading;

import io.lockstep.sbe.common.RejectCode;

/** The exchange has rejected a command, so it had no effect. */
public final class RejectedException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final RejectCode code;

    RejectedException(final String subject, final RejectCode code)
    {
        super(subject + " was rejected: " + code);
        this.code = code;
    }

    /** Returns the reason, as docs/api/rejects.md lists it. */
    public RejectCode code()
    {
        return code;
    }
}
