package io.lockstep.tools;

import jdk.net.ExtendedSocketOptions;
import org.agrona.CloseHelper;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * One keep-alive HTTP connection with at most one request in flight. Unlike the JDK's clients, it never sends a request
 * again, and another thread can {@link #cut} it. Otherwise it is single-threaded.
 */
public final class HttpConnection implements AutoCloseable
{
    private final InetSocketAddress address;
    private final boolean acknowledgesAtOnce;
    private final Selector selector;
    private final HttpResponseReader response = new HttpResponseReader();
    private final ByteBuffer in = ByteBuffer.allocateDirect(16 * 1024);
    private volatile SocketChannel channel;
    private ByteBuffer out;
    private boolean isWaiting;
    private boolean isReadable;
    private long answeredNs;

    /**
     * @param acknowledgesAtOnce true to set TCP_QUICKACK, for a server that writes headers and body separately and
     *     would stall 40 ms on a delayed ACK. It costs a system call per poll, and works only on Linux.
     * @param selector to register with, so that one system call polls many connections; null for none.
     */
    public HttpConnection(final InetSocketAddress address, final boolean acknowledgesAtOnce, final Selector selector)
    {
        this.address = address;
        this.acknowledgesAtOnce = acknowledgesAtOnce;
        this.selector = selector;
    }

    /**
     * Queues a complete request, and connects first if necessary.
     *
     * @throws IOException if the server cannot be reached; nothing was sent in that case.
     */
    public void send(final byte[] request) throws IOException
    {
        if (isWaiting)
        {
            throw new IllegalStateException("a request is already in flight");
        }
        if (null != channel && (isOld() || isClosedByServer()))
        {
            close();
        }
        if (null == channel)
        {
            open();
        }
        response.reset();
        out = ByteBuffer.wrap(request);
        isWaiting = true;
        // poll() or await() does the writing, so only their errors leave the outcome unknown.
    }

    /**
     * Returns true if the connection has been idle for the server's keep-alive timeout. The server might then close it
     * just as a new request is sent.
     */
    private boolean isOld()
    {
        return System.nanoTime() - answeredNs >= TimeUnit.SECONDS.toNanos(response.keepAliveSeconds());
    }

    /** Detects that the server has closed an idle connection, before a request is lost on it. */
    private boolean isClosedByServer()
    {
        try
        {
            channel.configureBlocking(false);
            return channel.read(in.clear()) != 0;
        }
        catch (final IOException ex)
        {
            return true;
        }
    }

    private void open() throws IOException
    {
        final SocketChannel opened = SocketChannel.open();
        try
        {
            opened.connect(address);
            opened.configureBlocking(false);
            opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
            if (null != selector)
            {
                opened.register(selector, SelectionKey.OP_READ, this);
            }
        }
        catch (final IOException ex)
        {
            CloseHelper.quietClose(opened);
            throw ex;
        }
        channel = opened;
    }

    /** Call when the selector reports the channel as readable. */
    public void onReadable()
    {
        isReadable = true;
    }

    /** Returns true if {@link #poll} has work to do. */
    public boolean isReady()
    {
        return isWaiting && (isReadable || null == selector || out.hasRemaining());
    }

    /**
     * Writes the rest of the request, and reads the available bytes of the response. It never blocks.
     *
     * @return true if {@link #response()} is complete.
     * @throws IOException if the connection broke. It is then closed, and the request may have arrived.
     */
    public boolean poll() throws IOException
    {
        if (!isWaiting)
        {
            return false;
        }
        try
        {
            if (out.hasRemaining())
            {
                channel.write(out);
            }
            return read();
        }
        catch (final IOException ex)
        {
            close();
            throw ex;
        }
    }

    private boolean read() throws IOException
    {
        if (acknowledgesAtOnce && channel.supportedOptions().contains(ExtendedSocketOptions.TCP_QUICKACK))
        {
            channel.setOption(ExtendedSocketOptions.TCP_QUICKACK, true);
        }
        isReadable = false;
        return accept(channel.read(in.clear()), in);
    }

    /**
     * Writes the request, and blocks until the response is complete. The connection must have no selector.
     *
     * @param timeoutMs limits the server's silence.
     * @throws IOException as {@link #poll}, and on the timeout.
     */
    public HttpResponseReader await(final int timeoutMs) throws IOException
    {
        try
        {
            channel.configureBlocking(true);
            channel.socket().setSoTimeout(timeoutMs);
            channel.write(out);
            final ByteBuffer bytes = ByteBuffer.allocate(in.capacity());
            while (isWaiting)
            {
                accept(channel.socket().getInputStream().read(bytes.array()), bytes);
            }
            return response;
        }
        catch (final IOException ex)
        {
            close();
            throw ex;
        }
    }

    private boolean accept(final int count, final ByteBuffer bytes) throws IOException
    {
        if (count < 0)
        {
            throw new EOFException("connection closed by the server");
        }
        if (0 == count || !response.accept(bytes.position(0).limit(count)))
        {
            // Bytes that did not fit stay in the socket, and the selector reports them again.
            return false;
        }
        isWaiting = false;
        answeredNs = System.nanoTime();
        if (response.isClosing())
        {
            close();
        }
        return true;
    }

    /** The last complete response; valid until the next request. */
    public HttpResponseReader response()
    {
        return response;
    }

    /** Closes the socket from any thread. A request in flight fails, and the next one connects again. */
    public void cut()
    {
        CloseHelper.quietClose(channel);
    }

    @Override
    public void close()
    {
        cut();
        channel = null;
        isWaiting = false;
    }
}
