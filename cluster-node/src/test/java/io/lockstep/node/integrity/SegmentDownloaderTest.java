package io.lockstep.node.integrity;

import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.util.Digests;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A recording holds the second of two small segments. */
class SegmentDownloaderTest
{
    private static final int LENGTH = 64 * 1024;
    private static final int FRAME_LENGTH = 256;
    private static final int HEADER = RecordedFrames.HEADER_LENGTH;
    private static final int SBE_HEADER = 8;

    private final byte[] stream = stream(1);

    @TempDir
    private Path dir;
    private StoredRecording events;

    @BeforeEach
    void record() throws IOException
    {
        final SegmentFiles files =
            new SegmentFiles(Files.createDirectory(dir.resolve("archive")), 7, LENGTH, LENGTH, LENGTH);
        events = new StoredRecording(files, 2 * LENGTH, EventStream.STREAM_ID, 0, EventStream.MTU_LENGTH);
        Files.write(files.file(LENGTH), Arrays.copyOfRange(stream, LENGTH, 2 * LENGTH));
    }

    @Test
    void shouldPieceASegmentTogetherFromSeveralSources() throws IOException
    {
        assertFalse(download(source(stream, 0, LENGTH / 2)));
        assertFalse(Files.exists(events.files().file(0)));

        assertTrue(download(source(stream, LENGTH / 2, LENGTH), source(stream, 0, LENGTH / 2)));
        assertArrayEquals(Arrays.copyOf(stream, LENGTH), Files.readAllBytes(events.files().file(0)));
    }

    @Test
    void shouldRejectDamagedFrames()
    {
        stream[FRAME_LENGTH + HEADER + SBE_HEADER] ^= 1;
        assertRejected(stream, "damaged at position " + FRAME_LENGTH);
    }

    @Test
    void shouldRejectAnotherHistory()
    {
        assertRejected(stream(2), "of another history");
    }

    private void assertRejected(final byte[] bytes, final String reason)
    {
        final String message =
            assertThrows(DamagedFileException.class, () -> download(source(bytes, 0, LENGTH))).getMessage();
        assertTrue(message.contains(reason), message);
        assertFalse(Files.exists(events.files().file(0)));
    }

    private boolean download(final FrameSource... sources) throws IOException
    {
        return new SegmentDownloader(dir, (length) -> true).download(events, 0, List.of(sources));
    }

    private static FrameSource source(final byte[] bytes, final int from, final int to)
    {
        return new FrameSource()
        {
            @Override
            public String name()
            {
                return "test";
            }

            @Override
            public Answer read(final Request request)
            {
                return request.from() < from || request.from() >= to ? Answer.of(Outcome.ABSENT) :
                    new Answer(Outcome.FOUND, Arrays.copyOfRange(bytes, (int)request.from(), to));
            }
        };
    }

    private static byte[] stream(final long chainId)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2 * LENGTH]);
        final DataHeaderFlyweight header = new DataHeaderFlyweight();
        final int length = FRAME_LENGTH - HEADER;
        long hash = chainId;
        for (int at = 0; at < buffer.capacity(); at += FRAME_LENGTH)
        {
            buffer.putShort(at + HEADER, (short)(length - SBE_HEADER), LITTLE_ENDIAN);
            hash = EventChain.next(hash, buffer, at + HEADER, length);
            buffer.putLong(at + FRAME_LENGTH - EventChain.HASH_LENGTH, hash, LITTLE_ENDIAN);
            final byte[] payload = Arrays.copyOfRange(buffer.byteArray(), at + HEADER, at + FRAME_LENGTH);
            header.wrap(buffer, at, HEADER);
            header.termOffset(at % LENGTH).termId(at / LENGTH).streamId(EventStream.STREAM_ID)
                .sessionId(Digests.crc32c(payload, length)).flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
                .headerType(DataHeaderFlyweight.HDR_TYPE_DATA).frameLength(FRAME_LENGTH);
        }
        return buffer.byteArray();
    }
}
