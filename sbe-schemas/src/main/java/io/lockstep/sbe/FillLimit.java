package io.lockstep.sbe;

import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.event.OrderClosedDecoder;

/** The special values of SetFillLimit's {@code maxFills}, and the close reason of an order that reached the limit. */
public final class FillLimit
{
    public static final int UNLIMITED = 0;
    /** For one instrument: it has no limit of its own. */
    public static final int EXCHANGE_WIDE = -1;
    /** The exchange-wide limit that the launcher and the gateway set after a genesis. */
    public static final int OF_NEW_EXCHANGE = 500;

    private FillLimit()
    {
    }

    /** Returns why an order closed. Unlike the field {@code closeReason}, this may be FILL_LIMIT. */
    public static CloseReason exactReason(final OrderClosedDecoder event)
    {
        return CloseReason.FILL_LIMIT.value() == event.reserved() ? CloseReason.FILL_LIMIT : event.closeReason();
    }
}
