package io.lockstep.system;

import io.lockstep.node.integrity.Watermark;
import io.lockstep.restore.DurableFiles;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Only the log is fsynced before commit. Log replay regenerates the events that a power loss destroys. */
@Tag("system")
@Tag("slow")
@Timeout(120)
class LostEventsTest
{
    private static final int PAGE_BYTES = 4096;
    private static final int ORDERS = 60;

    /** An orderly end writes down where the recording ends, but its last pages may still be missing. */
    @ParameterizedTest(name = "{0} pages lost, the next file was begun: {1}, after an orderly end: {2}")
    @CsvSource({"1, false, false", "1, true, false", "1000, false, false", "1000, true, false", "1, false, true",
        "1000, false, true"})
    void shouldRecordAgainWhatTheDiskNeverHad(
        final int lostPages, final boolean hasNextFile, final boolean isOrderly) throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            cluster.forceToDisk();
            cluster.start(0);
            cluster.awaitReady();
            final TestTrading gateway = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            gateway.setUp();
            for (int i = 0; i < ORDERS; i++)
            {
                gateway.limit(1001, Side.SELL, 5_000_000, 10_000, "order-" + i);
            }
            final List<byte[]> events = cluster.recordedEvents(0);
            assertTrue(events.stream().mapToInt((event) -> event.length).sum() > 3 * PAGE_BYTES, "some pages");
            final Path disk = cluster.dataDir(0);
            final Path atPowerCut = disk.resolveSibling("at-power-cut");
            copy(disk, atPowerCut);
            final long recordingId = cluster.eventRecording(0);
            cluster.stop(0);
            if (!isOrderly)
            {
                cluster.wipe(0);
                Files.move(atPowerCut, disk);
            }

            final Path file = disk.resolve("archive").resolve(recordingId + "-0.rec");
            final long length = Files.size(file);
            try (RandomAccessFile written = new RandomAccessFile(file.toFile(), "rw"))
            {
                written.seek(PAGE_BYTES);
                written.write(new byte[lostPages * PAGE_BYTES]);
            }
            if (hasNextFile)
            {
                Files.write(file.resolveSibling(recordingId + "-" + length + ".rec"), new byte[PAGE_BYTES]);
            }

            cluster.start(0);
            cluster.awaitReady();
            cluster.awaitEvent(events.size());
            final List<byte[]> again = cluster.recordedEvents(0);
            for (int i = 0; i < events.size(); i++)
            {
                assertArrayEquals(events.get(i), again.get(i), "event " + (i + 1));
            }
        }
    }

    private static void copy(final Path from, final Path to) throws IOException
    {
        // The node is running, and a watermark that is copied after the log would be ahead of it.
        final byte[] watermark = Files.readAllBytes(from.resolve(Watermark.FILE));
        try (Stream<Path> files = Files.walk(from))
        {
            for (final Path file : files.filter((it) -> !it.toString().endsWith(DurableFiles.UNFINISHED)).toList())
            {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        Files.write(to.resolve(Watermark.FILE), watermark);
    }
}
