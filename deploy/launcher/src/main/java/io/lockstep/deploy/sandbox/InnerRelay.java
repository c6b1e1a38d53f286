package io.lockstep.deploy.sandbox;

import io.lockstep.deploy.instance.ServerIdentity;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** The process inside the namespaces. It terminates TLS, and passes each connection to the {@link OuterRelay}. */
final class InnerRelay
{
    /**
     * {@code namespaces.sh} opens the sandbox's directory as this descriptor. The directory's own path may be longer
     * than the 107 bytes that a Unix socket's address can have.
     */
    private static final Path DIR = Path.of("/proc/self/fd/9");
    private static final int BACKLOG = 1024;
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private InnerRelay()
    {
    }

    /** @param arguments the bot's pid, the name of the Unix socket, and the gateway's port. */
    public static void main(final String[] arguments) throws IOException, GeneralSecurityException
    {
        final UnixDomainSocketAddress outside = UnixDomainSocketAddress.of(DIR.resolve(arguments[1]));
        final SSLContext tls = ServerIdentity.read(new SandboxFiles(DIR).identity()).tlsContext();
        for (final int port : BinanceHosts.TLS_PORTS)
        {
            listen(tls.getServerSocketFactory(), port, outside);
        }
        final int gatewayPort = Integer.parseInt(arguments[2]);
        if (!BinanceHosts.TLS_PORTS.contains(gatewayPort))
        {
            listen(ServerSocketFactory.getDefault(), gatewayPort, outside);
        }
        Relays.readyUntilExitOf(Long.parseLong(arguments[0]));
    }

    private static void listen(final ServerSocketFactory factory, final int port, final UnixDomainSocketAddress outside)
        throws IOException
    {
        final ServerSocket server = factory.createServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress());
        Relays.serve(server::accept, (client) -> relay(client, outside));
    }

    private static void relay(final Socket client, final UnixDomainSocketAddress outside)
    {
        try (client)
        {
            client.setTcpNoDelay(true);
            if (client instanceof SSLSocket tls)
            {
                shakeHands(tls);
            }
            try (SocketChannel unix = SocketChannel.open(outside))
            {
                Relays.splice(client, unix);
            }
        }
        catch (final IOException ignored)
        {
            // The bot sees a closed connection.
        }
    }

    /**
     * Warns of the first failure, because many bots retry without a word. A client that rejects the certificate may
     * send an alert, close or reset, so the kinds of failure cannot be told apart.
     */
    private static void shakeHands(final SSLSocket client) throws IOException
    {
        try
        {
            client.startHandshake();
        }
        catch (final IOException ex)
        {
            if (!HAS_WARNED.getAndSet(true))
            {
                System.err.println("lockstep: a TLS handshake with the command failed (" + ex.getMessage() +
                    "). If it has its own list of CAs, add the file that $SSL_CERT_FILE names.");
            }
            throw ex;
        }
    }
}
