package io.lockstep.gateway.http;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.Router;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

import static io.lockstep.gateway.api.Router.sync;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Slow and idle clients, under a clock that the test controls. */
class ConnectionTest
{
    private static final String REQUEST = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";

    private final EmbeddedChannel channel = EmbeddedChannel.builder().build();
    private int served;

    @BeforeEach
    void connect()
    {
        final Router router = new Router();
        router.open("GET", "/", sync((call) ->
        {
            served++;
            call.replyText(200, "here");
        }));
        channel.freezeTime();
        channel.pipeline()
            .addLast(new ConnectionInitializer(new ConnectionLimits(1, 0, 1_024),
                new ApiRequestFilter(router, null, () -> 0), null, ConnectionUpgrade.NONE));
    }

    @AfterEach
    void disconnect()
    {
        channel.finishAndReleaseAll();
    }

    @Test
    void shouldServeNoMoreThanIsRead()
    {
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        send(REQUEST.repeat(100));
        assertEquals(0, served);
        assertFalse(channel.config().isAutoRead());

        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
        channel.runPendingTasks();
        assertEquals(100, served);
        assertTrue(channel.config().isAutoRead());
    }

    @Test
    void shouldLeaveAClientThatReadsNothing()
    {
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        send(REQUEST);
        pass(61);
        assertFalse(channel.isOpen());
    }

    @Test
    void shouldLeaveAClientWhoseRequestDoesNotArriveInTime()
    {
        send("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 1000\r\n\r\n");
        for (int i = 0; i < 5; i++)
        {
            pass(10);
            send("a");
        }
        assertTrue(channel.isOpen());
        pass(11);
        assertFalse(channel.isOpen());
    }

    @Test
    void shouldKeepAClientThatAsksNowAndThen()
    {
        for (int i = 0; i < 5; i++)
        {
            pass(50);
            send(REQUEST);
        }
        assertTrue(channel.isOpen());
        assertEquals(5, served);
    }

    private void send(final String text)
    {
        channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
    }

    private void pass(final int seconds)
    {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }
}
