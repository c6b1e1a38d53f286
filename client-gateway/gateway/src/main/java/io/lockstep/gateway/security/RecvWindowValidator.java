package io.lockstep.gateway.security;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.Decimals;

import java.util.concurrent.TimeUnit;

/**
 * Validates the timestamp of a signed request: {@code timestamp < server + 1000 ms} and {@code server - timestamp <=
 * recvWindow}. A timestamp is in epoch milliseconds or microseconds, distinguished by magnitude. Stateless.
 */
public final class RecvWindowValidator
{
    public static final long DEFAULT_RECV_WINDOW_MS = 5_000;
    public static final long MAX_RECV_WINDOW_MS = 60_000;

    private static final long MICROS_PER_MILLI = 1_000;
    private static final long MAX_AHEAD_US = 1_000 * MICROS_PER_MILLI;
    /**
     * Timestamps from this value on are microseconds. The value is the year 5138 in milliseconds and the year 1973 in
     * microseconds, so real timestamps are unambiguous.
     */
    private static final long MICROSECOND_TIMESTAMPS_FROM = 100_000_000_000_000L;
    private static final int RECV_WINDOW_SCALE = 3;

    private RecvWindowValidator()
    {
    }

    /** Infers from its magnitude whether a non-negative epoch time is in milliseconds or microseconds. */
    public static TimeUnit unitOf(final long time)
    {
        return time >= MICROSECOND_TIMESTAMPS_FROM ? TimeUnit.MICROSECONDS : TimeUnit.MILLISECONDS;
    }

    /**
     * Throws unless a request is within its receive window.
     *
     * @param timestamp the parameter as sent, or null.
     * @param recvWindow the parameter as sent, in milliseconds with up to three decimals, or null.
     * @return the last epoch microsecond at which the request is valid.
     */
    public static long check(final String timestamp, final String recvWindow, final long nowUs)
    {
        if (null == timestamp)
        {
            throw ApiErrors.mandatory("timestamp");
        }
        final long value = Decimals.parse(timestamp, 0);
        if (value < 0 || timestamp.indexOf('.') >= 0)
        {
            throw ApiErrors.illegal("timestamp", "^[0-9]{1,20}$");
        }
        final long timestampUs = unitOf(value).toMicros(value);

        long windowUs = DEFAULT_RECV_WINDOW_MS * MICROS_PER_MILLI;
        if (null != recvWindow)
        {
            windowUs = Decimals.parse(recvWindow, RECV_WINDOW_SCALE);
            if (Decimals.TOO_PRECISE == windowUs)
            {
                throw ApiErrors.tooPrecise("recvWindow", RECV_WINDOW_SCALE);
            }
            if (Decimals.MALFORMED == windowUs)
            {
                throw ApiErrors.illegal("recvWindow", Decimals.LEGAL);
            }
            if (Decimals.TOO_LARGE == windowUs || windowUs > MAX_RECV_WINDOW_MS * MICROS_PER_MILLI)
            {
                throw ApiErrors.badRequest(
                    -1131, "recvWindow must be less than " + MAX_RECV_WINDOW_MS + ".",
                    "recvWindow: at most " + MAX_RECV_WINDOW_MS + " ms")
                    .forBinanceKeys(-1102, "'recvWindow' contains unexpected value. Cannot be greater than " +
                        MAX_RECV_WINDOW_MS + '.');
            }
        }

        if (timestampUs >= nowUs + MAX_AHEAD_US)
        {
            throw early(timestampUs, nowUs);
        }
        if (nowUs - timestampUs > windowUs)
        {
            throw ApiErrors.stale("timestamp: " + millis(timestampUs) + " is " + millis(nowUs - timestampUs) +
                " ms behind the server's time " + millis(nowUs) + "; recvWindow allows " + millis(windowUs) + " ms");
        }
        return timestampUs + windowUs;
    }

    /** The error detail for a request whose receive window expired while it was queued in the gateway. */
    public static String expired(final long expiresAtUs, final long nowUs)
    {
        return "timestamp: with recvWindow it was good until " + millis(expiresAtUs) + "; the server's time " +
            millis(nowUs) + " is " + millis(nowUs - expiresAtUs) + " ms later, and it was not sent";
    }

    private static ApiException early(final long timestampUs, final long nowUs)
    {
        return ApiErrors.early("timestamp: " + millis(timestampUs) + " is " + millis(timestampUs - nowUs) +
            " ms ahead of the server's time " + millis(nowUs) + "; it must be less than " + millis(MAX_AHEAD_US) +
            " ms ahead");
    }

    /** Formats microseconds as milliseconds, with decimals only if needed. */
    private static String millis(final long micros)
    {
        return 0 == micros % MICROS_PER_MILLI ?
            Long.toString(micros / MICROS_PER_MILLI) : Decimals.toText(micros, RECV_WINDOW_SCALE);
    }
}
