package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.hosts.InstalledHost;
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
        "fixed software. For a cluster, run it on a node's host.",
    footer = {"", "Exit codes: 0 no command is barred, 1 failure, 2 usage error."})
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
        final Path config = null != node ? node : instance().isOnInstalledHost() ?
            new InstalledHost(Path.of("/")).settingsDir().resolve("node.properties") :
            instance().config(Instance.node(0) + ".properties");
        return Foreground.attached("unbar", ToolCommandFactory.node(
            SourceTree.find(), "io.lockstep.node.BarLifter", List.of(config.toString(), principal)));
    }
}
