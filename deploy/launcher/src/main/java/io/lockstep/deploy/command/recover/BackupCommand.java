package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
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
public final class BackupCommand extends InstanceCommand
{
    @Option(names = "--keep", paramLabel = "N",
        description = "Write the backup to a timestamped subdirectory of FOLDER, and keep only the newest N.")
    private Integer kept;

    @Option(names = "--metrics-file", paramLabel = "FILE",
        description = "With --keep: write the backup's time and size in the Prometheus text format.")
    private Path metricsFile;

    @Parameters(paramLabel = "FOLDER", description = "Target directory; must be new or empty.")
    private Path folder;

    @Override
    public Integer call()
    {
        final Instance instance = instance();
        instance.settings();
        final ExchangeParts parts = new ExchangeParts(SourceTree.find(), instance);
        return Foreground.attached("backup", command(parts));
    }

    private List<String> command(final ExchangeParts parts)
    {
        if (null == kept)
        {
            require(null == metricsFile, "--metrics-file: requires --keep");
            return parts.backupCommand(folder.toAbsolutePath());
        }
        final List<String> options = new ArrayList<>(List.of("--keep", kept.toString()));
        if (null != metricsFile)
        {
            options.addAll(List.of("--metrics-file", metricsFile.toAbsolutePath().toString()));
        }
        return parts.scheduledBackupCommand(options, folder.toAbsolutePath());
    }
}
