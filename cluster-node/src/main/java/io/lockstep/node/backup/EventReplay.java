package io.lockstep.node.backup;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.sbe.EventStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/** One replay of a node's events, which is read as the frames of segment files. Not thread-safe. */
final class EventReplay implements AutoCloseable
{
    private static final int BLOCK_LENGTH = 256 * 1024;
    private static final long STALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final UnsafeBuffer block = new UnsafeBuffer(new byte[BLOCK_LENGTH]);
    private final AeronArchive archive;
    private final long end;
    private Subscription subscription;
    private Image image;
    private int blockLength;

    /** @param archive closes with the replay. */
    EventReplay(final AeronArchive archive, final long recordingId, final long from, final long end, final String uri)
    {
        this.archive = archive;
        this.end = end;
        try
        {
            subscription = archive.context().aeron().addSubscription(uri, EventStream.STREAM_ID);
            await(() -> null != subscription.tryResolveChannelEndpointPort());
            final int sessionId = (int)archive.startReplay(
                recordingId, from, end - from, subscription.tryResolveChannelEndpointPort(), EventStream.STREAM_ID);
            await(() -> null != subscription.imageBySessionId(sessionId));
            image = subscription.imageBySessionId(sessionId);
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
    }

    /** Whether the replay's next frames are those of this range. */
    boolean continuesWith(final long from, final long to)
    {
        return image.position() == from && to <= end;
    }

    /** Writes the frames up to the end of a segment into its file. */
    void writeSegment(final Path file, final long base, final long to) throws IOException
    {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw"))
        {
            out.setLength(to - base);
            while (image.position() < to)
            {
                out.seek(image.position() - base);
                out.write(nextBlock().byteArray(), 0, blockLength);
            }
        }
    }

    /** Returns the next frames, which lie in one term. Padding comes alone, and only with its header. */
    DirectBuffer nextBlock()
    {
        await(() -> image.blockPoll(this::onBlock, BLOCK_LENGTH) > 0);
        // A recording has each payload's checksum where a replay has the session id.
        final CRC32C crc = new CRC32C();
        for (int frame = 0; frame < blockLength; frame += RecordedFrames.alignedLength(block, frame))
        {
            crc.reset();
            crc.update(block.byteArray(), frame + RecordedFrames.HEADER_LENGTH,
                Math.min(RecordedFrames.alignedLength(block, frame), blockLength) - RecordedFrames.HEADER_LENGTH);
            block.putInt(
                frame + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, (int)crc.getValue(), ByteOrder.LITTLE_ENDIAN);
        }
        return block;
    }

    private void onBlock(final DirectBuffer buffer, final int offset, final int length, final int id, final int termId)
    {
        blockLength = RecordedFrames.isPadding(buffer, offset) ? RecordedFrames.HEADER_LENGTH : length;
        block.putBytes(0, buffer, offset, blockLength);
    }

    private void await(final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + STALL_TIMEOUT_NS;
        while (!condition.getAsBoolean())
        {
            archive.checkForErrorResponse();
            if (null != image && image.isClosed() || System.nanoTime() - deadlineNs > 0)
            {
                throw new IllegalStateException("the replay has stopped");
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(subscription, archive);
    }
}
