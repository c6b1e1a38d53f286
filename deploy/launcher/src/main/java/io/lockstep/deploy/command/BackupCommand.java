package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Foreground;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code backup} command: copies the running nodes' data into a directory. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Copy the data of the running nodes into a new folder. Trading goes on. Keys are not in it.",
    footer = {
        "",
        "To restore, stop the exchange and put a copy of the folder in the place of each node's data.",
        "",
        "Exit codes: 0 the backup is whole, 1 it is not, 2 wrong usage."})
public final class BackupCommand implements Callable<Integer>
{
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(12);

    @Mixin
    private InstanceOption instanceOption;

    @Option(names = "--keep", paramLabel = "N",
        description = "Make the backup in a new folder in FOLDER, named after the time, and keep the newest N there.")
    private Integer kept;

    @Option(names = "--metrics-file", paramLabel = "FILE",
        description = "With --keep: write age and size as metrics, in the text format of Prometheus.")
    private Path metricsFile;

    @Parameters(paramLabel = "FOLDER", description = "Made by this command, or empty.")
    private Path folder;

    @Spec
    private CommandSpec spec;

    BackupCommand()
    {
    }

    @Override
    public Integer call()
    {
        final Instance instance = instanceOption.instance();
        instance.settings();
        final ExchangeParts parts = new ExchangeParts(SourceTree.find(), instance);
        return Foreground.run("backup", new ProcessBuilder(command(parts)).inheritIO(), TIMEOUT_MS);
    }

    private List<String> command(final ExchangeParts parts)
    {
        if (null == kept)
        {
            if (null != metricsFile)
            {
                throw new ParameterException(spec.commandLine(), "--metrics-file: goes with --keep only");
            }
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
