package io.lockstep.node;

import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.SettingsException;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Adds a backup to a directory of backups and deletes the oldest ones. Meant to be run by a scheduler. */
public final class ScheduledBackup
{
    /** The Prometheus metrics that each run writes. */
    static final MetricList LIST = new MetricList();

    private static final Metric TIME = LIST.gauge(
        "lockstep_backup_time_seconds", "Start time of the last successful backup, in seconds since the epoch.");
    private static final Metric DURATION =
        LIST.gauge("lockstep_backup_duration_seconds", "Duration of the last successful backup.");
    private static final Metric SIZE = LIST.gauge("lockstep_backup_bytes", "Size of the last successful backup.");

    private static final String NAME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\dZ";

    @Command(name = "ScheduledBackup", mixinStandardHelpOptions = true,
        description = "Copies the data of the running nodes into a new folder in FOLDER, named after the time. " +
            "Trading continues.")
    private static final class Arguments implements Callable<Integer>
    {
        @Option(names = "--keep", paramLabel = "N",
            description = "Delete the oldest when there are more than N; 7 by default, at least 1.")
        private int kept = 7;

        @Option(names = "--metrics-file", paramLabel = "FILE",
            description = "Write age and size as metrics, in the text format of Prometheus.")
        private Path metricsFile;

        @Parameters(paramLabel = "CONFIG.properties")
        private Path config;

        @Parameters(paramLabel = "FOLDER")
        private Path folder;

        @Override
        public Integer call() throws IOException
        {
            if (kept < 1)
            {
                throw new SettingsException("--keep: must be 1 or more, not " + kept);
            }
            final ScheduledBackup backups = new ScheduledBackup(NodeConfiguration.read(config),
                folder.toAbsolutePath(), kept, null == metricsFile ? null : metricsFile.toAbsolutePath());
            System.out.println("backup: " + backups.run(Instant.now()));
            return 0;
        }
    }

    private final NodeConfiguration node;
    private final Path folder;
    private final int kept;
    private final Path metricsFile;

    /**
     * @param node the configuration of any cluster node on this machine.
     * @param folder the parent directory of all backups.
     * @param kept the number of backups to retain.
     * @param metricsFile null to write no metrics.
     */
    ScheduledBackup(final NodeConfiguration node, final Path folder, final int kept, final Path metricsFile)
    {
        this.node = node;
        this.folder = folder;
        this.kept = kept;
        this.metricsFile = metricsFile;
    }

    public static void main(final String[] args)
    {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine()
    {
        return NodeTool.of(new Arguments(), (ex) -> NodeLog.LOG.error("backup failed", ex));
    }

    Path run(final Instant now) throws IOException
    {
        final long beginNs = System.nanoTime();
        final Path backup = folder.resolve(now.truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '-'));
        final Path unfinished = DurableFiles.unfinished(backup);
        Files.createDirectories(folder);
        deleteUnfinished();
        try
        {
            NodeBackup.run(node, unfinished);
            DurableFiles.move(unfinished, backup);
            // The new one stays even if a wrong clock has given others later names.
            final List<Path> others = list("").stream().filter((other) -> !other.equals(backup)).toList();
            for (final Path old : others.subList(0, Math.max(0, others.size() - (kept - 1))))
            {
                // A half-deleted backup must not look complete.
                DurableFiles.move(old, DurableFiles.unfinished(old));
            }
        }
        finally
        {
            deleteUnfinished();
        }
        if (null != metricsFile)
        {
            new Scrape(LIST)
                .add(TIME, now.getEpochSecond())
                .add(DURATION, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs) / 1e3)
                .add(SIZE, UncheckedIo.sizeBytes(backup))
                .write(metricsFile);
            // The collector runs as another user, and the service's umask hides all files.
            Files.setPosixFilePermissions(metricsFile, PosixFilePermissions.fromString("rw-r--r--"));
        }
        return backup;
    }

    private void deleteUnfinished()
    {
        list(DurableFiles.UNFINISHED).forEach((unfinished) -> IoUtil.delete(unfinished.toFile(), false));
    }

    /** The backups with this suffix, oldest first. Files with other names are left out. */
    private List<Path> list(final String suffix)
    {
        return UncheckedIo.list(folder).stream()
            .filter((file) -> file.getFileName().toString().matches(NAME + Pattern.quote(suffix))).toList();
    }
}
