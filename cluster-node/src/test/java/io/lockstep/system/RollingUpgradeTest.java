package io.lockstep.system;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.NodeProcesses;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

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


    @TempDir
    private Path dir;
    private NodeProcesses nodes;
    private int tradeCount;

    @BeforeEach
    void prepare()
    {
        nodes = new NodeProcesses(dir);
    }

    @AfterEach
    void killAll()
    {
        nodes.close();
    }

    private static String classPathOf(final String release)
    {
        return NodeProcesses.classPathWith(Path.of("src", "test", "resources", "released", release, "node.jar"));
    }

    private void awaitReady()
    {
        IntStream.range(0, NODES).forEach(nodes::awaitReady);
    }

    private int leader()
    {
        for (int i = 0; i < NODES; i++)
        {
            if (nodes.read(i, "/status").contains("\"role\":\"LEADER\""))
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
                final Matcher chain = CHAIN.matcher(nodes.read(i, "/status"));
                chains.add(chain.find() ? chain.group(1) + " " + chain.group(2) : "node " + i + " does not answer");
            }
            return 1 == chains.size();
        });
    }

    private void replace(final TestCluster cluster, final int nodeId) throws Exception
    {
        nodes.stop(nodeId);
        nodes.start(cluster, nodeId, System.getProperty("java.class.path"));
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
                nodes.start(cluster, i, classPathOf(release));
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
