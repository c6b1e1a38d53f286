package io.lockstep.gateway.error;

import io.lockstep.sbe.common.RejectCode;

/**
 * An error response in Binance's format: HTTP status, error code and the exact message that clients match on. The
 * detail adds specifics that the fixed message cannot carry. It has no stack trace, because it is a response and not a
 * bug.
 */
public final class ApiException extends RuntimeException
{
    private static final long serialVersionUID = 1L;
    private static final int BANNED_STATUS = 418;
    private static final int BUSY_CODE = -1001;
    private static final int KEPT_CHARS = 300;
    private static final long MS_PER_SECOND = 1_000;

    private final int httpStatus;
    private final int code;
    private final String detail;
    private final RejectCode reject;
    private long retryAfterSeconds;
    private ApiException binanceError;
    private boolean isUntilWindowEnd;
    private long bannedUntilMs;
    private long approvalId;

    /**
     * @param code Binance's error code, negative.
     * @param message Binance's message, verbatim.
     * @param detail the field and the rule that it broke; may be null.
     * @param reject the cluster's reject code, or null if the cluster was not asked.
     */
    public ApiException(
        final int httpStatus, final int code, final String message, final String detail, final RejectCode reject)
    {
        super(message, null, false, false);
        this.httpStatus = httpStatus;
        this.code = code;
        this.detail = abbreviate(detail);
        this.reject = reject;
    }

    public int httpStatus()
    {
        return httpStatus;
    }

    /** Binance's error code, which is negative. */
    public int code()
    {
        return code;
    }

    /** Whether the request may have had an effect all the same. */
    public boolean isOutcomeUnknown()
    {
        return httpStatus >= 500 && BUSY_CODE != code;
    }

    /** Whether the client's address is banned. */
    public boolean isBan()
    {
        return BANNED_STATUS == httpStatus;
    }

    /** The field and the rule that it broke, or null. */
    public String detail()
    {
        return detail;
    }

    /** The cluster's reject code, or null if the cluster was not asked. */
    public RejectCode reject()
    {
        return reject;
    }

    /** The value of the {@code Retry-After} header, or 0 if unknown. */
    public long retryAfterSeconds()
    {
        return retryAfterSeconds;
    }

    /** The approval that the request waits for, or 0. */
    public long approvalId()
    {
        return approvalId;
    }

    public ApiException awaiting(final long id)
    {
        approvalId = id;
        return this;
    }

    /**
     * Sets an alternative code and message for API keys that use Binance's errors. Other keys keep those of earlier
     * releases.
     */
    public ApiException forBinanceKeys(final int binanceCode, final String binanceMessage)
    {
        return forBinanceKeys(httpStatus, binanceCode, binanceMessage);
    }

    ApiException forBinanceKeys(final int binanceStatus, final int binanceCode, final String binanceMessage)
    {
        binanceError = new ApiException(binanceStatus, binanceCode, binanceMessage, detail, reject);

        return this;
    }

    /** Returns this error in the form for the key's dialect. */
    public ApiException variant(final boolean usesBinanceErrors)
    {
        return usesBinanceErrors && null != binanceError ? binanceError : this;
    }

    /** The epoch time from which the client may retry, if {@link #retryAfterSeconds()} is not 0. */
    public long retryAtMs(final long nowMs)
    {
        if (0 != bannedUntilMs)
        {
            return bannedUntilMs;
        }
        return (isUntilWindowEnd ? nowMs - nowMs % MS_PER_SECOND : nowMs) + retryAfterSeconds * MS_PER_SECOND;
    }

    ApiException retryAfter(final long seconds)
    {
        retryAfterSeconds = seconds;
        return this;
    }

    /** A rate limit's window ends on a whole second, and {@code seconds} is rounded up to it. */
    ApiException retryInNextWindow(final long seconds)
    {
        isUntilWindowEnd = true;
        return retryAfter(seconds);
    }

    ApiException bannedUntil(final long timeMs)
    {
        bannedUntilMs = timeMs;
        return this;
    }

    /**
     * Shortens a text that may echo client input. It cuts out the middle, because the start names the field and the end
     * names the rule. Accepts null.
     */
    public static String abbreviate(final String text)
    {
        if (null == text || text.length() <= 3 * KEPT_CHARS)
        {
            return text;
        }
        return text.substring(0, text.offsetByCodePoints(0, KEPT_CHARS)) + "..." +
            text.substring(text.offsetByCodePoints(text.length(), -KEPT_CHARS));
    }
}
