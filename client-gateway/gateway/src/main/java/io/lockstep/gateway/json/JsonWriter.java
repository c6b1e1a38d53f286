package io.lockstep.gateway.json;

import io.lockstep.json.JsonFactories;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonpCharacterEscapes;

import java.io.StringWriter;

/**
 * A fluent, streaming JSON writer. A misplaced bracket or field name throws {@link IllegalStateException}. Not
 * thread-safe.
 */
public final class JsonWriter
{
    private static final JsonFactory FACTORY = JsonFactories.builder()
        .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
        .characterEscapes(JsonpCharacterEscapes.instance())
        .build();

    private final StringWriter text = new StringWriter(512);
    private final JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), text);

    public JsonWriter beginObject()
    {
        return write(generator::writeStartObject);
    }

    public JsonWriter endObject()
    {
        return write(generator::writeEndObject);
    }

    public JsonWriter beginArray()
    {
        return write(generator::writeStartArray);
    }

    /** Begins a field whose value is an array. */
    public JsonWriter beginArray(final String name)
    {
        return name(name).beginArray();
    }

    public JsonWriter endArray()
    {
        return write(generator::writeEndArray);
    }

    public JsonWriter name(final String name)
    {
        return write(() -> generator.writeName(name));
    }

    /** Writes a string; null becomes JSON null. */
    public JsonWriter value(final String value)
    {
        return write(() -> generator.writeString(value));
    }

    public JsonWriter value(final long value)
    {
        return write(() -> generator.writeNumber(value));
    }

    /** Writes a value that is already encoded as JSON. */
    public JsonWriter json(final String json)
    {
        return write(() -> generator.writeRawValue(json));
    }

    /** Writes a decimal as a string, so that clients do not parse it as floating point. */
    public JsonWriter decimal(final long mantissa, final int scale)
    {
        return value(Decimals.toText(mantissa, scale));
    }

    /** Writes a string field; null becomes JSON null. */
    public JsonWriter field(final String name, final String value)
    {
        return name(name).value(value);
    }

    public JsonWriter field(final String name, final long value)
    {
        return name(name).value(value);
    }

    public JsonWriter field(final String name, final boolean value)
    {
        return write(() -> generator.writeBooleanProperty(name, value));
    }

    /** Writes a decimal field as a string. */
    public JsonWriter field(final String name, final long mantissa, final int scale)
    {
        return name(name).decimal(mantissa, scale);
    }

    /** Closes the writer and returns the document. */
    public String toString()
    {
        // Closing lets Jackson recycle the generator's buffer.
        write(generator::close);
        return text.toString();
    }

    private JsonWriter write(final Runnable step)
    {
        try
        {
            step.run();
            return this;
        }
        catch (final JacksonException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
