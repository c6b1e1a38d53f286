package io.lockstep.gateway.conformance;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.StringNode;

/**
 * A response or a stream message.
 *
 * @param envelope the HTTP headers with names in lower case, or the whole WebSocket message around the body.
 */
record Response(int status, JsonNode body, JsonNode envelope)
{
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** Text that is not JSON becomes a string. */
    static JsonNode parse(final String text)
    {
        try
        {
            return MAPPER.readTree(text);
        }
        catch (final JacksonException ex)
        {
            return StringNode.valueOf(text);
        }
    }

    @Override
    public String toString()
    {
        final String text = status + " " + body;
        return text.length() > 1_500 ? text.substring(0, 1_500) + "..." : text;
    }
}
