package io.lockstep.gateway.websocket;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonFactories;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Encodes WebSocket responses as JSON. Stateless. */
final class ResponseEncoder
{
    /** Writes a part of a response. */
    interface Part
    {
        void write(JsonGenerator json);
    }

    static final Part NULL = JsonGenerator::writeNull;

    private static final JsonFactory FACTORY = JsonFactories.builder().build();

    private ResponseEncoder()
    {
    }

    /** Encodes a JSON object with the given fields. */
    static byte[] of(final Part fields)
    {
        return write((json) ->
        {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        });
    }

    /**
     * Encodes an event about the connection inside the connection's envelope. The event's fields are also at the top
     * level, where programs written for earlier releases read them.
     *
     * @param envelope writes the envelope's fields, up to the name of the one that holds the event.
     */
    static byte[] notice(final Part event, final Part envelope)
    {
        return of((json) ->
        {
            envelope.write(json);
            json.writeStartObject();
            event.write(json);
            json.writeEndObject();
            event.write(json);
        });
    }

    static byte[] write(final Part value)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes))
        {
            value.write(json);
        }
        return bytes.toByteArray();
    }

    /** A value that is already JSON. It bypasses the generator, which fails on an unpaired surrogate. */
    static Part raw(final String value)
    {
        return (json) ->
        {
            json.writeRawValue("");
            json.flush();
            ((ByteArrayOutputStream)json.streamWriteOutputTarget()).writeBytes(value.getBytes(StandardCharsets.UTF_8));
        };
    }

    /** Writes an error in the same format as the HTTP API. */
    static void error(final JsonGenerator json, final ApiException error)
    {
        json.writeStartObject();
        errorFields(json, error);
        json.writeEndObject();
    }

    static void errorFields(final JsonGenerator json, final ApiException error)
    {
        json.writeNumberProperty("code", error.code());
        json.writeStringProperty("msg", error.getMessage());
        if (null != error.detail())
        {
            json.writeStringProperty("detail", error.detail());
        }
        if (null != error.reject())
        {
            json.writeStringProperty("reject", error.reject().name());
        }
    }

    /** Writes the request's id; JSON null if the request had none or could not be parsed. */
    static void id(final JsonGenerator json, final ClientMessage message)
    {
        json.writeName("id");
        if (null == message || null == message.id())
        {
            json.writeNull();
        }
        else
        {
            message.id().write(json);
        }
    }

    /** The parse error's message, without the location and source excerpt that Jackson appends. */
    static String firstLine(final IOException ex)
    {
        return ex.getCause() instanceof JacksonException jackson ? JsonErrors.describe(jackson) : ex.getMessage();
    }
}
