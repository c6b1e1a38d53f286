package io.lockstep.service.events;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.core.types.Invariants;
import io.lockstep.sbe.EventStream;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static org.agrona.UnsafeApi.putLong;

/** Buffers consecutive events of one term as Aeron data frames, so that they can be published as one block. */
public final class EventBatch
{
    /** Accepts complete frames, as {@link io.aeron.ExclusivePublication#offerBlock} does. */
    @FunctionalInterface
    public interface Target
    {
        /** Returns the new stream position, or a negative Aeron error code. */
        long offerBlock(MutableDirectBuffer frames, int offset, int length);
    }

    /** The command that fills a batch waits while it is copied. At this size that takes about a microsecond. */
    private static final int CAPACITY = 16 * 1024;
    private static final int CACHE_LINE_LENGTH = 64;
    private static final int TERM_BITS = Integer.numberOfTrailingZeros(EventStream.TERM_LENGTH);
    private static final long DATA_FRAME =
        (long)DataHeaderFlyweight.HDR_TYPE_DATA << 48 | (long)DataHeaderFlyweight.BEGIN_AND_END_FLAGS << 40;

    private final UnsafeBuffer frames =
        new UnsafeBuffer(BufferUtil.allocateDirectAligned(CAPACITY, CACHE_LINE_LENGTH));
    private final long address = frames.addressOffset();
    private final long sessionId;
    private final Target target;
    /** The stream position of the first frame. */
    private long startPosition;
    /** The stream position at which the buffer or the term is full, whichever comes first. */
    private long limitPosition;
    private long claimedPosition;
    private long committedPosition;

    /**
     * @param sessionId the publication's session id.
     * @param position the target's current stream position.
     */
    public EventBatch(final int sessionId, final long position, final Target target)
    {
        this.sessionId = (long)sessionId << Integer.SIZE;
        this.target = target;
        restart(position);
        // The batch starts out as full. The writer then begins a new batch for the first event, and so checks whether
        // that event begins a new term or segment.
        limitPosition = position;
    }

    public static int frameLength(final int eventLength)
    {
        return BitUtil.align(eventLength + DataHeaderFlyweight.HEADER_LENGTH, FrameDescriptor.FRAME_ALIGNMENT);
    }

    /** Position after the last committed event. */
    public long position()
    {
        return committedPosition;
    }

    /** Whether an event that ends at this position fits. If not, publish the batch and {@link #restart} it. */
    public boolean reaches(final long endPosition)
    {
        return endPosition <= limitPosition;
    }

    /** Drops all events. The next one begins at this position. */
    public void restart(final long position)
    {
        startPosition = position;
        claimedPosition = position;
        committedPosition = position;
        limitPosition = Math.min(position + CAPACITY, (position | EventStream.TERM_LENGTH - 1) + 1);
    }

    /**
     * Reserves a frame for an event, which joins the batch on {@link #commit}.
     *
     * @param endPosition the stream position after the event; {@link #reaches} must be true for it.
     * @return the event's address.
     */
    public long claim(final long endPosition, final int eventLength)
    {
        final int frameLength = frameLength(eventLength);
        final long position = claimedPosition;
        Invariants.require(position + frameLength == endPosition, "the stream position matches the events");
        claimedPosition = endPosition;
        final long frame = address + position - startPosition;
        // Zero the frame's alignment padding, as in Aeron's log buffer. Two or four words cover it, and cost less
        // than a loop. The frequent events have constant lengths, so C2 removes the branch after inlining.
        final long end = frame + frameLength;
        if (frameLength - DataHeaderFlyweight.HEADER_LENGTH - eventLength > 16)
        {
            putLong(end - 32, 0);
            putLong(end - 24, 0);
        }
        putLong(end - 16, 0);
        putLong(end - 8, 0);
        putLong(frame, DATA_FRAME | DataHeaderFlyweight.HEADER_LENGTH + eventLength);
        putLong(frame + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET,
            sessionId | position & EventStream.TERM_LENGTH - 1);
        putLong(frame + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET,
            EventStream.INITIAL_TERM_ID + (position >>> TERM_BITS) << Integer.SIZE | EventStream.STREAM_ID);
        putLong(frame + DataHeaderFlyweight.RESERVED_VALUE_OFFSET, DataHeaderFlyweight.DEFAULT_RESERVE_VALUE);
        return frame + DataHeaderFlyweight.HEADER_LENGTH;
    }

    /** Commits the last claimed event. */
    public void commit()
    {
        committedPosition = claimedPosition;
    }

    /** Whether the batch has events and all of them are committed. */
    boolean isReady()
    {
        return committedPosition > startPosition && committedPosition == claimedPosition;
    }

    /**
     * Publishes the committed events and drops an uncommitted one.
     *
     * @return the new stream position, or a negative Aeron error code.
     */
    public long offer()
    {
        final int length = (int)(committedPosition - startPosition);
        final long position = 0 == length ? committedPosition : target.offerBlock(frames, 0, length);
        if (position >= 0)
        {
            Invariants.require(position == committedPosition, "the stream position matches the events");
            // Unlike restart(), this leaves limitPosition unchanged. The writer must still begin a new batch at the end
            // of the term, where it checks for a new term or segment.
            startPosition = position;
            claimedPosition = position;
        }
        return position;
    }
}
