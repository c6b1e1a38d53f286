package io.lockstep.deploy.chaos.disk;

import io.lockstep.sbe.common.RejectCode;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
class FileCorrupterTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final int DEPOSITS = 200;
    private static final long ACCOUNT_ID = 7;
    /** The segments are cut to this length, which keeps all their frames, so that copies are quick. */
    private static final int SEGMENT_LENGTH = 1 << 18;

    @TempDir
    private static Path days;
    private static Path earlier;
    private static Path intact;

    @TempDir
    private Path data;

    @BeforeAll
    static void runANodeForTwoDays() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            earlier = runDay(cluster, 1);
            cluster.start(0);
            cluster.awaitReady();
            intact = runDay(cluster, 2);
        }
    }

    private static Path runDay(final TestCluster cluster, final int day) throws IOException
    {
        try (TestClient client = cluster.connect(TestPrincipals.GATEWAY))
        {
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            trading.createAccount(ACCOUNT_ID);
            for (int i = 0; i < DEPOSITS; i++)
            {
                assertEquals(RejectCode.NONE, trading.deposit(ACCOUNT_ID, TestTrading.BTC, 1, "d" + day + "-" + i));
            }
            Files.createFile(cluster.dataDir(0).resolve("take-snapshot"));
            Await.until("a snapshot", () -> cluster.node(0).snapshotCount() > 0);
        }
        cluster.stop(0);
        final Path copy = days.resolve("day-" + day);
        FolderCopier.copy(cluster.dataDir(0), copy);
        for (final Path file : files(copy))
        {
            try (RandomAccessFile cut = new RandomAccessFile(file.toFile(), "rw"))
            {
                cut.setLength(Math.min(cut.length(), SEGMENT_LENGTH));
            }
        }
        // Only a restore writes this one.
        Files.writeString(copy.resolve("restore.properties"), "day=" + day);
        for (final String name : List.of("watermark", "metadata.copy"))
        {
            if (!Files.exists(copy.resolve(name)))
            {
                Files.writeString(copy.resolve(name), "day=" + day);
            }
        }
        return copy;
    }

    static List<Damage> damages()
    {
        return Damage.ALL;
    }

    @ParameterizedTest
    @MethodSource("damages")
    void shouldChangeOneFileOfTheKind(final Damage damage) throws IOException
    {
        final Optional<String> done = corrupter(SEED).apply(damage);

        final String what = "seed " + SEED + ": " + done;
        assertTrue(done.isPresent(), what);
        final List<Path> changed = changedFiles(intact);
        if (FileKind.FOLDER != damage.file())
        {
            assertEquals(1, changed.size(), what);
            assertTrue(damage.file().files(intact).containsAll(changed), what + " changed " + changed);
        }
        else if (DamageKind.EMPTY == damage.kind())
        {
            assertEquals(List.of(), files(data));
        }
        else
        {
            assertEquals(List.of(), changedFiles(earlier));
        }
    }

    @Test
    void shouldKeepLocalDamageWithinItsSpanAndItsPartOfTheFrame() throws IOException
    {
        final Span span = new Span(5_000, 20_000);
        final Segment log = Segment.list(intact, FileKind.LOG).get(0);
        final byte[] before = Files.readAllBytes(log.file());
        for (long seed = SEED; seed < SEED + 5; seed++)
        {
            for (final DamageKind kind : FileKind.LOG.damageKinds().stream().filter(DamageKind::isLocal).toList())
            {
                final String what = "seed " + seed + ": " + corrupter(seed).apply(new Damage(FileKind.LOG, kind), span);

                final byte[] after = Files.readAllBytes(data.resolve(intact.relativize(log.file())));
                assertTrue(IntStream.range(0, before.length)
                    .allMatch((i) -> before[i] == after[i] || span.contains(i, 1)), what);
                final int first = Arrays.mismatch(before, after);
                assertTrue(first >= 0, what);
                if (DamageKind.HEADER_BIT == kind || DamageKind.PAYLOAD_BIT == kind)
                {
                    assertEquals(DamageKind.HEADER_BIT == kind, log.frames().stream().anyMatch(
                        (frame) -> frame.offset() <= first && first < frame.offset() + Segment.HEADER_LENGTH), what);
                }
            }
        }
    }

    @Test
    void shouldChangeNothingWithoutAnEarlierDay() throws IOException
    {
        FolderCopier.copy(intact, data);
        final FileCorrupter corrupter = new FileCorrupter(data, days.resolve("none"), new Random(SEED));

        Damage.ALL.stream().filter((damage) -> DamageKind.EARLIER == damage.kind())
            .forEach((damage) -> assertEquals(Optional.empty(), corrupter.apply(damage)));

        assertEquals(List.of(), changedFiles(intact));
    }

    private FileCorrupter corrupter(final long seed)
    {
        FolderCopier.copy(intact, data);
        return new FileCorrupter(data, earlier, new Random(seed));
    }

    /** The files of the original that the damaged directory lacks, or has with another content. */
    private List<Path> changedFiles(final Path original) throws IOException
    {
        final List<Path> changed = new ArrayList<>();
        for (final Path file : files(original))
        {
            final Path copy = data.resolve(original.relativize(file));
            if (!Files.exists(copy) || Files.mismatch(file, copy) >= 0)
            {
                changed.add(file);
            }
        }
        return changed;
    }

    private static List<Path> files(final Path folder) throws IOException
    {
        try (Stream<Path> all = Files.walk(folder))
        {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
