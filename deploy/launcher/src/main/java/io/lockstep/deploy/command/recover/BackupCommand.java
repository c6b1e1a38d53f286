package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.command.RunsOnHost;
import io.lockstep.deploy.hosts.HostDeployment;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The {@code backup} command: copies the running nodes' data into a directory. */
@Command(
    name = "backup",
    sortOptions = false,
    description = "Copy the running nodes' data into a new directory, without interrupting trading. Keys are not " +
        "included.",
    footer = {
        "",
        "The command restore restores a backup, and the command drill tests one.",
        "",
        "Exit codes: 0 the backup is complete, 1 it is not, 2 usage error."})
@RunsOnHost(role = Role.NODE, reason = "only nodes may copy each other's data", choice = RunsOnHost.Choice.READY)
public final class BackupCommand extends InstanceCommand
{
    @Option(names = "--keep", paramLabel = "N",
        description = "Write the backup to a timestamped subdirectory of FOLDER, and keep only the newest N.")
    private Integer kept;

    @Option(names = "--metrics-file", paramLabel = "FILE",
        description = "With --keep: write the backup's time and size in the Prometheus text format.")
    private Path metricsFile;

    @Parameters(paramLabel = "FOLDER", description = "Target directory; must be new or empty. For a cluster, it " +
        "is on the node's host.")
    private Path folder;

    @Override
    public Integer call()
    {
        require(null != kept || null == metricsFile, "--metrics-file: requires --keep");
        if (deployment() instanceof HostDeployment host)
        {
            return Foreground.attached("backup", command(host));
        }

        instance().settings();
        final ExchangeParts parts = new ExchangeParts(SourceTree.find(), instance());
        return Foreground.attached("backup", null == kept ? parts.backupCommand(folder.toAbsolutePath()) :
            parts.scheduledBackupCommand(options(), folder.toAbsolutePath()));
    }

    private List<String> command(final HostDeployment host)
    {
        final List<String> arguments = options();
        arguments.addAll(List.of(host.settingsFile(Role.NODE).toString(), folder.toAbsolutePath().toString()));
        final List<String> command = new ArrayList<>(ToolCommandFactory.node(
            SourceTree.find(), "io.lockstep.node." + (null == kept ? "NodeBackup" : "ScheduledBackup"), arguments));
        command.add(1, "-Xmx512m");
        // The timer must be able to delete the backups in its folder.
        return HostDeployment.needsServiceUser(folder) ? HostDeployment.asService(command) : command;
    }

    private List<String> options()
    {
        final List<String> options = new ArrayList<>(null == kept ? List.of() : List.of("--keep", kept.toString()));
        if (null != metricsFile)
        {
            options.addAll(List.of("--metrics-file", metricsFile.toAbsolutePath().toString()));
        }
        return options;
    }
}
