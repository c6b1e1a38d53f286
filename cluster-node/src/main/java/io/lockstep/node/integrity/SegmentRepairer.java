package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.storage.StorageContext;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;

/** Verifies and repairs one segment file while the archive runs. Single-threaded. */
public final class SegmentRepairer
{
    private static final long SNAPSHOT_RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int KEPT_SNAPSHOTS = 2;

    private final Path dataDir;
    private final List<FrameSource> peers;
    private final IntegrityStatus status;
    private final Owner owner;
    private long nextSnapshotNs = System.nanoTime();
    private Damage firstLost;

    /** The process that writes the recordings. */
    public interface Owner
    {
        /** The end of the committed log, which is never truncated. */
        long committedPosition();

        /** The end of the recorded log. */
        long appendedPosition();

        /** The end of the recorded events. */
        long eventPosition();

        /** Takes or copies a snapshot, so that no recovery needs a damaged file. It need not wait for that. */
        void requestSnapshot();

        /** Keeps a snapshot from being used. Another one, or the whole log, can stand in for it. */
        void invalidateSnapshot(long logPosition, boolean isNewest);

        /** Reports that no recovery is possible from the files until there is a new snapshot. */
        void onOnlySnapshotDamaged(String description);

        /** Reports events that are damaged in every copy. The description names the ways out. */
        void onLostEvents(String description);

        /** Reports damage with which the process must not go on. Its next start repairs that. */
        void onFatalDamage(String description);
    }

    public SegmentRepairer(
        final Path dataDir, final List<FrameSource> peers, final IntegrityStatus status, final Owner owner)
    {
        this.dataDir = dataDir;
        this.peers = peers;
        this.status = status;
        this.owner = owner;
    }

    /** The recordings that a recovery or a reader may need. */
    List<StoredRecording> recordings() throws DamagedFileException
    {
        final MetadataFiles metadata = MetadataFiles.read(dataDir, null);
        return metadata.catalog().recordings().stream().filter((it) -> isNeeded(it, metadata)).toList();
    }

    private static boolean isNeeded(final StoredRecording recording, final MetadataFiles metadata)
    {
        return recording.isEvents() || recording.id() == metadata.recordingLog().logRecordingId() ||
            null != snapshotOf(recording, metadata);
    }

    private static RecordingLogImage.Snapshot snapshotOf(final StoredRecording recording, final MetadataFiles metadata)
    {
        return metadata.recordingLog().snapshots().stream().limit(KEPT_SNAPSHOTS)
            .filter((it) -> it.service().recordingId() == recording.id() ||
            it.consensusModule().recordingId() == recording.id())
            .findAny().orElse(null);
    }

    /** How far a recording can be verified. */
    long end(final StoredRecording recording)
    {
        if (recording.isLog())
        {
            return owner.committedPosition();
        }
        return recording.isEvents() && !recording.isStopped() ? owner.eventPosition() : recording.stopPosition();
    }

    /** The names of the needed segment files that do not exist. */
    List<String> missingSegments() throws DamagedFileException
    {
        final SegmentIndex index = new SegmentIndex(MetadataFiles.archiveDir(dataDir));
        final List<String> missing = new ArrayList<>();
        for (final StoredRecording recording : recordings())
        {
            final SegmentFiles files = recording.files();
            for (long at = recording.startPosition(); at < end(recording); at = files.endOfFile(at))
            {
                if (!index.bases(recording.id()).contains(files.beginOfFile(at)))
                {
                    missing.add(recording.segmentName(at));
                }
            }
        }
        return missing;
    }

    /** Does nothing for a name that is not that of a needed segment. */
    public void repair(final String segmentName) throws DamagedFileException
    {
        firstLost = null;
        repairSegment(segmentName);
        if (null != firstLost)
        {
            // Find all missing segments before stopping. The operator can accept only listed ranges, so each one found
            // later would cause another outage.
            for (final String missing : missingSegments())
            {
                repairSegment(missing);
            }
            owner.onLostEvents(new LostEventsFile(dataDir).describe(firstLost));
        }
    }

    private void repairSegment(final String segmentName) throws DamagedFileException
    {
        final Matcher name = SegmentIndex.NAME.matcher(segmentName);
        if (!name.matches())
        {
            return;
        }

        final long recordingId = Long.parseLong(name.group(1));
        final long base = Long.parseLong(name.group(2));
        final StoredRecording scanned = MetadataFiles.readCatalog(dataDir, null).find(recordingId);
        final boolean isDamaged = null != scanned && !isIntact(scanned, base, end(scanned));
        // A purge changes the catalog before it deletes a file, so this tells a purge from damage.
        final MetadataFiles metadata = MetadataFiles.read(dataDir, null);
        final StoredRecording recording = metadata.catalog().find(recordingId);
        if (null == recording || !isNeeded(recording, metadata) || !isDamaged)
        {
            status.onIntact(segmentName);
            if (null != recording && recording.isLog())
            {
                requireIntactTail(recording, base);
            }
        }
        else if (recording.isLog() || recording.isEvents())
        {
            refill(recording, base, metadata.recordingLog());
        }
        else
        {
            replace(snapshotOf(recording, metadata), segmentName, metadata);
        }
    }

    private static boolean isIntact(final StoredRecording recording, final long from, final long end)
    {
        final long to = Math.min(end, recording.files().endOfFile(from));
        return new FrameScanner(recording)
            .scan(Math.max(from, recording.startPosition()), to, FrameScanner.FrameHandler.NONE) >= to;
    }

    /** An election may truncate uncommitted entries at any time, so only a start can repair them. */
    private void requireIntactTail(final StoredRecording log, final long base)
    {
        final long from = owner.committedPosition();
        final long to = owner.appendedPosition();
        if (base == log.files().beginOfFile(from) && !isIntact(log, from, to) && owner.appendedPosition() >= to)
        {
            owner.onFatalDamage(new Damage(log, from, to, false).describe());
        }
    }

    private void refill(final StoredRecording recording, final long base, final RecordingLogImage terms)
    {
        final long to = Math.min(end(recording), recording.files().endOfFile(base));
        final List<Damage> remaining = new FrameRepairer(dataDir, peers, status, terms, owner.committedPosition())
            .repair(recording, Math.max(base, recording.startPosition()), to, FrameScanner.FrameHandler.NONE)
            .damage();
        if (remaining.isEmpty())
        {
            status.onIntact(recording.segmentName(base));
            return;
        }

        status.onDamage(recording.segmentName(base), remaining.get(0).describe());
        if (recording.isLog())
        {
            if (terms.snapshots().isEmpty() || terms.snapshots().get(0).logPosition() < to)
            {
                requestSnapshot();
            }
            return;
        }
        for (final Damage lost : remaining.stream().filter(Damage::isEverywhere).toList())
        {
            new LostEventsFile(dataDir).add(lost);
            firstLost = null == firstLost ? lost : firstLost;
        }
    }

    /**
     * Replaces a damaged snapshot with a new one, made from the intact state. It cannot be repaired, because no peer
     * has the same snapshot.
     */
    private void replace(
        final RecordingLogImage.Snapshot snapshot, final String segmentName, final MetadataFiles metadata)
    {
        final String description = "the snapshot at log position " + snapshot.logPosition();
        if (!status.damagedFiles().contains(segmentName))
        {
            status.onRepair(description + " is damaged; replacing it with a new one");
            nextSnapshotNs = System.nanoTime();
        }
        status.onDamage(segmentName, description + ", in " + StorageContext.ARCHIVE_FOLDER + "/" + segmentName);

        final List<RecordingLogImage.Snapshot> snapshots = metadata.recordingLog().snapshots();
        final long logStart = metadata.catalog().find(metadata.recordingLog().logRecordingId()).startPosition();
        if (0 == logStart || snapshots.stream().anyMatch((other) -> !other.equals(snapshot) &&
            other.logPosition() >= logStart && null != metadata.catalog().find(other.service().recordingId())))
        {
            owner.invalidateSnapshot(snapshot.logPosition(), snapshot.equals(snapshots.get(0)));
        }
        else
        {
            owner.onOnlySnapshotDamaged(description);
        }
        requestSnapshot();
    }

    private void requestSnapshot()
    {
        if (System.nanoTime() - nextSnapshotNs >= 0)
        {
            nextSnapshotNs = System.nanoTime() + SNAPSHOT_RETRY_NS;
            owner.requestSnapshot();
        }
    }
}
