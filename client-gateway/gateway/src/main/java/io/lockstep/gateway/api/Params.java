package io.lockstep.gateway.api;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.security.RecvWindowValidator;
import io.lockstep.sbe.order.OrderField;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The parameters of one request, from its query and its body. Each may appear once in either; if it is in both, the
 * query wins. {@link #requireAllRead()} rejects parameters that no handler has read, so none is ignored silently.
 * Errors are {@code ApiException}s that name the parameter. Not thread-safe.
 */
public final class Params
{
    /** The format of client order ids and transfer ids. */
    public static final Pattern REQUEST_ID = Pattern.compile("^[A-Za-z0-9-_.:/]{1,36}$");

    private static final int MAX_COUNT = 64;
    private static final char MAX_ASCII = 127;
    private static final long MAX_ID = (1L << 53) - 1;
    /** The latest time in microseconds that can be converted to nanoseconds without overflow. */
    private static final long MAX_TIME = Long.MAX_VALUE / 1_000 - 1;
    private static final Pattern NAME = Pattern.compile("^[A-Za-z0-9_-]{1,64}$");
    private static final Pattern DIGITS = Pattern.compile("^[0-9]{1,20}$");

    private final List<Param> params = new ArrayList<>(16);
    private int queryCount;
    private byte[] memo;
    private boolean isCancel;
    private boolean namesExactOrder;
    private long connectionId = OrderField.CONNECTION_ID.absentValue;

    private static final class Param
    {
        private final String name;
        private final List<String> values;
        private final boolean isList;
        private boolean read;
        private boolean isAlsoInBody;

        private Param(final String name, final List<String> values, final boolean isList)
        {
            this.name = name;
            this.values = values;
            this.isList = isList;
        }
    }

    /** Adds the parameters of a percent-encoded query or form. */
    public void addEncoded(final String raw)
    {
        int start = 0;
        while (start < raw.length())
        {
            final int separator = raw.indexOf('&', start);
            final int end = separator < 0 ? raw.length() : separator;
            if (end > start)
            {
                final int equals = raw.indexOf('=', start);
                final boolean hasValue = equals >= 0 && equals < end;
                final String name = PercentDecoder.decode(raw.substring(start, hasValue ? equals : end));
                add(name, hasValue ? PercentDecoder.decode(raw.substring(equals + 1, end)) : "");
            }
            start = end + 1;
        }
    }

    /** Marks the end of the query; later parameters are from the body. */
    public void endQuery()
    {
        queryCount = params.size();
    }

    public void add(final String name, final String value)
    {
        add(name, Collections.singletonList(value), false);
    }

    /** Adds a parameter. Unless {@code isList} is set, it has exactly one value. */
    public void add(final String name, final List<String> values, final boolean isList)
    {
        if (!NAME.matcher(name).matches())
        {
            throw ApiErrors.badRequest(
                -1100, "Illegal characters found in a parameter.", "parameter name: must match " + NAME);
        }
        final Param same = find(name);
        if (null != same)
        {
            if (params.indexOf(same) < queryCount && !same.isAlsoInBody)
            {
                same.isAlsoInBody = true;
                return;
            }
            throw ApiErrors.repeated(name);
        }
        if (params.size() == MAX_COUNT)
        {
            throw ApiErrors.badRequest(
                -1101, "Too many parameters sent for this endpoint.", "at most " + MAX_COUNT + " parameters");
        }
        params.add(new Param(name, values, isList));
    }

    /** Whether a parameter was sent. Does not mark it as read. */
    public boolean has(final String name)
    {
        return null != find(name);
    }

    /** Visits each parameter as it was sent. Does not mark it as read. */
    public void forEach(final BiConsumer<String, List<String>> action)
    {
        params.forEach((param) -> action.accept(param.name, param.values));
    }

    /** The value as it was sent, or null. Does not mark it as read. */
    String peek(final String name)
    {
        final Param param = find(name);
        return null == param || param.values.isEmpty() ? null : param.values.get(0);
    }

    /** The value, which is never empty; null if the parameter is absent. */
    public String optional(final String name)
    {
        final Param param = find(name);
        if (null == param)
        {
            return null;
        }
        param.read = true;
        if (param.isList)
        {
            throw ApiErrors.invalid(name, "must be one value, not a list");
        }
        final String value = param.values.get(0);
        if (value.isEmpty())
        {
            throw ApiErrors.empty(name);
        }
        return value;
    }

    public String mandatory(final String name)
    {
        final Param param = find(name);
        if (null == param || !param.isList && param.values.get(0).isEmpty())
        {
            throw ApiErrors.mandatory(name);
        }
        return optional(name);
    }

    /** The value of an enum parameter, sent in any letter case, in upper case; null if the parameter is absent. */
    public String optionalEnum(final String name)
    {
        return upperCase(optional(name));
    }

    public String mandatoryEnum(final String name)
    {
        return upperCase(mandatory(name));
    }

    /**
     * Converts ASCII text to upper case. Null and non-ASCII text are returned unchanged, because Unicode case mapping
     * turns some other letters into I, K and S.
     */
    public static String upperCase(final String text)
    {
        for (int i = 0; null != text && i < text.length(); i++)
        {
            if (text.charAt(i) > MAX_ASCII)
            {
                return text;
            }
        }
        return null == text ? null : text.toUpperCase(Locale.ROOT);
    }

    /** A mandatory list. A single value is split at its commas. */
    public List<String> mandatoryList(final String name)
    {
        final Param param = find(name);
        if (null == param || param.values.isEmpty())
        {
            throw ApiErrors.mandatory(name);
        }
        param.read = true;
        return param.isList ? param.values : List.of(param.values.get(0).split(",", MAX_COUNT));
    }

    public long mandatoryLong(final String name, final long min, final long max)
    {
        return parseLong(name, mandatory(name), min, max);
    }

    public long optionalLong(final String name, final long min, final long max, final long defaultValue)
    {
        final String text = optional(name);
        return null == text ? defaultValue : parseLong(name, text, min, max);
    }

    /** Reads a time in milliseconds or microseconds, and returns nanoseconds since the epoch. */
    public long mandatoryTimeNs(final String name)
    {
        final long time = mandatoryLong(name, 1, MAX_TIME);
        return RecvWindowValidator.unitOf(time).toNanos(time);
    }

    /** Reads a time in milliseconds or microseconds, and returns nanoseconds since the epoch. */
    public long optionalTimeNs(final String name, final long defaultTimeNs)
    {
        if (!has(name))
        {
            return defaultTimeNs;
        }
        final long time = optionalLong(name, 0, MAX_TIME, 0);
        return RecvWindowValidator.unitOf(time).toNanos(time);
    }

    /**
     * Reads the inclusive end of a time range, in milliseconds or microseconds. Returns the last nanosecond of that
     * millisecond or microsecond, or {@code Long.MAX_VALUE} if the parameter is absent.
     */
    public long optionalEndTimeNs(final String name)
    {
        if (!has(name))
        {
            return Long.MAX_VALUE;
        }
        final long time = optionalLong(name, 0, MAX_TIME, 0);
        return RecvWindowValidator.unitOf(time).toNanos(time + 1) - 1;
    }

    /** An optional id of an account, order or trade. */
    public long optionalId(final String name, final long defaultValue)
    {
        return optionalLong(name, 0, MAX_ID, defaultValue);
    }

    public String mandatoryRequestId(final String name)
    {
        mandatory(name);
        return optionalRequestId(name);
    }

    /** The time at which a transfer was first requested; {@link ExchangeCommands#NOW} if the parameter is absent. */
    public long requestTimeNs(final String name)
    {
        return has(name) ? mandatoryTimeNs(name) : ExchangeCommands.NOW;
    }

    /** A client order id or transfer id of 1 to 36 legal characters; null if absent. */
    public String optionalRequestId(final String name)
    {
        if ("".equals(peek(name)) && name.endsWith("ClientOrderId"))
        {
            throw name.startsWith("orig") || name.startsWith("cancelOrig") ?
                ApiErrors.empty(name).forBinanceKeys(-1119, "Original client order ID was empty.") :
                ApiErrors.empty(name).forBinanceKeys(-1118, "New client order ID was empty.");
        }

        final String text = optional(name);
        if (null != text && !REQUEST_ID.matcher(text).matches())
        {
            throw ApiErrors.illegal(name, REQUEST_ID.pattern());
        }
        return text;
    }

    /** Reads a decimal, and returns its exact mantissa at the given scale. */
    public long mandatoryDecimal(final String name, final int scale)
    {
        return parseDecimal(name, mandatory(name), scale);
    }

    /** Reads a decimal, and returns its exact mantissa at the given scale. */
    public long optionalDecimal(final String name, final int scale, final long defaultValue)
    {
        final String text = optional(name);
        return null == text ? defaultValue : parseDecimal(name, text, scale);
    }

    /** As {@link #mandatoryDecimal}, but the value may be negative. */
    public long mandatorySignedDecimal(final String name, final int scale)
    {
        final String text = mandatory(name);
        return text.startsWith("-") ?
            -parseDecimal(name, text.substring(1), scale) : parseDecimal(name, text, scale);
    }

    /** Reads the name of one of the choices, in any letter case. Any other text throws the error. */
    public <E extends Enum<E>> E optionalChoice(
        final String name, final List<E> choices, final E defaultValue, final Supplier<ApiException> error)
    {
        final String text = optionalEnum(name);
        if (null == text)
        {
            return defaultValue;
        }
        for (final E choice : choices)
        {
            if (choice.name().equals(text))
            {
                return choice;
            }
        }
        throw error.get();
    }

    /** False if the parameter is absent. */
    public boolean optionalBoolean(final String name)
    {
        final String text = optional(name);
        if (null == text)
        {
            return false;
        }
        if (!"true".equalsIgnoreCase(text) && !"false".equalsIgnoreCase(text))
        {
            throw ApiErrors.invalid(name, "must be true or false");
        }
        return "true".equals(text.toLowerCase(Locale.ROOT));
    }

    /** Throws if the request has a parameter that was not read. */
    public void requireAllRead()
    {
        int readCount = 0;
        StringBuilder unread = null;
        for (final Param param : params)
        {
            if (param.read)
            {
                readCount++;
            }
            else
            {
                unread = null == unread ? new StringBuilder() : unread.append(", ");
                unread.append(param.name);
            }
        }
        if (null != unread)
        {
            throw ApiErrors.unread(readCount, params.size(), unread.toString());
        }
    }

    private Param find(final String name)
    {
        for (final Param param : params)
        {
            if (param.name.equals(name))
            {
                return param;
            }
        }
        return null;
    }

    private static long parseLong(final String name, final String text, final long min, final long max)
    {
        final boolean isNegative = min < 0 && text.startsWith("-");
        final String digits = isNegative ? text.substring(1) : text;
        if (!DIGITS.matcher(digits).matches())
        {
            throw ApiErrors.illegal(name, DIGITS.pattern());
        }
        final long magnitude = Decimals.parse(digits, 0);
        final long value = isNegative ? -magnitude : magnitude;
        if (Decimals.TOO_LARGE == magnitude || value < min || value > max)
        {
            final String rule = "must be " + min + " to " + max + ", not " + text;
            throw Decimals.TOO_LARGE == magnitude ? ApiErrors.overflow(name, rule) : ApiErrors.invalid(name, rule);
        }
        return value;
    }

    private static long parseDecimal(final String name, final String text, final int scale)
    {
        final long mantissa = Decimals.parse(text, scale);
        if (Decimals.MALFORMED == mantissa)
        {
            throw ApiErrors.illegal(name, Decimals.LEGAL);
        }
        if (Decimals.TOO_PRECISE == mantissa)
        {
            throw ApiErrors.tooPrecise(name, scale);
        }
        if (Decimals.TOO_LARGE == mantissa)
        {
            throw ApiErrors.overflow(
                name, "must be at most " + Decimals.toText(Long.MAX_VALUE, scale) + ", not " + text);
        }
        return mantissa;
    }

    /**
     * Binds the request's orders to a connection of this gateway. This is not a request parameter, so no client can set
     * it.
     */
    public void connectionId(final long id)
    {
        connectionId = id;
    }

    /**
     * Sets the memo that is stored with the request's orders. This is not a request parameter, so no client can set it.
     */
    public void memo(final byte[] bytes)
    {
        memo = bytes;
    }

    /** Null if there is none. */
    public byte[] memo()
    {
        return memo;
    }

    /**
     * Turns off the resolution of an order id to its chain's latest order. Plain FIX sets this, because it resolves the
     * chain itself and builds the request from the order that it found.
     */
    public void namesExactOrder(final boolean isExact)
    {
        namesExactOrder = isExact;
    }

    boolean namesExactOrder()
    {
        return namesExactOrder;
    }

    /** Exempts a replacement that only cancels from the limits on new orders. */
    public void markAsCancel()
    {
        isCancel = true;
    }

    public boolean isCancel()
    {
        return isCancel;
    }

    public long connectionId()
    {
        return connectionId;
    }
}
