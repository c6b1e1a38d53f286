package io.lockstep.node.integrity;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.testing.LoopDisk;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class DiskVerifierTest
{
    private static final int TERM_LENGTH = 2 << 20;
    private static final int SEGMENT_LENGTH = 2 * TERM_LENGTH;
    private static final int MTU_LENGTH = 8192;
    /** Longer than a block and a frame, so that its check needs further reads. */
    private static final int LEAST_PADDING_LENGTH = 20_000;

    private final long seed = Long.getLong("lockstep.seed", 1);
    private final Random random = new Random(seed);
    private final TreeSet<Integer> positions = new TreeSet<>();
    private final ByteBuffer frames = ByteBuffer.allocate(SEGMENT_LENGTH);
    private final IntegrityStatus status = new IntegrityStatus();
    private final DiskVerifier verifier = new DiskVerifier(status);
    @TempDir
    private Path dir;
    private StoredRecording recording;
    private Path segment;

    @BeforeEach
    void record() throws IOException
    {
        System.out.println("DiskVerifierTest -Dlockstep.seed=" + seed);
        recording = recordingIn(dir);
        final byte[] payload = new byte[MTU_LENGTH - RecordedFrames.HEADER_LENGTH];
        while (frames.hasRemaining())
        {
            final int position = frames.position();
            final int left = TERM_LENGTH - position % TERM_LENGTH;
            final int length = random.nextBoolean() ? payload.length : random.nextInt(1, payload.length);
            random.nextBytes(payload);
            positions.add(position);
            frames.put(left < LEAST_PADDING_LENGTH + MTU_LENGTH ?
                RecordedFrames.padding(recording, position, position + left) :
                RecordedFrames.message(recording, position, new UnsafeBuffer(payload), 0, length));
        }
        positions.add(SEGMENT_LENGTH);
        segment = Files.write(recording.files().file(0), frames.array());
        assumeTrue(FrameScanner.supportsDirectIo(segment), "the file system lacks direct I/O");
    }

    private static StoredRecording recordingIn(final Path archiveDir)
    {
        return new StoredRecording(new SegmentFiles(archiveDir, 0, 0, SEGMENT_LENGTH, TERM_LENGTH),
            AeronArchive.NULL_POSITION, StoredRecording.LOG_STREAM_ID, 7, MTU_LENGTH);
    }

    @Test
    void shouldVerifyEveryRangeOfAnIntactSegment()
    {
        assertEquals(SEGMENT_LENGTH, verifier.verify(recording, 0, SEGMENT_LENGTH));
        assertEquals(0, status.repairCount());
        for (final int from : positions.headSet(SEGMENT_LENGTH))
        {
            final int to = Math.min(SEGMENT_LENGTH, from + (1 << random.nextInt(21)));
            assertEquals((long)positions.ceiling(to), FrameScanner.scanDirect(recording, from, to), "from " + from);
        }
    }

    @Test
    void shouldStopAtDamageAndRewriteNothing() throws IOException
    {
        final int damaged = positions.floor(TERM_LENGTH + TERM_LENGTH / 2);
        final byte[] flipped = frames.array().clone();
        flipped[damaged + RecordedFrames.HEADER_LENGTH] ^= 1;
        for (final byte[] bytes : new byte[][]{flipped, Arrays.copyOf(frames.array(), damaged + 1)})
        {
            Files.write(segment, bytes);
            assertEquals(damaged, FrameScanner.scanDirect(recording, 0, SEGMENT_LENGTH));
            assertEquals(damaged, verifier.verify(recording, 0, SEGMENT_LENGTH));
            assertArrayEquals(bytes, Files.readAllBytes(segment));
        }

        Files.delete(segment);
        assertEquals(0, FrameScanner.scanDirect(recording, 0, SEGMENT_LENGTH));
        assertEquals(0, verifier.verify(recording, 0, SEGMENT_LENGTH));
        assertFalse(Files.exists(segment) || FrameScanner.supportsDirectIo(segment));
        assertEquals(0, status.repairCount());
    }

    @Test
    @Tag("system")
    void shouldReportDamageOnTheDiskUntilARewriteSucceeds() throws IOException
    {
        try (LoopDisk disk = LoopDisk.mount(dir))
        {
            recording = recordingIn(disk.root());
            segment = Files.write(recording.files().file(0), frames.array());
            final FileTime modified = FileTime.fromMillis(1_000_000);
            Files.setLastModifiedTime(segment, modified);
            final int padding = positions.lower(TERM_LENGTH);
            flipOnDisk(disk, RecordedFrames.HEADER_LENGTH);
            flipOnDisk(disk, padding + LEAST_PADDING_LENGTH / 2);
            final List<String> suspects = new ArrayList<>();

            LoopDisk.run("chattr", "+i", segment.toString());
            assertEquals(padding, verifier.verify(recording, 0, padding));
            assertEquals(TERM_LENGTH, verifier.verify(recording, padding, TERM_LENGTH));
            verifier.retry(suspects::add);
            assertEquals(1, status.damageCount());
            assertEquals(0, status.repairCount());

            LoopDisk.run("chattr", "-i", segment.toString());
            verifier.retry(suspects::add);
            assertEquals(0, status.damageCount());
            assertEquals(2, status.repairCount());
            assertEquals(List.of(), suspects);
            assertEquals(SEGMENT_LENGTH, FrameScanner.scanDirect(recording, 0, SEGMENT_LENGTH));
            assertArrayEquals(frames.array(), Files.readAllBytes(segment));
            assertEquals(modified, Files.getLastModifiedTime(segment));

            flipOnDisk(disk, RecordedFrames.HEADER_LENGTH);
            LoopDisk.run("chattr", "+i", segment.toString());
            verifier.verify(recording, 0, 1);
            LoopDisk.run("dd", "if=" + segment, "iflag=nocache", "count=0");
            verifier.retry(suspects::add);
            assertEquals(List.of(recording.segmentName(0)), suspects, "after the intact page was evicted");
            assertEquals(1, status.damageCount(), "until the disk's copy is intact");

            LoopDisk.run("chattr", "-i", segment.toString());
            final Path moved = Files.move(segment, segment.resolveSibling("moved"));
            Files.createSymbolicLink(segment, segment);
            assertThrows(UncheckedIOException.class, () -> verifier.retry(suspects::add));
            Files.move(moved, segment, StandardCopyOption.REPLACE_EXISTING);
            verifier.retry(suspects::add);
            assertEquals(1, status.damageCount(), "after the file could not be opened");

            Files.delete(segment);
            verifier.retry(suspects::add);
            assertEquals(0, status.damageCount(), "after a purge");
        }
    }

    @Test
    @Tag("system")
    void shouldRewriteCachedFramesOnBothSidesOfDamageThatNeedsAPeer() throws IOException
    {
        try (LoopDisk disk = LoopDisk.mount(dir))
        {
            recording = recordingIn(disk.root());
            final int everywhere = positions.floor(TERM_LENGTH / 2) + RecordedFrames.HEADER_LENGTH;
            final byte[] flipped = frames.array().clone();
            flipped[everywhere] ^= 1;
            segment = Files.write(recording.files().file(0), flipped);
            flipOnDisk(disk, RecordedFrames.HEADER_LENGTH);
            flipOnDisk(disk, TERM_LENGTH + RecordedFrames.HEADER_LENGTH);

            final long frame = everywhere - RecordedFrames.HEADER_LENGTH;
            assertEquals(frame, verifier.verify(recording, 0, SEGMENT_LENGTH, () -> {}));
            assertEquals(frame, FrameScanner.scanDirect(recording, 0, SEGMENT_LENGTH), "while no peer answers");

            assertEquals(SEGMENT_LENGTH, verifier.verify(recording, 0, SEGMENT_LENGTH, () ->
            {
                try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw"))
                {
                    file.seek(everywhere);
                    file.write(frames.get(everywhere));
                }
            }));
            assertEquals(1, status.repairCount());
            assertEquals(SEGMENT_LENGTH, FrameScanner.scanDirect(recording, 0, SEGMENT_LENGTH));
        }
    }

    private void flipOnDisk(final LoopDisk disk, final int position) throws IOException
    {
        try (RandomAccessFile device = disk.openBeneath(segment, position))
        {
            device.write(frames.get(position) ^ 1);
        }
    }
}
