package io.lockstep.market;

/** A fatal error of the live market. The message is written for the operator. */
final class MarketException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    MarketException(final String message)
    {
        super(message);
    }

    MarketException(final String message, final Throwable cause)
    {
        super(message, cause);
    }
}
