package io.lockstep.gateway.conformance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;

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
        catch (final JsonProcessingException ex)
        {
            return TextNode.valueOf(text);
        }
    }

    @Override
    public String toString()
    {
        final String text = status + " " + body;
        return text.length() > 1_500 ? text.substring(0, 1_500) + "..." : text;
    }
}
