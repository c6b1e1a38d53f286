package io.lockstep.deploy.command.audit;

import io.lockstep.deploy.command.BridgeOption;
import io.lockstep.deploy.command.BridgeTools;
import io.lockstep.deploy.command.RunsOnHost;
import io.lockstep.deploy.hosts.Role;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code archive} command: checks the folder that keeps the events which the nodes have deleted. */
@Command(
    name = "archive",
    mixinStandardHelpOptions = true,
    description = "Check the event archive, which keeps the events that the nodes have deleted.")
public final class ArchiveCommand
{
    @Command(name = "check", mixinStandardHelpOptions = true,
        description = "Read every file, and name those that are missing, truncated, changed or foreign. Exit code 1 " +
            "if there is one, 2 if the folder or all nodes are unreadable.")
    @RunsOnHost(role = Role.BRIDGE, reason = "it has the bridge's key, and the archive's folder is mounted there")
    int check(@Mixin final BridgeOption bridge)
    {
        return BridgeTools.run("io.lockstep.settlement.archive.ArchiveTool", "check", bridge.file().toString());
    }
}
