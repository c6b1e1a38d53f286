package io.lockstep.json;

import tools.jackson.core.JacksonException;
import tools.jackson.core.io.NumberInput;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/**
 * Reads JSON trees whose shape cannot be trusted. The accessors return a default where those of {@link JsonNode} throw.
 * Stateless.
 */
public final class JsonNodes
{
    private static final JsonMapper MAPPER = mapper().build();

    private JsonNodes()
    {
    }

    /** A mapper with the settings of the released formats; see {@link JsonFactories}. */
    public static JsonMapper.Builder mapper()
    {
        return mapper(JsonFactories.builder().build());
    }

    public static JsonMapper.Builder mapper(final JsonFactory factory)
    {
        return JsonMapper.builder(factory).configureForJackson2();
    }

    /** @throws IOException if the text does not start with a JSON value. */
    public static JsonNode read(final String text) throws IOException
    {
        try
        {
            return MAPPER.readTree(text);
        }
        catch (final JacksonException ex)
        {
            throw JsonErrors.checked(ex);
        }
    }

    /** @throws IOException if the file cannot be read, or does not start with a JSON value. */
    public static JsonNode read(final Path file) throws IOException
    {
        try (InputStream in = new FileInputStream(file.toFile()))
        {
            return MAPPER.readTree(in);
        }
        catch (final JacksonException ex)
        {
            throw JsonErrors.checked(ex);
        }
    }

    /** The node as JSON. Unlike its {@code toString}, this writes every depth that the parser accepts. */
    public static String write(final JsonNode node)
    {
        return MAPPER.writeValueAsString(node);
    }

    /** A scalar as text, so "null" for JSON null. Empty for an object, an array or a missing node. */
    public static String text(final JsonNode node)
    {
        return node.isNull() ? "null" : node.asString("");
    }

    /** A number, or a string that holds one, narrowed to a long. 1 for true, and 0 for anything else. */
    public static long number(final JsonNode node)
    {
        if (node.isNumber())
        {
            return node.numberValue().longValue();
        }
        if (node.isString())
        {
            return NumberInput.parseAsLong(node.stringValue(), 0);
        }
        return node.booleanValue(false) ? 1 : 0;
    }

    /** Whether the node is true, the string "true", or a whole number other than 0. */
    public static boolean isTrue(final JsonNode node)
    {
        if (node.isIntegralNumber())
        {
            return 0 != node.bigIntegerValue().signum();
        }
        return node.isString() ? "true".equals(node.stringValue().trim()) : node.booleanValue(false);
    }
}
