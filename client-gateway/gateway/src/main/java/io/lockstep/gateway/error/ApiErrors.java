package io.lockstep.gateway.error;

import io.lockstep.sbe.common.RejectCode;

/**
 * Factories for the errors that the gateway raises itself; {@link RejectCodeMapper} maps the cluster's rejects. The
 * messages are Binance's, verbatim, because clients match on the text. Stateless.
 */
public final class ApiErrors
{
    /** The message when the cluster is unavailable. Nothing was sent, so a retry is safe. */
    public static final String BUSY = "Internal error; unable to process your request. Please try again.";
    /** The message when a command may or may not have been applied. */
    public static final String OUTCOME_UNKNOWN =
        "Timeout waiting for response from backend server. Send status unknown; execution status unknown.";
    public static final String BAD_COMBINATION = "Combination of optional parameters invalid.";
    /** Some client libraries treat an order's state as unknown only if the body contains this sentence. */
    private static final String CHECK_REQUEST = "Unknown error, please check your request or try again later.";

    private ApiErrors()
    {
    }

    public static ApiException mandatory(final String name)
    {
        return badRequest(
            -1102, "Mandatory parameter '" + name + "' was not sent, was empty/null, or malformed.",
            name + ": required");
    }

    public static ApiException empty(final String name)
    {
        return badRequest(-1105, "Parameter '" + name + "' was empty.", name + ": must not be empty");
    }

    /** A parameter does not match the regular expression {@code legal}. */
    public static ApiException illegal(final String name, final String legal)
    {
        return badRequest(
            -1100,
            "Illegal characters found in parameter '" + name + "'; legal range is '" + legal + "'.",
            name + ": must match " + legal);
    }

    /** A parameter's value breaks the given rule. */
    public static ApiException invalid(final String name, final String rule)
    {
        return badRequest(-1130, "Data sent for parameter '" + name + "' is not valid.", name + ": " + rule);
    }

    /** A well-formed id that names nothing. */
    public static ApiException notFound(final String name, final String rule)
    {
        final ApiException invalid = invalid(name, rule);

        return new ApiException(404, invalid.code(), invalid.getMessage(), invalid.detail(), null);
    }

    /** A number does not fit into 64 bits. */
    public static ApiException overflow(final String name, final String rule)
    {
        return invalid(name, rule).forBinanceKeys(-1108, "Parameter '" + name + "' overflowed.");
    }

    /** A decimal has more than {@code scale} fraction digits. The gateway never rounds. */
    public static ApiException tooPrecise(final String name, final int scale)
    {
        return badRequest(
            -1111, "Parameter '" + name + "' has too much precision.", name + ": at most " + scale + " decimals");
    }

    /** A parameter does not apply to this order type. */
    public static ApiException notRequired(final String name, final String rule)
    {
        return badRequest(-1106, "Parameter '" + name + "' sent when not required.", name + ": " + rule);
    }

    /** Optional parameters exclude each other. */
    public static ApiException badCombination(final String detail)
    {
        return badRequest(-1128, BAD_COMBINATION, detail);
    }

    /** The request has parameters that no handler has read. */
    public static ApiException unread(final int readCount, final int sentCount, final String names)
    {
        return badRequest(
            -1104,
            "Not all sent parameters were read; read '" + readCount + "' parameter(s) but was sent '" + sentCount +
                "'.",
            names + ": unknown or unsupported here");
    }

    /** A parameter was sent more than once. */
    public static ApiException repeated(final String name)
    {
        return badRequest(
            -1101, "Duplicate values for a parameter detected.",
            name + ": may be sent once in the query and once in the body");
    }

    public static ApiException unknownSymbol(final String name)
    {
        return badRequest(-1121, "Invalid symbol.", name + ": no such instrument");
    }

    /** The request arrived after its {@code recvWindow} expired. */
    public static ApiException stale(final String detail)
    {
        return badRequest(-1021, "Timestamp for this request is outside of the recvWindow.", detail);
    }

    /** The request's timestamp is in the future. */
    public static ApiException early(final String detail)
    {
        return badRequest(-1021, "Timestamp for this request was 1000ms ahead of the server's time.", detail);
    }

    /** A history query reaches back beyond the retained entries. The detail names the available range. */
    public static ApiException tooFarBack(final String detail)
    {
        return badRequest(-1127, "Lookup interval is too big.", detail);
    }

    /** The listen key is unknown or has expired. */
    public static ApiException noListenKey()
    {
        return badRequest(
            -1125, "This listenKey does not exist.", "listenKey: not one of this gateway, or older than an hour");
    }

    /** A value breaks a Binance symbol filter, such as {@code PRICE_FILTER}. */
    public static ApiException filterFailure(final String filter, final String detail)
    {
        return badRequest(-1013, "Filter failure: " + filter, detail);
    }

    /** The API key header is missing or malformed. */
    public static ApiException noKey()
    {
        return new ApiException(
            401, -2014, "API-key format invalid.", "X-MBX-APIKEY: header with an API key required", null);
    }

    /** The API key is unknown or lacks the permission. */
    public static ApiException notPermitted(final String detail)
    {
        return new ApiException(401, -2015, "Invalid API-key, IP, or permissions for action.", detail, null);
    }

    /** The request has an API key but no signature. */
    public static ApiException unsigned()
    {
        final String message = mandatory("signature").getMessage();
        return new ApiException(401, -1102, message, "signature: this request must be signed", null)
            .forBinanceKeys(400, -1102, message);
    }

    public static ApiException badSignature()
    {
        return badRequest(
            -1022, "Signature for this request is not valid.",
            "signature: hex HMAC-SHA256, or base64 Ed25519 or RSA for a key of that kind, " +
            "of the raw query without it, then the raw body; if it is that, the secret is wrong or was rotated");
    }

    /** The route signature is wrong, or the key requires one and got another kind of signature. */
    public static ApiException badRouteSignature()
    {
        return badRequest(
            -1022, "Signature for this request is not valid.",
            "routeSignature: must sign lockstep-route, the method, the path and the raw query without it, each " +
            "ended by a line feed, then the raw body; a key with requireRouteSignature takes no other signature; " +
            "if it signs these, the secret is wrong or was rotated");
    }

    /** The request names an account that does not belong to the API key. */
    public static ApiException foreignAccount()
    {
        return new ApiException(
            403, -1002, "You are not authorized to execute this request.", "user_id: is not the key's account", null);
    }

    /** The gateway does not support the route or operation. */
    public static ApiException unsupported(final int httpStatus, final String detail)
    {
        return new ApiException(httpStatus, -1020, "This operation is not supported.", detail, null);
    }

    /** An IP address has exceeded its request weight per minute; {@code seconds} remain until the next minute. */
    public static ApiException tooMuchWeight(final long limit, final long seconds)
    {
        return new ApiException(
            429, -1003, "Too much request weight used; current limit is " + limit + " request weight per 1 MINUTE. " +
            "Please use WebSocket Streams for live updates to avoid polling the API.",
            "wait " + seconds + " s, or this address will be banned", null).retryInNextWindow(seconds);
    }

    /** An IP address kept sending after a 429 and is banned. Times are milliseconds since the epoch. */
    public static ApiException banned(final long untilMs, final long nowMs)
    {
        final long seconds = (untilMs - nowMs + 999) / 1_000;
        return new ApiException(
            418, -1003, "Way too much request weight used; IP banned until " + untilMs +
            ". Please use WebSocket Streams for live updates to avoid bans.",
            "the ban ends in " + seconds + " s", null).retryAfter(seconds).bannedUntil(untilMs);
    }

    /** An account has exceeded the gateway's order rate limit. */
    public static ApiException tooManyOrders(final long limit, final String span, final long seconds)
    {
        return tooManyOrders(limit, span, seconds, null);
    }

    /**
     * An account has exceeded an order rate limit.
     *
     * @param span the limit's window, such as {@code 10 SECOND}.
     * @param seconds until the next window.
     * @param reject the cluster's code, or null if the gateway enforced the limit.
     */
    public static ApiException tooManyOrders(
        final long limit, final String span, final long seconds, final RejectCode reject)
    {
        return new ApiException(
            429, -1015, "Too many new orders; current limit is " + limit + " orders per " + span + '.',
            "wait " + seconds + " s; nothing was " + (null == reject ? "sent" : "placed"), reject)
            .retryInNextWindow(seconds);
    }

    /** The cluster is unavailable or overloaded. Nothing was sent. */
    public static ApiException busy(final String detail)
    {
        return new ApiException(503, -1001, BUSY, detail, null);
    }

    /** A command was sent but not answered, so it may have been applied. */
    public static ApiException outcomeUnknown()
    {
        return outcomeUnknown(
            CHECK_REQUEST + " It was sent, but not confirmed in time: query it, or send it again with the same id.");
    }

    public static ApiException outcomeUnknown(final String detail)
    {
        return new ApiException(503, -1007, OUTCOME_UNKNOWN, detail, null);
    }

    public static ApiException badRequest(final int code, final String message, final String detail)
    {
        return new ApiException(400, code, message, detail, null);
    }

    /** An IP address has reached its connection limit. */
    public static ApiException tooManyConnections(final int limit)
    {
        return new ApiException(
            429, -1003, "Too many connections; current limit is " + limit + " per IP address.",
            "limit.connections.per.address: " + limit + " are in use", null).retryAfter(1);
    }

    /**
     * A client's slow queries have used more than {@code 1/share} of the read model thread's time. It may retry after
     * {@code seconds}.
     */
    public static ApiException tooMuchReadTime(final long share, final long seconds)
    {
        return new ApiException(
            429, -1003, "Too many requests queued.",
            "long queries have taken more than 1/" + share + " of the read model's time; wait " + seconds + " s", null)
            .retryAfter(seconds);
    }

    /** An account's large orders have exceeded its fill rate limit. */
    public static ApiException tooManyFills(final long fillsPerSecond, final int freeFills, final long seconds)
    {
        return new ApiException(
            429, -1015, "Too many new orders.",
            "the limit is " + fillsPerSecond + " fills a second beyond the first " + freeFills + " of each order; " +
            "wait " + seconds + " s; nothing was sent", null).retryAfter(seconds);
    }
}
