package io.lockstep.deploy.sandbox;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The process outside the namespaces. It connects a Unix socket in its working directory to the gateway's port, and to
 * nothing else. When the bot has exited, it kills every process that is left in the network namespace.
 */
final class OuterRelay
{
    private static final int BACKLOG = 1024;

    private OuterRelay()
    {
    }

    /** @param arguments the bot's pid, the name of the Unix socket, the gateway's port, and the inner relay's pid. */
    public static void main(final String[] arguments) throws IOException
    {
        final Path socket = Path.of(arguments[1]);
        final int gatewayPort = Integer.parseInt(arguments[2]);
        final Path link = networkLink(Long.parseLong(arguments[3]));
        final Path namespace = Files.readSymbolicLink(link);
        if (namespace.equals(Files.readSymbolicLink(networkLink(ProcessHandle.current().pid()))))
        {
            throw new IllegalStateException("process " + arguments[3] + " has no network namespace of its own");
        }
        // Keep the namespace open, so that the kernel cannot reuse its number for another sandbox.
        final FileChannel pin = FileChannel.open(link);
        try (pin; ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX))
        {
            server.bind(UnixDomainSocketAddress.of(socket), BACKLOG);
            Relays.serve(server::accept, (client) -> relay(client, gatewayPort));
            Relays.readyUntilExitOf(Long.parseLong(arguments[0]));
            killAllIn(namespace);
        }
        finally
        {
            Files.deleteIfExists(socket);
        }
    }

    private static void relay(final SocketChannel client, final int gatewayPort)
    {
        try (client; Socket gateway = new Socket(Proxy.NO_PROXY))
        {
            gateway.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), gatewayPort));
            Relays.splice(gateway, client);
        }
        catch (final IOException ignored)
        {
            // The gateway is down. The bot sees a closed connection, and may try again.
        }
    }

    /** Repeats until none is found, because a process may fork between the search and the signal. */
    private static void killAllIn(final Path namespace)
    {
        boolean hasKilled = true;
        while (hasKilled)
        {
            hasKilled = false;
            final List<ProcessHandle> processes = ProcessHandle.allProcesses().toList();
            for (final ProcessHandle process : processes)
            {
                hasKilled |= isIn(namespace, process) && process.destroyForcibly();
            }
        }
    }

    private static boolean isIn(final Path namespace, final ProcessHandle process)
    {
        try
        {
            return namespace.equals(Files.readSymbolicLink(networkLink(process.pid())));
        }
        catch (final IOException ex)
        {
            // It has exited, or belongs to another user.
            return false;
        }
    }

    private static Path networkLink(final long pid)
    {
        return Path.of("/proc", Long.toString(pid), "ns", "net");
    }
}
