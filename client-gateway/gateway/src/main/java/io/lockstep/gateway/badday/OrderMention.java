package io.lockstep.gateway.badday;

import io.lockstep.json.JsonFactories;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * An order that a response or a user data event shows.
 *
 * @param isClosed whether it is shown with a final status.
 * @param isReplaced whether it is the old order of a cancel-replace.
 */
record OrderMention(long orderId, boolean isClosed, boolean isReplaced)
{
    private static final JsonFactory FACTORY = JsonFactories.builder().build();
    private static final Set<String> FINAL_STATUSES =
        Set.of("FILLED", "CANCELED", "EXPIRED", "EXPIRED_IN_MATCH", "REJECTED");

    /** Finds the orders at any depth of JSON that the gateway has written. */
    static List<OrderMention> in(final String json)
    {
        final List<OrderMention> mentions = new ArrayList<>();
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json))
        {
            for (JsonToken token = parser.nextToken(); null != token; token = parser.nextToken())
            {
                if (JsonToken.START_OBJECT == token)
                {
                    readObject(parser, false, mentions);
                }
            }
        }
        return mentions;
    }

    private static void readObject(final JsonParser parser, final boolean isReplaced, final List<OrderMention> mentions)
    {
        long orderId = -1;
        boolean isClosed = false;
        for (JsonToken token = parser.nextToken(); JsonToken.END_OBJECT != token; token = parser.nextToken())
        {
            final String name = parser.currentName();
            if (JsonToken.START_OBJECT == token)
            {
                readObject(parser, isReplaced || "cancelResponse".equals(name), mentions);
            }
            else if (JsonToken.VALUE_NUMBER_INT == token && ("orderId".equals(name) || "i".equals(name)))
            {
                orderId = parser.getLongValue();
            }
            else if (JsonToken.VALUE_STRING == token && ("status".equals(name) || "X".equals(name)))
            {
                isClosed = FINAL_STATUSES.contains(parser.getString());
            }
        }
        if (orderId >= 0)
        {
            mentions.add(new OrderMention(orderId, isClosed, isReplaced));
        }
    }
}
