package io.lockstep.market.file;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A market's name, split into its two assets. */
public record Symbol(String base, String quote)
{
    private static final String QUOTES = "USDT|USDC|FDUSD|TUSD|BUSD|USD|DAI|EUR|GBP|TRY|BRL|JPY|BTC|ETH|BNB";
    private static final Pattern SEPARATED = Pattern.compile("([A-Z0-9]{1,10})[-_/]([A-Z0-9]{1,10})");
    /** The first pattern reads DOTUSD as DOT and USD, and not as DO and TUSD. */
    private static final List<Pattern> JOINED = List.of(joined(3), joined(1));

    private static Pattern joined(final int minBaseLength)
    {
        // The last look-ahead reads OLD_BTC_USDT as BTC and USDT.
        return Pattern.compile("(?<![A-Z0-9])([A-Z0-9]{" + minBaseLength + ",10}?)[-_]?(" + QUOTES +
            ")(?![A-Z0-9]|[-_](" + QUOTES + ")(?![A-Z0-9]))");
    }

    /** Parses BTC/USDT, BTC-USDT, BTC_USDT, or BTCUSDT with a common quote asset. Returns null otherwise. */
    static Symbol parse(final String text)
    {
        final String name = text.toUpperCase(Locale.ROOT);
        for (final Pattern pattern : List.of(SEPARATED, JOINED.get(0), JOINED.get(1)))
        {
            final Matcher matcher = pattern.matcher(name);
            if (matcher.matches())
            {
                return of(matcher);
            }
        }
        return null;
    }

    /** Finds a symbol in a name such as BTCUSDT-trades-2025-01-31.zip. Returns null if there is none. */
    static Symbol inFileName(final String fileName)
    {
        for (final Pattern pattern : JOINED)
        {
            final Matcher matcher = pattern.matcher(fileName.toUpperCase(Locale.ROOT));
            if (matcher.find())
            {
                return of(matcher);
            }
        }
        return null;
    }

    private static Symbol of(final Matcher matcher)
    {
        return matcher.group(1).equals(matcher.group(2)) ? null : new Symbol(matcher.group(1), matcher.group(2));
    }

    @Override
    public String toString()
    {
        return base + quote;
    }
}
