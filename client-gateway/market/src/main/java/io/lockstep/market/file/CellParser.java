package io.lockstep.market.file;

import io.lockstep.market.file.ReadOptions.DateOrder;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the numbers, times and flags of a file with one decimal mark. A bad cell throws an
 * {@link IllegalArgumentException}, whose message continues a sentence about the value. Immutable.
 */
final class CellParser
{
    private static final int MAX_NUMBER_CHARS = 48;
    /** 1990 to 2100. The range is narrower than a factor of 1,000, so a number's size gives its unit. */
    private static final long MIN_EPOCH_S = 631_152_000L;
    private static final long MAX_EPOCH_S = 4_102_444_800L;
    private static final int MICROS_DIGITS = 6;
    private static final int NANOS_DIGITS = 9;
    private static final Set<String> TRUE = Set.of("true", "t", "yes", "y", "1", "wahr", "vrai", "verdadero", "vero");
    private static final Set<String> FALSE = Set.of("false", "f", "no", "n", "0", "falsch", "faux", "falso");
    private static final String CLOCK = "(?:[T ]+(?<hour>\\d{1,2}):(?<minute>\\d\\d)(?::(?<second>\\d\\d)" +
        "(?:[.,](?<fraction>\\d{1,9}))?)? ?(?<half>[AP]M)? ?(?:Z|UTC|GMT)?(?<offset>[-+]\\d\\d(?::?\\d\\d)?)?)?";
    private static final Pattern YEAR_FIRST =
        Pattern.compile("(?<year>\\d{4})[-/.](?<month>\\d{1,2})[-/.](?<day>\\d{1,2})" + CLOCK);
    private static final Pattern DAY_FIRST =
        Pattern.compile("(?<day>\\d{1,2})[-/.](?<month>\\d{1,2})[-/.](?<year>\\d{4})" + CLOCK);
    private static final Pattern MONTH_FIRST =
        Pattern.compile("(?<month>\\d{1,2})[-/.](?<day>\\d{1,2})[-/.](?<year>\\d{4})" + CLOCK);
    private static final List<String> MONTHS =
        List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
    private static final Pattern NAMED_MONTH = Pattern.compile(
        "(?<day>\\d{1,2})[- ](?<month>" + String.join("|", MONTHS) + ")[- ](?<year>\\d{4})" + CLOCK);
    private static final CellParser POINT = new CellParser('.', ',');
    private static final CellParser COMMA = new CellParser(',', '.');

    private final char mark;
    private final Pattern number;
    private final Pattern grouping;

    private CellParser(final char mark, final char otherMark)
    {
        this.mark = mark;
        grouping = Pattern.compile("[ '\u2019" + otherMark + "]");
        number = Pattern.compile("[-+]?(?=[" + mark + "]?\\d)(\\d*|[1-9]\\d{0,2}(" + grouping + "\\d{3})+)([" + mark +
            "]\\d*)?([eE][-+]?\\d{1,2})?");
    }

    static CellParser of(final char decimalMark)
    {
        return ',' == decimalMark ? COMMA : POINT;
    }

    /** Returns null if the text is no boolean. */
    static Boolean flag(final String text)
    {
        final String word = text.toLowerCase(Locale.ROOT);
        return TRUE.contains(word) ? Boolean.TRUE : FALSE.contains(word) ? Boolean.FALSE : null;
    }

    boolean isNumber(final String text)
    {
        return text.length() <= MAX_NUMBER_CHARS && (isPlain(text) || number.matcher(text).matches());
    }

    /** The common case, which is several times faster without the pattern. */
    private boolean isPlain(final String text)
    {
        final int markIndex = text.indexOf(mark, 1);
        for (int i = 0; i < text.length(); i++)
        {
            if (i != markIndex && (text.charAt(i) < '0' || text.charAt(i) > '9'))
            {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MAX_NUMBER_CHARS;
    }

    BigDecimal number(final String text)
    {
        if (isPlain(text))
        {
            return new BigDecimal(text.replace(mark, '.'));
        }
        if (!isNumber(text))
        {
            throw new IllegalArgumentException("is not a number such as 1234" + mark + "5");
        }
        return new BigDecimal(grouping.matcher(text).replaceAll("").replace(mark, '.'));
    }

    /** Parses an epoch time in s, ms, µs or ns, or a date. A date without an offset is in UTC. */
    long timeUs(final String text, final DateOrder order)
    {
        if (isNumber(text))
        {
            return epochUs(number(text));
        }
        for (final Pattern pattern : List.of(YEAR_FIRST, NAMED_MONTH, DateOrder.MDY == order ? MONTH_FIRST : DAY_FIRST))
        {
            final Matcher date = pattern.matcher(text.toUpperCase(Locale.ROOT));
            if (date.matches())
            {
                // Only countries that put the day first write dates with points.
                if (DAY_FIRST == pattern && null == order && '.' != text.charAt(date.end("day")))
                {
                    throw new IllegalArgumentException(
                        "may have the day or the month first; choose with --date-order dmy or mdy");
                }
                return dateUs(date);
            }
        }
        throw new IllegalArgumentException("is not a time; write it as 2025-01-31 09:30:00, or as an epoch time");
    }

    private static long epochUs(final BigDecimal value)
    {
        for (int digits = 0; digits <= NANOS_DIGITS; digits += 3)
        {
            final double seconds = value.doubleValue() / Math.pow(10, digits);
            if (seconds >= MIN_EPOCH_S && seconds < MAX_EPOCH_S)
            {
                // A spreadsheet keeps 15 digits, so it may drop the last digit of a time in microseconds.
                if (-value.scale() > Math.max(0, digits - MICROS_DIGITS + 1))
                {
                    throw new IllegalArgumentException(
                        "has lost digits; in the spreadsheet, format the column as a number without decimals");
                }
                return value.movePointRight(MICROS_DIGITS - digits).longValue();
            }
        }
        throw new IllegalArgumentException(
            "is not an epoch time from 1990 to 2099 in s, ms, µs or ns; format a date as 2025-01-31 09:30:00");
    }

    private static long dateUs(final Matcher date)
    {
        try
        {
            final int hour = null == date.group("half") ? field(date, "hour") :
                field(date, "hour") % 12 + ("PM".equals(date.group("half")) ? 12 : 0);
            final long epochS = OffsetDateTime.of(
                LocalDate.of(field(date, "year"), field(date, "month"), field(date, "day")),
                LocalTime.of(hour, field(date, "minute"), field(date, "second")),
                null == date.group("offset") ? ZoneOffset.UTC : ZoneOffset.of(date.group("offset"))).toEpochSecond();
            final String fraction = null == date.group("fraction") ? "" : date.group("fraction");
            return TimeUnit.SECONDS.toMicros(epochS) +
                Long.parseLong((fraction + "000000").substring(0, MICROS_DIGITS));
        }
        catch (final DateTimeException ex)
        {
            throw new IllegalArgumentException("is not a time: " + ex.getMessage(), ex);
        }
    }

    private static int field(final Matcher date, final String name)
    {
        final String text = date.group(name);
        if (null == text)
        {
            return 0;
        }
        return MONTHS.contains(text) ? MONTHS.indexOf(text) + 1 : Integer.parseInt(text);
    }
}
