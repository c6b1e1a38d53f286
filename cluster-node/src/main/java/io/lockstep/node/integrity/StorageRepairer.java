package io.lockstep.node.integrity;

import io.aeron.Aeron;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.aeronpatch.VoteFile;
import io.lockstep.node.integrity.Finding.State;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.RestoreManifest;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Verifies all that steers the recovery of a stopped node: its metadata, its newest snapshot, the log after it, and the
 * end of its events. It repairs what it can, and cuts off torn writes. The work is in proportion to the state and to
 * the log since the snapshot.
 * <p>
 * It shortens the log and the events only if the result is {@code INTACT}. An instance makes one attempt, and the
 * caller holds the directory's lock.
 */
public final class StorageRepairer
{
    private static final Logger LOG = LoggerFactory.getLogger(StorageRepairer.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Path dataDir;
    private final List<FrameSource> peers;
    private final IntegrityStatus status;
    private final SetAsideStore setAside;
    private final Watermark watermark;
    private final SegmentIndex segments;
    private final Map<Long, Long> unlistedTerms = new TreeMap<>();
    private boolean isNode = true;
    private boolean isComplete = true;
    private long logLimit = Long.MAX_VALUE;
    private MetadataFiles metadata;
    private long committedPosition;
    private long snapshotPosition;
    private long lastCommitted = Aeron.NULL_VALUE;
    private int lastChecksum;
    private StoredRecording events;
    private EventVerifier eventVerifier;

    public StorageRepairer(final Path dataDir, final List<FrameSource> peers, final IntegrityStatus status)
    {
        this.dataDir = dataDir;
        this.peers = peers;
        this.status = status;
        setAside = new SetAsideStore(dataDir);
        watermark = Watermark.read(dataDir);
        segments = new SegmentIndex(MetadataFiles.archiveDir(dataDir));
        committedPosition = watermark.committedPosition();
    }

    /**
     * Treats the folder as a backup or a standby's copy. Those cast no vote, and keep no watermark.
     *
     * @param isComplete false for a new copy, whose events may not have reached its snapshot yet.
     */
    public StorageRepairer ofCopy(final boolean isComplete)
    {
        this.isComplete = isComplete;
        isNode = false;
        return this;
    }

    /** Gives up the log from the {@code logEnd} of an earlier finding on. */
    public StorageRepairer endingLogAt(final long position)
    {
        logLimit = position;
        return this;
    }

    public Finding repair()
    {
        try
        {
            return isEmpty() ? Finding.EMPTY : repairData();
        }
        catch (final DamagedFileException ex)
        {
            return Finding.lost(ex.getMessage(), committedPosition);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** A node that was stopped before its first term has files too, but no frame. */
    private boolean isEmpty()
    {
        return 0 == committedPosition && 0 == watermark.appendedPosition() &&
            0 == MetadataFiles.recordingLogFile(dataDir).toFile().length() &&
            !Files.exists(dataDir.resolve(MetadataFiles.COPY)) &&
            segments.recordingIds().stream().noneMatch(this::hasFrames);
    }

    private boolean hasFrames(final long recordingId)
    {
        final ByteBuffer first = ByteBuffer.allocate(RecordedFrames.HEADER_LENGTH);
        FrameScanner.read(MetadataFiles.archiveDir(dataDir).resolve(SegmentFiles.name(recordingId, 0)), 0, first);
        return !Set.of(0L).equals(segments.bases(recordingId)) || 0 != first.getLong(0);
    }

    private Finding repairData() throws IOException
    {
        final MetadataRepairer metadataRepairer = new MetadataRepairer(dataDir, status);
        metadata = metadataRepairer.repair();
        final RecordingLogImage.Entry lastTerm = metadata.recordingLog().lastTerm();
        require(null != lastTerm, RecordingLogImage.FILE + " has no term");
        final StoredRecording log = metadata.catalog().find(lastTerm.recordingId());
        require(null != log && log.isLog(), CatalogImage.FILE + " lacks the log");
        setOrphansAside(metadataRepairer.hasCopy());
        stopAbandonedRecordings(log);

        final SnapshotVerifier snapshot = chooseSnapshot(log);
        requireOfThisHistory(snapshot);
        verifyEvents(snapshot);
        final Finding finding = verifyLog(log, lastTerm);
        if (State.INTACT != finding.state())
        {
            return finding;
        }
        final String lostEvents = lostEvents();
        if (null != lostEvents && isNode)
        {
            return new Finding(State.HISTORY_LOST, lostEvents, finding.logEnd(), committedPosition, null);
        }

        if (isNode)
        {
            metadataRepairer.repairVote(watermark, isWatermarkDamaged(), lastTerm.termId());
            markLostAcceptedTerm(lastTerm.termId());
            storeWatermark(log, finding.logEnd(), metadataRepairer.hasCopy());
        }
        invalidateDamagedSnapshots();
        end(log, finding.logEnd());
        endEvents();
        if (isNode)
        {
            listCommittedTerms(log);
            MetadataFiles.read(dataDir, null).writeCopy(dataDir);
        }
        return finding;
    }

    private static void require(final boolean isTrue, final String fault) throws DamagedFileException
    {
        if (!isTrue)
        {
            throw new DamagedFileException(fault);
        }
    }

    /** A catalog that was restored from its copy may lack the newest snapshot, whose files it must not reuse. */
    private void setOrphansAside(final boolean hasCopy) throws IOException
    {
        long highestId = metadata.recordingLog().highestRecordingId();
        for (final long id : segments.recordingIds())
        {
            if (!metadata.catalog().knows(id))
            {
                require(hasCopy, CatalogImage.FILE + " lacks recording " + id);
                segments.bases(id).forEach(
                    (base) -> setAside.move(MetadataFiles.archiveDir(dataDir).resolve(SegmentFiles.name(id, base))));
                highestId = Math.max(highestId, id);
            }
        }
        if (hasCopy && !metadata.catalog().knows(highestId))
        {
            metadata.catalog().storeNextRecordingId(highestId + 1);
        }
    }

    /** Ends the snapshots and copies that a crash has interrupted. Aeron would not start on their torn frames. */
    private void stopAbandonedRecordings(final StoredRecording log) throws IOException
    {
        events = metadata.catalog().recordings().stream().filter(StoredRecording::isEvents)
            .reduce((older, newer) -> newer).orElse(null);
        require(null != events || 0 == watermark.eventPosition(), CatalogImage.FILE + " lacks the events");
        for (final StoredRecording recording : metadata.catalog().recordings())
        {
            if (!recording.isStopped() && !recording.equals(log) && !recording.equals(events))
            {
                final RecordingTail tail = segments.tail(recording);
                final long from =
                    Math.max(recording.startPosition(), tail.lastSegment() - recording.files().fileLength());
                metadata.catalog().storeStopPosition(recording.id(), tail.writtenEnd(from), System.currentTimeMillis());
            }
        }
    }

    /**
     * Picks the newest intact snapshot. The log is kept from the older of two snapshots on, so the older can replace a
     * damaged newer one.
     */
    private SnapshotVerifier chooseSnapshot(final StoredRecording log) throws DamagedFileException
    {
        for (final RecordingLogImage.Snapshot snapshot : metadata.recordingLog().snapshots())
        {
            final SnapshotVerifier verifier = new SnapshotVerifier(metadata.catalog());
            if (snapshot.logPosition() >= log.startPosition() && verifier.isIntact(snapshot))
            {
                snapshotPosition = snapshot.logPosition();
                return verifier;
            }
        }
        require(0 == log.startPosition(), "no snapshot is intact, and the log begins at " + log.startPosition());
        return new SnapshotVerifier(metadata.catalog());
    }

    /** A restore may have cancelled orders outside the log, so no replay leads across it. */
    private void requireOfThisHistory(final SnapshotVerifier snapshot) throws DamagedFileException
    {
        final long restoredPosition =
            RestoreManifest.read(dataDir).map(RestoreManifest::lastCommonEventPosition).orElse(-1L);
        require(snapshotPosition == newestSnapshotPosition() || snapshot.eventPosition() > restoredPosition,
            "no snapshot since the restore is intact");
    }

    private FrameRepairer newFrameRepairer()
    {
        return new FrameRepairer(
            dataDir, peers, status, metadata.recordingLog(), isNode ? committedPosition : Long.MAX_VALUE);
    }

    private void verifyEvents(final SnapshotVerifier snapshot) throws DamagedFileException
    {
        if (null != events)
        {
            // The events up to the snapshot were fsynced before it was taken. That says nothing about a stopped
            // recording, which may have ended earlier and is then continued by a new one.
            final long synced = Math.max(
                watermark.eventPosition(), isComplete && !events.isStopped() ? snapshot.eventPosition() : 0);
            eventVerifier = new EventVerifier(events, snapshot.eventPosition(), snapshot.chainHash());
            eventVerifier.verify(segments.tail(events), synced, newFrameRepairer());
            committedPosition = Math.max(committedPosition, eventVerifier.logPosition());
            require(!eventVerifier.contradictsSnapshot(),
                "the events and the snapshot at log position " + snapshotPosition + " have different chain hashes");
        }
    }

    private Finding verifyLog(final StoredRecording log, final RecordingLogImage.Entry lastTerm)
        throws DamagedFileException
    {
        final long known = Math.max(Math.max(snapshotPosition, log.stopPosition()),
            Math.max(committedPosition, watermark.appendedPosition()));
        final long written = Math.min(logLimit, segments.tail(log).writtenEnd(known));
        final FrameRepairer.Result result = newFrameRepairer().repair(log, snapshotPosition, written, this::onLogFrame);
        if (!result.damage().isEmpty())
        {
            final Damage damage = result.damage().get(0);
            final boolean isTail = damage.from() >= Math.max(committedPosition, lastTerm.termBase()) &&
                damage.from() >= Math.max(lastTerm.logPosition(), newestSnapshotPosition());
            return new Finding(
                isTail ? State.TAIL_LOST : State.LOST, damage.describe(), damage.from(), committedPosition, null);
        }

        require(!hasRun() || lastTerm.logPosition() <= result.end(), RecordingLogImage.FILE + " ends term " +
            lastTerm.termId() + " at " + lastTerm.logPosition() + ", but the log ends at " + result.end());
        return new Finding(State.INTACT, "", result.end(), committedPosition,
            Aeron.NULL_VALUE == lastCommitted ? null : new CommittedFrame(lastCommitted, lastChecksum));
    }

    private boolean hasRun()
    {
        return isNode && VoteFile.exists(dataDir.resolve(StorageContext.CLUSTER_FOLDER));
    }

    private long newestSnapshotPosition()
    {
        return metadata.recordingLog().snapshots().stream().mapToLong(RecordingLogImage.Snapshot::logPosition)
            .max().orElse(0);
    }

    private void onLogFrame(final long position, final DirectBuffer buffer, final int frame)
    {
        if (position >= committedPosition || RecordedFrames.isPadding(buffer, frame))
        {
            return;
        }

        lastCommitted = position;
        lastChecksum = RecordedFrames.checksum(buffer, frame);
        final int message = frame + RecordedFrames.HEADER_LENGTH;
        if (RecordedFrames.beginsMessage(buffer, frame) &&
            NewLeadershipTermEventDecoder.TEMPLATE_ID == header.wrap(buffer, message).templateId())
        {
            final NewLeadershipTermEventDecoder term =
                new NewLeadershipTermEventDecoder().wrapAndApplyHeader(buffer, message, header);
            if (term.leadershipTermId() > metadata.recordingLog().lastTerm().termId())
            {
                unlistedTerms.put(term.leadershipTermId(), term.termBaseLogPosition());
            }
        }
    }

    /**
     * Adds the committed terms that the recording log lacks. Otherwise a leader would make the node truncate their
     * entries. In a backup this is not damage, because a backup lacks the terms that began while it was taken.
     */
    private void listCommittedTerms(final StoredRecording log)
    {
        if (!unlistedTerms.isEmpty())
        {
            try (RecordingLog file = RecordingLogFile.open(dataDir.resolve(StorageContext.CLUSTER_FOLDER).toFile()))
            {
                unlistedTerms.forEach((termId, base) -> file.appendTerm(log.id(), termId, base, 0));
                file.force(1);
            }
            if (hasRun())
            {
                status.onRepair(RecordingLogImage.FILE + " lacked terms " + unlistedTerms.keySet() + ", from the log");
            }
        }
    }

    /** Describes a range of events that stops the node, or returns null. */
    private String lostEvents()
    {
        final LostEventsFile file = new LostEventsFile(dataDir);
        final List<Damage> damage = new ArrayList<>(null == events ? List.of() : eventVerifier.oldDamage());
        for (final long position : file.positions())
        {
            final List<Damage> remaining = metadata.catalog().recordings().stream()
                .filter((it) -> it.isEvents() && it.startPosition() <= position)
                .flatMap((it) -> repairRestOfSegment(it, position).stream()).toList();
            damage.addAll(remaining);
            if (remaining.stream().noneMatch((it) -> position == it.from()))
            {
                file.remove(position);
            }
        }

        damage.stream().filter((it) -> isNode && it.isEverywhere()).forEach(file::add);
        if (file.takeAcceptance())
        {
            final List<Damage> accepted = damage.stream().filter(file::has).distinct().toList();
            accepted.forEach(newFrameRepairer()::pad);
            accepted.forEach((it) -> file.remove(it.from()));
            damage.removeAll(accepted);
        }
        damage.forEach((it) -> status.onDamage(it.segmentName(), it.describe()));
        return damage.stream().filter(file::has).findFirst().map(file::describe).orElse(null);
    }

    private List<Damage> repairRestOfSegment(final StoredRecording recording, final long from)
    {
        final long end = recording.equals(events) ? eventVerifier.end() : recording.stopPosition();
        return newFrameRepairer()
            .repair(recording, from, Math.min(end, recording.files().endOfFile(from)), FrameScanner.FrameHandler.NONE)
            .damage();
    }

    /** An earlier release, a restore and a rebuild leave neither a watermark nor a copy of the metadata. */
    private boolean isWatermarkDamaged()
    {
        return !watermark.isIntact() &&
            (Files.exists(dataDir.resolve(Watermark.FILE)) || Files.exists(dataDir.resolve(MetadataFiles.COPY)));
    }

    /**
     * Without its accepted term, the node could elect a peer that lacks committed entries. That term is at most the
     * term of its last vote, so nothing is lost if the node has recorded that one. Call it after the repair of
     * the vote, and before the watermark is rewritten, which hides the damage.
     */
    private void markLostAcceptedTerm(final long recordedTermId) throws DamagedFileException
    {
        // Fewer than three nodes commit only what all of them hold, and cannot elect a leader without this vote.
        if (isWatermarkDamaged() && peers.size() > 1 &&
            VoteFile.readTermId(dataDir.resolve(StorageContext.CLUSTER_FOLDER)) > recordedTermId)
        {
            final String reason = Watermark.FILE + " is damaged or missing, and the last election may be unfinished";
            new CatchUpMarker(dataDir).markLoss(reason);
            LOG.warn("{}. The node does not vote until it has caught up with a leader", reason);
        }
    }

    /** Precedes every cut, so that a crash in between finds no mark beyond the data. */
    private void storeWatermark(final StoredRecording log, final long logEnd, final boolean hasCopy)
    {
        if (isWatermarkDamaged())
        {
            setAside.replace(dataDir.resolve(Watermark.FILE), MetadataFiles.read(dataDir.resolve(Watermark.FILE)));
            status.onRepair(Watermark.FILE + " is damaged or missing; wrote it anew");
        }
        if (!hasCopy && Files.exists(dataDir.resolve(MetadataFiles.COPY)))
        {
            setAside.move(dataDir.resolve(MetadataFiles.COPY));
            status.onRepair(MetadataFiles.COPY + " is damaged; wrote it anew");
        }

        try (Watermark updated = Watermark.open(dataDir))
        {
            // The last write before a kill may not be fsynced yet, and Aeron takes the whole log for durable.
            log.files().syncFrom(Math.max(log.startPosition(), logEnd - 1));
            updated.onLog(logEnd, committedPosition, Aeron.NULL_VALUE);
            if (null != events)
            {
                updated.onTruncation(events, eventVerifier.end());
            }
        }
    }

    private void invalidateDamagedSnapshots()
    {
        if (newestSnapshotPosition() > snapshotPosition)
        {
            // Delete the metadata copy first, because a check against it would take the change for damage.
            IoUtil.deleteIfExists(dataDir.resolve(MetadataFiles.COPY).toFile());
            setAside.replace(MetadataFiles.recordingLogFile(dataDir),
                metadata.recordingLog().withoutSnapshotsAfter(snapshotPosition));
            status.onRepair("the snapshot at log position " + newestSnapshotPosition() + " is damaged; replaying " +
                "the log from position " + snapshotPosition);
        }
    }

    private void endEvents() throws IOException
    {
        if (null != events)
        {
            end(events, eventVerifier.end());
            if (null != eventVerifier.regenerated())
            {
                status.onRepair(eventVerifier.regenerated().describe() + ", from the log");
            }
        }
    }

    private void end(final StoredRecording recording, final long position) throws IOException
    {
        if (position != recording.stopPosition())
        {
            final long length = segments.tail(recording).cut(position, setAside);
            if (length > 0)
            {
                LOG.info("set aside {} bytes of the {} after position {}", length, recording.content(), position);
            }
            recording.files().syncFrom(Math.max(recording.startPosition(), position - 1));
            metadata.catalog().storeStopPosition(recording.id(), position, System.currentTimeMillis());
        }
    }
}
