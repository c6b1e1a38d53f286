package io.lockstep.json;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Converts between JSON text and plain maps, lists, strings, numbers and booleans. Stateless. */
public final class Json
{
    /** Sentinel for a missing number. */
    public static final long NO_NUMBER = -1;

    private static final JsonFactory FACTORY = JsonFactories.builder().build();
    private static final ObjectWriteContext PRETTY = new ObjectWriteContext.Base()
    {
        @Override
        public PrettyPrinter getPrettyPrinter()
        {
            return new DefaultPrettyPrinter();
        }
    };

    private Json()
    {
    }

    /**
     * Parses one JSON value.
     *
     * @return a Map, List, String, Long, BigInteger, BigDecimal, Boolean or null.
     * @throws IllegalArgumentException if the text is not valid JSON.
     */
    public static Object parse(final String text)
    {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text))
        {
            parser.nextToken();
            final Object value = value(parser);
            if (null != parser.nextToken())
            {
                throw new IllegalArgumentException("text after the end of the JSON");
            }
            return value;
        }
        catch (final JacksonException ex)
        {
            throw new IllegalArgumentException(JsonErrors.describe(ex), ex);
        }
    }

    /** The value's fields, or an empty map if it is not a JSON object. */
    @SuppressWarnings("unchecked")
    public static Map<String, Object> asObject(final Object value)
    {
        return value instanceof Map ? (Map<String, Object>)value : Map.of();
    }

    /** The value of a number or a string of digits, otherwise {@link #NO_NUMBER}. */
    public static long number(final Object value)
    {
        if (value instanceof Number number)
        {
            return number.longValue();
        }
        return value instanceof String text && text.matches("\\d{1,18}") ? Long.parseLong(text) : NO_NUMBER;
    }

    /** Pretty-prints a value of the types that {@link #parse} returns. */
    public static String write(final Object value)
    {
        final StringWriter text = new StringWriter();
        try (JsonGenerator generator = FACTORY.createGenerator(PRETTY, text))
        {
            write(generator, value);
        }
        return text.toString();
    }

    private static Object value(final JsonParser parser)
    {
        final JsonToken token = parser.currentToken();
        if (null == token)
        {
            throw new IllegalArgumentException("empty text");
        }
        return switch (token)
        {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT -> JsonParser.NumberType.BIG_INTEGER == parser.getNumberType() ?
                (Object)parser.getBigIntegerValue() : (Object)parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDecimalValue();
            case VALUE_TRUE -> Boolean.TRUE;
            case VALUE_FALSE -> Boolean.FALSE;
            case VALUE_NULL -> null;
            default -> throw new IllegalArgumentException("unexpected " + token);
        };
    }

    private static Map<String, Object> object(final JsonParser parser)
    {
        final Map<String, Object> fields = new LinkedHashMap<>();
        while (JsonToken.END_OBJECT != parser.nextToken())
        {
            final String name = parser.currentName();
            parser.nextToken();
            fields.put(name, value(parser));
        }
        return fields;
    }

    private static List<Object> array(final JsonParser parser)
    {
        final List<Object> items = new ArrayList<>();
        while (JsonToken.END_ARRAY != parser.nextToken())
        {
            items.add(value(parser));
        }
        return items;
    }

    private static void write(final JsonGenerator generator, final Object value)
    {
        if (value instanceof Map)
        {
            generator.writeStartObject();
            for (final Map.Entry<String, Object> field : asObject(value).entrySet())
            {
                generator.writeName(field.getKey());
                write(generator, field.getValue());
            }
            generator.writeEndObject();
        }
        else if (value instanceof Iterable<?> items)
        {
            generator.writeStartArray();
            for (final Object item : items)
            {
                write(generator, item);
            }
            generator.writeEndArray();
        }
        else if (value instanceof Boolean flag)
        {
            generator.writeBoolean(flag);
        }
        else if (value instanceof Number)
        {
            generator.writeNumber(value.toString());
        }
        else if (null == value)
        {
            generator.writeNull();
        }
        else
        {
            generator.writeString(value.toString());
        }
    }
}
