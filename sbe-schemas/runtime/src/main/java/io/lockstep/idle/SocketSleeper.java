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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Blocks a media driver's thread until a socket is readable or a client signals.
 * <p>
 * Signals go through pipes. {@link Selector#wakeup()} holds a monitor that the woken thread needs at once, which costs
 * two more context switches whenever that thread preempts the caller. A channel has a lock too, so each caller claims a
 * pipe for itself and never waits for another caller.
 */
final class SocketSleeper extends Sleeper
{
    private static final long MS_IN_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** One pipe for each of a node's signalling threads. */
    private static final int PIPE_COUNT = 4;

    private final Consumer<SelectionKey> onSelected = (key) -> ((Runnable)key.attachment()).run();
    private final SignalPipe[] pipes = new SignalPipe[PIPE_COUNT];
    private final ByteBuffer signals = ByteBuffer.allocateDirect(64);
    private volatile Selector selector;
    private int selectedCount;
    private int drainedPipeCount;
    private int receivedBytes;

    private record SignalPipe(Pipe pipe, AtomicBoolean isClaimed, ByteBuffer signal)
    {
    }

    void open()
    {
        try
        {
            selector = Selector.open();
            for (int i = 0; i < PIPE_COUNT; i++)
            {
                final Pipe pipe = Pipe.open();
                pipes[i] = new SignalPipe(pipe, new AtomicBoolean(), ByteBuffer.allocateDirect(1));
                pipe.sink().configureBlocking(false);
                pipe.source().configureBlocking(false);
                register(pipe.source(), () -> drainSignals(pipe));
            }
        }
        catch (final IOException ex)
        {
            close();
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Registers a channel until it is closed. Returns null when the driver has another idle strategy, and so no
     * selector.
     */
    SelectionKey register(final SelectableChannel channel, final Runnable onReadable)
    {
        if (null == selector || null == channel)
        {
            return null;
        }
        try
        {
            return channel.register(selector, SelectionKey.OP_READ, onReadable);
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
            drainedPipeCount = 0;
            selectedCount = timeoutNs > 0 ?
                selector.select(onSelected, (timeoutNs + MS_IN_NS - 1) / MS_IN_NS) : selector.selectNow(onSelected);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Whether the last select has found a readable socket. */
    boolean hasFoundData()
    {
        return selectedCount > drainedPipeCount;
    }

    void onReceived(final int bytes)
    {
        receivedBytes += bytes;
    }

    /** Returns the bytes of the data datagrams since the last call. */
    int takeReceivedBytes()
    {
        final int bytes = receivedBytes;
        receivedBytes = 0;
        return bytes;
    }

    @Override
    void unblock()
    {
        for (final SignalPipe pipe : pipes)
        {
            if (pipe.isClaimed().compareAndSet(false, true))
            {
                try
                {
                    pipe.pipe().sink().write(pipe.signal().clear());
                    pipe.isClaimed().set(false);
                    return;
                }
                catch (final IOException ex)
                {
                    // Java closes the pipe if the calling thread is interrupted. The pipe stays claimed, so that no
                    // caller uses it again.
                    break;
                }
            }
        }
        selector.wakeup();
    }

    private void drainSignals(final Pipe pipe)
    {
        drainedPipeCount++;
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

    /** Closes the selector too, because a closed socket keeps its port while a selector holds its key. */
    void close()
    {
        CloseHelper.quietClose(selector);
        for (final SignalPipe pipe : pipes)
        {
            if (null != pipe)
            {
                CloseHelper.quietCloseAll(pipe.pipe().sink(), pipe.pipe().source());
            }
        }
    }
}
