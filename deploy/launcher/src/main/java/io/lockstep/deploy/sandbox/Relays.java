package io.lockstep.deploy.sandbox;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.ProcessIdentity;
import io.lockstep.util.Threads;
import io.lockstep.util.UncheckedIo;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The parts that both relay processes share. Each connection has one blocking thread for each direction. */
final class Relays
{
    /** The line that a relay prints when it listens. */
    static final String READY = "ready";

    private static final int BUFFER_BYTES = 16 * 1024;

    private Relays()
    {
    }

    /** Accepts connections in the background, and handles each on its own thread. */
    static <T> void serve(final Callable<T> acceptor, final Consumer<T> handler)
    {
        startThread(() ->
        {
            while (true)
            {
                try
                {
                    final T connection = acceptor.call();
                    startThread(() -> handler.accept(connection));
                }
                catch (final Exception ex)
                {
                    // Usually the limit of open files was reached. That resolves itself when connections close.
                    Await.pause();
                }
            }
        });
    }

    /** Copies in both directions until both have ended. */
    static void splice(final Socket tcp, final SocketChannel unix)
    {
        final CompletableFuture<Void> sent = CompletableFuture.runAsync(
            () -> copy(() -> send(tcp, unix), unix::shutdownOutput), Relays::startThread);
        copy(() -> receive(unix, tcp), tcp::shutdownOutput);
        sent.join();
    }

    /** Reports that the relay listens, and blocks until the process has exited. */
    static void readyUntilExitOf(final long pid)
    {
        final Optional<String> identity = ProcessIdentity.of(pid);
        System.out.println(READY);
        while (identity.isPresent() && identity.equals(ProcessIdentity.of(pid)))
        {
            Await.pause();
        }
    }

    private static void copy(final UncheckedIo.Action transfer, final Closeable output)
    {
        try (output)
        {
            transfer.run();
        }
        catch (final IOException ignored)
        {
            // A reset ends this direction like an end of stream. The other may still have a response to deliver.
        }
    }

    private static void send(final Socket from, final SocketChannel to) throws IOException
    {
        final byte[] bytes = new byte[BUFFER_BYTES];
        for (int length = from.getInputStream().read(bytes); length >= 0; length = from.getInputStream().read(bytes))
        {
            final ByteBuffer buffer = ByteBuffer.wrap(bytes, 0, length);
            while (buffer.hasRemaining())
            {
                to.write(buffer);
            }
        }
    }

    private static void receive(final SocketChannel from, final Socket to) throws IOException
    {
        final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        to.setTcpNoDelay(true);
        while (from.read(buffer.clear()) >= 0)
        {
            to.getOutputStream().write(buffer.array(), 0, buffer.position());
        }
    }

    private static void startThread(final Runnable task)
    {
        Threads.daemon("relay", task).start();
    }
}
