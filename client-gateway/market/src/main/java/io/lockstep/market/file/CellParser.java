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
    private static final int MAX_LONG_DIGITS = 18;
    /** 1990 to 2100. The range is narrower than a factor of 1,000, so a number's size gives its unit. */
    private static final long MIN_EPOCH_S = 631_152_000L;
    private static final long MAX_EPOCH_S = 4_102_444_800L;
    private static final int MICROS_DIGITS = 6;
    private static final int NANOS_DIGITS = 9;
    private static final Set<String> TRUE = Set.of("true", "t", "yes", "y", "1", "wahr", "vrai", "verdadero", "vero");
    private static final Set<String> FALSE = Set.of("false", "f", "no", "n", "0", "falsch", "faux", "falso");
    private static final Set<String> MISSING = Set.of("", "null", "nan", "na", "n/a", "<na>", "none", "-", "\\n");
    private static final String CURRENCY_SIGNS = "$\u20AC\u00A3\u00A5";
    /** Thousands, millions and billions, as in a volume of 52.3K. */
    private static final String MAGNITUDES = "KMB";
    private static final String ZONE = " ?(?:Z|UTC|GMT)? ?(?<offset>[-+]\\d\\d(?::?\\d\\d)?)?(?: UTC)?";
    /** BitMEX writes D between date and time, and CryptoDataDownload's older files write an hour as 08-PM. */
    private static final String CLOCK = "(?:[TD, ]+(?<hour>\\d{1,2})(?::(?<minute>\\d\\d)(?::(?<second>\\d\\d)" +
        "(?:[.,](?<fraction>\\d{1,9}))?)?|-(?=[AP]M)) ?(?<half>[AP]M)?" + ZONE + ")?";
    private static final List<String> MONTHS =
        List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
    private static final String MONTH_NAME = "(?<month>" + String.join("|", MONTHS) + ")[A-Z]{0,6}\\.?";
    private static final String YEAR = "(?<year>\\d{4}|\\d\\d)";
    private static final Pattern DAY_FIRST =
        Pattern.compile("(?<day>\\d{1,2})[-/.](?<month>\\d{1,2})[-/.]" + YEAR + CLOCK);
    private static final Pattern MONTH_FIRST =
        Pattern.compile("(?<month>\\d{1,2})[-/.](?<day>\\d{1,2})[-/.]" + YEAR + CLOCK);
    /** TradingView's Pine Seeds write a day as 20250131T. */
    private static final Pattern COMPACT = Pattern.compile(
        "(?<year>(?:19|20)\\d\\d)(?<month>[01]\\d)(?<day>[0-3]\\d)(?:T|[T ]?(?<hour>\\d\\d):?(?<minute>\\d\\d)" +
        "(?::?(?<second>\\d\\d)[.,]?(?<fraction>\\d{1,9})?)? ?(?<half>[AP]M)?" + ZONE + ")?");
    private static final List<Pattern> UNAMBIGUOUS_DATES = List.of(
        Pattern.compile("(?<year>\\d{4})[-/.](?<month>\\d{1,2})[-/.](?<day>\\d{1,2})" + CLOCK),
        Pattern.compile("(?<day>\\d{1,2})[- ]" + MONTH_NAME + "[- ]" + YEAR + CLOCK),
        Pattern.compile(MONTH_NAME + "[- ](?<day>\\d{1,2}),?[- ](?<year>\\d{4})" + CLOCK),
        COMPACT);
    private static final Pattern UTC_MARK = Pattern.compile("(?i)Z|UTC|GMT");
    private static final int COMPACT_DATE_DIGITS = 8;
    private static final int COMPACT_TIME_DIGITS = 14;
    private static final int FIRST_TWO_DIGIT_YEAR = 1970;
    private static final List<String> EPOCH_UNITS = List.of("seconds", "milliseconds", "microseconds", "nanoseconds");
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
        // Binance's spelling, on every row of its largest files.
        if ("True".equals(text) || "False".equals(text))
        {
            return "True".equals(text);
        }
        final String word = text.toLowerCase(Locale.ROOT);
        return TRUE.contains(word) ? Boolean.TRUE : FALSE.contains(word) ? Boolean.FALSE : null;
    }

    /** Whether the text is one of the words with which programs write that there is no value. */
    static boolean isMissing(final String text)
    {
        return (text.isEmpty() || !Character.isDigit(text.charAt(0))) &&
            MISSING.contains(text.toLowerCase(Locale.ROOT));
    }

    /** Returns the only decimal mark with which the text is a number; null if both fit, or neither. */
    static Character decimalMark(final String text)
    {
        final String digits = withoutUnits(text);
        final boolean fitsPoint = POINT.isNumber(digits);
        return fitsPoint == COMMA.isNumber(digits) ? null : Character.valueOf(fitsPoint ? '.' : ',');
    }

    static boolean hasCurrencySign(final String text)
    {
        return withoutCurrency(text).length() < text.length();
    }

    private static String withoutUnits(final String text)
    {
        final String digits = withoutCurrency(text);
        return 0 == magnitude(digits) ? digits : digits.substring(0, digits.length() - 1);
    }

    private static String withoutCurrency(final String text)
    {
        if (text.length() < 2 || Character.isDigit(text.charAt(0)) && Character.isDigit(text.charAt(text.length() - 1)))
        {
            return text;
        }
        final int last = text.length() - 1;
        return CURRENCY_SIGNS.indexOf(text.charAt(0)) >= 0 ? text.substring(1).trim() :
            CURRENCY_SIGNS.indexOf(text.charAt(last)) >= 0 ? text.substring(0, last).trim() : text;
    }

    private static int magnitude(final String text)
    {
        return text.isEmpty() ? 0 : 3 * (1 + MAGNITUDES.indexOf(text.charAt(text.length() - 1)));
    }

    /** Parses a number that may have a currency sign. */
    BigDecimal price(final String text)
    {
        final BigDecimal plain = shortNumber(text);
        return null != plain ? plain : number(withoutCurrency(text));
    }

    /** Parses a number that may have a currency sign, and K, M or B. */
    BigDecimal volume(final String text)
    {
        final BigDecimal plain = shortNumber(text);
        return null != plain ? plain : number(withoutUnits(text)).scaleByPowerOfTen(magnitude(withoutCurrency(text)));
    }

    /** Parses the usual cell in one pass. Returns null unless it has only digits that fit a long, and one mark. */
    private BigDecimal shortNumber(final String text)
    {
        final int length = text.length();
        if (0 == length || length > MAX_LONG_DIGITS)
        {
            return null;
        }
        long digits = 0;
        int scale = -1;
        for (int i = 0; i < length; i++)
        {
            final char c = text.charAt(i);
            if (c >= '0' && c <= '9')
            {
                digits = digits * 10 + c - '0';
            }
            else if (mark == c && i > 0 && scale < 0)
            {
                scale = length - 1 - i;
            }
            else
            {
                return null;
            }
        }
        return BigDecimal.valueOf(digits, Math.max(0, scale));
    }

    /** Returns NaN unless the text is a {@link #volume}. */
    double approximate(final String text)
    {
        final BigDecimal plain = shortNumber(text);
        if (null != plain)
        {
            return plain.doubleValue();
        }
        return isNumber(withoutUnits(text)) ? volume(text).doubleValue() : Double.NaN;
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
        final BigDecimal plain = mayBeCompact(text) ? null : shortNumber(text);
        if (null != plain || isEpoch(text))
        {
            return epochUs(null != plain ? plain : number(text));
        }
        final Matcher date = matchDate(text, order);
        if (null == date)
        {
            throw new IllegalArgumentException("is not a time; write it as 2025-01-31 09:30:00, or as an epoch time");
        }
        if (null == order && needsDateOrder(text))
        {
            throw new IllegalArgumentException(
                "may have the day or the month first; choose with --date-order dmy or mdy");
        }
        return dateUs(date);
    }

    /** 20250131 and 20250131093000 are dates. Neither length is that of an epoch time in the range. */
    private boolean isEpoch(final String text)
    {
        return isNumber(text) &&
            !(mayBeCompact(text) && text.chars().allMatch(Character::isDigit) && COMPACT.matcher(text).matches());
    }

    private static boolean mayBeCompact(final String text)
    {
        return COMPACT_DATE_DIGITS == text.length() || COMPACT_TIME_DIGITS == text.length();
    }

    private static Matcher matchDate(final String text, final DateOrder order)
    {
        final String upper = text.toUpperCase(Locale.ROOT);
        for (final Pattern pattern : UNAMBIGUOUS_DATES)
        {
            final Matcher date = pattern.matcher(upper);
            if (date.matches())
            {
                return date;
            }
        }
        final Matcher date = (DateOrder.MDY == order ? MONTH_FIRST : DAY_FIRST).matcher(upper);
        return date.matches() ? date : null;
    }

    /** Only countries that put the day first write dates with points. */
    static boolean needsDateOrder(final String text)
    {
        final Matcher date = DAY_FIRST.matcher(text.toUpperCase(Locale.ROOT));
        return date.matches() && ('.' != text.charAt(date.end("day")) || 2 == date.group("year").length());
    }

    /** Returns the order that a field above 12 proves, or null. In 25/01/31 even the year may come first. */
    static DateOrder provenDateOrder(final String text)
    {
        final Matcher date = DAY_FIRST.matcher(text.toUpperCase(Locale.ROOT));
        if (!date.matches())
        {
            return null;
        }
        if (field(date, "month") > MONTHS.size())
        {
            return DateOrder.MDY;
        }
        return field(date, "day") > MONTHS.size() && date.group("year").length() > 2 ? DateOrder.DMY : null;
    }

    /** Whether the text has the form of a time. It may still be invalid or ambiguous. */
    boolean looksLikeTime(final String text)
    {
        return isEpoch(text) ? epochDigits(number(text)) >= 0 : null != matchDate(text, null);
    }

    boolean isDateOnly(final String text, final DateOrder order)
    {
        final Matcher date = isEpoch(text) ? null : matchDate(text, order);
        return null != date && null == date.group("hour");
    }

    /** Whether the text is a date with a time of day, but without an offset or a mark of UTC. */
    boolean isLocalTime(final String text, final DateOrder order)
    {
        final Matcher date = isEpoch(text) ? null : matchDate(text, order);
        return null != date && null != date.group("hour") && null == date.group("offset") &&
            !UTC_MARK.matcher(text).find();
    }

    /** Names the form of a valid time. */
    String describeTime(final String text, final DateOrder order)
    {
        if (isEpoch(text))
        {
            return "epoch " + EPOCH_UNITS.get(epochDigits(number(text)) / 3);
        }
        final Matcher date = matchDate(text, order);
        final String fields = DAY_FIRST == date.pattern() ? " with the day first" :
            MONTH_FIRST == date.pattern() ? " with the month first" : "";
        return "dates" + fields + (null == date.group("offset") ? ", taken as UTC" : ", each with its offset");
    }

    /** Returns the decimals of a second in the number's unit, or -1 if it is no epoch time. */
    private static int epochDigits(final BigDecimal value)
    {
        double seconds = value.doubleValue();
        for (int digits = 0; digits <= NANOS_DIGITS; digits += 3, seconds /= 1_000)
        {
            if (seconds >= MIN_EPOCH_S && seconds < MAX_EPOCH_S)
            {
                return digits;
            }
        }
        return -1;
    }

    private static long epochUs(final BigDecimal value)
    {
        final int digits = epochDigits(value);
        if (digits < 0)
        {
            throw new IllegalArgumentException(
                "is not an epoch time from 1990 to 2099 in s, ms, µs or ns; format a date as 2025-01-31 09:30:00");
        }
        // A spreadsheet keeps 15 digits, so it may drop the last digit of a time in microseconds.
        if (-value.scale() > Math.max(0, digits - MICROS_DIGITS + 1))
        {
            throw new IllegalArgumentException(
                "has lost digits; in the spreadsheet, format the column as a number without decimals");
        }
        return value.movePointRight(MICROS_DIGITS - digits).longValue();
    }

    private static long dateUs(final Matcher date)
    {
        try
        {
            final int hour = null == date.group("half") ? field(date, "hour") :
                field(date, "hour") % 12 + ("PM".equals(date.group("half")) ? 12 : 0);
            final int year = date.group("year").length() > 2 ? field(date, "year") :
                FIRST_TWO_DIGIT_YEAR + Math.floorMod(field(date, "year") - FIRST_TWO_DIGIT_YEAR, 100);
            final long epochS = OffsetDateTime.of(
                LocalDate.of(year, field(date, "month"), field(date, "day")),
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
