package io.lockstep.benchmarks.cluster;

import io.lockstep.node.ExchangeNode;
import io.lockstep.settings.NodeJitOptions;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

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

    private final List<Process> processes = new ArrayList<>();
    private final ClusterFolder folder = new ClusterFolder(NODE_IDS.size());
    private final Thread endAtExit = new Thread(this::end, "end-nodes");
    private boolean hasEnded;

    /** Starts the nodes. */
    BenchCluster(final Kind kind, final ClusterSettings settings) throws IOException
    {
        Runtime.getRuntime().addShutdownHook(endAtExit);
        try
        {
            for (final int nodeId : NODE_IDS)
            {
                start(kind, nodeId, settings);
            }
        }
        catch (final IOException | RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    private synchronized void start(final Kind kind, final int nodeId, final ClusterSettings settings)
        throws IOException
    {
        if (hasEnded)
        {
            throw new IOException("interrupted");
        }
        final Path config = folder.configure(nodeId, settings.nodeSettings(kind));
        final List<String> options = new ArrayList<>(List.of("-Xms512m", "-Xmx1g"));
        options.addAll(Kind.BASELINE == kind ? settings.baseline().nodeJitOptions() : NodeJitOptions.OPTIONS);
        options.addAll(Kind.BASELINE == kind ? List.of() : settings.jvmOptions());
        final List<String> command = Kind.BASELINE == kind ?
            ChildJvm.command(options, settings.baseline().classpath(), ExchangeNode.class, config.toString()) :
            ChildJvm.command(options, ChildJvm.OWN_CLASSPATH, BenchNode.class, config.toString(), kind.name(),
            traceFile(nodeId).toString());
        processes.add(new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(logFile(nodeId).toFile())
            .start());
    }

    ClusterFolder folder()
    {
        return folder;
    }

    private Path logFile(final int nodeId)
    {
        return folder.resolve("node" + nodeId + ".log");
    }

    private Path traceFile(final int nodeId)
    {
        return folder.resolve("node" + nodeId + ".jfr");
    }

    /** The first node's output, which explains a failed start. */
    String logs() throws IOException
    {
        return Files.readString(logFile(0));
    }

    /** By node id. */
    List<Long> pids()
    {
        return processes.stream().map(Process::pid).toList();
    }

    int leaderId() throws IOException
    {
        for (final int nodeId : NODE_IDS)
        {
            try (InputStream page = folder.statusPage(nodeId).toURL().openConnection(Proxy.NO_PROXY).getInputStream())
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
        folder.close();
    }
}
