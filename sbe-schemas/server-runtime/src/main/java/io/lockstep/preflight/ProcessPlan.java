package io.lockstep.preflight;

import io.aeron.CommonContext;
import io.aeron.security.CredentialsSupplier;
import io.lockstep.net.UdpSettings;
import io.lockstep.settings.Endpoint;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a configured process needs of its host and of the network.
 *
 * @param hostKey the configuration key that gives {@code host}.
 * @param host the name or address at which the nodes reach the process.
 * @param nodes the nodes that it talks to, without itself.
 * @param aeronDir the media driver's directory, which need not exist.
 * @param heapWarnings the role's own findings on its heap.
 */
public record ProcessPlan(
    Role role,
    String hostKey,
    String host,
    List<Node> nodes,
    UdpSettings udp,
    Path aeronDir,
    List<KeyFile> keys,
    List<String> heapWarnings)
{
    /** The plan of a gateway, bridge or feed. */
    public static ProcessPlan ofClient(
        final Role role, final String egressHost, final List<Node> nodes, final UdpSettings udp, final Path aeronDir,
        final List<KeyFile> keys)
    {
        return new ProcessPlan(role, "cluster.egress.host", egressHost, nodes, udp,
            null == aeronDir ? Path.of(CommonContext.getAeronDirectoryName()) : aeronDir, keys, List.of());
    }

    /** The kinds of server process, with the shared memory that docs/operating/sizing.md gives them. */
    public enum Role
    {
        NODE(1_024), GATEWAY(256), BRIDGE(256), FEED(256), STANDBY(256);

        private final int sharedMemoryMib;

        Role(final int sharedMemoryMib)
        {
            this.sharedMemoryMib = sharedMemoryMib;
        }

        int sharedMemoryMib()
        {
            return sharedMemoryMib;
        }
    }

    /**
     * The ports of a node that the process uses.
     *
     * @param ingress null if it sends no commands.
     * @param consensus null if it is neither a node nor a standby.
     */
    public record Node(Endpoint archive, Endpoint ingress, Endpoint consensus)
    {
        private static final int STATUS_AFTER_ARCHIVE = 5;

        /** The nodes of {@code cluster.ingress} and {@code cluster.archives}. */
        public static List<Node> ofClient(final String ingress, final List<Endpoint> archives)
        {
            final List<Endpoint> ingresses = Endpoint.ofMembers(ingress);
            return IntStream.range(0, archives.size()).mapToObj((id) ->
                new Node(archives.get(id), id < ingresses.size() ? ingresses.get(id) : null, null)).toList();
        }

        /** A node of {@code cluster.members}. */
        public static Node ofMember(final String host, final int basePort, final boolean usesIngress)
        {
            return new Node(new Endpoint(host, basePort + 1), usesIngress ? new Endpoint(host, basePort + 2) : null,
                new Endpoint(host, basePort + 3));
        }

        Endpoint status()
        {
            return new Endpoint(archive.host(), archive.port() + STATUS_AFTER_ARCHIVE);
        }
    }

    /** Reads a file of secrets, and throws if it is invalid. */
    public interface KeyReader
    {
        /** Returns the credentials for a logon to the nodes, or null if the file has none. */
        CredentialsSupplier read(Path file) throws IOException;
    }

    /**
     * A file of secrets.
     *
     * @param key the configuration key that names it.
     */
    public record KeyFile(String key, Path file, KeyReader reader)
    {
    }
}
