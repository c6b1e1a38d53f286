package io.lockstep.sbe;

import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.event.OrderClosedDecoder;

/**
 * Handles the close reasons that release 0.6.0 does not know. The fields which that release reads carry a substitute.
 */
public final class CloseReasons
{
    private CloseReasons()
    {
    }

    /** Returns why an order closed. The field {@code closeReason} has only the nearest released reason. */
    public static CloseReason exact(final OrderClosedDecoder event)
    {
        final CloseReason exact = CloseReason.get(event.reserved());
        return CloseReason.NONE == exact || CloseReason.SBE_UNKNOWN == exact ? event.closeReason() : exact;
    }

    /** Returns the reason that an ExecutionReport states without {@link ReplyOptions#EXACT_REASONS}. */
    public static CloseReason reported(final CloseReason exact)
    {
        return CloseReason.FILL_LIMIT == exact ? CloseReason.IOC_REMAINDER :
            CloseReason.REDUCED_TO_FILLED == exact ? CloseReason.USER_REQUEST : exact;
    }
}
