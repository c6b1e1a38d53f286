package io.lockstep.gateway.fix.market;

import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixWriter;

import static io.lockstep.gateway.fix.market.MarketDataTags.ERROR_CODE;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_REQ_ID;
import static io.lockstep.gateway.fix.market.MarketDataTags.MD_REQ_REJ_REASON;
import static io.lockstep.gateway.fix.market.MarketDataTags.TEXT;

/** Rejects a MarketDataRequest with a MarketDataRequestReject (Y). */
final class MarketDataRejectException extends RuntimeException
{
    /** The MDReqRejReason of FIX 4.4, or null for none, and Binance's error code. */
    enum Reason
    {
        UNKNOWN_SYMBOL("0", -1121),
        DUPLICATE_ID("1", -1190),
        UNKNOWN_ID(null, -1190),
        TOO_MANY_SUBSCRIPTIONS("2", -1191),
        UNSUPPORTED_REQUEST_TYPE("4", -1130),
        UNSUPPORTED_DEPTH("5", -1130),
        UNSUPPORTED_UPDATE_TYPE("6", -1130),
        UNSUPPORTED_AGGREGATION("7", -1130),
        UNSUPPORTED_ENTRY_TYPE("8", -1130),
        NOT_READY(null, -1001);

        private final String value;
        private final int errorCode;

        Reason(final String value, final int errorCode)
        {
            this.value = value;
            this.errorCode = errorCode;
        }
    }

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    MarketDataRejectException(final Reason reason, final String text)
    {
        super(text, null, false, false);
        this.reason = reason;
    }

    FixWriter message(final FixProfile profile, final String requestId)
    {
        final FixWriter reject = new FixWriter(profile, "Y").add(MD_REQ_ID, requestId);
        if (FixProfile.PLAIN == profile || Reason.DUPLICATE_ID == reason || Reason.TOO_MANY_SUBSCRIPTIONS == reason)
        {
            reject.add(MD_REQ_REJ_REASON, reason.value);
        }
        if (FixProfile.BINANCE == profile)
        {
            reject.add(ERROR_CODE, reason.errorCode);
        }
        return reject.add(TEXT, getMessage());
    }
}
