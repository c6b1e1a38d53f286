package io.lockstep.gateway.websocket;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonFactories;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A parsed WebSocket request. Values keep their exact text, because clients sign that text.
 *
 * @param id echoed in the response; null if absent.
 * @param method null if absent.
 * @param named named parameters in the order sent, without those that are JSON null.
 * @param listed positional parameters.
 */
record ClientMessage(Id id, String method, Map<String, Value> named, List<Value> listed)
{
    /** An optional parameter of every request. */
    static final String RATE_LIMITS = "returnRateLimits";

    private static final JsonFactory FACTORY = JsonFactories.builder()
        .streamReadConstraints(JsonFactories.readConstraints()
            .maxNestingDepth(8).maxStringLength(4096).maxNameLength(128).maxNumberLength(64).build())
        .build();

    /** A request id. It is echoed with its original JSON type: number or string. */
    record Id(String text, boolean isString)
    {
        void write(final JsonGenerator json)
        {
            if (isString)
            {
                json.writeString(text);
            }
            else
            {
                json.writeNumber(text);
            }
        }
    }

    /**
     * A parameter value.
     *
     * @param text as sent; a string without its quotes, an array without whitespace.
     * @param token the value's first JSON token.
     */
    record Value(String text, JsonToken token)
    {
        /** The value as an HTTP parameter, in which numbers have no exponent. */
        String plain()
        {
            return token.isNumeric() ? Decimals.plain(text) : text;
        }
    }

    /** Whether the response includes rate limits. The request's parameter overrides the connection's default. */
    boolean wantsRateLimits(final boolean defaultValue)
    {
        final Value value = named.get(RATE_LIMITS);
        return null == value ? defaultValue : Boolean.parseBoolean(value.text());
    }

    /**
     * Parses a UTF-8 message.
     *
     * @throws IOException if it is not exactly one JSON object of the expected shape.
     */
    static ClientMessage read(final byte[] bytes) throws IOException
    {
        Id id = null;
        String method = null;
        final Map<String, Value> named = new LinkedHashMap<>();
        final List<Value> listed = new ArrayList<>();
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), bytes))
        {
            if (JsonToken.START_OBJECT != parser.nextToken())
            {
                throw new IOException("a JSON object is expected");
            }
            while (JsonToken.PROPERTY_NAME == parser.nextToken())
            {
                final String name = parser.currentName();
                final JsonToken token = parser.nextToken();
                switch (name)
                {
                    case "id" -> id = id(parser, token);
                    case "method" -> method = method(parser, token);
                    case "params" -> params(parser, token, named, listed);
                    default -> parser.skipChildren();
                }
            }
            if (null != parser.nextToken())
            {
                throw new IOException("one JSON object and nothing after it is expected");
            }
        }
        catch (final JacksonException ex)
        {
            throw JsonErrors.checked(ex);
        }
        return new ClientMessage(id, method, named, listed);
    }

    private static Id id(final JsonParser parser, final JsonToken token) throws IOException
    {
        return switch (token)
        {
            case VALUE_NULL -> null;
            case VALUE_STRING -> new Id(parser.getString(), true);
            case VALUE_NUMBER_INT -> new Id(parser.getString(), false);
            default -> throw new IOException("id: must be a string, a whole number or null");
        };
    }

    private static String method(final JsonParser parser, final JsonToken token) throws IOException
    {
        if (JsonToken.VALUE_STRING != token)
        {
            throw new IOException("method: must be a string");
        }
        return parser.getString();
    }

    private static void params(
        final JsonParser parser, final JsonToken token, final Map<String, Value> named, final List<Value> listed)
        throws IOException
    {
        switch (token)
        {
            case VALUE_NULL ->
            {
                // Same as no parameters.
            }
            case START_ARRAY ->
            {
                while (JsonToken.END_ARRAY != parser.nextToken())
                {
                    listed.add(value(parser));
                }
            }
            case START_OBJECT ->
            {
                while (JsonToken.PROPERTY_NAME == parser.nextToken())
                {
                    final String name = parser.currentName();
                    if (JsonToken.VALUE_NULL != parser.nextToken() && null != named.put(name, value(parser)))
                    {
                        throw new IOException("params: " + name + " is there twice");
                    }
                }
            }
            default -> throw new IOException("params: must be an object or a list");
        }
    }

    private static Value value(final JsonParser parser) throws IOException
    {
        final JsonToken token = parser.currentToken();
        if (null == token)
        {
            throw new IOException("params: the message ends within them");
        }
        if (token.isScalarValue())
        {
            return new Value(parser.getString(), token);
        }
        final StringWriter text = new StringWriter();
        try (JsonGenerator copy = FACTORY.createGenerator(ObjectWriteContext.empty(), text))
        {
            copy.copyCurrentStructure(parser);
        }
        return new Value(text.toString(), token);
    }
}
