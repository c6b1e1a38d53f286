package io.lockstep.benchmarks.cluster;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterControl;
import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.client.ExchangeClient;
import io.lockstep.clock.SlewedClock;
import io.lockstep.node.ExchangeNode;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.node.clock.ClockSettings;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Makes the data of an old exchange. One real node starts in the past, and its clock steps an hour at a time up to the
 * present. Each hour has a trade, further events and a snapshot. The node purges its log and its snapshots as usual,
 * and restarts into a new Raft term every two weeks. Single-threaded.
 */
public final class ExchangeAger
{
    private static final int HOURS_PER_DAY = 24;
    private static final int HOURS_PER_TERM = 14 * HOURS_PER_DAY;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    /** The frame of a move's event. */
    private static final int MOVE_BYTES = 160;
    /** The events, the log, and two snapshots each of the service and the consensus module. */
    private static final int KEPT_RECORDINGS = 6;
    private static final long SEGMENT_BYTES = 64 << 20;
    private static final int MAX_MOVES = 100_000;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long JUDGE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);

    private final ClusterFolder folder;
    private final NodeConfiguration configuration;
    private final int hours;
    private final long bytesPerHour;
    private volatile int hour;
    private long moveCount;
    private long printedNs = System.nanoTime();

    private ExchangeAger(
        final ClusterFolder folder, final Path dataDir, final int days, final long bytesPerDay, final Archive archive)
        throws IOException
    {
        this.folder = folder;
        hours = days * HOURS_PER_DAY;
        bytesPerHour = inMidSegment(days * bytesPerDay) / hours;
        configuration = NodeConfiguration.read(folder.configure(0, Map.of("data.dir", dataDir.toString(),
            "profile", "fast", "snapshot.mode", "pause", "scrub.mb.per.second", "0", "datagram.bytes", "8192",
            "events.archive.dir", archive.dir().toString(), "events.archive.compress", "" + archive.isCompressed())));
    }

    /**
     * Rounds a size to the middle of a segment. Several operations copy the last event segment, so exchanges are
     * comparable only if their last segments are equally full.
     */
    static long inMidSegment(final long bytes)
    {
        return bytes < SEGMENT_BYTES / 2 ? bytes : bytes - bytes % SEGMENT_BYTES + SEGMENT_BYTES / 2;
    }

    /**
     * The arguments are the days, the megabytes of events a day, the chain id, the feature level, the event archive,
     * whether that is compressed, and the nodes' empty directories.
     */
    public static void main(final String[] args) throws IOException
    {
        System.setProperty("logback.configurationFile", "logback-bench.xml");
        make(Integer.parseInt(args[0]), Long.parseLong(args[1]) << 20,
            new Genesis(Long.parseLong(args[2]), Integer.parseInt(args[3])),
            new Archive(Path.of(args[4]), Boolean.parseBoolean(args[5])),
            Arrays.stream(args).skip(6).map(Path::of).toList());
    }

    record Genesis(long chainId, int featureLevel)
    {
    }

    record Archive(Path dir, boolean isCompressed)
    {
    }

    static void make(
        final int days, final long bytesPerDay, final Genesis genesis, final Archive archive,
        final List<Path> dataDirs) throws IOException
    {
        final Path work = dataDirs.get(0).resolveSibling("ageing");
        try (ClusterFolder folder = new ClusterFolder(1))
        {
            final ExchangeAger ager = new ExchangeAger(folder, work, days, bytesPerDay, archive);
            while (ager.hour < ager.hours)
            {
                ager.runTerm(genesis);
            }
            for (final Path dataDir : dataDirs)
            {
                install(work, dataDir);
            }
        }
        finally
        {
            IoUtil.delete(work.toFile(), true);
        }
    }

    /** Complete segments of events never change, so nodes on the same disk share them by hard links. */
    private static void install(final Path work, final Path dataDir) throws IOException
    {
        final StoredRecording events = CatalogImage.read(work.resolve(StorageContext.ARCHIVE_FOLDER)).newestEvents();
        final Set<Path> shared = new HashSet<>();
        if (Files.getFileStore(work).equals(Files.getFileStore(Files.createDirectories(dataDir))))
        {
            final long length = events.files().fileLength();
            for (long base = 0; base + 2 * length <= events.stopPosition(); base += length)
            {
                shared.add(events.files().file(base));
            }
        }
        NodeDataCopier.copy(work, dataDir, shared::contains, System.out::println);
        for (final Path file : recordings(work))
        {
            final Path copy = dataDir.resolve(work.relativize(file));
            Files.setLastModifiedTime(
                shared.contains(file) ? Files.createLink(copy, file) : copy, Files.getLastModifiedTime(file));
        }
    }

    private long timeNs()
    {
        return SlewedClock.systemNs() - (hours - hour) * HOUR_NS;
    }

    private ExchangeClient.Context context()
    {
        return folder.address().newContext().aeronDirectoryName(folder.nodeDriver(0).toString())
            .epochNanoClock(this::timeNs).replyTimeoutNs(TIMEOUT_NS);
    }

    private void runTerm(final Genesis genesis) throws IOException
    {
        try (ExchangeNode node =
            ExchangeNode.launchWithClock(configuration, new ClockSettings(this::timeNs, 0, JUDGE_INTERVAL_NS));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(folder.nodeDriver(0).toString())))
        {
            await(node, "the election", node::isReady);
            if (0 == hour)
            {
                AgedFlow.setUp(this::context, genesis, hours);
            }
            final AtomicCounter toggle = ClusterControl.findControlToggle(aeron.countersReader(), 0);
            try (AgedFlow flow = new AgedFlow(context(), moveCount))
            {
                do
                {
                    runHour(node, flow, toggle);
                }
                while (hour < hours && 0 != hour % HOURS_PER_TERM);
                moveCount = flow.moveCount();
            }
            await(node, "the purge", () -> hour < hours || recordings(configuration.dataDir()).stream()
                .filter((file) -> file.toString().endsWith("-0.rec")).count() <= KEPT_RECORDINGS);
            final EventArchive archive = new EventArchive(configuration.upkeep().eventArchive());
            final long termCount = hour < hours ? 0 : (node.status().eventPosition() - 1) / EventStream.TERM_LENGTH;
            for (long term = UncheckedIo.get(archive::files).size() + 1; term <= termCount; term++)
            {
                final long wanted = term;
                await(node, "the event archive", () -> UncheckedIo.get(archive::files).size() >= wanted);
            }
        }
        backdate();
    }

    private void runHour(final ExchangeNode node, final AgedFlow flow, final AtomicCounter toggle) throws IOException
    {
        flow.trade(hour);
        final long endPosition = (hour + 1) * bytesPerHour;
        while (node.status().eventPosition() + MOVE_BYTES <= endPosition)
        {
            flow.move((int)Math.min(MAX_MOVES, (endPosition - node.status().eventPosition()) / MOVE_BYTES));
        }
        if (0 == hour % HOURS_PER_DAY)
        {
            backdate();
        }

        hour++;
        final long nextHourNs = timeNs() - HOUR_NS / 2;
        final long snapshotCount = node.snapshotCount();
        await(node, "the snapshot to begin", () -> ClusterControl.ToggleState.SNAPSHOT.toggle(toggle));
        await(node, "the snapshot", () -> node.snapshotCount() > snapshotCount);
        await(node, "the next hour", () -> node.status().counters().tickTimeNs() > nextHourNs);
        if (System.nanoTime() - printedNs > PROGRESS_NS || hours == hour)
        {
            printedNs = System.nanoTime();
            System.out.printf("aged %d of %d days: %d snapshots, %d terms, %d events in %d MB%n", hour / HOURS_PER_DAY,
                hours / HOURS_PER_DAY, hour, node.status().leadershipTermId() + 1, node.status().eventSeq(),
                node.status().eventPosition() >> 20);
        }
    }

    /** Backdates the event segments, because retention takes a segment's age from its modification time. */
    private void backdate() throws IOException
    {
        final FileTime now = FileTime.from(timeNs(), TimeUnit.NANOSECONDS);
        for (final Path file : recordings(configuration.dataDir()))
        {
            // The node may purge the file meanwhile, so that is no error.
            if (file.toFile().lastModified() > now.toMillis() && !file.toFile().setLastModified(now.toMillis()) &&
                Files.exists(file))
            {
                throw new IOException("cannot set the modification time of " + file);
            }
        }
    }

    private static List<Path> recordings(final Path dataDir)
    {
        return UncheckedIo.list(dataDir.resolve(StorageContext.ARCHIVE_FOLDER)).stream()
            .filter((file) -> file.toString().endsWith(".rec")).toList();
    }

    private static void await(final ExchangeNode node, final String what, final BooleanSupplier condition)
    {
        final long beginNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            if (node.hasFailed() || System.nanoTime() - beginNs > TIMEOUT_NS)
            {
                throw new IllegalStateException(
                    (node.hasFailed() ? "the node has failed" : "timed out") + " while waiting for " + what);
            }
            LockSupport.parkNanos(PARK_NS);
        }
    }
}
