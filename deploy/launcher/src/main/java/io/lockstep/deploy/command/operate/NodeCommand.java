package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.process.AbortShutdownHook;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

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

    private void requireNode(final Instance instance, final int node)
    {
        final int count = instance.settings().ports().nodes().size();
        require(node >= 0 && node < count, "there is no node " + node + ", only 0 to " + (count - 1));
    }
}
