package io.lockstep.testing;

import io.lockstep.node.ExchangeNode;
import io.lockstep.node.NodeConfiguration;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the nodes of a {@link TestCluster} as processes, of this build or of a release. */
public final class NodeProcesses implements AutoCloseable
{
    public static final List<String> BASIC_OPTIONS = List.of(
        "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
        "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
        "-XX:+UseSerialGC", "-Xmx256m");

    private static final String C1_ONLY = "-XX:TieredStopAtLevel=1";

    /** Folders and jars of this build. */
    private static final Pattern OWN_CLASSES = Pattern.compile("[/\\\\]target[/\\\\]");

    private final Map<Integer, Process> nodes = new HashMap<>();
    private final Map<Integer, Integer> httpPorts = new HashMap<>();
    private final Path dir;
    private final List<String> wrapper;
    /** Most tests end before C2 repays its processor time. */
    private List<String> jvmOptions = Stream.concat(BASIC_OPTIONS.stream(), Stream.of(C1_ONLY)).toList();

    /** @param dir receives the configurations and the logs. */
    public NodeProcesses(final Path dir)
    {
        this(dir, List.of());
    }

    /** @param wrapper a command that replaces itself with the one in its further arguments. */
    public NodeProcesses(final Path dir, final List<String> wrapper)
    {
        this.wrapper = wrapper;
        this.dir = dir;
    }

    /** Replaces all JVM options of the nodes that are started from now on. */
    public NodeProcesses jvmOptions(final List<String> options)
    {
        jvmOptions = options;
        return this;
    }

    /** The product's classes come from these jars or folders, and those of its libraries from today's class path. */
    public static String classPathWith(final Path... classes)
    {
        Stream.of(classes).forEach((entry) -> assertTrue(Files.exists(entry), entry + " exists"));
        return Stream.concat(
            Stream.of(classes).map((entry) -> entry.toAbsolutePath().toString()),
            Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter((entry) -> !OWN_CLASSES.matcher(entry).find()))
            .collect(Collectors.joining(File.pathSeparator));
    }

    public void start(final TestCluster cluster, final int nodeId, final String classPath) throws IOException
    {
        final Properties properties = cluster.properties(nodeId);
        // The first release does not know these keys.
        properties.remove("datagram.bytes");
        properties.remove("leader.timeout.ms");
        httpPorts.put(nodeId, NodeConfiguration.of(properties).httpPort());
        final Path file = dir.resolve("node" + nodeId + ".properties");
        try (Writer writer = Files.newBufferedWriter(file))
        {
            properties.store(writer, null);
        }
        final List<String> command = new ArrayList<>(wrapper);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", classPath, ExchangeNode.class.getName(), file.toString()));
        final Process node = new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(dir.resolve("node" + nodeId + ".log").toFile())).start();
        nodes.put(nodeId, node);
    }

    public String read(final int nodeId, final String path)
    {
        try (InputStream body =
            URI.create("http://127.0.0.1:" + httpPorts.get(nodeId) + path).toURL().openStream())
        {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            return "";
        }
    }

    public void awaitReady(final int nodeId)
    {
        Await.until(() -> "node " + nodeId + " is ready: " + log(nodeId), () ->
        {
            assertAlive(nodeId);
            return !read(nodeId, "/readyz").isEmpty();
        });
    }

    public void assertAlive(final int nodeId)
    {
        assertTrue(nodes.get(nodeId).isAlive(), () -> "node " + nodeId + " runs: " + log(nodeId));
    }

    public String log(final int nodeId)
    {
        try
        {
            return Files.readString(dir.resolve("node" + nodeId + ".log"));
        }
        catch (final IOException ex)
        {
            return ex.toString();
        }
    }

    /** Returns a line of the kernel's status of the process, such as RssAnon, in MiB. */
    public long memoryMib(final int nodeId, final String name) throws IOException
    {
        return Files.readAllLines(Path.of("/proc/" + nodes.get(nodeId).pid() + "/status")).stream()
            .filter((line) -> line.startsWith(name + ':'))
            .mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", "")) >> 10).sum();
    }

    public void stop(final int nodeId)
    {
        nodes.get(nodeId).destroy();
        nodes.get(nodeId).onExit().join();
    }

    public void kill(final int nodeId)
    {
        nodes.get(nodeId).destroyForcibly().onExit().join();
    }

    @Override
    public void close()
    {
        nodes.keySet().forEach(this::kill);
    }
}
