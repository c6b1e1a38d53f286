package io.lockstep.settlement.operations;

import io.lockstep.sbe.common.RejectCode;

/**
 * What became of one operation. Immutable.
 *
 * @param code        NONE when the exchange has applied it.
 * @param message     why it was refused: field, limit and value; empty when it was applied.
 * @param isDuplicate whether it had got this answer before.
 * @param available   balance after it, minor units; only when it was applied.
 * @param held        the same of what is held.
 * @param eventSeq    of its event, or of the last one before a refusal; 0 when the exchange was not asked.
 */
record OperationAnswer(
    RejectCode code, String message, boolean isDuplicate, long available, long held, long eventSeq)
{
    static OperationAnswer refused(final RejectCode code, final String message, final long eventSeq)
    {
        return new OperationAnswer(code, message, false, 0, 0, eventSeq);
    }

    boolean isApplied()
    {
        return RejectCode.NONE == code;
    }
}
