package io.lockstep.deploy.command.operate;

import picocli.CommandLine.Command;

/** The {@code cluster} command: sets up an exchange on several hosts. */
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    description = "Set up an exchange on several hosts, change it, or replace a node.",
    subcommands = {
        ClusterInitCommand.class, ClusterApplyCommand.class, ClusterRotateCommand.class, ClusterJoinCommand.class,
        ClusterReplaceCommand.class})
public final class ClusterCommand
{
}
