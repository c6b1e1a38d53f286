package io.lockstep.deploy.chaos.disk;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.lockstep.node.integrity.Finding;
import io.lockstep.node.integrity.FolderFrameSource;
import io.lockstep.node.integrity.FrameSource;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.integrity.SegmentRepairer;
import io.lockstep.node.integrity.SetAsideStore;
import io.lockstep.node.integrity.StorageRepairer;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.node.storage.SnapshotTrigger;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Damages the folder of a small node in every place, and has the node's checks run on it, with a peer and without one.
 * A node that would then start must read what it would have read from the intact folder.
 * <p>
 * It takes a sample of the cases. {@code -Dsweep.step=1} takes all.
 */
@Tag("system")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class DamageSweepTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final int STEP = Integer.getInteger("sweep.step", 61);
    private static final int RANDOM_PLACES = 10_000;
    private static final int DRAWS_OF_EACH_DAMAGE = 61;
    private static final int SECTOR_LENGTH = 512;
    private static final Logger NODE_LOG = (Logger)LoggerFactory.getLogger("io.lockstep.node.integrity");

    private static Path dir;
    private static FolderImage stopped;
    private static FolderImage crashed;
    private static long snapshotEventPosition;

    private final Random random = new Random(SEED);
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<String> silent = new ArrayList<>();
    private FolderImage image;
    private RecoveryInput original;

    private interface Fault
    {
        /** Describes the damage; empty if it has changed nothing. */
        Optional<String> apply(Path dataDir) throws IOException;
    }

    @BeforeAll
    static void runANode() throws IOException
    {
        NODE_LOG.setLevel(Level.OFF);
        // Each repair fsyncs.
        dir = Files.createTempDirectory(Path.of("/dev/shm"), "lockstep-sweep-");
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            new RestoreManifest("sweep", "backup", 0, 0, 0, 0).write(cluster.dataDir(0));
            cluster.start(0);
            cluster.awaitReady();
            final TestTrading first = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            first.setUp();
            snapshot(cluster);
            cluster.stop(0);
            FolderImage.of(cluster.dataDir(0)).writeTo(dir.resolve("earlier"));

            cluster.start(0);
            cluster.awaitReady();
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trade(trading, "a");
            snapshot(cluster);
            snapshotEventPosition = cluster.node(0).status().eventPosition();
            // The log has this message in fragments.
            client.send(new UnsafeBuffer(new byte[3_000]), 3_000);
            trade(trading, "b");
            final long eventPosition = cluster.node(0).status().eventPosition();
            Await.until("the proofs are current", () ->
                Watermark.read(cluster.dataDir(0)).eventPosition() == eventPosition &&
                cluster.dataDir(0).resolve("metadata.copy").toFile().lastModified() >=
                cluster.dataDir(0).resolve("cluster/recording.log").toFile().lastModified());
            crashed = FolderImage.of(cluster.dataDir(0));
            cluster.stop(0);
            stopped = FolderImage.of(cluster.dataDir(0));
        }
        stopped.writeTo(dir.resolve("peer"));
    }

    private static void trade(final TestTrading trading, final String prefix)
    {
        for (int i = 0; i < 8; i++)
        {
            trading.limit(1001 + i % 2, 0 == i % 2 ? Side.SELL : Side.BUY, 5_000_000, 10_000, prefix + i);
        }
    }

    private static void snapshot(final TestCluster cluster)
    {
        final long count = cluster.node(0).snapshotCount();
        new SnapshotTrigger(cluster.dataDir(0)).request();
        Await.until("a snapshot", () -> cluster.node(0).snapshotCount() > count);
    }

    @AfterAll
    static void deleteFolders()
    {
        NODE_LOG.setLevel(null);
        IoUtil.delete(dir.toFile(), true);
    }

    private void begin(final boolean hasCrashed) throws IOException
    {
        image = hasCrashed ? crashed : stopped;
        final Path dataDir = image.writeTo(dir.resolve("node"));
        if (hasCrashed)
        {
            // A kill leaves the watermark at the end of the log, but the image was taken while the node ran.
            final Finding finding = new StorageRepairer(dataDir, List.of(), new IntegrityStatus()).repair();
            image = new FolderImage(new LinkedHashMap<>(image.files()));
            image.files().put(Path.of(Watermark.FILE), FolderImage.of(dataDir).files().get(Path.of(Watermark.FILE)));
            assertEquals(Finding.State.INTACT, finding.state());
        }
        final IntegrityStatus status = new IntegrityStatus();
        assertEquals(
            Finding.State.INTACT, new StorageRepairer(image.writeTo(dataDir), List.of(), status).repair().state());
        assertEquals(0, status.repairCount());
        original = RecoveryInput.of(dataDir);
        image.writeTo(dataDir);
    }

    @ParameterizedTest(name = "after a crash: {0}")
    @ValueSource(booleans = {false, true})
    void shouldLeaveNoFlippedBitUnnoticed(final boolean hasCrashed) throws IOException
    {
        begin(hasCrashed);
        final List<Map.Entry<Path, Long>> places = new ArrayList<>();
        final Path dataDir = dir.resolve("node");
        for (final FileKind kind : FileKind.values())
        {
            if (kind.isSegment())
            {
                Segment.list(dataDir, kind).stream().flatMap((segment) -> segment.frames().stream())
                    .forEach((frame) -> LongStream.range(0, Segment.HEADER_LENGTH).forEach(
                    (i) -> places.add(Map.entry(dataDir.relativize(frame.file()), frame.offset() + i))));
            }
        }
        // Catalog and vote file are a megabyte long, and mostly unused. The random places cover that rest.
        image.files().forEach((file, content) -> LongStream.range(0, file.toString().endsWith(".rec") ? 0 :
            Math.min(content.length(), content.used().length + SECTOR_LENGTH))
            .forEach((offset) -> places.add(Map.entry(file, offset))));
        final List<Path> files = List.copyOf(image.files().keySet());
        for (int i = 0; i < RANDOM_PLACES; i++)
        {
            final Path file = files.get(random.nextInt(files.size()));
            final FolderImage.Content content = image.files().get(file);
            places.add(Map.entry(file, random.nextLong(0 == i % 5 ? content.length() : content.used().length)));
        }

        // A start after a crash reads the unused rest of two segments, which takes ten times as long.
        final int step = hasCrashed ? 7 * STEP : STEP;
        for (int i = random.nextInt(step); i < places.size(); i += step)
        {
            final Map.Entry<Path, Long> place = places.get(i);
            final int bit = random.nextInt(Byte.SIZE);
            check((folder) ->
            {
                FileCorrupter.flipBit(folder.resolve(place.getKey()), place.getValue(), bit);
                return Optional.of("bit " + bit + " of " + place);
            });
        }
        end();
    }

    @ParameterizedTest(name = "after a crash: {0}")
    @ValueSource(booleans = {false, true})
    void shouldLeaveNoDamageOfTheFaultModelUnnoticed(final boolean hasCrashed) throws IOException
    {
        begin(hasCrashed);
        // Only the peers can tell that a whole folder is an empty or an old one.
        for (final Damage damage : Damage.ALL.stream().filter((it) -> FileKind.FOLDER != it.file()).toList())
        {
            for (int i = 0; i < DRAWS_OF_EACH_DAMAGE; i += STEP)
            {
                final long seed = random.nextLong();
                check((folder) -> new FileCorrupter(folder, dir.resolve("earlier"), new Random(seed)).apply(damage));
            }
        }
        end();
    }

    /** A power loss tears the write that follows the watermark. */
    @ParameterizedTest(name = "the fault is a flipped bit: {0}")
    @ValueSource(booleans = {false, true})
    void shouldCutATornWriteButNeverTakeDamageForOne(final boolean isFlip) throws IOException
    {
        final Path dataDir = crashed.writeTo(dir.resolve("node"));
        final Segment log = Segment.list(dataDir, FileKind.LOG).get(0);
        final Segment.Frame fragment =
            log.frames().stream().filter((frame) -> frame.length() > 2 * SECTOR_LENGTH).findFirst().orElseThrow();
        // Nothing tells that the fragment was committed: the events after the snapshot were not fsynced either.
        Files.copy(dir.resolve("earlier").resolve(Watermark.FILE), dataDir.resolve(Watermark.FILE),
            StandardCopyOption.REPLACE_EXISTING);
        zero(FileKind.EVENTS.files(dataDir).get(0), snapshotEventPosition, 64 * SECTOR_LENGTH);
        if (isFlip)
        {
            FileCorrupter.flipBit(log.file(), fragment.offset() + Integer.BYTES - 1, 7);
        }
        else
        {
            // Its payload is mostly zeros, so the lost sector must have the next header.
            zero(log.file(), fragment.offset() + fragment.length() & -SECTOR_LENGTH, SECTOR_LENGTH);
        }

        final IntegrityStatus status = new IntegrityStatus();
        final Finding finding = new StorageRepairer(dataDir, List.of(), status).repair();

        assertEquals(isFlip ? Finding.State.TAIL_LOST : Finding.State.INTACT, finding.state());
        assertEquals(0, status.repairCount());
        final long end = fragment.position() + (isFlip ? 0 : fragment.length());
        assertEquals(end, finding.logEnd());
        assertEquals(isFlip, FolderImage.used(log.file()).length > end, "the log still has what follows");
        assertEquals(!isFlip, Files.isDirectory(dataDir.resolve(SetAsideStore.FOLDER)), "something is set aside");
    }

    private static void zero(final Path path, final long offset, final int length) throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
        {
            file.seek(offset);
            file.write(new byte[length]);
        }
    }

    private void check(final Fault fault) throws IOException
    {
        for (final boolean hasPeer : List.of(true, false))
        {
            final Path dataDir = image.writeTo(dir.resolve("node"));
            final Optional<String> damage = fault.apply(dataDir);
            if (damage.isPresent())
            {
                final String outcome = outcome(dataDir, hasPeer);
                if (outcome.startsWith("SILENT"))
                {
                    silent.add(damage.get() + (hasPeer ? ", with a peer: " : ", alone: ") + outcome);
                }
                counts.merge((hasPeer ? "with a peer " : "alone ") + outcome.split(":")[0], 1, Integer::sum);
            }
        }
    }

    private String outcome(final Path dataDir, final boolean hasPeer) throws IOException
    {
        final List<FrameSource> peers =
            hasPeer ? List.of(new FolderFrameSource(dir.resolve("peer"), (segment) -> {})) : List.of();
        final IntegrityStatus status = new IntegrityStatus();
        final Finding finding = new StorageRepairer(dataDir, peers, status).repair();
        if (Finding.State.INTACT != finding.state())
        {
            return hasPeer ? "SILENT: a single fault was not repaired: " + finding : "refused";
        }

        final SegmentRepairer scrub = new SegmentRepairer(dataDir, peers, status, new StoppedOwner(finding.logEnd()));
        for (final Path file : image.files().keySet())
        {
            scrub.repair(file.getFileName().toString());
        }
        final String difference =
            RecoveryInput.of(dataDir).difference(original, snapshotEventPosition, status.repairCount() > 0);
        if (difference.isEmpty())
        {
            return status.repairCount() > 0 ? "repaired" : "harmless";
        }
        // Without a peer, the log before the snapshot stays damaged. No replay delivers such a frame.
        return !hasPeer && status.damageCount() > 0 ? "reported" : "SILENT: " + difference;
    }

    private void end()
    {
        System.out.println("seed " + SEED + ": " + counts + ", silent changes " + silent.size());
        assertEquals(List.of(), silent.stream().limit(10).toList(), "seed " + SEED);
        assertTrue(counts.containsKey("with a peer repaired") && counts.containsKey("alone refused"), counts::toString);
    }

    private record StoppedOwner(long committedPosition) implements SegmentRepairer.Owner
    {
        @Override
        public long appendedPosition()
        {
            return committedPosition;
        }

        @Override
        public long eventPosition()
        {
            throw new AssertionError("the start has stopped every recording");
        }

        @Override
        public void requestSnapshot()
        {
        }

        @Override
        public void invalidateSnapshot(final long logPosition, final boolean isNewest)
        {
            assertFalse(isNewest, "the start has verified the newest snapshot");
        }

        @Override
        public void onOnlySnapshotDamaged(final String description)
        {
            throw new AssertionError("the node has its whole log: " + description);
        }

        @Override
        public void onLostEvents(final String description)
        {
            throw new AssertionError("the start has verified the only segment: " + description);
        }

        @Override
        public void onFatalDamage(final String description)
        {
            throw new AssertionError(description);
        }
    }
}
