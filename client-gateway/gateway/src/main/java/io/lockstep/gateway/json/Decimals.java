package io.lockstep.gateway.json;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Converts exactly between decimal text and {@code long} mantissas. Text with more decimals than the scale allows is
 * rejected, never rounded. Stateless.
 */
public final class Decimals
{
    /** Parse result: the text is not an unsigned decimal number. */
    public static final long MALFORMED = Long.MIN_VALUE;
    /** Parse result: the text has a non-zero digit beyond the scale. */
    public static final long TOO_PRECISE = Long.MIN_VALUE + 1;
    /** Parse result: the mantissa overflows a {@code long}. */
    public static final long TOO_LARGE = Long.MIN_VALUE + 2;
    /** The pattern of a valid decimal, as the Binance API quotes it in error messages. */
    public static final String LEGAL = "^([0-9]{1,20})(\\.[0-9]{1,20})?$";

    private static final int MAX_DIGITS = 20;
    private static final int MAX_EXPONENT = 30;

    private Decimals()
    {
    }

    /**
     * Parses an unsigned decimal of 1 to 20 digits, optionally followed by a point and 1 to 20 more.
     *
     * @param scale decimal places of the mantissa, 0 to 18.
     * @return the mantissa, or the first that applies of {@link #MALFORMED}, {@link #TOO_PRECISE} and {@link
     *     #TOO_LARGE}.
     */
    public static long parse(final CharSequence text, final int scale)
    {
        final int length = text.length();
        int at = digitsEnd(text, 0);
        final int integerDigits = at;
        int fractionDigits = 0;
        if (at < length)
        {
            if ('.' != text.charAt(at))
            {
                return MALFORMED;
            }
            final int start = at + 1;
            at = digitsEnd(text, start);
            fractionDigits = at - start;
            if (0 == fractionDigits || fractionDigits > MAX_DIGITS)
            {
                return MALFORMED;
            }
        }
        if (at < length || 0 == integerDigits || integerDigits > MAX_DIGITS)
        {
            return MALFORMED;
        }

        for (int i = scale; i < fractionDigits; i++)
        {
            if ('0' != text.charAt(integerDigits + 1 + i))
            {
                return TOO_PRECISE;
            }
        }

        long mantissa = 0;
        for (int i = 0; i < integerDigits + scale; i++)
        {
            final int fractionIndex = i - integerDigits;
            final int digit;
            if (fractionIndex < 0)
            {
                digit = text.charAt(i) - '0';
            }
            else
            {
                digit = fractionIndex < fractionDigits ? text.charAt(integerDigits + 1 + fractionIndex) - '0' : 0;
            }
            if (mantissa > (Long.MAX_VALUE - digit) / 10)
            {
                return TOO_LARGE;
            }
            mantissa = mantissa * 10 + digit;
        }
        return mantissa;
    }

    /** Formats a mantissa with exactly {@code scale} decimal places, 0 to 18. */
    public static String toText(final long mantissa, final int scale)
    {
        return io.lockstep.client.event.Decimals.format(mantissa, scale);
    }

    /** Formats a mantissa that may exceed a {@code long}. */
    public static String toText(final BigInteger mantissa, final int scale)
    {
        return mantissa.bitLength() < Long.SIZE ?
            toText(mantissa.longValue(), scale) : new BigDecimal(mantissa, scale).toPlainString();
    }

    /**
     * Rewrites a JSON number from exponent notation to plain digits, exactly. A token without an exponent, or with an
     * excessive length or exponent, is returned unchanged.
     */
    public static String plain(final String token)
    {
        final int exponentAt = Math.max(token.indexOf('e'), token.indexOf('E'));
        if (exponentAt < 0 || token.length() > 2 * MAX_DIGITS)
        {
            return token;
        }
        try
        {
            if (Math.abs((long)Integer.parseInt(token.substring(exponentAt + 1))) > MAX_EXPONENT)
            {
                return token;
            }
            // BigDecimal has no negative zero, which must stay malformed.
            return (token.startsWith("-") ? "-" : "") +
                new BigDecimal(token).abs().stripTrailingZeros().toPlainString();
        }
        catch (final NumberFormatException ex)
        {
            return token;
        }
    }

    private static int digitsEnd(final CharSequence text, final int start)
    {
        int at = start;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9')
        {
            at++;
        }
        return at;
    }
}
