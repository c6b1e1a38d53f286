package io.lockstep.aeronpatch;

import io.aeron.archive.Archive;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.restore.FrameSeal;
import io.lockstep.sbe.EventStream;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteOrder;

/**
 * The buffer into which the archive reads frames for a replay. It verifies each header when the archive reads the
 * frame's type, so no damaged frame reaches the service, a peer, a standby or a backup. Aeron itself would skip a frame
 * that looks like padding, and would spin for ever on an unknown type.
 */
public final class VerifyingReplayBuffer extends UnsafeBuffer
{
    private static final Checksum CRC_32C = Checksums.crc32c();

    private VerifyingReplayBuffer(final int capacity)
    {
        super(BufferUtil.allocateDirectAligned(capacity, BitUtil.CACHE_LINE_LENGTH));
    }

    /** Makes an archive checksum and {@linkplain FrameSeal seal} what it records, and verify what it replays. */
    public static Archive.Context install(final Archive.Context context, final boolean isDedicated)
    {
        final UnsafeBuffer replayed = new VerifyingReplayBuffer(context.fileIoMaxLength());
        // A shared thread records and replays through one buffer.
        final UnsafeBuffer recorded = isDedicated ?
            new UnsafeBuffer(BufferUtil.allocateDirectAligned(replayed.capacity(), BitUtil.CACHE_LINE_LENGTH)) :
            replayed;
        try
        {
            Reflection.field(Archive.Context.class, isDedicated ? "replayBuffer" : "dataBuffer").set(context, replayed);
            Reflection.field(Archive.Context.class, "recordChecksumBuffer").set(context, recorded);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }

        return context.replayChecksum(CRC_32C).recordChecksum((address, offset, length) ->
        {
            // The archive also calls this for catalog entries, which must not be sealed.
            if (address == recorded.addressOffset())
            {
                FrameSeal.put(recorded, offset - RecordedFrames.HEADER_LENGTH);
            }
            return CRC_32C.compute(address, offset, length);
        });
    }

    @Override
    public short getShort(final int index, final ByteOrder byteOrder)
    {
        final int frame = index - DataHeaderFlyweight.TYPE_FIELD_OFFSET;
        if (!isSound(frame))
        {
            // Only an IOException ends the replay. After any other, the archive would try the frame again.
            LangUtil.rethrowUnchecked(new IOException("damaged frame header"));
        }
        return super.getShort(index, byteOrder);
    }

    /** The buffer holds a part of one term. The publication checks the position of its first frame. */
    private boolean isSound(final int frame)
    {
        if (!RecordedFrames.isWellFormed(this, frame) ||
            RecordedFrames.termId(this, frame) != RecordedFrames.termId(this, 0) ||
            RecordedFrames.termOffset(this, frame) != RecordedFrames.termOffset(this, 0) + frame)
        {
            return false;
        }

        // The archive records only the header of padding, so a body means that this was a data frame.
        final long end = Math.min(byteBuffer().limit(), (long)frame + RecordedFrames.length(this, frame));
        return !RecordedFrames.isPadding(this, frame) ||
            RecordedFrames.isZero(this, frame + RecordedFrames.HEADER_LENGTH, (int)end) && endsTerm(frame);
    }

    /** Whether padding is valid here: it must end its term, except in the events. See {@link FrameScanner}. */
    private boolean endsTerm(final int frame)
    {
        return EventStream.STREAM_ID == RecordedFrames.streamId(this, frame) ||
            BitUtil.isPowerOfTwo(RecordedFrames.termOffset(this, frame) + RecordedFrames.alignedLength(this, frame));
    }
}
