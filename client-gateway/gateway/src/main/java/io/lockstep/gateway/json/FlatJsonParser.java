package io.lockstep.gateway.json;

import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonFactories;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses flat JSON objects, and arrays of them. A field is a string, number, boolean, or an array of these. Numbers
 * stay text, so no value passes through floating point. Stateless.
 */
public final class FlatJsonParser
{
    /** Receives the fields of an object in document order. */
    public interface Visitor
    {
        /** {@code values} holds the single scalar, or the elements of the array if {@code isList}. */
        void onField(String name, List<String> values, boolean isList);
    }

    /** A JSON field. {@code values} holds the single scalar, or the elements of the array if {@code isList}. */
    public record Field(String name, List<String> values, boolean isList)
    {
    }

    private static final JsonFactory FACTORY = JsonFactories.builder()
        .streamReadConstraints(JsonFactories.readConstraints()
            .maxNestingDepth(4).maxStringLength(4096).maxNameLength(128).maxNumberLength(64).build())
        .build();

    private FlatJsonParser()
    {
    }

    /**
     * Parses a UTF-8 object and visits each non-null field.
     *
     * @throws IOException if the body is not exactly one flat object.
     */
    public static void read(final byte[] body, final Visitor visitor) throws IOException
    {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), body))
        {
            if (JsonToken.START_OBJECT != parser.nextToken())
            {
                throw new IOException("an object is expected");
            }
            readFields(parser, visitor);
            requireEnd(parser);
        }
        catch (final JacksonException ex)
        {
            throw JsonErrors.checked(ex);
        }
    }

    /**
     * Parses an array of objects and returns the non-null fields of each.
     *
     * @throws IOException if the text is not exactly one array of flat objects.
     */
    public static List<List<Field>> readObjects(final String json) throws IOException
    {
        return readList(json, (parser) ->
        {
            if (JsonToken.START_OBJECT != parser.currentToken())
            {
                throw new IOException("a list of objects is expected");
            }
            final List<Field> fields = new ArrayList<>();
            readFields(parser, (name, values, isList) -> fields.add(new Field(name, values, isList)));
            return fields;
        });
    }

    /**
     * Parses an array of strings, numbers and booleans, and returns each as a string.
     *
     * @throws IOException if the text is not exactly one such array.
     */
    public static List<String> readScalars(final String json) throws IOException
    {
        return readList(json, FlatJsonParser::scalar);
    }

    private interface Element<T>
    {
        T read(JsonParser parser) throws IOException;
    }

    private static <T> List<T> readList(final String json, final Element<T> element) throws IOException
    {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json))
        {
            if (JsonToken.START_ARRAY != parser.nextToken())
            {
                throw new IOException("a list is expected");
            }
            final List<T> elements = new ArrayList<>();
            while (JsonToken.END_ARRAY != parser.nextToken())
            {
                elements.add(element.read(parser));
            }
            requireEnd(parser);
            return elements;
        }
        catch (final JacksonException ex)
        {
            throw JsonErrors.checked(ex);
        }
    }

    private static void readFields(final JsonParser parser, final Visitor visitor) throws IOException
    {
        while (JsonToken.PROPERTY_NAME == parser.nextToken())
        {
            final String name = parser.currentName();
            final JsonToken token = parser.nextToken();
            if (JsonToken.START_ARRAY == token)
            {
                final List<String> values = new ArrayList<>();
                while (JsonToken.END_ARRAY != parser.nextToken())
                {
                    values.add(scalar(parser));
                }
                visitor.onField(name, values, true);
            }
            else if (JsonToken.VALUE_NULL != token)
            {
                visitor.onField(name, List.of(scalar(parser)), false);
            }
        }
    }

    private static void requireEnd(final JsonParser parser) throws IOException
    {
        if (null != parser.nextToken())
        {
            throw new IOException("nothing more is expected");
        }
    }

    private static String scalar(final JsonParser parser) throws IOException
    {
        final JsonToken token = parser.currentToken();
        if (null == token || !token.isScalarValue() || JsonToken.VALUE_NULL == token)
        {
            throw new IOException("a string, number, boolean or list of strings is expected");
        }
        return token.isNumeric() ? Decimals.plain(parser.getString()) : parser.getString();
    }
}
