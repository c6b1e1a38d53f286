package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.ClosureReason;

import java.util.List;

/** An instrument's trading status under Binance's names. */
enum SymbolStatus
{
    /** Orders match. */
    TRADING,
    /** Matching is suspended; the book is kept. */
    HALT,
    /** The instrument is delisted. */
    BREAK,
    /** Orders can only be cancelled or reduced. */
    CANCEL_ONLY;

    static SymbolStatus of(final Instrument instrument, final ReferenceData data)
    {
        return switch (instrument.status())
        {
            case TRADING, POST_ONLY -> ClosureReason.NONE == data.closure() ? TRADING : CANCEL_ONLY;
            case CANCEL_ONLY -> CANCEL_ONLY;
            case DELISTED -> BREAK;
            default -> HALT;
        };
    }

    /** Null if the parameter is absent. */
    static SymbolStatus optional(final Params params)
    {
        return params.optionalChoice("symbolStatus", List.of(values()), null, () ->
            ApiErrors.invalid("symbolStatus", "must be TRADING, HALT, BREAK or CANCEL_ONLY")
            .forBinanceKeys(-1122, "Invalid symbolStatus."));
    }
}
