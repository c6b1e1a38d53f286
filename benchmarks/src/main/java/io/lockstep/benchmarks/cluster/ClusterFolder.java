package io.lockstep.benchmarks.cluster;

import io.lockstep.net.UdpSettings;
import io.lockstep.tools.roles.NodeEndpoints;
import io.lockstep.tools.roles.Placement;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.RoleDescription;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The temporary directories, keys and free ports of a benchmark's cluster. Closing it deletes the directories. */
final class ClusterFolder implements Placement, AutoCloseable
{
    private static final int PORTS_PER_NODE = 10;
    private static final int FIRST_PORT = 20_000;
    private static final int LAST_PORT = 32_000;
    private static final int SECRET_BYTES = 32;
    private static final String HOST = "127.0.0.1";
    /** A benchmark has any number of nodes, and a snapshot would distort its figures. */
    private static final Map<String, String> OVERRIDES =
        Map.of("start.requires.peers", "0", "snapshot.interval.minutes", "0");

    private final int nodeCount;
    private final Path dir;
    private final Path shared;
    private final Path principals;
    private final ServerSocket reservation;
    private final int basePort;

    ClusterFolder(final int nodeCount) throws IOException
    {
        this.nodeCount = nodeCount;
        dir = Files.createTempDirectory("lockstep-bench-");
        final Path memory = Path.of("/dev/shm");
        shared = Files.createTempDirectory(Files.isWritable(memory) ? memory : dir, "lockstep-bench-");
        reservation = reserveBlock(nodeCount * PORTS_PER_NODE);
        basePort = reservation.getLocalPort() + 1 - nodeCount * PORTS_PER_NODE;
        principals = writeKeys();
    }

    private Path writeKeys() throws IOException
    {
        final byte[] secret = new byte[SECRET_BYTES];
        ThreadLocalRandom.current().nextBytes(secret);
        final String text = Base64.getEncoder().encodeToString(secret);
        write(keyFile(), "bench:" + text + '\n');
        return write(dir.resolve("principals.properties"), """
            principal.node.roles=NODE
            principal.node.secret=%s
            principal.bench.roles=GATEWAY,CASHIER,ADMIN
            principal.bench.secret=%s
            """.formatted(text, text));
    }

    private static Path write(final Path file, final String text) throws IOException
    {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(file, text);
    }

    /** Writes an installed node's configuration with some settings changed, and returns the file. */
    Path configure(final int nodeId, final Map<String, String> changes) throws IOException
    {
        final Map<String, String> settings = RoleDescription.settings(this, ProcessRole.NODE, nodeId);
        settings.putAll(OVERRIDES);
        settings.putAll(changes);
        return write(dir.resolve("node" + nodeId + ".properties"),
            settings.entrySet().stream().map((setting) -> setting + "\n").collect(Collectors.joining()));
    }

    /** The line that names each setting in which a node with these changes differs from an installed one. */
    static String describe(final Map<String, String> changes)
    {
        final Map<String, String> installed = new TreeMap<>(Map.of(
            "idle", "backoff", UdpSettings.DATAGRAM_BYTES, Integer.toString(UdpSettings.DEFAULT.datagramBytes())));
        installed.putAll(RoleDescription.tuning(ProcessRole.NODE));
        final Map<String, String> overrides = new TreeMap<>(OVERRIDES);
        overrides.putAll(changes);
        overrides.entrySet().removeAll(installed.entrySet());
        return "override  node: " + overrides.entrySet().stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    @Override
    public NodeEndpoints nodes()
    {
        return NodeEndpoints.of(
            Collections.nCopies(nodeCount, HOST), IntStream.range(0, nodeCount).mapToObj(this::port).toList());
    }

    @Override
    public String httpHost(final ProcessRole role, final int nodeId)
    {
        return HOST;
    }

    @Override
    public int httpPort(final ProcessRole role, final int nodeId)
    {
        return port(nodeId) + NodeEndpoints.HTTP_OFFSET;
    }

    @Override
    public String aeronDir(final ProcessRole role, final int nodeId)
    {
        return nodeDriver(nodeId).toString();
    }

    @Override
    public String dataDir(final ProcessRole role, final int nodeId)
    {
        return dir.resolve("node" + nodeId).toString();
    }

    @Override
    public String principalsFile()
    {
        return principals.toString();
    }

    ClusterAddress address()
    {
        return new ClusterAddress(nodes().ingress(), keyFile());
    }

    URI statusPage(final int nodeId)
    {
        return URI.create("http://" + HOST + ':' + httpPort(ProcessRole.NODE, nodeId) + "/status");
    }

    Path resolve(final String file)
    {
        return dir.resolve(file);
    }

    Path nodeDriver(final int nodeId)
    {
        return shared.resolve("node" + nodeId);
    }

    private Path keyFile()
    {
        return dir.resolve("bench.key");
    }

    private int port(final int nodeId)
    {
        return basePort + PORTS_PER_NODE * nodeId;
    }

    /** Binds the last TCP port of a free block, which no node uses, so that no concurrent run picks the block. */
    private static ServerSocket reserveBlock(final int block) throws IOException
    {
        while (true)
        {
            final int first =
                FIRST_PORT + block * ThreadLocalRandom.current().nextInt((LAST_PORT - FIRST_PORT) / block);
            if (areFree(first, block))
            {
                try
                {
                    return new ServerSocket(first + block - 1, 1, InetAddress.getLoopbackAddress());
                }
                catch (final BindException ignored)
                {
                    // A concurrent run reserved this block first.
                }
            }
        }
    }

    private static boolean areFree(final int first, final int count)
    {
        for (int port = first; port < first + count; port++)
        {
            try (DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress());
                ServerSocket tcp = new ServerSocket())
            {
                tcp.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), udp.getLocalPort()));
            }
            catch (final IOException ex)
            {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(reservation);
        IoUtil.delete(shared.toFile(), true);
        IoUtil.delete(dir.toFile(), true);
    }
}
