package io.lockstep.deploy.hosts;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the UDP ports of other services that the {@link Firewall} closes. Stateless. */
final class OtherListeners
{
    private static final int LOCAL_COLUMN = 1;
    private static final int REMOTE_COLUMN = 2;
    private static final int UID_COLUMN = 7;
    private static final int HEX = 16;

    private OtherListeners()
    {
    }

    /** The ports of unconnected sockets of other users. The kernel does not tell a server's from a client's. */
    static List<Integer> closedBy(final ClusterDescription cluster, final HostSystem system)
    {
        final String ownUid = system.run("id", "-u", system.owner(Bundle.Access.SERVICE)).output();
        return Stream.of("/proc/net/udp", "/proc/net/udp6").map((path) -> HostFiles.at(system.root(), path))
            .filter(Files::exists).flatMap(OtherListeners::sockets)
            .filter((socket) -> 0 == port(socket[REMOTE_COLUMN]) && !ownUid.equals(socket[UID_COLUMN]))
            .map((socket) -> port(socket[LOCAL_COLUMN])).filter((port) -> Firewall.closesEphemeral(cluster, port))
            .distinct().sorted().toList();
    }

    private static Stream<String[]> sockets(final Path table)
    {
        return HostFiles.read(table).lines().skip(1).map((line) -> line.strip().split("\\s+"));
    }

    private static int port(final String endpoint)
    {
        return Integer.parseInt(endpoint.substring(endpoint.indexOf(':') + 1), HEX);
    }
}
