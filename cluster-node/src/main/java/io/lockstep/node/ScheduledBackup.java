package io.lockstep.node;

import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;
import io.lockstep.node.backup.BackupStore;
import io.lockstep.node.backup.FolderStore;
import io.lockstep.node.backup.RoomGuard;
import io.lockstep.node.backup.S3Client;
import io.lockstep.node.backup.S3Store;
import io.lockstep.node.backup.SegmentCollector;
import io.lockstep.settings.SettingsException;
import io.lockstep.util.UncheckedIo;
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
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Adds a backup to a store of backups and deletes the oldest ones. Meant to be run by a scheduler. */
public final class ScheduledBackup
{
    /** The Prometheus metrics that each run writes. */
    static final MetricList LIST = new MetricList();

    private static final Metric TIME = LIST.gauge(
        "lockstep_backup_time_seconds", "Start time of the last successful backup, in seconds since the epoch.");
    private static final Metric DURATION =
        LIST.gauge("lockstep_backup_duration_seconds", "Duration of the last successful backup.");
    private static final Metric SIZE = LIST.gauge("lockstep_backup_bytes", "Size of the last successful backup.");

    @Command(name = "ScheduledBackup", mixinStandardHelpOptions = true,
        description = "Adds a backup of the running nodes to FOLDER, named after the time. An incremental one copies " +
            "only the events that earlier backups there lack. Trading continues.")
    private static final class Arguments implements Callable<Integer>
    {
        @Option(names = "--keep", paramLabel = "N",
            description = "Delete the oldest when there are more than N; 7 by default, at least 1.")
        private int kept = 7;

        @Option(names = "--metrics-file", paramLabel = "FILE",
            description = "Write age and size as metrics, in the text format of Prometheus.")
        private Path metricsFile;

        @Option(names = "--mounted",
            description = "Fail unless FOLDER has the file " + FolderStore.MOUNT_MARK + ", which a mount point lacks.")
        private boolean isMounted;

        @Option(names = "--recheck", description = "Read all shared event segments, and replace the damaged ones.")
        private boolean isRecheck;

        @Option(names = "--reserve-mb", paramLabel = "N", description = RoomGuard.OPTION_HELP)
        private Long reserveMb;

        @Option(names = "--work-dir", paramLabel = "DIR",
            description = "Where to create backup-work, for the files on their way to S3; by default beside data.dir.")
        private Path workDir;

        @Parameters(paramLabel = "CONFIG.properties")
        private Path config;

        @Parameters(paramLabel = "FOLDER", description = "A directory, or s3://BUCKET/PREFIX.")
        private String folder;

        @Override
        public Integer call() throws IOException
        {
            if (kept < 1)
            {
                throw new SettingsException("--keep: must be 1 or more, not " + kept);
            }
            final String mounted = System.getenv().getOrDefault("LOCKSTEP_BACKUP_MOUNTED", "false");
            if (!mounted.matches("true|false"))
            {
                throw new SettingsException("LOCKSTEP_BACKUP_MOUNTED: must be true or false, not " + mounted);
            }
            final NodeConfiguration node = NodeConfiguration.read(config);
            final boolean needsMark = isMounted || Boolean.parseBoolean(mounted);
            final boolean isShared = needsMark || NodeConfiguration.hasIncrementalBackups(config);
            final BackupStore store = !S3Client.isLocation(folder) ?
                new FolderStore(Path.of(folder).toAbsolutePath(), needsMark, isShared) :
                new S3Store(new S3Client(folder, System.getenv()), Objects.requireNonNullElse(
                workDir, node.dataDir().toAbsolutePath().getParent()).resolve("backup-work"));
            final ScheduledBackup backups =
                new ScheduledBackup(node, store, kept, null == metricsFile ? null : metricsFile.toAbsolutePath());
            System.out.println("backup: " + backups.run(Instant.now(), reserveMb, isRecheck));
            return 0;
        }
    }

    private final NodeConfiguration node;
    private final BackupStore store;
    private final int kept;
    private final Path metricsFile;

    /**
     * @param node the configuration of any cluster node on this machine.
     * @param kept the number of backups to retain.
     * @param metricsFile null to write no metrics.
     */
    ScheduledBackup(final NodeConfiguration node, final BackupStore store, final int kept, final Path metricsFile)
    {
        this.node = node;
        this.store = store;
        this.kept = kept;
        this.metricsFile = metricsFile;
    }

    public static void main(final String[] args)
    {
        ProcessBootstrap.logAsTool();
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine()
    {
        return NodeTool.of(new Arguments(), ScheduledBackup::logFailure);
    }

    /** A plain IOException is the backup's own, and its message says what to do. */
    private static void logFailure(final Throwable ex)
    {
        if (IOException.class == ex.getClass() && null == ex.getCause())
        {
            NodeLog.LOG.error("backup failed: {}", ex.getMessage());
        }
        else
        {
            NodeLog.LOG.error("backup failed", ex);
        }
    }

    /** Returns where the new backup is. */
    String run(final Instant now, final Long reserveMb, final boolean isRecheck) throws IOException
    {
        final long beginNs = System.nanoTime();
        final String name = now.truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '-');
        final Path unfinished = store.begin(name);
        final String backup;
        final long sizeBytes;
        boolean isOutOfRoom = false;
        try
        {
            final RoomGuard room = new RoomGuard(unfinished, node.dataDir(), node.diskReservePercent() > 0, reserveMb);
            final SegmentCollector.Result result = NodeBackup.copy(node, unfinished, store, room, isRecheck);
            sizeBytes = UncheckedIo.sizeBytes(unfinished) + (store.isLocal() ? 0 : result.segmentBytes());
            backup = store.commit(name, result.segments(), kept, room);
        }
        catch (final RoomGuard.NoRoomException ex)
        {
            isOutOfRoom = true;
            throw ex;
        }
        finally
        {
            store.cleanUp(isOutOfRoom);
        }
        if (null != metricsFile)
        {
            new Scrape(LIST)
                .add(TIME, now.getEpochSecond())
                .add(DURATION, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs) / 1e3)
                .add(SIZE, sizeBytes)
                .write(metricsFile);
            // The collector runs as another user, and the service's umask hides all files.
            Files.setPosixFilePermissions(metricsFile, PosixFilePermissions.fromString("rw-r--r--"));
        }
        return backup;
    }
}
