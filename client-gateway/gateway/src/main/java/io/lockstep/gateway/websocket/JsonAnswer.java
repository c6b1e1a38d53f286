package io.lockstep.gateway.websocket;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.lockstep.gateway.ApiException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Writes answers. Stateless. */
final class JsonAnswer
{
    /** Writes a part of an answer. */
    interface Part
    {
        /**
         * Write it.
         *
         * @param json to write to.
         * @throws IOException never, for nothing is sent here.
         */
        void write(JsonGenerator json) throws IOException;
    }

    static final Part NULL = JsonGenerator::writeNull;

    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonAnswer()
    {
    }

    /** An object with these fields. */
    static byte[] of(final Part fields)
    {
        return write((json) ->
        {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        });
    }

    static byte[] write(final Part value)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
        try (JsonGenerator json = FACTORY.createGenerator(bytes))
        {
            value.write(json);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return bytes.toByteArray();
    }

    /** A value that is JSON already. It goes past the generator, which fails on half of a surrogate pair. */
    static Part raw(final String value)
    {
        return (json) ->
        {
            json.writeRawValue("");
            json.flush();
            ((OutputStream)json.getOutputTarget()).write(value.getBytes(StandardCharsets.UTF_8));
        };
    }

    /** An error as HTTP writes it. */
    static void error(final JsonGenerator json, final ApiException error) throws IOException
    {
        json.writeStartObject();
        json.writeNumberField("code", error.code());
        json.writeStringField("msg", error.getMessage());
        if (null != error.detail())
        {
            json.writeStringField("detail", error.detail());
        }
        json.writeEndObject();
    }

    /** The id of what is answered; null when it had none or could not be read. */
    static void id(final JsonGenerator json, final ClientMessage message) throws IOException
    {
        json.writeFieldName("id");
        if (null == message || null == message.id())
        {
            json.writeNull();
        }
        else
        {
            message.id().write(json);
        }
    }

    /** What is wrong with a message, without the part of it that the parser repeats. */
    static String firstLine(final IOException ex)
    {
        return ex instanceof JsonProcessingException jackson ? jackson.getOriginalMessage() : ex.getMessage();
    }
}
