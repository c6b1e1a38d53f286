package io.lockstep.service.events;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.core.types.InvariantViolation;
import io.lockstep.sbe.EventStream;
import io.lockstep.testing.Await;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A batch writes the same bytes to the log buffer as a sequence of claims does. */
@Tag("system")
@Timeout(60)
class EventBatchTest
{
    private static final int EVENTS = 500;
    private static final long POSITION = 3L * EventStream.TERM_LENGTH + 4096;

    @TempDir
    private Path folder;

    private interface Writer
    {
        void write(ExclusivePublication publication);
    }

    private static void fill(final long address, final int length, final int number)
    {
        new UnsafeBuffer(address, length).setMemory(0, length, (byte)(1 + number % 100));
    }

    /** Every length from 8 bytes to the longest comes up, whole words or not. */
    private static int length(final int number)
    {
        return 8 + number * 131 % (EventStream.MAX_EVENT_LENGTH - 7);
    }

    private static void claimEach(final ExclusivePublication publication)
    {
        final BufferClaim claim = new BufferClaim();
        for (int i = 0; i < EVENTS; i++)
        {
            assertTrue(publication.tryClaim(length(i), claim) > 0);
            fill(claim.buffer().addressOffset() + claim.offset(), length(i), i);
            claim.commit();
        }
    }

    private static void offerBatches(final ExclusivePublication publication)
    {
        long position = publication.position();
        final EventBatch batch = new EventBatch(publication.sessionId(), position, publication::offerBlock);
        for (int i = 0; i < EVENTS; i++)
        {
            final long end = EventStream.positionAfter(position, length(i));
            if (!batch.reaches(end))
            {
                assertEquals(position, batch.offer());
                batch.restart(position);
            }
            else if (0 == i % 97)
            {
                assertEquals(position, batch.offer(), "a batch goes on after it was published early");
            }
            fill(batch.claim(end, length(i)), length(i), i);
            batch.commit();
            position = end;
        }
        assertTrue(batch.isReady());
        fill(batch.claim(EventStream.positionAfter(position, 8), 8), 8, 0);
        assertFalse(batch.isReady());
        assertEquals(position, batch.offer(), "an event that is not finished stays away");
        assertFalse(batch.isReady());
        assertEquals(position, batch.offer());
    }

    private byte[] recorded(final Aeron aeron, final Writer writer)
    {
        final ByteArrayOutputStream log = new ByteArrayOutputStream();
        try (ExclusivePublication publication = aeron.addExclusivePublication(
                new ChannelUriStringBuilder().media(CommonContext.IPC_MEDIA).mtu(EventStream.MTU_LENGTH)
                    .initialPosition(POSITION, EventStream.INITIAL_TERM_ID, EventStream.TERM_LENGTH).build(),
                EventStream.STREAM_ID);
            Subscription subscription = aeron.addSubscription(CommonContext.IPC_CHANNEL, EventStream.STREAM_ID))
        {
            Await.until("connected", () -> publication.isConnected() && 1 == subscription.imageCount());
            writer.write(publication);
            final Image image = subscription.imageAtIndex(0);
            while (image.position() < publication.position())
            {
                image.blockPoll((buffer, offset, length, sessionId, termId) ->
                {
                    final byte[] block = new byte[length];
                    buffer.getBytes(offset, block);
                    log.writeBytes(block);
                }, EventStream.TERM_LENGTH);
            }
        }
        return log.toByteArray();
    }

    /** The session's id is another each time. The archive puts a checksum in its place. */
    private static byte[] withoutSession(final byte[] log)
    {
        final ByteBuffer frames = ByteBuffer.wrap(log).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = 0; at < log.length;)
        {
            frames.putInt(at + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, 0);
            at += EventBatch.frameLength(frames.getInt(at) - DataHeaderFlyweight.HEADER_LENGTH);
        }
        return log;
    }

    @Test
    void shouldWriteWhatAeronWrites()
    {
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(folder.resolve("aeron").toString())
                .dirDeleteOnShutdown(true).threadingMode(ThreadingMode.SHARED));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())))
        {
            final byte[] expected = withoutSession(recorded(aeron, EventBatchTest::claimEach));
            final byte[] actual = withoutSession(recorded(aeron, EventBatchTest::offerBatches));
            assertEquals(-1, Arrays.mismatch(expected, actual));
            assertArrayEquals(expected, actual);
        }
    }

    @Test
    void shouldNotReachIntoTheNextTerm()
    {
        final long termEnd = EventStream.TERM_LENGTH;
        final EventBatch batch = new EventBatch(0, 0, (frames, offset, length) -> termEnd);
        assertFalse(batch.reaches(64), "its writer sees the first event");
        batch.restart(termEnd - 64);
        assertTrue(batch.reaches(termEnd));
        batch.claim(termEnd, 32);
        batch.commit();
        assertEquals(termEnd, batch.offer());
        assertFalse(batch.reaches(termEnd + 64), "a term that is exactly full has ended too");
    }

    @Test
    void shouldStopWhenTheStreamIsElsewhere()
    {
        final EventBatch batch = new EventBatch(0, 0, (frames, offset, length) -> 96);
        batch.restart(0);
        assertThrows(InvariantViolation.class, () -> batch.claim(96, 32));
        batch.claim(64, 32);
        batch.commit();
        assertThrows(InvariantViolation.class, batch::offer);
    }
}
