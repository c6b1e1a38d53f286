package io.lockstep.node;

import io.lockstep.metrics.Metric;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;
import io.lockstep.restore.DurableFiles;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    private static final String USAGE = """
        Usage: ScheduledBackup [--keep N] [--metrics-file FILE] CONFIG.properties FOLDER
        Copies the data of the running nodes into a new folder in FOLDER, named after the time. Trading continues.
          --keep N              delete the oldest when there are more than N; 7 by default, at least 1
          --metrics-file FILE   write age and size as metrics, in the text format of Prometheus""";
    private static final String NAME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\dZ";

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

    /**
     * Takes a backup. Exits with 0 on success, 1 on failure and 2 on a usage error.
     *
     * @param args see {@link #USAGE}.
     */
    public static void main(final String[] args)
    {
        try
        {
            final Path made = of(args).run(Instant.now());
            System.out.println("backup: " + made);
            System.exit(0);
        }
        catch (final ConfigurationException ex)
        {
            System.err.println(ex.getMessage());
            System.exit(2);
        }
        catch (final IOException | RuntimeException ex)
        {
            NodeLog.LOG.error("backup failed", ex);
            System.exit(1);
        }
    }

    static ScheduledBackup of(final String... args)
    {
        final Deque<String> words = new ArrayDeque<>(List.of(args));
        int kept = 7;
        Path metricsFile = null;
        while (words.size() > 2)
        {
            final String option = words.remove();
            final String value = words.remove();
            switch (option)
            {
                case "--keep" -> kept = count(value);
                case "--metrics-file" -> metricsFile = Path.of(value).toAbsolutePath();
                default -> throw new ConfigurationException("no such option: " + option + "\n" + USAGE);
            }
        }
        if (2 != words.size())
        {
            throw new ConfigurationException(USAGE);
        }
        return new ScheduledBackup(NodeConfiguration.read(Path.of(words.remove())),
            Path.of(words.remove()).toAbsolutePath(), kept, metricsFile);
    }

    private static int count(final String value)
    {
        if (!value.matches("[1-9]\\d{0,8}"))
        {
            throw new ConfigurationException("--keep: must be 1 or more, not " + value);
        }
        return Integer.parseInt(value);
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
                .add(SIZE, sizeBytes(backup))
                .write(metricsFile);
            // The collector runs as another user, and the service's umask hides all files.
            Files.setPosixFilePermissions(metricsFile, PosixFilePermissions.fromString("rw-r--r--"));
        }
        return backup;
    }

    private void deleteUnfinished() throws IOException
    {
        list(DurableFiles.UNFINISHED).forEach((unfinished) -> IoUtil.delete(unfinished.toFile(), false));
    }

    /** The backups with this suffix, oldest first. Files with other names are left out. */
    private List<Path> list(final String suffix) throws IOException
    {
        try (Stream<Path> files = Files.list(folder))
        {
            return files.filter((file) -> file.getFileName().toString().matches(NAME + Pattern.quote(suffix)))
                .sorted().toList();
        }
    }

    private static long sizeBytes(final Path backup) throws IOException
    {
        try (Stream<Path> files = Files.walk(backup))
        {
            return files.map(Path::toFile).mapToLong((file) -> file.isFile() ? file.length() : 0).sum();
        }
    }
}
