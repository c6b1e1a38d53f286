package io.lockstep.system;

import io.lockstep.node.ExchangeNode;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Three nodes of an earlier release become nodes of today's, one after the other, while orders go on. Nodes of both
 * releases record the same events.
 */
@Tag("system")
@Timeout(600)
class RollingUpgradeTest
{
    private static final int NODES = 3;
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;
    private static final Pattern CHAIN = Pattern.compile("\"eventSeq\":(\\d+).*\"chainHash\":\"(\\d+)\"");

    /** Folders and jars of this build. */
    private static final Pattern OWN_CLASSES = Pattern.compile("[/\\\\]target[/\\\\]");

    @TempDir
    private Path dir;
    private final Process[] nodes = new Process[NODES];
    private final int[] httpPorts = new int[NODES];
    private int tradeCount;

    @AfterEach
    void killAll() throws InterruptedException
    {
        for (final Process node : nodes)
        {
            if (null != node)
            {
                node.destroyForcibly().waitFor();
            }
        }
    }

    /** The product's classes come from the release, those of its libraries from today's class path. */
    private static String classPathOf(final String release)
    {
        final Path classes = Path.of("src", "test", "resources", "released", release, "node.jar").toAbsolutePath();
        assertTrue(Files.exists(classes), classes + " exists");
        return Stream.concat(
            Stream.of(classes.toString()),
            Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter((entry) -> !OWN_CLASSES.matcher(entry).find()))
            .collect(Collectors.joining(File.pathSeparator));
    }

    private void start(final TestCluster cluster, final int nodeId, final String classPath) throws IOException
    {
        final Properties properties = cluster.properties(nodeId);
        // The first release does not know these keys.
        properties.remove("datagram.bytes");
        properties.remove("leader.timeout.ms");
        httpPorts[nodeId] = NodeConfiguration.of(properties).httpPort();
        final Path file = dir.resolve("node" + nodeId + ".properties");
        try (Writer writer = Files.newBufferedWriter(file))
        {
            properties.store(writer, null);
        }
        nodes[nodeId] = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
            "-XX:+UseSerialGC", "-Xmx256m", "-cp", classPath, ExchangeNode.class.getName(), file.toString())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(dir.resolve("node" + nodeId + ".log").toFile())).start();
    }

    private String read(final int nodeId, final String path)
    {
        try (InputStream body =
            URI.create("http://127.0.0.1:" + httpPorts[nodeId] + path).toURL().openStream())
        {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            return "";
        }
    }

    private void awaitReady()
    {
        for (int i = 0; i < NODES; i++)
        {
            final int nodeId = i;
            Await.until(() -> "node " + nodeId + " is ready: " + log(nodeId), () ->
            {
                assertTrue(nodes[nodeId].isAlive(), () -> "node " + nodeId + " runs: " + log(nodeId));
                return !read(nodeId, "/readyz").isEmpty();
            });
        }
    }

    private String log(final int nodeId)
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

    private int leader()
    {
        for (int i = 0; i < NODES; i++)
        {
            if (read(i, "/status").contains("\"role\":\"LEADER\""))
            {
                return i;
            }
        }
        throw new AssertionError("no node leads");
    }

    private void tradeAndCompare(final TestTrading trading)
    {
        final String id = "o-" + ++tradeCount;
        trading.limit(1001, Side.SELL, PRICE, QUANTITY, id);
        trading.limit(1002, Side.BUY, PRICE, QUANTITY, id);
        final Set<String> chains = new HashSet<>();
        Await.until(() -> "all nodes have the same events: " + chains, () ->
        {
            chains.clear();
            for (int i = 0; i < NODES; i++)
            {
                final Matcher chain = CHAIN.matcher(read(i, "/status"));
                chains.add(chain.find() ? chain.group(1) + " " + chain.group(2) : "node " + i + " does not answer");
            }
            return 1 == chains.size();
        });
    }

    private void replace(final TestCluster cluster, final int nodeId) throws Exception
    {
        nodes[nodeId].destroy();
        nodes[nodeId].waitFor();
        start(cluster, nodeId, System.getProperty("java.class.path"));
        awaitReady();
    }

    private static TestTrading connect(final TestCluster cluster)
    {
        return new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
    }

    @ParameterizedTest
    @ValueSource(strings = "2e72cd1")
    void shouldReplaceNodesOneByOne(final String release) throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            // An earlier release does not know the feed's role.
            final Path principals = Path.of(cluster.properties(0).getProperty("principals.file"));
            Files.writeString(principals, Files.readString(principals).replaceAll("(?m)^principal\\.feed\\..*\n", ""));
            for (int i = 0; i < NODES; i++)
            {
                start(cluster, i, classPathOf(release));
            }
            awaitReady();
            final TestTrading trading = connect(cluster);
            trading.setUpAtFirstLevel();
            tradeAndCompare(trading);

            final int leader = leader();
            for (int i = 1; i < NODES; i++)
            {
                replace(cluster, (leader + i) % NODES);
                tradeAndCompare(trading);
                assertEquals(RejectCode.UNKNOWN_MESSAGE, trading.cancelOrderList("unknown"));
                tradeAndCompare(trading);
            }
            replace(cluster, leader);
            final TestTrading afterwards = connect(cluster);
            tradeAndCompare(afterwards);
            assertEquals(RejectCode.UNKNOWN_MESSAGE, afterwards.cancelOrderList("unknown"));

            assertEquals(RejectCode.NONE, afterwards.setFeatureLevel(FeatureLevel.LATEST));
            assertEquals(RejectCode.UNKNOWN_ORDER, afterwards.cancelOrderList("unknown"));
            tradeAndCompare(afterwards);
        }
    }
}
