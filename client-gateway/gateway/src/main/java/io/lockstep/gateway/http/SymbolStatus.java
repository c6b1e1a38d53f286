package io.lockstep.gateway.http;

import io.lockstep.gateway.ApiErrors;
import io.lockstep.projection.Instrument;

/** Whether an instrument trades, in the words of the dialect. */
enum SymbolStatus
{
    /** Orders match. */
    TRADING,
    /** Nothing matches now; the book and its prices are there. */
    HALT,
    /** It is gone for good. */
    BREAK,
    /** Orders can only be cancelled or made smaller. */
    CANCEL_ONLY;

    static SymbolStatus of(final Instrument instrument)
    {
        return switch (instrument.status())
        {
            case TRADING, POST_ONLY -> TRADING;
            case CANCEL_ONLY -> CANCEL_ONLY;
            case DELISTED -> BREAK;
            default -> HALT;
        };
    }

    /** Null when it was not sent. */
    static SymbolStatus optional(final Params params)
    {
        final String name = params.optional("symbolStatus");
        if (null == name)
        {
            return null;
        }
        for (final SymbolStatus status : values())
        {
            if (status.name().equals(name))
            {
                return status;
            }
        }
        throw ApiErrors.invalid("symbolStatus", "must be TRADING, HALT, BREAK or CANCEL_ONLY");
    }
}
