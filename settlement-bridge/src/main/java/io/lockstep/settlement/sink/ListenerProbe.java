package io.lockstep.settlement.sink;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Connects to a store's listener to learn its transport. A server that expects another transport closes the connection
 * without a reason, which its client reports as an outage. No password is sent. Stateless.
 */
public final class ListenerProbe
{
    private static final int TIMEOUT_MS = 2_000;

    private ListenerProbe()
    {
    }

    /** @param tls null for a plain connection. */
    public static Socket connect(final InetSocketAddress server, final SSLSocketFactory tls) throws IOException
    {
        final Socket socket = new Socket();
        try
        {
            socket.connect(server, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            return null == tls ? socket : tls.createSocket(socket, server.getHostString(), server.getPort(), true);
        }
        catch (final IOException ex)
        {
            socket.close();
            throw ex;
        }
    }

    /** @param key the switch that is off, such as {@code cql.tls}. */
    public static void requirePlain(final InetSocketAddress server, final String key)
    {
        if (speaksTls(server))
        {
            throw new StoreUnfitException(nameOf(server) + " expects TLS; set " + key + "=on");
        }
    }

    public static String nameOf(final InetSocketAddress server)
    {
        return server.getHostString() + ":" + server.getPort();
    }

    private static boolean speaksTls(final InetSocketAddress server)
    {
        try (Socket socket = connect(server, (SSLSocketFactory)SSLSocketFactory.getDefault()))
        {
            ((SSLSocket)socket).startHandshake();
            return true;
        }
        catch (final IOException ex)
        {
            // An untrusted certificate or an alert proves TLS as well as a handshake does.
            return ex instanceof SSLException && String.valueOf(ex.getMessage()).matches("(?s).*(PKIX|fatal alert).*");
        }
    }
}
