package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.parts.probe.SnapshotRequester;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.LogTail;
import io.lockstep.tools.BlockingClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Demo steps that inject failures: kill the bridge, kill and restart the leader, restart the whole exchange.
 * Single-threaded.
 */
final class FailureSteps
{
    private static final int ORDERS_AROUND_KILL = 1_000;

    private final DemoContext world;
    private final CheckReporter checks;
    private final TradingSteps trading;
    private int killed = NodeStatusClient.NO_LEADER;

    FailureSteps(final DemoContext world, final TradingSteps trading)
    {
        this.world = world;
        this.checks = world.checks();
        this.trading = trading;
    }

    void logsHoldNoErrors()
    {
        for (final String process : world.instance().processNames())
        {
            if (!Instance.KAFKA.equals(process) && !Instance.CASSANDRA.equals(process))
            {
                final Path log = world.instance().log(process);
                try (Stream<String> lines = Files.lines(log))
                {
                    final List<String> errors = lines.filter((line) -> line.contains("\"level\":\"ERROR\"")).toList();
                    checks.that("log of " + process + " holds no error", errors.isEmpty(),
                        errors.isEmpty() ? "" : errors.get(0));
                }
                catch (final IOException ex)
                {
                    throw new UncheckedIOException(ex);
                }
            }
        }
    }

    /**
     * Kills the bridge between two batches of orders. At that moment Kafka and the CQL store have each stored a
     * different part of the first batch.
     */
    void killTheBridge()
    {
        try (BlockingClient buyer = ClusterClients.connect(world.instance(), "trader-1002"))
        {
            checks.equal("orders applied", ORDERS_AROUND_KILL,
                buyer.sendAll(TradingSteps.passingBids("before-kill-", ORDERS_AROUND_KILL)));
            checks.that("kill -9 of the bridge", world.exchange().killBridge(), "it was not running");
            checks.equal("orders applied while the bridge is down", ORDERS_AROUND_KILL,
                buyer.sendAll(TradingSteps.passingBids("after-kill-", ORDERS_AROUND_KILL)));
        }
        world.exchange().up(Set.of(Instance.BRIDGE));
        world.awaitStores();
    }

    void killTheLeader()
    {
        final long before = world.eventSeq();
        try (BlockingClient buyer = ClusterClients.connect(world.instance(), "trader-1002"))
        {
            killed = world.nodes().leader();
            if (NodeStatusClient.NO_LEADER == killed)
            {
                throw new CommandFailure("no node reports itself as leader");
            }
            checks.that("kill -9 of the leader, node " + killed, world.exchange().killNode(killed),
                "it was not running");
            final long[] anyBalance = new long[1];
            checks.eventually("the gateway answers", () ->
            {
                final long[] balance = world.market().balance(DemoClient.SELLER, DemoClient.BTC);
                anyBalance[0] = null == balance ? -1 : balance[0];
                return null == balance ? "no answer" : "";
            });
            trading.balancesBeforeTheSecondTrade();
            trading.tradeAgain(buyer);
        }
        checks.eventually("another node leads", () ->
        {
            final int leader = world.nodes().leader();
            return NodeStatusClient.NO_LEADER == leader || leader == killed ? "no new leader" : "";
        });
        trading.balancesAtTheEnd();
        checks.that("eventSeq advances", world.eventSeq() > before, before + " before, " + world.eventSeq() + " now");
    }

    void bringItBack()
    {
        world.exchange().startNode(killed);
        checks.eventually("node " + killed + " has caught up: same event, same chain hash on all nodes", () ->
            {
                final TreeSet<String> told = new TreeSet<>();
                for (int i = 0; i < world.nodeCount(); i++)
                {
                    final Map<String, Object> status = world.nodes().of(i);
                    told.add(status.get("eventSeq") + "/" + status.get("chainHash"));
                }
                return 1 == told.size() && !told.first().startsWith("null") ? "" : told.toString();
            });
        world.agreedStateHash();
    }

    void verify()
    {
        final Path log = world.instance().log("verify");
        final int code = Foreground.run("verify", new ProcessBuilder(
            new ExchangeParts(SourceTree.find(), world.instance()).verifyCommand())
            .directory(world.instance().dir().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile()), Await.TIMEOUT_MS);
        checks.equal("exit code of verify", 0, code);
        LogTail.lastLines(log, 12).forEach(checks::note);
    }

    /**
     * Hashes the state after the snapshot. Each restarted node loads the snapshot and replays that command, so both
     * hashes are of one log position. A later hash could differ, because the state changes with time alone.
     */
    void stopAndStartEverything()
    {
        final long snapshot = new SnapshotRequester(world.instance()).take(Await.TIMEOUT_MS);
        checks.that("every node has a snapshot at log position " + snapshot, snapshot > 0, "");
        final StateHash beforeTheStop = world.agreedStateHash();
        checks.that("all processes stopped gracefully", world.exchange().down(), "a process had to be killed");
        world.exchange().up(new TreeSet<>(world.instance().processNames()));
        checks.eventually("all nodes replay to state hash " + beforeTheStop.hash() + " from their snapshots",
            () -> beforeTheStop.dissent(world.statusPages()));
        for (int i = 0; i < world.nodeCount(); i++)
        {
            // A node that replayed the whole log would also have counted the earlier state hash commands.
            checks.equal("state hashes that node " + i + " replayed", 1, world.nodes().of(i).get("stateHashCount"));
        }
        world.agreedStateHash();
        trading.balancesAtTheEnd();
    }
}
