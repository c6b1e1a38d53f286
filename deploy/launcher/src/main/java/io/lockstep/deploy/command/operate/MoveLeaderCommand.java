package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.cluster.LeaderMove;
import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.command.RunsOnHost;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The {@code node move-leader} command, for a local instance or on the host of an installed node. */
@Command(
    name = "move-leader",
    sortOptions = false,
    description = "Make another node the leader, and wait until it serves. No process restarts.",
    footer = {"", "Exit codes: 0 the node leads, 1 rejected and nothing changed, 2 usage error, " +
        "3 the move was requested but the node does not lead."})
@RunsOnHost(role = Role.NODE, reason = "a file in a node's data.dir starts the move", choice = RunsOnHost.Choice.READY)
final class MoveLeaderCommand extends BaseCommand implements Callable<Integer>
{
    private static final Path INSTALLED_CONFIG = Path.of("/etc/lockstep/node.properties");
    private static final int NOT_MOVED = 3;

    @Option(names = "--to", paramLabel = "ID",
        description = "Id of the next leader. Default: the first node after the leader that is up to date")
    private Integer to;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Configuration of the node on this host. Default, unless there is a local instance: " +
            "/etc/lockstep/node.properties")
    private Path config;

    @Option(names = "--dir", paramLabel = "DIR", description = "Directory of a local instance, or of cluster init.")
    private Path dir;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "30",
        description = "Timeout for the election. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds;

    @Override
    public Integer call()
    {
        require(null == config || null == dir, "--config and --dir exclude each other");
        require(timeoutSeconds >= 1, "--timeout must be at least 1, not " + timeoutSeconds);
        final LeaderMove move = find();
        require(null == to || to >= 0 && to < move.nodeCount(),
            "there is no node " + to + ", only 0 to " + (move.nodeCount() - 1));
        final LeaderMove.Result result = move.run(to, TimeUnit.SECONDS.toMillis(timeoutSeconds));
        (result.isDone() ? out() : err()).println(result.message());
        return result.isDone() ? 0 : NOT_MOVED;
    }

    private LeaderMove find()
    {
        if (null != config)
        {
            if (Files.notExists(config) || Files.isDirectory(config))
            {
                throw new UsageFailure(
                    "--config: must be a node's properties file, but there is no such file: " + config);
            }
            return installed(config);
        }
        final Instance instance = InstanceOption.instanceIn(dir);
        if (null != dir && !instance.exists())
        {
            throw new UsageFailure("--dir: must be the directory of up or of cluster init, not " + instance.dir());
        }
        // The configuration's directory may be closed to this user. Reading the file then gives the reason.
        if (null == dir && !instance.exists() && !Files.notExists(INSTALLED_CONFIG))
        {
            return installed(INSTALLED_CONFIG);
        }
        final PortLayout ports = instance.settings().ports();
        return new LeaderMove(
            IntStream.range(0, ports.nodes().size())
                .mapToObj((node) -> new Endpoint(ports.nodeHost(node), ports.nodeHttp(node))).toList(),
            instance.data(Instance.node(0)));
    }

    private static LeaderMove installed(final Path file)
    {
        final ProcessProperties node = new ProcessProperties(file);
        final List<Endpoint> members = node.get("cluster.members", Rule.endpoints());
        final Path dataDir = node.get("data.dir", Rule.path());
        if (Files.notExists(dataDir))
        {
            throw new CommandFailure("this host has no node, since " + dataDir + " does not exist; run the command " +
                "on one of " + members.stream().map(Endpoint::host).distinct().collect(Collectors.joining(", ")));
        }
        return new LeaderMove(
            members.stream().map((base) -> new Endpoint(base.host(), base.port() + PortLayout.HTTP_OFFSET)).toList(),
            dataDir);
    }
}
