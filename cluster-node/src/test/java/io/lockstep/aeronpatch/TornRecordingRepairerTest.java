package io.lockstep.aeronpatch;

import io.aeron.archive.checksum.Checksums;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** Uses a recording with frames of 1,056 bytes, so that the fourth frame straddles a page boundary. */
class TornRecordingRepairerTest
{
    private static final int FILE_LENGTH = 128 * 1024;
    private static final int PAGE_LENGTH = 4096;
    private static final int FRAME_LENGTH = 1024 + DataHeaderFlyweight.HEADER_LENGTH;
    private static final int ON_TWO_PAGES = 3 * FRAME_LENGTH;

    private final UnsafeBuffer content = new UnsafeBuffer(ByteBuffer.allocateDirect(FILE_LENGTH));
    @TempDir
    private Path archiveDir;
    private SegmentFiles recording;

    @BeforeEach
    void begin()
    {
        recording = new SegmentFiles(archiveDir, 3, 0, FILE_LENGTH, FILE_LENGTH / 2);
    }

    /** As the archive writes it, with the checksum in place of the session's id. */
    private void putFrame(final int at, final int lengthUntilZeros)
    {
        final int body = at + DataHeaderFlyweight.HEADER_LENGTH;
        content.setMemory(body, lengthUntilZeros, (byte)'x');
        content.putInt(at, FRAME_LENGTH);
        content.putShort(at + DataHeaderFlyweight.TYPE_FIELD_OFFSET, (short)DataHeaderFlyweight.HDR_TYPE_DATA);
        content.putInt(at + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, Checksums.crc32c().compute(
            content.addressOffset(), body, FRAME_LENGTH - DataHeaderFlyweight.HEADER_LENGTH));
    }

    private void putFrames(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            putFrame(i * FRAME_LENGTH, FRAME_LENGTH - DataHeaderFlyweight.HEADER_LENGTH);
        }
    }

    private byte[] bytes()
    {
        final byte[] bytes = new byte[FILE_LENGTH];
        content.getBytes(0, bytes);
        return bytes;
    }

    private void write(final long begin) throws IOException
    {
        Files.write(recording.file(begin), bytes());
    }

    private void assertEnd(final int end) throws IOException
    {
        final byte[] before = bytes();
        final byte[] after = Files.readAllBytes(recording.file(0));
        assertEquals(FILE_LENGTH, after.length);
        assertArrayEquals(Arrays.copyOf(before, end), Arrays.copyOf(after, end), "what was whole");
        assertArrayEquals(new byte[FILE_LENGTH - end], Arrays.copyOfRange(after, end, FILE_LENGTH), "nothing behind");
    }

    private void assertLogKept() throws IOException
    {
        write(0);
        TornRecordingRepairer.eraseTornFrame(recording);
        assertArrayEquals(bytes(), Files.readAllBytes(recording.file(0)));
    }

    @Test
    void shouldCutTheLastFrameWhenItsSecondPageIsMissing() throws IOException
    {
        putFrames(4);
        content.setMemory(PAGE_LENGTH, PAGE_LENGTH, (byte)0);
        write(0);
        TornRecordingRepairer.eraseTornFrame(recording);
        assertEnd(ON_TWO_PAGES);
    }

    @Test
    void shouldKeepALogThatIsWhole() throws IOException
    {
        putFrames(10);
        assertLogKept();
    }

    @Test
    void shouldKeepALastFrameThatEndsInZeros() throws IOException
    {
        putFrames(3);
        putFrame(ON_TWO_PAGES, 8);
        assertLogKept();
    }

    @Test
    void shouldKeepALogThatIsDamagedBeforeItsEnd() throws IOException
    {
        putFrames(10);
        content.setMemory(PAGE_LENGTH, PAGE_LENGTH, (byte)0);
        assertLogKept();
        content.putInt(2 * FRAME_LENGTH, Integer.MAX_VALUE);
        assertLogKept();
    }

    /** Of padding the archive writes the header alone. */
    @Test
    void shouldKeepALogBehindPaddingOfSeveralPages() throws IOException
    {
        putPadding(0, 3 * PAGE_LENGTH);
        assertLogKept();
        putFrame(3 * PAGE_LENGTH, 8);
        assertLogKept();
        TornEventTruncator.truncateSegment(recording);
        assertEnd(3 * PAGE_LENGTH + FRAME_LENGTH);
    }

    private void putPadding(final int at, final int length)
    {
        content.putInt(at, length);
        content.putInt(at + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, 7);
    }

    @Test
    void shouldCutEventsBehindAMissingPage() throws IOException
    {
        putFrames(10);
        content.setMemory(PAGE_LENGTH, PAGE_LENGTH, (byte)0);
        assertNotEquals(0, content.getInt(9 * FRAME_LENGTH), "events behind the missing page are there");
        write(0);
        TornEventTruncator.truncateSegment(recording);
        assertEnd(ON_TWO_PAGES);
    }

    @Test
    void shouldLookForTheLastEventInTheFileBeforeAnEmptyOne() throws IOException
    {
        putFrames(2);
        write(0);
        Files.write(recording.file(FILE_LENGTH), new byte[0]);
        TornEventTruncator.truncateSegment(recording);
        assertFalse(Files.exists(recording.file(FILE_LENGTH)));
        assertEnd(2 * FRAME_LENGTH);
    }

    @Test
    void shouldKnowThatARecordingMayBeginWithinItsFile() throws IOException
    {
        putFrame(2 * FRAME_LENGTH, 8);
        recording = new SegmentFiles(archiveDir, 3, 2 * FRAME_LENGTH, FILE_LENGTH, FILE_LENGTH / 2);
        assertLogKept();
        TornEventTruncator.truncateSegment(recording);
        assertEnd(3 * FRAME_LENGTH);
    }

    @Test
    void shouldMakeNothingWhereNothingIs() throws IOException
    {
        TornRecordingRepairer.eraseTornFrame(recording);
        TornEventTruncator.truncateSegment(recording);
        TornRecordingRepairer.repair(archiveDir, true);
        assertFalse(Files.exists(recording.file(0)));
    }

    @Test
    void shouldFindTheFirstBrokenEvent() throws IOException
    {
        assertEquals(0, TornEventTruncator.endOfIntact(recording, 0));
        assertEquals(0, TornEventTruncator.endOfIntact(recording, 10 * FRAME_LENGTH), "no file");
        putFrames(10);
        write(0);
        assertEquals(10 * FRAME_LENGTH, TornEventTruncator.endOfIntact(recording, 10 * FRAME_LENGTH));
        assertEquals(9 * FRAME_LENGTH, TornEventTruncator.endOfIntact(recording, 9 * FRAME_LENGTH));
        assertEquals(
            10 * FRAME_LENGTH, TornEventTruncator.endOfIntact(recording, 11 * FRAME_LENGTH), "nothing is there");
        content.putByte(6 * FRAME_LENGTH - 1, (byte)'y');
        write(0);
        assertEquals(
            5 * FRAME_LENGTH, TornEventTruncator.endOfIntact(recording, 10 * FRAME_LENGTH), "a part of a page");
    }
}
