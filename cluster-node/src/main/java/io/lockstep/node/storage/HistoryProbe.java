package io.lockstep.node.storage;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.lockstep.restore.RecordedSegment;
import io.lockstep.restore.RecordedSegment.Frame;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.event.EventHeaderDecoder;
import org.agrona.DirectBuffer;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells whether a node holds the history of a copy. Terms and positions cannot tell, because a cluster that starts anew
 * uses them again. But it never has an entry of the same nanosecond at the same position.
 */
public final class HistoryProbe
{
    /** The page at which a node serves the time of one log entry or event, and nothing of its content. */
    public static final String PAGE = "/recorded-time";

    private static final Pattern QUERY = Pattern.compile("stream=(\\d{1,9})&position=(\\d{1,18})");
    private static final String PURGED = "purged";
    private static final String NO_TIME = "none";
    private static final int SEARCH_BYTES = 1 << 20;

    /** How a node's history compares with the copy's. */
    public enum Verdict
    {
        SAME, OTHER,
        /** The node no longer has the copy's end, or is of a release without the page. */
        UNKNOWN
    }

    /** Reads a page of the node. */
    public interface Peer
    {
        String get(String path) throws IOException;
    }

    private HistoryProbe()
    {
    }

    /** The body of {@link #PAGE}; null if the query is invalid. */
    public static String page(final Path dataDir, final String query)
    {
        final Matcher asked = QUERY.matcher(String.valueOf(query));
        if (!asked.matches())
        {
            return null;
        }
        final long position = Long.parseLong(asked.group(2));
        return segments(dataDir, Integer.parseInt(asked.group(1)), position, position).stream()
            .filter((segment) -> segment.first(0).orElseThrow().position() <= position)
            .max(Comparator.comparingLong(RecordedSegment::recordingId))
            .map((segment) -> segment.first(position).filter((frame) -> position == frame.position())
                .map(HistoryProbe::time).orElse(NO_TIME))
            .orElse(PURGED);
    }

    /**
     * Compares the end of the copy's log, or else that of its events, which the nodes keep for longer.
     *
     * @throws IOException if the node does not answer.
     */
    public static Verdict compare(final Path copy, final long logEnd, final long eventEnd, final Peer node)
        throws IOException
    {
        try
        {
            final Verdict ofLog = compareEnd(copy, ConsensusModule.Configuration.logStreamId(), logEnd, node);
            return Verdict.UNKNOWN == ofLog ? compareEnd(copy, EventStream.STREAM_ID, eventEnd, node) : ofLog;
        }
        catch (final FileNotFoundException ex)
        {
            return Verdict.UNKNOWN;
        }
    }

    private static Verdict compareEnd(final Path copy, final int streamId, final long end, final Peer node)
        throws IOException
    {
        final Frame[] last = new Frame[1];
        for (final RecordedSegment segment : segments(copy, streamId, end - SEARCH_BYTES, end - 1))
        {
            segment.find(end - SEARCH_BYTES, (frame) ->
            {
                last[0] = frame.endPosition() > end || NO_TIME.equals(time(frame)) ? last[0] : frame;
                return frame.endPosition() >= end;
            });
        }
        final String answer =
            null == last[0] ? PURGED : node.get(PAGE + "?stream=" + streamId + "&position=" + last[0].position());
        return PURGED.equals(answer) ? Verdict.UNKNOWN : time(last[0]).equals(answer) ? Verdict.SAME : Verdict.OTHER;
    }

    private static List<RecordedSegment> segments(final Path dir, final int streamId, final long from, final long to)
    {
        return RecordedSegment.list(dir.resolve(StorageContext.ARCHIVE_FOLDER), streamId, from, to);
    }

    private static String time(final Frame frame)
    {
        final DirectBuffer message = frame.payload();
        if (EventStream.STREAM_ID == frame.streamId())
        {
            return "" + new EventHeaderDecoder().wrap(message, MessageHeaderDecoder.ENCODED_LENGTH).clusterTimeNs();
        }
        if (ConsensusModule.Configuration.logStreamId() != frame.streamId() || !frame.beginsMessage())
        {
            return NO_TIME;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        return switch (header.templateId())
        {
            case TimerEventDecoder.TEMPLATE_ID ->
                "" + new TimerEventDecoder().wrapAndApplyHeader(message, 0, header).timestamp();
            case SessionMessageHeaderDecoder.TEMPLATE_ID ->
                "" + new SessionMessageHeaderDecoder().wrapAndApplyHeader(message, 0, header).timestamp();
            default -> NO_TIME;
        };
    }
}
