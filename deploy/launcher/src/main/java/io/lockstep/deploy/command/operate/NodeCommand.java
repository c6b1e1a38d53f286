package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.hosts.ClusterDeployment;
import io.lockstep.deploy.hosts.ClusterPoller;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import java.util.List;
import java.util.stream.Stream;

/** The {@code node} command: kills or starts one cluster node, or moves the leader. */
@Command(
    name = "node",
    subcommands = MoveLeaderCommand.class,
    description = "Move the leader, kill a node to simulate a crash, or restart it.")
public final class NodeCommand extends BaseCommand
{
    @Command(name = "kill", mixinStandardHelpOptions = true, description = "Kill a node with SIGKILL.")
    int kill(
        @Mixin final InstanceOption instanceOption,
        @Parameters(paramLabel = "N", description = "Node id: 0, 1 or 2.") final int node)
    {
        final Instance instance = instanceOption.instance();
        if (Deployment.of(instance) instanceof ClusterDeployment cluster)
        {
            out().println(systemctl(cluster, node, "kill", "--signal=KILL").name() + " killed; systemd restarts it");
            return 0;
        }
        requireNode(instance, node);
        return InstanceLock.whileHeld(instance, () ->
        {
            final boolean ran = exchange(instance).killNode(node);
            out().println(Instance.node(node) + (ran ? " killed; start it again with: " +
                instance.command("node start " + node) : " was not running"));
            return ran ? 0 : 1;
        });
    }

    @Command(name = "start", mixinStandardHelpOptions = true,
        description = "Start a node and wait until it is ready.")
    int start(
        @Mixin final InstanceOption instanceOption,
        @Parameters(paramLabel = "N", description = "Node id: 0, 1 or 2.") final int node)
    {
        final Instance instance = instanceOption.instance();
        if (Deployment.of(instance) instanceof ClusterDeployment cluster)
        {
            final List<ClusterProcess> started = List.of(systemctl(cluster, node, "start"));
            Await.require(Await.TIMEOUT_MS, () -> ClusterPoller.poll(started).allReady(),
                () -> "not ready: " + ClusterPoller.poll(started).notReady());
            out().println(Instance.node(node) + " is ready");
            return 0;
        }
        requireNode(instance, node);
        return InstanceLock.whileHeld(instance, () ->
        {
            final LocalExchange exchange = exchange(instance);
            if (exchange.runningNames().contains(Instance.node(node)))
            {
                out().println(Instance.node(node) + " is already running");
                return 0;
            }
            return AbortShutdownHook.during(exchange::abort, () ->
            {
                exchange.startNode(node);
                return 0;
            });
        });
    }

    private static ClusterProcess systemctl(final ClusterDeployment cluster, final int id, final String... words)
    {
        final ClusterProcess node = cluster.reachable(Instance.node(id), "the node is a service of that host");
        final List<String> command =
            Stream.of(List.of("systemctl"), List.of(words), List.of(Role.NODE.unit())).flatMap(List::stream).toList();
        if (0 != Foreground.attached("systemctl", cluster.onHostOf(node, command)))
        {
            throw new CommandFailure(String.join(" ", command) + " failed on " + node.host());
        }
        return node;
    }

    private void requireNode(final Instance instance, final int node)
    {
        final int count = instance.settings().ports().nodes().size();
        require(node >= 0 && node < count, "there is no node " + node + ", only 0 to " + (count - 1));
    }
}
