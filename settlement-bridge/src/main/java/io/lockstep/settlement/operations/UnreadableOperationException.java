package io.lockstep.settlement.operations;

import io.lockstep.sbe.common.RejectCode;

/** A record of balance.operations is invalid. The message names the field, the limit and the value. */
final class UnreadableOperationException extends Exception
{
    private static final long serialVersionUID = 1L;

    private final RejectCode code;

    UnreadableOperationException(final RejectCode code, final String message)
    {
        super(message);
        this.code = code;
    }

    RejectCode code()
    {
        return code;
    }
}
