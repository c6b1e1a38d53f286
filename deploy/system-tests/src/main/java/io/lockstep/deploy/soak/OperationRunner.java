package io.lockstep.deploy.soak;

import io.lockstep.deploy.chaos.topology.CommandRunner;
import io.lockstep.deploy.command.measure.SoakCommand.AgeOptions;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.LogTail;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.soak.UsageMeter.Usage;
import io.lockstep.status.NodeStatus;
import io.lockstep.util.UncheckedIo;
import org.agrona.collections.MutableInteger;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Runs an operator's commands on a stopped exchange, as the manual has them, and measures each operation. */
final class OperationRunner
{
    /** The first backup, the first verify and the filling of the stores handle the whole history. */
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(6);
    private static final int MOVE_ATTEMPTS = 3;
    private static final String LOG = "operations";

    private final Map<String, Usage> usages = new LinkedHashMap<>();
    private final Instance instance;
    private final LocalExchange exchange;
    private final boolean hasStores;
    private final boolean isShort;
    private final Path release;
    private final Progress progress;
    private final UsageMeter meter;
    private final CommandRunner commands;
    private final Path backups;

    OperationRunner(
        final Instance instance, final LocalExchange exchange, final AgeOptions options, final Progress progress)
    {
        this.instance = instance;
        this.exchange = exchange;
        hasStores = options.hasStores();
        isShort = options.isShort();
        release = options.release();
        this.progress = progress;
        commands = new CommandRunner(instance.log(LOG), TIMEOUT_MS);
        backups = instance.dir().resolve(UpkeepRunner.BACKUPS);
        // Exclude the stores, because their reads depend on their compactions and not on the operation.
        meter = new UsageMeter(() -> instance.processNames().stream()
            .filter((name) -> !Instance.STORES.contains(name))
            .flatMap((name) -> exchange.supervisor().livePid(name).stream().boxed()).toList());
    }

    Map<String, Usage> run()
    {
        up();
        if (hasStores)
        {
            awaitSettlement();
        }
        exchange.down();
        measure("start", this::up);

        final int formerLeader = measureElection();
        exchange.killNode(formerLeader);
        DirectoryTree.delete(instance.data(Instance.node(formerLeader)));
        measure("replaced node", () -> lockstep("node", "start", Integer.toString(formerLeader)));
        measure("new gateway", () -> up("--gateways=2"));
        up("--gateways=1");

        measureSecond("daily backup", this::backUp);
        if (hasStores)
        {
            measureSecond("daily verify", this::verify);
        }
        // The restore loses these trades.
        trade();
        measure("restore", () -> recover("restore", newestBackup().toString()));
        deleteOldData();
        DirectoryTree.delete(backups);
        if (!isShort)
        {
            measure("new standby", () -> up("--standby"));
            measure("promotion", () -> recover("promote"));
            deleteOldData();
        }
        if (hasStores)
        {
            verify();
        }
        return usages;
    }

    /**
     * Returns the former leader. On busy cores the chosen node can lag or lose the election, and an operator then
     * repeats the command. Only the move that succeeds is measured.
     */
    private int measureElection()
    {
        for (int attempt = 1; true; attempt++)
        {
            final int leader = awaitLeader();
            try
            {
                measure("election", () -> lockstep("node", "move-leader"));
                return leader;
            }
            catch (final CommandFailure ex)
            {
                if (MOVE_ATTEMPTS == attempt || !BusyOutcomes.isLostMove(lastLine()))
                {
                    throw ex;
                }
                progress.say("move " + attempt + " has failed: " + ex.getMessage());
            }
        }
    }

    /** Waits until every node is ready and one leader is confirmed. A node that has exited fails the run. */
    private int awaitLeader()
    {
        final NodeStatusClient client = new NodeStatusClient(instance);
        final int nodeCount = instance.settings().ports().nodes().size();
        final MutableInteger leader = new MutableInteger();
        Await.require(Await.TIMEOUT_MS, () ->
        {
            IntStream.range(0, nodeCount).mapToObj(Instance::node).forEach(this::requireRunning);
            final List<NodeStatus> nodes = IntStream.range(0, nodeCount).mapToObj(client::status).toList();
            leader.set(NodeStatus.leadershipById(nodes).confirmed().orElse(NodeStatusClient.NO_LEADER));
            return NodeStatusClient.NO_LEADER != leader.get() &&
                nodes.stream().allMatch((node) -> node.raft().isReady());
        }, () -> "the nodes are not all ready under one leader; see the logs in " + instance.log(LOG).getParent());
        return leader.get();
    }

    private void requireRunning(final String process)
    {
        if (exchange.supervisor().livePid(process).isEmpty())
        {
            throw new CommandFailure(process + " has exited; see " + instance.log(process));
        }
    }

    private void up(final String... options)
    {
        final List<String> arguments = new ArrayList<>(List.of("up", hasStores ? "--no-warm-up" : "--no-stores"));
        arguments.addAll(List.of(options));
        lockstep(arguments.toArray(String[]::new));
    }

    private void awaitSettlement()
    {
        final long eventSeq = new NodeStatusClient(instance).ofLeader().eventSeq();
        final URI bridge = URI.create("http://127.0.0.1:" + instance.settings().ports().bridge());
        progress.say("filling the stores up to event " + eventSeq);
        Await.require(TIMEOUT_MS,
            () -> StatusPageClient.get(bridge, "/status").fields().get("ackedEventSeq") instanceof Number acked &&
                acked.longValue() >= eventSeq,
            () -> "the stores lack event " + eventSeq + "; see " + instance.log(Instance.BRIDGE));
    }

    private void measureSecond(final String operation, final Runnable action)
    {
        action.run();
        trade();
        measure(operation, action);
    }

    /** Release 0.7.0 takes only whole backups, each into a new folder. */
    private void backUp()
    {
        if (null == release)
        {
            lockstep("backup", backups.toString(), "--keep=2");
        }
        else
        {
            UncheckedIo.run(() -> Files.createDirectories(backups));
            lockstep("backup", backups.resolve(Long.toString(System.currentTimeMillis())).toString());
        }
    }

    private void verify()
    {
        lockstep("verify", "--checkpoints=" + instance.dir().resolve(UpkeepRunner.CHECKPOINTS));
    }

    /** Returns when the stores have the trades. Their rate does not matter. */
    private void trade()
    {
        try
        {
            lockstep("load", "--rate=10", "--duration=1", "--warm-up=0", "--accounts=2", "--rows=" + hasStores);
        }
        catch (final CommandFailure ex)
        {
            if (!BusyOutcomes.isLateLoad(lastLine()))
            {
                throw ex;
            }
            progress.say("the load sent its orders late; the operations do not depend on its rate");
        }
    }

    private String lastLine()
    {
        return String.join("", LogTail.lastLines(instance.log(LOG), 1));
    }

    private void recover(final String... command)
    {
        lockstep(command);
        lockstep("loss", "apply");
        lockstep("open", "--no-wait", "--without-standby");
        trade();
    }

    /** As an operator does once the loss is settled. The old exchange would otherwise be on the disk ten times. */
    private void deleteOldData()
    {
        instance.processNames().stream().filter((name) -> name.startsWith(Instance.NODE))
            .flatMap((name) -> UncheckedIo.list(instance.data(name)).stream())
            .filter((path) -> path.getFileName().toString().startsWith("before-")).forEach(DirectoryTree::delete);
    }

    private Path newestBackup()
    {
        return UncheckedIo.list(backups).stream().filter(Files::isDirectory)
            .max(Comparator.comparing(Path::toString)).orElseThrow();
    }

    private void measure(final String operation, final Runnable action)
    {
        final Usage usage = meter.measure(action);
        usages.put(operation, usage);
        progress.say(operation + ": " + usage.durationMs() + " ms, " + (usage.readBytes() >> 20) + " MB read, " +
            (usage.peakBytes() >> 20) + " MB of memory, and " +
            (usage.backgroundBytes() >> 20) + " MB of history in the background");
    }

    private void lockstep(final String... arguments)
    {
        commands.runOn(instance,
            null == release ? LauncherScript.program() : release.resolve("deploy/lockstep").toString(), arguments);
    }
}
