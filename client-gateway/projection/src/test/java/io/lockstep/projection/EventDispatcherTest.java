package io.lockstep.projection;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.UnknownEventException;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class EventDispatcherTest
{
    private static final int OFFSET = 16;
    private static final int SKIPPABLE = 1;

    private final List<String> calls = new ArrayList<>();
    private final EventListener listener = (EventListener)Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[]{EventListener.class}, (proxy, method, arguments) ->
        {
            calls.add(method.getName() + ' ' + arguments[0].getClass().getSimpleName());
            return null;
        });

    private void dispatch(final int schemaId, final int templateId, final int flags)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
        new MessageHeaderEncoder().wrap(buffer, OFFSET).schemaId(schemaId).templateId(templateId).blockLength(512);
        new EventHeaderEncoder().wrap(buffer, OFFSET + MessageHeaderEncoder.ENCODED_LENGTH).reserved1((short)flags);
        EventDispatcher.dispatch(new EventView().wrap(buffer, OFFSET), listener);
    }

    @Test
    void shouldDispatchEveryEventOfTheSchemaToItsOwnMethod() throws IOException
    {
        final List<String> expected = new ArrayList<>();
        try (InputStream schema = TradeDecoder.class.getResourceAsStream("/event-protocol.xml"))
        {
            final Matcher message = Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"(\\d+)\"")
                .matcher(new String(schema.readAllBytes(), StandardCharsets.UTF_8));
            while (message.find())
            {
                expected.add("on" + message.group(1) + ' ' + message.group(1) + "Decoder");
                dispatch(TradeDecoder.SCHEMA_ID, Integer.parseInt(message.group(2)), SKIPPABLE);
            }
        }
        assertEquals(expected, calls);
        assertEquals(EventListener.class.getMethods().length, calls.size());
    }

    @Test
    void shouldHaveNoDefaultMethods()
    {
        assertEquals(List.of(), Stream.of(EventListener.class.getMethods()).filter(Method::isDefault).toList());
    }

    @Test
    void shouldThrowAtAnUnknownEventUnlessItIsSkippable()
    {
        dispatch(TradeDecoder.SCHEMA_ID, 99, SKIPPABLE);
        assertThrows(UnknownEventException.class, () -> dispatch(TradeDecoder.SCHEMA_ID, 99, 0xFE));
        assertThrows(UnknownEventException.class, () -> dispatch(TradeDecoder.SCHEMA_ID, 99, 0));
        assertThrows(UnknownEventException.class, () -> dispatch(99, TradeDecoder.TEMPLATE_ID, SKIPPABLE));
        assertEquals(List.of(), calls);
    }
}
