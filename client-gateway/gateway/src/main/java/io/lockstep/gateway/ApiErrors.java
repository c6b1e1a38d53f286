package io.lockstep.gateway;

import io.lockstep.sbe.common.RejectCode;

/**
 * The errors that the gateway itself gives, before or instead of the cluster; {@link RejectTable} has those that the
 * cluster gives. The messages are the dialect's own, because clients match on the text. Stateless.
 */
public final class ApiErrors
{
    /** What a client sees when the cluster cannot be asked now; nothing was sent, so trying again is safe. */
    public static final String BUSY = "Internal error; unable to process your request. Please try again.";
    /** What a client sees when a command may or may not have been applied. */
    public static final String OUTCOME_UNKNOWN =
        "Timeout waiting for response from backend server. Send status unknown; execution status unknown.";
    /** The sentence that some clients look for in the body before they take an order's state for unknown. */
    private static final String CHECK_REQUEST = "Unknown error, please check your request or try again later.";

    private ApiErrors()
    {
    }

    /**
     * A parameter that must be there is not.
     *
     * @param name of the parameter.
     * @return the error.
     */
    public static ApiException mandatory(final String name)
    {
        return badRequest(
            -1102, "Mandatory parameter '" + name + "' was not sent, was empty/null, or malformed.",
            name + ": required");
    }

    /**
     * A parameter is there and empty.
     *
     * @param name of the parameter.
     * @return the error.
     */
    public static ApiException empty(final String name)
    {
        return badRequest(-1105, "Parameter '" + name + "' was empty.", name + ": must not be empty");
    }

    /**
     * A parameter has characters that it may not have.
     *
     * @param name  of the parameter.
     * @param legal the rule, as a pattern.
     * @return the error.
     */
    public static ApiException illegal(final String name, final String legal)
    {
        return badRequest(
            -1100,
            "Illegal characters found in parameter '" + name + "'; legal range is '" + legal + "'.",
            name + ": must match " + legal);
    }

    /**
     * A parameter has a value outside of its rule.
     *
     * @param name of the parameter.
     * @param rule that it broke.
     * @return the error.
     */
    public static ApiException invalid(final String name, final String rule)
    {
        return badRequest(-1130, "Data sent for parameter '" + name + "' is not valid.", name + ": " + rule);
    }

    /**
     * A decimal has more decimals than it may; it is not rounded.
     *
     * @param name  of the parameter.
     * @param scale decimals allowed.
     * @return the error.
     */
    public static ApiException tooPrecise(final String name, final int scale)
    {
        return badRequest(
            -1111, "Parameter '" + name + "' has too much precision.", name + ": at most " + scale + " decimals");
    }

    /**
     * A parameter that this kind of order does not take.
     *
     * @param name of the parameter.
     * @param rule why not.
     * @return the error.
     */
    public static ApiException notRequired(final String name, final String rule)
    {
        return badRequest(-1106, "Parameter '" + name + "' sent when not required.", name + ": " + rule);
    }

    /**
     * Parameters that nothing has read.
     *
     * @param readCount parameters read.
     * @param sentCount parameters sent.
     * @param names     of those not read.
     * @return the error.
     */
    public static ApiException unread(final int readCount, final int sentCount, final String names)
    {
        return badRequest(
            -1104,
            "Not all sent parameters were read; read '" + readCount + "' parameter(s) but was sent '" + sentCount +
                "'.",
            names + ": unknown or unsupported here");
    }

    /**
     * The same parameter more than once.
     *
     * @param name of the parameter.
     * @return the error.
     */
    public static ApiException repeated(final String name)
    {
        return badRequest(
            -1101, "Duplicate values for a parameter detected.",
            name + ": may be sent once in the query and once in the body");
    }

    /**
     * A symbol that no instrument has.
     *
     * @param name of the parameter.
     * @return the error.
     */
    public static ApiException unknownSymbol(final String name)
    {
        return badRequest(-1121, "Invalid symbol.", name + ": no such instrument");
    }

    /**
     * The request came outside of its time window.
     *
     * @param detail how far.
     * @return the error.
     */
    public static ApiException stale(final String detail)
    {
        return badRequest(-1021, "Timestamp for this request is outside of the recvWindow.", detail);
    }

    /**
     * The request is dated in the future.
     *
     * @param detail how far.
     * @return the error.
     */
    public static ApiException early(final String detail)
    {
        return badRequest(-1021, "Timestamp for this request was 1000ms ahead of the server's time.", detail);
    }

    /**
     * A page of history that needs what is no longer kept.
     *
     * @param detail what can be had.
     * @return the error.
     */
    public static ApiException tooFarBack(final String detail)
    {
        return badRequest(-1127, "Lookup interval is too big.", detail);
    }

    /**
     * A listen key that is none.
     *
     * @return the error.
     */
    public static ApiException noListenKey()
    {
        return badRequest(
            -1125, "This listenKey does not exist.", "listenKey: not one of this gateway, or older than an hour");
    }

    /**
     * A value that is not a multiple of its step, or has more decimals than the market.
     *
     * @param filter that refuses it, such as PRICE_FILTER.
     * @param detail the value and the step.
     * @return the error.
     */
    public static ApiException filterFailure(final String filter, final String detail)
    {
        return badRequest(-1013, "Filter failure: " + filter, detail);
    }

    /**
     * No key, or what cannot be one.
     *
     * @return the error.
     */
    public static ApiException noKey()
    {
        return new ApiException(
            401, -2014, "API-key format invalid.", "X-MBX-APIKEY: header with an API key required", null);
    }

    /**
     * A key that does not exist or may not do this.
     *
     * @param detail why.
     * @return the error.
     */
    public static ApiException notPermitted(final String detail)
    {
        return new ApiException(401, -2015, "Invalid API-key, IP, or permissions for action.", detail, null);
    }

    /**
     * A key but no signature.
     *
     * @return the error.
     */
    public static ApiException unsigned()
    {
        return new ApiException(
            401, -1102, "Mandatory parameter 'signature' was not sent, was empty/null, or malformed.",
            "signature: this request must be signed", null);
    }

    /**
     * A signature that is not of this request and key.
     *
     * @return the error.
     */
    public static ApiException badSignature()
    {
        return badRequest(
            -1022, "Signature for this request is not valid.",
            "signature: hex HMAC-SHA256, or base64 Ed25519 for a key of that kind, " +
            "of the raw query without it, then the raw body");
    }

    /**
     * A route signature that is not of this request and key, or another kind where the key requires one.
     *
     * @return the error.
     */
    public static ApiException badRouteSignature()
    {
        return badRequest(
            -1022, "Signature for this request is not valid.",
            "routeSignature: must sign lockstep-route, the method, the path and the raw query without it, each " +
            "ended by a line feed, then the raw body; a key with requireRouteSignature takes no other signature");
    }

    /**
     * An account that is not the key's.
     *
     * @return the error.
     */
    public static ApiException foreignAccount()
    {
        return new ApiException(
            403, -1002, "You are not authorized to execute this request.", "user_id: is not the key's account", null);
    }

    /**
     * Something that the gateway does not do.
     *
     * @param httpStatus of the reply.
     * @param detail     what.
     * @return the error.
     */
    public static ApiException unsupported(final int httpStatus, final String detail)
    {
        return new ApiException(httpStatus, -1020, "This operation is not supported.", detail, null);
    }

    /**
     * An address has used more weight than it may.
     *
     * @param limit   weight in a minute.
     * @param seconds until the next minute.
     * @return the error.
     */
    public static ApiException tooMuchWeight(final long limit, final long seconds)
    {
        return new ApiException(
            429, -1003, "Too much request weight used; current limit is " + limit + " request weight per 1 MINUTE. " +
            "Please use WebSocket Streams for live updates to avoid polling the API.",
            "wait " + seconds + " s, or this address will be banned", null).retryAfter(seconds);
    }

    /**
     * An address went on asking after it was refused.
     *
     * @param untilMs end of the ban, milliseconds since the epoch.
     * @param nowMs   milliseconds since the epoch.
     * @return the error.
     */
    public static ApiException banned(final long untilMs, final long nowMs)
    {
        final long seconds = (untilMs - nowMs + 999) / 1_000;
        return new ApiException(
            418, -1003, "Way too much request weight used; IP banned until " + untilMs +
            ". Please use WebSocket Streams for live updates to avoid bans.",
            "the ban ends in " + seconds + " s", null).retryAfter(seconds);
    }

    /**
     * An account has sent more orders than it may.
     *
     * @param limit   of orders.
     * @param span    of time that it holds for, such as 10 SECOND.
     * @param seconds until the next span.
     * @return the error.
     */
    public static ApiException tooManyOrders(final long limit, final String span, final long seconds)
    {
        return tooManyOrders(limit, span, seconds, null);
    }

    /**
     * An account has sent more orders than it may.
     *
     * @param limit   of orders.
     * @param span    of time that it holds for, such as 10 SECOND.
     * @param seconds until the next span.
     * @param reject  of the cluster; null when the gateway refuses.
     * @return the error.
     */
    public static ApiException tooManyOrders(
        final long limit, final String span, final long seconds, final RejectCode reject)
    {
        return new ApiException(
            429, -1015, "Too many new orders; current limit is " + limit + " orders per " + span + '.',
            "wait " + seconds + " s; nothing was " + (null == reject ? "sent" : "placed"), reject).retryAfter(seconds);
    }

    /**
     * The cluster cannot be asked now. Nothing was sent.
     *
     * @param detail why.
     * @return the error.
     */
    public static ApiException busy(final String detail)
    {
        return new ApiException(503, -1001, BUSY, detail, null);
    }

    /**
     * A command was sent and no answer came: it may have been applied.
     *
     * @return the error.
     */
    public static ApiException outcomeUnknown()
    {
        return new ApiException(
            503, -1007, OUTCOME_UNKNOWN,
            CHECK_REQUEST + " It was sent, but not confirmed in time: query it, or send it again with the same id.",
            null);
    }

    /**
     * An error with HTTP status 400.
     *
     * @param code    of the dialect.
     * @param message of the dialect.
     * @param detail  field and rule; may be null.
     * @return the error.
     */
    public static ApiException badRequest(final int code, final String message, final String detail)
    {
        return new ApiException(400, code, message, detail, null);
    }

    /**
     * An address has as many connections as it may.
     *
     * @param limit of connections.
     * @return the error.
     */
    public static ApiException tooManyConnections(final int limit)
    {
        return new ApiException(
            429, -1003, "Too many connections; current limit is " + limit + " per IP address.",
            "limit.connections.per.address: " + limit + " are in use", null).retryAfter(1);
    }

    /**
     * A client's long queries have taken more than its share of the read model's thread.
     *
     * @param share   of the thread's time that a client has: one part in this many.
     * @param seconds until it may ask again.
     * @return the error.
     */
    public static ApiException tooMuchReadTime(final long share, final long seconds)
    {
        return new ApiException(
            429, -1003, "Too many requests queued.",
            "long queries have taken more than 1/" + share + " of the read model's time; wait " + seconds + " s", null)
            .retryAfter(seconds);
    }

    /** An account's large orders have had more fills than it may. */
    public static ApiException tooManyFills(final long fillsPerSecond, final int freeFills, final long seconds)
    {
        return new ApiException(
            429, -1015, "Too many new orders.",
            "the limit is " + fillsPerSecond + " fills a second beyond the first " + freeFills + " of each order; " +
            "wait " + seconds + " s; nothing was sent", null).retryAfter(seconds);
    }
}
