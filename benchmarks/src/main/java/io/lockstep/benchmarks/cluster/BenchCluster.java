package io.lockstep.benchmarks.cluster;

import io.lockstep.node.ExchangeNode;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Three node processes on this machine, with a temporary directory and free ports. Closing it, or JVM shutdown, kills
 * the nodes and deletes the directory.
 */
final class BenchCluster implements AutoCloseable
{
    /** The clustered service that the nodes run. */
    enum Kind
    {
        /** {@link EchoService}. */
        ECHO,
        EXCHANGE,
        /** The exchange of another checkout. */
        BASELINE,
        /** The exchange inside a {@link TracedService}. */
        TRACED
    }

    static final List<Integer> NODE_IDS = List.of(0, 1, 2);

    private static final int HTTP_OFFSET = 6;
    private static final int PORTS_PER_NODE = 10;
    private static final int FIRST_PORT = 20_000;
    private static final int LAST_PORT = 32_000;
    private static final int SECRET_BYTES = 32;
    private static final String HOST = "127.0.0.1";

    private final List<Process> processes = new ArrayList<>();
    private final Path dir;
    private final Path shared;
    private final int basePort;
    private final Thread endAtExit = new Thread(this::end, "end-nodes");
    private boolean hasEnded;

    /** Starts the nodes. */
    BenchCluster(final Kind kind, final ClusterSettings settings) throws IOException
    {
        dir = Files.createTempDirectory("lockstep-bench-");
        final Path memory = Path.of("/dev/shm");
        shared = Files.createTempDirectory(Files.isWritable(memory) ? memory : dir, "lockstep-bench-");
        Runtime.getRuntime().addShutdownHook(endAtExit);
        basePort = findPorts();
        try
        {
            final Path principals = writeKeys();
            for (final int nodeId : NODE_IDS)
            {
                start(kind, nodeId, settings, principals);
            }
        }
        catch (final IOException | RuntimeException ex)
        {
            close();
            throw ex;
        }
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

    private synchronized void start(
        final Kind kind, final int nodeId, final ClusterSettings settings, final Path principals) throws IOException
    {
        if (hasEnded)
        {
            throw new IOException("interrupted");
        }
        final Path config = write(dir.resolve("node" + nodeId + ".properties"), """
            node.id=%d
            cluster.members=%s
            data.dir=%s
            aeron.dir=%s
            principals.file=%s
            snapshot.interval.minutes=0
            %s""".formatted(
            nodeId, members(), dir.resolve("node" + nodeId), shared.resolve("node" + nodeId), principals,
            settings.nodeLines(kind)));
        final List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-Xms512m", "-Xmx1g", "-cp"));
        command.addAll(Kind.BASELINE == kind ?
            List.of(settings.baseline().classpath(), ExchangeNode.class.getName(), config.toString()) :
            List.of(System.getProperty("java.class.path"), BenchNode.class.getName(), config.toString(), kind.name(),
            traceFile(nodeId).toString()));
        processes.add(new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(logFile(nodeId).toFile())
            .start());
    }

    private String members()
    {
        return NODE_IDS.stream().map((id) -> HOST + ':' + port(id)).collect(Collectors.joining(","));
    }

    String ingressEndpoints()
    {
        return NODE_IDS.stream().map((id) -> id + "=" + HOST + ':' + (port(id) + 2)).collect(Collectors.joining(","));
    }

    private Path logFile(final int nodeId)
    {
        return dir.resolve("node" + nodeId + ".log");
    }

    private Path traceFile(final int nodeId)
    {
        return dir.resolve("node" + nodeId + ".jfr");
    }

    /** The first node's output, which explains a failed start. */
    String logs() throws IOException
    {
        return Files.readString(logFile(0));
    }

    long pid(final int nodeId)
    {
        return processes.get(nodeId).pid();
    }

    int leaderId() throws IOException
    {
        for (final int nodeId : NODE_IDS)
        {
            final URI status = URI.create("http://" + HOST + ':' + (port(nodeId) + HTTP_OFFSET) + "/status");
            try (InputStream page = status.toURL().openConnection(Proxy.NO_PROXY).getInputStream())
            {
                if (new String(page.readAllBytes(), StandardCharsets.UTF_8).contains("\"role\":\"LEADER\""))
                {
                    return nodeId;
                }
            }
        }
        throw new IOException("no node is the leader");
    }

    void kill(final int nodeId)
    {
        processes.get(nodeId).destroyForcibly().onExit().join();
    }

    /** Ends the traced nodes, and returns their recordings by node id. */
    List<Path> finishTraces() throws IOException
    {
        for (final Process node : processes)
        {
            node.getOutputStream().close();
        }
        processes.forEach((node) -> node.onExit().join());
        return NODE_IDS.stream().map(this::traceFile).toList();
    }

    private int port(final int nodeId)
    {
        return basePort + PORTS_PER_NODE * nodeId;
    }

    /** The key file of a principal with all client roles. */
    Path keyFile()
    {
        return dir.resolve("bench.key");
    }

    /** Samples the CPU time of every thread of all nodes. */
    ThreadCpuSample threadTimes()
    {
        return new ThreadCpuSample(
            processes.stream().map((node) -> Path.of("/proc", Long.toString(node.pid()))).toList());
    }

    /** The directory for a client's media driver. */
    Path clientDriver()
    {
        return shared.resolve("client");
    }

    private static int findPorts()
    {
        final int block = NODE_IDS.size() * PORTS_PER_NODE;
        int port;
        do
        {
            port = FIRST_PORT + block * ThreadLocalRandom.current().nextInt((LAST_PORT - FIRST_PORT) / block);
        }
        while (!areFree(port, block));
        return port;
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
        end();
        try
        {
            Runtime.getRuntime().removeShutdownHook(endAtExit);
        }
        catch (final IllegalStateException ex)
        {
            // The JVM is already shutting down, and the hook has nothing left to do.
            return;
        }
    }

    private synchronized void end()
    {
        hasEnded = true;
        for (final Process process : processes)
        {
            process.destroyForcibly();
        }
        for (final Process process : processes)
        {
            try
            {
                process.waitFor(10, TimeUnit.SECONDS);
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
            }
        }
        IoUtil.delete(shared.toFile(), true);
        IoUtil.delete(dir.toFile(), true);
    }
}
