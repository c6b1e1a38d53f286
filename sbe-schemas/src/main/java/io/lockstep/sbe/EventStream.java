package io.lockstep.sbe;

/**
 * Geometry of the recorded event stream. Every node uses this term length, MTU and initial term id, and never fragments
 * an event. Stream positions thus depend only on the event lengths, and a position is valid on every node.
 * <p>
 * Changing a value here starts an incompatible stream: snapshots store the values, and a node rejects a snapshot with
 * different ones.
 */
public final class EventStream
{
    /** Aeron stream id of the recording, on every node. */
    public static final int STREAM_ID = 500;
    /**
     * The stream id of the short replay with which a sender checks a new leader. Nodes reserve capacity for these
     * replays.
     */
    public static final int CHECK_STREAM_ID = 502;
    /** Alias in the recorded channel's URI, by which a consumer finds the recording. */
    public static final String ALIAS = "lockstep-events";
    /** Length of an Aeron term in bytes. */
    public static final int TERM_LENGTH = 16 * 1024 * 1024;
    /** Aeron's maximum transmission unit in bytes. An event with its frame header must fit. */
    public static final int MTU_LENGTH = 1408;
    public static final int INITIAL_TERM_ID = 0;
    /** Length of Aeron's data frame header in bytes. */
    public static final int FRAME_HEADER_LENGTH = 32;
    /** Frames start at multiples of this many bytes. */
    public static final int FRAME_ALIGNMENT = 32;
    /** Maximum length of an event in bytes, SBE header included. */
    public static final int MAX_EVENT_LENGTH = MTU_LENGTH - FRAME_HEADER_LENGTH;

    private EventStream()
    {
    }

    /**
     * Returns the stream position after appending an event, as Aeron computes it: the frame is aligned, and a frame
     * that does not fit in the rest of the term starts the next term.
     *
     * @param position before the event; a multiple of {@link #FRAME_ALIGNMENT}.
     * @param eventLength 1 to {@link #MAX_EVENT_LENGTH} bytes.
     */
    public static long positionAfter(final long position, final int eventLength)
    {
        final int frameLength = (eventLength + FRAME_HEADER_LENGTH + FRAME_ALIGNMENT - 1) & -FRAME_ALIGNMENT;
        final int termOffset = (int)(position & (TERM_LENGTH - 1));
        final int remaining = TERM_LENGTH - termOffset;
        return frameLength > remaining ? position + remaining + frameLength : position + frameLength;
    }
}
