package io.lockstep.settlement.operations;

import io.lockstep.sbe.common.RejectCode;

/**
 * The result of one operation.
 *
 * @param code NONE if the exchange applied the operation.
 * @param message the reason for a rejection, with field, limit and value; empty if applied.
 * @param isDuplicate whether the exchange had already processed this request.
 * @param available the available balance afterwards, in minor units; set only if applied.
 * @param held the held balance afterwards, in minor units; set only if applied.
 * @param eventSeq the operation's event, or the last event before a rejection; 0 if the operation never reached the
 *     exchange.
 * @param isInherited whether a withdrawal was debited in an earlier epoch.
 */
record OperationAnswer(
    RejectCode code, String message, boolean isDuplicate, long available, long held, long eventSeq, long siteEpoch,
    boolean isInherited)
{
    static OperationAnswer rejected(final RejectCode code, final String message, final long eventSeq)
    {
        return new OperationAnswer(code, message, false, 0, 0, eventSeq, 0, false);
    }

    boolean isApplied()
    {
        return RejectCode.NONE == code;
    }
}
