package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.command.RunsOnHost;
import io.lockstep.deploy.hosts.HostDeployment;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;

/** The {@code unbar} command: lets the cluster apply the commands again that a restore has barred. */
@Command(
    name = "unbar",
    sortOptions = false,
    description = "Accept the commands again that restore --before has barred. Run it only once every node has the " +
        "fixed software.",
    footer = {"", "Exit codes: 0 no command is barred, 1 failure, 2 usage error."})
@RunsOnHost(role = Role.NODE, reason = "it logs on with the node's principals", choice = RunsOnHost.Choice.READY)
public final class UnbarCommand extends InstanceCommand
{
    @Option(names = "--node", paramLabel = "FILE", description = "Instead of --dir: a node's properties file.")
    private Path node;

    @Option(names = "--principal", paramLabel = "ID", defaultValue = "admin",
        description = "One of the node's principals, with the role ADMIN. Default: ${DEFAULT-VALUE}")
    private String principal;

    @Override
    public Integer call()
    {
        return Foreground.attached("unbar", ToolCommandFactory.node(
            SourceTree.find(), "io.lockstep.node.BarLifter",
            List.of((null == node ? nodeSettings() : node).toString(), principal)));
    }

    private Path nodeSettings()
    {
        return deployment() instanceof HostDeployment host ?
            host.settingsFile(Role.NODE) : instance().config(Instance.node(0) + ".properties");
    }
}
