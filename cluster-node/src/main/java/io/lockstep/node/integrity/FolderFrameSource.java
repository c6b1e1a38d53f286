package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.aeronpatch.VoteFile;
import io.lockstep.node.integrity.FrameSource.Outcome;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.RestoreManifest;
import org.agrona.ExpandableArrayBuffer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads frames from a node's data directory, a backup or a standby's copy. It only reads, so a node may be running on
 * the folder. Thread-safe.
 *
 * @param onDamage receives the name of a segment file in which a request has met damage.
 * @param commonEventPosition up to where a folder from before the asker's restore has the asker's events.
 */
public record FolderFrameSource(Path dataDir, Consumer<String> onDamage, long commonEventPosition)
    implements FrameSource
{
    static final int MAX_LENGTH = 1024 * 1024;

    /** A source only for askers with the folder's restore id. */
    public FolderFrameSource(final Path dataDir, final Consumer<String> onDamage)
    {
        this(dataDir, onDamage, 0);
    }

    @Override
    public String name()
    {
        return dataDir.toString();
    }

    @Override
    public Answer read(final Request request)
    {
        final MetadataFiles metadata;
        try
        {
            metadata = MetadataFiles.read(dataDir, null);
        }
        catch (final DamagedFileException ex)
        {
            return Answer.of(Outcome.SILENT);
        }

        final Optional<RestoreManifest> restore = RestoreManifest.read(dataDir);
        final boolean isSameRestore = request.restoreId().equals(restore.map(RestoreManifest::id).orElse(""));
        final Watermark watermark = Watermark.read(dataDir);
        Answer answer = Answer.of(Outcome.ABSENT);
        for (final StoredRecording recording : metadata.catalog().recordings())
        {
            final boolean isWanted = request.streamId() == recording.streamId() &&
                (recording.isEvents() || recording.id() == metadata.recordingLog().logRecordingId());
            final long end = limit(request, recording, metadata.recordingLog(), watermark);
            final long commonEnd = recording.isEvents() ? commonEventPosition : 0;
            final long limit = isSameRestore ? end : Math.min(end, commonEnd);
            if (isWanted && recording.startPosition() <= request.from() && request.from() < limit &&
                Outcome.FOUND != answer.outcome())
            {
                answer = read(recording, request.from(), Math.min(limit, request.to()));
            }
        }
        return answer;
    }

    /** The end of the frames that this folder has written, and that belong to the asker's history. */
    private long limit(
        final Request request, final StoredRecording recording, final RecordingLogImage terms, final Watermark mark)
    {
        final long marked = recording.isLog() ? mark.appendedPosition() : mark.eventPosition();
        final boolean hasMark = Files.exists(dataDir.resolve(Watermark.FILE));
        long written = recording.stopPosition();
        if (!recording.isStopped())
        {
            // Events beyond the mark are not fsynced, but may be there.
            final long from = Math.max(marked, request.from());
            written = new FrameScanner(recording).scan(from, request.to(), FrameScanner.FrameHandler.NONE);
            written = written > from ? written : marked;
        }
        if (!recording.isLog())
        {
            return written;
        }

        // A backup and a standby's copy have no watermark, and only committed entries.
        final boolean isCopy = !hasMark && !VoteFile.exists(dataDir.resolve(StorageContext.CLUSTER_FOLDER));
        final long committed = isCopy ? written : mark.committedPosition();
        return Math.min(written,
            Math.max(request.isCommitted() ? committed : 0, terms.endOfTerm(request.termId(), request.termBase())));
    }

    private Answer read(final StoredRecording recording, final long from, final long to)
    {
        final ExpandableArrayBuffer frames = new ExpandableArrayBuffer();
        final long end = new FrameScanner(recording).scan(from, Math.min(to, from + MAX_LENGTH),
            (position, buffer, frame) -> frames.putBytes((int)(position - from), buffer, frame,
            RecordedFrames.isPadding(buffer, frame) ?
            RecordedFrames.HEADER_LENGTH : RecordedFrames.alignedLength(buffer, frame)));
        if (end == from)
        {
            onDamage.accept(recording.segmentName(from));
            return Answer.of(Outcome.DAMAGED);
        }
        return new Answer(Outcome.FOUND, Arrays.copyOf(frames.byteArray(), (int)(end - from)));
    }
}
