package io.lockstep.settlement.operations;

import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonFactories;
import io.lockstep.sbe.common.RejectCode;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Parses and validates a record of {@code balance.operations}: {@code
 * {"type":"TransferIn","data":{"request_id":17,"user_id":1001,"asset_id":1,"amount":500,"timestamp":…}}}. Numbers may
 * be strings, because many producers cannot write 64-bit JSON numbers. Unknown fields are ignored. Single-threaded.
 */
final class OperationParser
{
    static final long MAX_USER_ID = (1L << 53) - 1;
    static final long MAX_ASSET_ID = 4096;
    static final Pattern REQUEST_ID = Pattern.compile("[A-Za-z0-9_.:/-]{1,36}");

    private static final int MAX_SHOWN = 60;
    private static final long MAX_TIMESTAMP_MS = TimeUnit.NANOSECONDS.toMillis(Long.MAX_VALUE);
    private static final String PARSER_SOURCE = " \\([^(]*\\[Source.*";
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[0-9]{1,19}");

    private final Map<String, String> data = new HashMap<>();
    private String type;

    /**
     * @param value of the record; may be null.
     * @param recordTimeMs the Kafka timestamp, used if the operation has no timestamp of its own.
     */
    BalanceOperation read(final byte[] value, final long recordTimeMs) throws UnreadableOperationException
    {
        type = null;
        data.clear();
        parse(null == value ? new byte[0] : value);
        final boolean isDeposit = isDeposit();
        final String requestId = data.get("request_id");
        if (null == requestId || !REQUEST_ID.matcher(requestId).matches())
        {
            throw new UnreadableOperationException(RejectCode.INVALID_REQUEST_ID,
                "request_id: must be 1 to 36 of A-Z a-z 0-9 - _ . : /, not " + shown(requestId));
        }
        return new BalanceOperation(
            isDeposit,
            requestId,
            number("user_id", 1, MAX_USER_ID, RejectCode.MALFORMED_MESSAGE),
            (int)number("asset_id", 1, MAX_ASSET_ID, RejectCode.MALFORMED_MESSAGE),
            number("amount", 1, Long.MAX_VALUE, RejectCode.INVALID_AMOUNT),
            TimeUnit.MILLISECONDS.toNanos(data.containsKey("timestamp") || recordTimeMs < 0 ?
                number("timestamp", 0, MAX_TIMESTAMP_MS, RejectCode.MALFORMED_MESSAGE) : recordTimeMs),
            data.containsKey("timestamp"));
    }

    /** Returns the last record's request_id, abbreviated, even if the record was invalid; null if none was parsed. */
    String requestId()
    {
        return data.containsKey("request_id") ? abbreviated(data.get("request_id")) : null;
    }

    private void parse(final byte[] value) throws UnreadableOperationException
    {
        try (JsonParser parser = newParser(value))
        {
            if (JsonToken.START_OBJECT != parser.nextToken())
            {
                throw malformed("the record: must be a JSON object, not " +
                    (0 == value.length ? "empty" : shown(parser.getString())));
            }
            while (JsonToken.PROPERTY_NAME == parser.nextToken())
            {
                final String name = parser.currentName();
                final JsonToken token = parser.nextToken();
                if ("type".equals(name))
                {
                    type = text(parser);
                }
                else if ("data".equals(name) && JsonToken.START_OBJECT == token)
                {
                    parseData(parser);
                }
                else
                {
                    parser.skipChildren();
                }
            }
            if (null != parser.nextToken())
            {
                throw malformed("the record: must end with the JSON object, not go on with " +
                    shown(parser.getString()));
            }
        }
        catch (final JacksonIOException ex)
        {
            // For example, an invalid byte sequence.
            throw malformed(
                "the record: must be JSON in UTF-8: " + abbreviated(JsonErrors.describe(ex), 3 * MAX_SHOWN));
        }
        catch (final JacksonException ex)
        {
            final long offset = null == ex.getLocation() ? 0 : ex.getLocation().getByteOffset();
            throw malformed("the record: must be JSON; at byte " + Math.max(0, offset) + ": " +
                abbreviated(JsonErrors.describe(ex).replaceFirst(PARSER_SOURCE, ""), 3 * MAX_SHOWN));
        }
    }

    /**
     * Creates a new factory for each record. A factory caches the field names that it parses, so hostile records could
     * fill the heap through a shared factory.
     */
    private static JsonParser newParser(final byte[] value)
    {
        return JsonFactories.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.INTERN_PROPERTY_NAMES)
            .build().createParser(ObjectReadContext.empty(), value);
    }

    private void parseData(final JsonParser parser)
    {
        while (JsonToken.PROPERTY_NAME == parser.nextToken())
        {
            final String name = parser.currentName();
            if (JsonToken.VALUE_NULL != parser.nextToken())
            {
                data.put(name, text(parser));
            }
        }
    }

    private static String text(final JsonParser parser)
    {
        final String text = parser.getString();
        parser.skipChildren();
        return text;
    }

    private boolean isDeposit() throws UnreadableOperationException
    {
        switch (null == type ? "" : type.toLowerCase(Locale.ROOT))
        {
            case "transferin":
            case "transfer_in":
            case "deposit":
                return true;
            case "transferout":
            case "transfer_out":
            case "withdraw":
                return false;
            default:
                throw malformed("type: must be TransferIn or TransferOut, not " + shown(type));
        }
    }

    private long number(final String name, final long min, final long max, final RejectCode code)
        throws UnreadableOperationException
    {
        final String text = data.get(name);
        if (null != text && WHOLE_NUMBER.matcher(text).matches())
        {
            // Nineteen digits fit an unsigned long; values from 2^63 turn negative and fail the range check.
            final long value = Long.parseUnsignedLong(text);
            if (value >= min && value <= max)
            {
                return value;
            }
        }
        throw new UnreadableOperationException(
            code, name + ": must be a whole number from " + min + " to " + max + ", not " + shown(text));
    }

    private static UnreadableOperationException malformed(final String message)
    {
        return new UnreadableOperationException(RejectCode.MALFORMED_MESSAGE, message);
    }

    private static String shown(final String text)
    {
        return null == text ? "missing" : text.isEmpty() ? "empty" : abbreviated(text);
    }

    private static String abbreviated(final String text)
    {
        return abbreviated(text, MAX_SHOWN);
    }

    /** A lone surrogate, which JSON allows and UTF-8 does not, becomes a question mark. */
    private static String abbreviated(final String text, final int length)
    {
        final String start = text.length() <= length ? text : text.substring(0, length) + "…";
        return new String(start.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
