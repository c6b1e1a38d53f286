package io.lockstep.node;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.service.ClientSession;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.aeronpatch.RecordingLogRebuilder;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RecordedSegment;
import io.lockstep.restore.RecordedSegment.Frame;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.client.ProvenCommandEncoder;
import io.lockstep.sbe.common.GroupSizeEncodingEncoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.sbe.proof.SessionKey;
import io.lockstep.service.ingress.LoggedCommand;
import io.lockstep.service.session.Principal;
import io.lockstep.settings.SettingsException;
import io.lockstep.util.UncheckedIo;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Ends a copy of a node's data before one command, and lists what it drops. The earlier commands of the same batch may
 * have been answered, so their entry is rewritten without the others. It keeps its length, because events carry the
 * position of their entry.
 */
final class LogCutter
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int MESSAGE = AeronCluster.SESSION_HEADER_LENGTH;

    private final Path dataDir;
    private final LogPoint point;
    private List<Frame> frames;
    private UnsafeBuffer entry;
    private List<LoggedCommand> commands;
    private long droppedCount;

    LogCutter(final Path dataDir, final LogPoint point)
    {
        this.dataDir = dataDir;
        this.point = point;
    }

    /** @throws SettingsException if the log does not have that command, or no state before it. */
    void cut(final AeronArchive archive) throws IOException
    {
        final File clusterDir = dataDir.resolve(StorageContext.CLUSTER_FOLDER).toFile();
        try (RecordingLog recordingLog = RecordingLogFile.open(clusterDir))
        {
            final long logId = recordingLog.findLastTermRecordingId();
            listDropped(logId);
            requireEntry(archive.getStopPosition(logId));
            while (snapshotPosition(recordingLog) >= point.position())
            {
                recordingLog.invalidateLatestSnapshot();
            }
            if (snapshotPosition(recordingLog) < archive.getStartPosition(logId))
            {
                throw new SettingsException("--before: must follow a snapshot of this data, not " + point);
            }
            truncate(archive, logId, keepsPartOfEntry() ? point.position() : frames.get(0).position());
        }
        RecordingLogRebuilder.rebuild(clusterDir, archive);
        cutEvents(dataDir, archive, point.position());
    }

    /** Drops the terms and the events that lie beyond a log which has lost its end. */
    static void alignWithLog(final Path dataDir, final AeronArchive archive) throws IOException
    {
        final File clusterDir = dataDir.resolve(StorageContext.CLUSTER_FOLDER).toFile();
        cutEvents(dataDir, archive, RecordingLogRebuilder.rebuild(clusterDir, archive) + 1);
    }

    private static long snapshotPosition(final RecordingLog recordingLog)
    {
        final RecordingLog.Entry latest = recordingLog.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
        return null == latest ? 0 : latest.logPosition;
    }

    /** Deletes the events of the entries that end at a log position or later. */
    static void cutEvents(final Path dataDir, final AeronArchive archive, final long logPosition)
    {
        final EventHeaderDecoder header = new EventHeaderDecoder();
        final Predicate<Frame> isLater = (frame) -> header.wrap(frame.payload(), HEADER).logPosition() >= logPosition;
        final List<RecordedSegment> segments =
            RecordedSegment.list(dataDir.resolve(StorageContext.ARCHIVE_FOLDER), EventStream.STREAM_ID);
        final Map<Long, Long> ends = new HashMap<>();
        for (int i = segments.size() - 1; i >= 0; i--)
        {
            final RecordedSegment segment = segments.get(i);
            segment.find(0, isLater).ifPresent((frame) -> ends.put(segment.recordingId(), frame.position()));
            if (segment.first(0).filter(isLater).isEmpty())
            {
                break;
            }
        }
        ends.forEach((recordingId, end) -> truncate(archive, recordingId, end));
    }

    private static void truncate(final AeronArchive archive, final long recordingId, final long position)
    {
        if (position < archive.getStopPosition(recordingId))
        {
            archive.truncateRecording(recordingId, position);
        }
    }

    /** No entry spans two segments. */
    private void listDropped(final long logId) throws IOException
    {
        final List<RecordedSegment> segments = RecordedSegment.list(dataDir.resolve(StorageContext.ARCHIVE_FOLDER),
            ConsensusModule.Configuration.logStreamId(), point.position() - 1, Long.MAX_VALUE);
        final List<Frame> parts = new ArrayList<>();
        try (Writer out = Files.newBufferedWriter(dataDir.resolve(PreparedBackup.DROPPED)))
        {
            segments.stream().filter((it) -> logId == it.recordingId()).forEach((it) -> it.find(0, (frame) ->
            {
                if (frame.beginsMessage())
                {
                    parts.clear();
                }
                parts.add(frame);
                if (frame.endsMessage() && frame.endPosition() >= point.position())
                {
                    UncheckedIo.run(() -> onEntry(parts, frame.endPosition(), out));
                }
                return false;
            }));
        }
    }

    private void onEntry(final List<Frame> parts, final long position, final Writer out) throws IOException
    {
        final ByteArrayOutputStream joined = new ByteArrayOutputStream();
        parts.forEach((part) -> joined.writeBytes(part.payload().byteArray()));
        final UnsafeBuffer bytes = new UnsafeBuffer(joined.toByteArray());
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(bytes, 0);
        final List<LoggedCommand> own = SessionMessageHeaderDecoder.TEMPLATE_ID == header.templateId() ?
            LoggedCommand.of(bytes, MESSAGE, bytes.capacity() - MESSAGE) : List.of();
        if (position == point.position())
        {
            frames = List.copyOf(parts);
            entry = bytes;
            commands = own;
        }
        for (int i = position == point.position() ? point.index() : 0; i < own.size(); i++)
        {
            final SessionMessageHeaderDecoder it =
                new SessionMessageHeaderDecoder().wrapAndApplyHeader(bytes, 0, header);
            out.write(new LogPoint(position, it.leadershipTermId(), i) + " " + Instant.EPOCH.plusNanos(it.timestamp()) +
                " session " + it.clusterSessionId() + " " + own.get(i).text() + "\n");
            droppedCount++;
        }
    }

    private void requireEntry(final long logEnd)
    {
        // Every kind of log entry has its leadership term id as its first field.
        if (null == entry ||
            LogPoint.UNSTATED != point.termId() && point.termId() != entry.getLong(HEADER, ByteOrder.LITTLE_ENDIAN))
        {
            throw new SettingsException("--before: must name an entry of this log, which ends at " + logEnd + ", not " +
                point + ". This copy may be behind, or end with uncommitted entries; use a node that has the report");
        }
        if (LogPoint.UNSTATED == point.termId() && commands.size() > 1)
        {
            throw new SettingsException("--before: must be POSITION:TERM:INDEX for a batch, not " + point);
        }
        final int count = Math.max(1, commands.size());
        if (point.index() >= count)
        {
            throw new SettingsException("--before: the index must be below " + count + ", not " + point.index());
        }
    }

    boolean keepsPartOfEntry()
    {
        return point.index() > 0;
    }

    /** Empty if the entry is a timer, or the start or the end of a session. */
    Optional<LoggedCommand> command()
    {
        return commands.stream().skip(point.index()).findFirst();
    }

    long droppedCount()
    {
        return droppedCount;
    }

    /** Returns the batch without the dropped commands. Only a replay knows the session, whose key must sign it. */
    DirectBuffer shorten(final ClientSession session)
    {
        final UnsafeBuffer message = new UnsafeBuffer(entry, MESSAGE, entry.capacity() - MESSAGE);
        final SessionKey key = Principal.decode(session.encodedPrincipal()).sessionKey();
        final ProofEnvelope proof = new ProofEnvelope();
        final int offset = proof.wrap(message, 0, message.capacity()) ? ProofEnvelope.LENGTH : 0;
        final UnsafeBuffer batch = new UnsafeBuffer(message, offset, message.capacity() - offset);
        final LongSupplier tag = () -> key.tag(session.id(), proof.counter(), batch, 0, batch.capacity());
        final boolean isProven = null != key && 0 != offset && proof.tag() == tag.getAsLong();
        keepFirst(batch, point.index());
        if (isProven)
        {
            new ProvenCommandEncoder().wrap(message, HEADER).tag(tag.getAsLong());
        }
        return message;
    }

    /**
     * Keeps the first commands of a batch. The message keeps its length: its fixed block grows by the bytes that the
     * group loses. The kept commands stay valid, because a packed command refers only to earlier ones.
     */
    private static void keepFirst(final UnsafeBuffer batch, final int count)
    {
        final int group = HEADER + new MessageHeaderDecoder().wrap(batch, 0).blockLength();
        int end = group + GroupSizeEncodingEncoder.ENCODED_LENGTH;
        for (int i = 0; i < count; i++)
        {
            end += Short.BYTES + batch.getShort(end, ByteOrder.LITTLE_ENDIAN);
        }
        new GroupSizeEncodingEncoder().wrap(batch, group).numInGroup(count);
        final byte[] kept = new byte[end - group];
        batch.getBytes(group, kept);
        batch.setMemory(group, batch.capacity() - group, (byte)0);
        batch.putBytes(batch.capacity() - kept.length, kept);
        batch.putShort(0, (short)(batch.capacity() - kept.length - HEADER), ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes the result of {@link #shorten} into the log, once the node has stopped. */
    void store()
    {
        int offset = 0;
        for (final Frame frame : frames)
        {
            entry.getBytes(offset, frame.payload().byteArray());
            offset += frame.payload().capacity();
            frame.store();
        }
    }
}
