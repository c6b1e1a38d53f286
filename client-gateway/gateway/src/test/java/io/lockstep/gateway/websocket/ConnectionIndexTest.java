package io.lockstep.gateway.websocket;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ConnectionIndexTest
{
    private final ConnectionIndex<String> index = new ConnectionIndex<>();
    private final List<String> told = new ArrayList<>();

    private EmbeddedChannel add(final String key, final String name)
    {
        final EmbeddedChannel channel = new EmbeddedChannel();
        index.add(key, channel, () -> told.add(name));
        return channel;
    }

    @Test
    void shouldTellOnlyTheOpenConnectionsThatStillReadWithTheKey()
    {
        index.add("key", add("key", "reader"), () -> told.add("reader again"));
        add("other key", "bystander");
        add("key", "closed").close();
        index.remove("key", add("key", "unsubscribed"));

        index.end("key");
        index.end("unused key");

        assertEquals(List.of("reader"), told);
    }
}
