package io.lockstep.status;

import io.lockstep.json.Json;

import java.util.Map;

/** Parses the body of a {@code /status} response. Stateless. */
public final class StatusPageParser
{
    private StatusPageParser()
    {
    }

    /** Returns no fields unless the body is a whole JSON object, so that a truncated page counts as no answer. */
    public static Map<String, Object> fields(final String body)
    {
        try
        {
            return body.isEmpty() ? Map.of() : Json.asObject(Json.parse(body));
        }
        catch (final IllegalArgumentException ex)
        {
            return Map.of();
        }
    }
}
