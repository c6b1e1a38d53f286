package io.lockstep.idle;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Blocks a media driver's thread until a socket is readable or a client signals.
 * <p>
 * Signals go through a pipe. {@link Selector#wakeup()} holds a monitor that the woken thread needs at once, which costs
 * two more context switches whenever that thread preempts the caller.
 */
final class SocketSleeper extends Sleeper
{
    private static final long MS_IN_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Consumer<SelectionKey> onSelected = (key) -> ((Runnable)key.attachment()).run();
    /** One for each caller: a caller may still be in its write when the driver sleeps again. */
    private final ThreadLocal<ByteBuffer> signal = ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(1));
    private final ByteBuffer signals = ByteBuffer.allocateDirect(64);
    private volatile Selector selector;
    private Pipe pipe;

    void open()
    {
        try
        {
            pipe = Pipe.open();
            pipe.sink().configureBlocking(false);
            pipe.source().configureBlocking(false);
            selector = Selector.open();
            register(pipe.source(), this::drainSignals);
        }
        catch (final IOException ex)
        {
            close();
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * A channel stays registered until it is closed.
     *
     * @return false when the driver has another idle strategy, so that nothing selects.
     */
    boolean register(final SelectableChannel channel, final Runnable onReadable)
    {
        if (null == selector || null == channel)
        {
            return false;
        }
        try
        {
            channel.register(selector, SelectionKey.OP_READ, onReadable);
            return true;
        }
        catch (final ClosedChannelException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    void block(final long timeoutNs)
    {
        try
        {
            if (timeoutNs > 0)
            {
                selector.select(onSelected, (timeoutNs + MS_IN_NS - 1) / MS_IN_NS);
            }
            else
            {
                selector.selectNow(onSelected);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    void unblock()
    {
        try
        {
            pipe.sink().write(signal.get().clear());
        }
        catch (final IOException ex)
        {
            // An interrupted caller has closed the pipe.
            selector.wakeup();
        }
    }

    private void drainSignals()
    {
        try
        {
            if (pipe.source().read(signals.clear()) < 0)
            {
                pipe.source().close();
            }
        }
        catch (final IOException ex)
        {
            CloseHelper.quietCloseAll(pipe.sink(), pipe.source());
        }
    }

    /** A closed socket keeps its port for as long as a selector holds its key. */
    void close()
    {
        CloseHelper.quietClose(selector);
        if (null != pipe)
        {
            CloseHelper.quietCloseAll(pipe.sink(), pipe.source());
        }
    }
}
