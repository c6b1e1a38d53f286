package io.lockstep.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.timeout.IdleStateEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Closing connections, under a clock that the test controls. */
class LingeringCloseHandlerTest
{
    private final HalfClosing channel = new HalfClosing();

    /** A channel whose two directions end one by one. */
    private static final class HalfClosing extends EmbeddedChannel implements DuplexChannel
    {
        private boolean isInputShut;
        private boolean isOutputShut;

        @Override
        public boolean isInputShutdown()
        {
            return isInputShut;
        }

        @Override
        public boolean isOutputShutdown()
        {
            return isOutputShut;
        }

        @Override
        public boolean isShutdown()
        {
            return isInputShut && isOutputShut;
        }

        @Override
        public ChannelFuture shutdownInput()
        {
            return shutdownInput(newPromise());
        }

        @Override
        public ChannelFuture shutdownInput(final ChannelPromise promise)
        {
            isInputShut = true;
            return promise.setSuccess();
        }

        @Override
        public ChannelFuture shutdownOutput()
        {
            return shutdownOutput(newPromise());
        }

        @Override
        public ChannelFuture shutdownOutput(final ChannelPromise promise)
        {
            isOutputShut = true;
            return promise.setSuccess();
        }

        @Override
        public ChannelFuture shutdown()
        {
            return shutdown(newPromise());
        }

        @Override
        public ChannelFuture shutdown(final ChannelPromise promise)
        {
            isInputShut = true;
            return shutdownOutput(promise);
        }
    }

    @BeforeEach
    void stopTheClock()
    {
        channel.freezeTime();
    }

    @AfterEach
    void disconnect()
    {
        channel.finishAndReleaseAll();
    }

    @Test
    void shouldEndItsOwnSideWhenTheLastWordsAreOutAndHearNothingMore()
    {
        final ChannelPromise lastWords = channel.newPromise();
        channel.config().setAutoRead(false);
        LingeringCloseHandler.after(lastWords);
        assertTrue(channel.config().isAutoRead());
        assertFalse(channel.isOutputShutdown());
        lastWords.setSuccess();
        assertTrue(channel.isOutputShutdown());

        final ByteBuf late = Unpooled.buffer().writeInt(1);
        channel.writeInbound(late);
        assertNull(channel.readInbound());
        assertEquals(0, late.refCnt());
        assertTrue(channel.isOpen());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCloseWhenTheClientEndsOrTheRoomIsNeeded(final boolean isRoomNeeded)
    {
        LingeringCloseHandler.after(channel.newSucceededFuture());
        assertTrue(channel.isOpen());
        channel.pipeline().fireUserEventTriggered(
            isRoomNeeded ? IdleStateEvent.ALL_IDLE_STATE_EVENT : ChannelInputShutdownEvent.INSTANCE);
        assertFalse(channel.isOpen());
    }

    @Test
    void shouldCloseOnAClientThatNeverEnds()
    {
        LingeringCloseHandler.after(channel.newSucceededFuture());
        channel.advanceTimeBy(LingeringCloseHandler.LINGER_SECONDS - 1, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        assertTrue(channel.isOpen());
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        assertFalse(channel.isOpen());
    }

    @Test
    void shouldCloseAtOnceWhenTheClientHasEnded()
    {
        channel.shutdownInput();
        LingeringCloseHandler.after(channel.newSucceededFuture());
        assertFalse(channel.isOpen());
    }
}
