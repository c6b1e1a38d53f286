package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Verifies the frames and the hash chain of consecutive ranges of recorded events. Not thread-safe. */
public final class EventChainScanner
{
    /** Stands for the hash before the first event, which is then not verified. */
    public static final long UNKNOWN_HASH = 0;

    private final EventHeaderDecoder header = new EventHeaderDecoder();
    private final List<String> acceptedLosses = new ArrayList<>();
    private long hash;
    private long firstEventSeq;
    private long eventSeq;
    private long paddingLength;
    private long breakPosition = -1;

    public EventChainScanner(final long previousHash)
    {
        hash = previousHash;
    }

    /** A scanner that continues from the same event. */
    public EventChainScanner copy()
    {
        final EventChainScanner copy = new EventChainScanner(hash);
        copy.eventSeq = eventSeq;
        copy.paddingLength = paddingLength;
        return copy;
    }

    /** Whether the event in a frame is the successor of the event with this hash. */
    public static boolean follows(final long previousHash, final DirectBuffer buffer, final int frame)
    {
        return storedHash(buffer, frame) == EventChain.next(previousHash, buffer,
            frame + RecordedFrames.HEADER_LENGTH, RecordedFrames.length(buffer, frame) - RecordedFrames.HEADER_LENGTH);
    }

    private static long storedHash(final DirectBuffer buffer, final int frame)
    {
        return buffer.getLong(
            frame + RecordedFrames.length(buffer, frame) - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Scans a range that continues the previous one.
     *
     * @throws DamagedFileException with the name of the first file that is missing, damaged or of another history.
     */
    public void scan(final StoredRecording recording, final long from, final long to) throws DamagedFileException
    {
        final long end = new FrameScanner(recording).scan(from, to, this::onFrame);
        if (breakPosition >= 0)
        {
            throw fault(recording, breakPosition, "breaks the hash chain");
        }
        if (end < to)
        {
            final boolean exists = Files.exists(recording.files().file(recording.files().beginOfFile(end)));
            throw fault(recording, end, exists ? "is damaged" : "is missing");
        }
    }

    private DamagedFileException fault(final StoredRecording recording, final long position, final String fault)
    {
        return new DamagedFileException("archive/" + recording.segmentName(position) + " " + fault + " at position " +
            position + (0 == eventSeq ? "" : ", after eventSeq " + eventSeq));
    }

    private void onFrame(final long position, final DirectBuffer buffer, final int frame)
    {
        if (breakPosition >= 0)
        {
            return;
        }
        if (RecordedFrames.isPadding(buffer, frame))
        {
            paddingLength += RecordedFrames.alignedLength(buffer, frame);
            return;
        }

        final long nextSeq =
            header.wrap(buffer, frame + RecordedFrames.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH).eventSeq();
        if (UNKNOWN_HASH != hash && !follows(hash, buffer, frame))
        {
            // Padding replaces the events whose loss an operator has accepted.
            if (0 == paddingLength || nextSeq <= eventSeq + 1 || 0 == eventSeq && !isLongPadding(buffer, frame))
            {
                breakPosition = position;
                return;
            }
            acceptedLosses.add("the events before eventSeq " + nextSeq + ", in " + paddingLength + " bytes");
        }
        firstEventSeq = 0 == firstEventSeq ? nextSeq : firstEventSeq;
        eventSeq = nextSeq;
        hash = storedHash(buffer, frame);
        paddingLength = 0;
    }

    /**
     * Whether the padding before this frame replaces lost events. Padding that only fills a term is shorter than the
     * next frame.
     */
    private boolean isLongPadding(final DirectBuffer buffer, final int frame)
    {
        return paddingLength >= RecordedFrames.alignedLength(buffer, frame);
    }

    /** The hash of the last event. */
    public long hash()
    {
        return hash;
    }

    /** Whether the scanned range ends with an event, and not with padding. */
    boolean endsWithEvent()
    {
        return UNKNOWN_HASH != hash && 0 == paddingLength;
    }

    long firstEventSeq()
    {
        return firstEventSeq;
    }

    /** 0 until it has scanned an event. */
    public long lastEventSeq()
    {
        return eventSeq;
    }

    List<String> acceptedLosses()
    {
        return acceptedLosses;
    }
}
