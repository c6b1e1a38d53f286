package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.command.RunsOnHost;
import io.lockstep.deploy.hosts.HostDeployment;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.tools.roles.Placement;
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
        description = "Write the backup to a timestamped subdirectory of FOLDER, and keep only the newest N. With " +
            "--mounted, S3 or the defaults of 0.8, it copies only the events that the earlier ones lack.")
    private Integer kept;

    @Option(names = "--metrics-file", paramLabel = "FILE",
        description = "With --keep: write the backup's time and size in the Prometheus text format.")
    private Path metricsFile;

    @Option(names = "--mounted",
        description = "With --keep: fail unless FOLDER has the file lockstep-backups, which a mount point lacks.")
    private boolean isMounted;

    @Option(names = "--recheck", description = "With --keep: read all shared events, and replace the damaged ones.")
    private boolean isRecheck;

    @Option(names = "--reserve-mb", paramLabel = "N", description = "Stop before less than N MiB are free. By " +
        "default that is 64, or a tenth of the disk of a node with a reserve.")
    private Long reserveMb;

    @Option(names = "--work-dir", paramLabel = "DIR",
        description = "With --keep: where files wait on their way to S3; by default beside the node's data.dir.")
    private Path workDir;

    @Parameters(paramLabel = "FOLDER", description = "Target directory; must be new or empty. For a cluster, it " +
        "is on the node's host. With --keep it may be s3://BUCKET/PREFIX.")
    private Path folder;

    @Override
    public Integer call()
    {
        for (final String option : List.of("--metrics-file", "--mounted", "--recheck", "--work-dir"))
        {
            require(null != kept || !spec.commandLine().getParseResult().hasMatchedOption(option),
                option + ": requires --keep");
        }
        require(null != kept || !RemoteBackups.isRemote(folder), "FOLDER: an S3 store requires --keep");
        if (deployment() instanceof HostDeployment host)
        {
            return Foreground.attached("backup", command(host));
        }

        instance().settings();
        final ExchangeParts parts = new ExchangeParts(SourceTree.find(), instance());
        return Foreground.attached("backup", parts.backupCommand(mainClass(), options(), destination()));
    }

    private String mainClass()
    {
        return "io.lockstep.node." + (null == kept ? "NodeBackup" : "ScheduledBackup");
    }

    private Path destination()
    {
        return RemoteBackups.isRemote(folder) ? folder : folder.toAbsolutePath();
    }

    private List<String> command(final HostDeployment host)
    {
        final List<String> arguments = options();
        arguments.addAll(List.of(host.settingsFile(Role.NODE).toString(), destination().toString()));
        final List<String> command =
            new ArrayList<>(ToolCommandFactory.node(SourceTree.find(), mainClass(), arguments));
        command.add(1, "-Xmx512m");
        // Write as the service user where needed, because the backup timer must be able to delete the backups in its
        // folder.
        final Path written = RemoteBackups.isRemote(folder) ? Path.of(Placement.DATA) : folder;
        return HostDeployment.needsServiceUser(written) ? HostDeployment.asService(command) : command;
    }

    private List<String> options()
    {
        final List<String> options = new ArrayList<>(null == kept ? List.of() : List.of("--keep", kept.toString()));
        if (null != metricsFile)
        {
            options.addAll(List.of("--metrics-file", metricsFile.toAbsolutePath().toString()));
        }
        if (null != workDir)
        {
            options.addAll(List.of("--work-dir", workDir.toAbsolutePath().toString()));
        }
        if (null != reserveMb)
        {
            options.add("--reserve-mb=" + reserveMb);
        }
        if (isMounted)
        {
            options.add("--mounted");
        }
        if (isRecheck)
        {
            options.add("--recheck");
        }
        return options;
    }
}
