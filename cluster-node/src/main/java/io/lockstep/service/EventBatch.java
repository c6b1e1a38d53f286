package io.lockstep.service;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.core.types.Invariants;
import io.lockstep.sbe.EventStream;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static org.agrona.UnsafeApi.putLong;

/**
 * Neighbouring events of one term in the format of Aeron's log, until they are published together.
 */
final class EventBatch
{
    /** Takes whole frames, as {@link io.aeron.ExclusivePublication#offerBlock} does. */
    @FunctionalInterface
    interface Target
    {
        /** Returns the new position of the stream, or why there is none. */
        long offerBlock(MutableDirectBuffer frames, int offset, int length);
    }

    private static final int CAPACITY = 256 * 1024;
    private static final int CACHE_LINE_LENGTH = 64;
    private static final int TERM_BITS = Integer.numberOfTrailingZeros(EventStream.TERM_LENGTH);
    private static final long DATA_FRAME =
        (long)DataHeaderFlyweight.HDR_TYPE_DATA << 48 | (long)DataHeaderFlyweight.BEGIN_AND_END_FLAGS << 40;

    private final UnsafeBuffer frames =
        new UnsafeBuffer(BufferUtil.allocateDirectAligned(CAPACITY, CACHE_LINE_LENGTH));
    private final long address = frames.addressOffset();
    private final long sessionId;
    private final Target target;
    /** Position of the first frame in the stream. */
    private long startPosition;
    /** Position up to which there is room, in this buffer and in the term. */
    private long limitPosition;
    private long claimedPosition;
    private long committedPosition;

    /**
     * @param sessionId of the publication.
     * @param position  of the stream.
     * @param target    that is at this position.
     */
    EventBatch(final int sessionId, final long position, final Target target)
    {
        this.sessionId = (long)sessionId << Integer.SIZE;
        this.target = target;
        restart(position);
        // The first event may begin a term or a file, which its writer must see to.
        limitPosition = position;
    }

    static int frameLength(final int eventLength)
    {
        return BitUtil.align(eventLength + DataHeaderFlyweight.HEADER_LENGTH, FrameDescriptor.FRAME_ALIGNMENT);
    }

    /** Position after the last committed event. */
    long position()
    {
        return committedPosition;
    }

    /** Whether an event that ends here fits. If not, publish the batch and {@link #restart} it. */
    boolean reaches(final long endPosition)
    {
        return endPosition <= limitPosition;
    }

    /** Drops all events. The next one begins at this position. */
    void restart(final long position)
    {
        startPosition = position;
        claimedPosition = position;
        committedPosition = position;
        limitPosition = Math.min(position + CAPACITY, (position | EventStream.TERM_LENGTH - 1) + 1);
    }

    /**
     * Add an event. It belongs to the batch when it is committed.
     *
     * @param endPosition of the stream after the event. The batch must reach it.
     * @param eventLength in bytes.
     * @return address of the event.
     */
    long claim(final long endPosition, final int eventLength)
    {
        final int frameLength = frameLength(eventLength);
        final long position = claimedPosition;
        Invariants.require(position + frameLength == endPosition, "the stream is where its events put it");
        claimedPosition = endPosition;
        final long frame = address + position - startPosition;
        // An event need not fill its frame. What is left is zero, as in Aeron's log.
        for (int at = DataHeaderFlyweight.HEADER_LENGTH + eventLength & -Long.BYTES; at < frameLength; at += Long.BYTES)
        {
            putLong(frame + at, 0);
        }
        putLong(frame, DATA_FRAME | DataHeaderFlyweight.HEADER_LENGTH + eventLength);
        putLong(frame + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET,
            sessionId | position & EventStream.TERM_LENGTH - 1);
        putLong(frame + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET,
            EventStream.INITIAL_TERM_ID + (position >>> TERM_BITS) << Integer.SIZE | EventStream.STREAM_ID);
        putLong(frame + DataHeaderFlyweight.RESERVED_VALUE_OFFSET, DataHeaderFlyweight.DEFAULT_RESERVE_VALUE);
        return frame + DataHeaderFlyweight.HEADER_LENGTH;
    }

    /** The event that was added last is complete. */
    void commit()
    {
        committedPosition = claimedPosition;
    }

    /** Whether there are events, and all are committed. */
    boolean isReady()
    {
        return committedPosition > startPosition && committedPosition == claimedPosition;
    }

    /**
     * Publish the committed events. One that is not committed is dropped.
     *
     * @return the new position of the stream, or why there is none.
     */
    long offer()
    {
        final int length = (int)(committedPosition - startPosition);
        final long position = 0 == length ? committedPosition : target.offerBlock(frames, 0, length);
        if (position >= 0)
        {
            Invariants.require(position == committedPosition, "the stream is where its events put it");
            // The limit stays, so that no event gets into the next term unnoticed.
            startPosition = position;
            claimedPosition = position;
        }
        return position;
    }
}
