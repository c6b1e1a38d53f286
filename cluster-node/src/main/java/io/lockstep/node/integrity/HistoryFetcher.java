package io.lockstep.node.integrity;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.storage.HistoryMarker;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.util.StoppableLoop;
import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Fetches the events that a {@link HistoryMarker} asks for, newest segment first, and attaches each to the running
 * archive's recording. The recording's start is its progress, so it resumes after a restart.
 */
public final class HistoryFetcher extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(HistoryFetcher.class);
    /** Leaves more than half of a gigabit link to trading. */
    private static final long BYTES_PER_SECOND = 50_000_000;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(15);

    private final StorageContext storage;
    private final List<FrameSource> peers;
    private final IntegrityStatus status;
    private final Retention retention;
    private final HistoryMarker marker;
    private final SegmentDownloader downloader;
    private EventArchive eventArchive;
    private String lastFailure;
    private volatile boolean isAdvancing;

    /** The owner's rule for deleting events. */
    @FunctionalInterface
    public interface Retention
    {
        /** Whether the events between two positions may be given up, if the last of them has this time. */
        boolean hasExpired(long from, long to, long timeMs);
    }

    public HistoryFetcher(
        final StorageContext storage, final List<FrameSource> peers, final IntegrityStatus status,
        final Retention retention)
    {
        super("history-fetcher");
        this.storage = storage;
        this.peers = peers;
        this.status = status;
        this.retention = retention;
        marker = new HistoryMarker(storage.dataDir());
        downloader = new SegmentDownloader(storage.dataDir(), this::throttle);
        isAdvancing = marker.read().isPresent();
        status.onMissingHistory(
            isAdvancing ? Math.max(0, UncheckedIo.get(this::events).startPosition() - wanted()) : 0);
    }

    /** Tells the fetcher, before it starts, of the event archive; null for none. It is the last source. */
    public HistoryFetcher withArchive(final Path dir)
    {
        eventArchive = null == dir ? null : new EventArchive(dir);
        return this;
    }

    /** Whether segments are arriving. A purge would undo that. A fetch that is stuck must not stop the purge. */
    public boolean isAdvancing()
    {
        return isAdvancing;
    }

    /** Where the events ended at a directory's newest snapshot; 0 if it has no intact one. */
    public static long snapshotEventPosition(final Path dataDir)
    {
        final MetadataFiles metadata = UncheckedIo.get(() -> MetadataFiles.read(dataDir, null));
        final SnapshotVerifier verifier = new SnapshotVerifier(metadata.catalog());
        return metadata.recordingLog().snapshots().stream().limit(1).anyMatch(verifier::isIntact) ?
            verifier.eventPosition() : 0;
    }

    /** The log position of a directory's newest snapshot; 0 if it has none. */
    public static long snapshotLogPosition(final Path dataDir) throws IOException
    {
        return MetadataFiles.read(dataDir, null).recordingLog().snapshots().stream()
            .mapToLong(RecordingLogImage.Snapshot::logPosition).max().orElse(0);
    }

    @Override
    public void run()
    {
        while (!isStopped() && Files.exists(marker.file()))
        {
            try
            {
                step();
                lastFailure = null;
                isAdvancing = true;
            }
            catch (final IOException | RuntimeException ex)
            {
                if (!isStopped() && !Objects.equals(lastFailure, ex.getMessage()))
                {
                    LOG.warn("retrying the fetch of older events: {}", ex.getMessage());
                }
                lastFailure = ex.getMessage();
                isAdvancing = false;
                pause(RETRY_NS);
            }
        }
        isAdvancing = false;
        if (!isStopped())
        {
            status.onMissingHistory(0);
        }
        while (!isStopped())
        {
            pause(TimeUnit.DAYS.toNanos(1));
        }
    }

    private void step() throws IOException
    {
        final StoredRecording events = events();
        final long start = events.startPosition();
        final long wanted = followPurges();
        final long base = start - events.files().fileLength();
        // A recording can begin only in the first term of a segment.
        final boolean isReached = start != events.files().beginOfFile(start) || base < 0 ||
            wanted >= base + events.files().termLength();
        if (isReached || hasExpired(events, wanted))
        {
            LOG.info("the older events are fetched; the recording starts at position {}", start);
            marker.clear();
            return;
        }

        status.onMissingHistory(start - wanted);
        final List<FrameSource> sources = sources();
        final Optional<ArchiveFrameSource> archived =
            Optional.ofNullable(eventArchive).map((store) -> new ArchiveFrameSource(store, events));
        archived.ifPresent(sources::add);
        if (!downloader.download(events, Math.max(base, wanted), sources))
        {
            throw new IOException("no running node has those before position " + start +
                archived.map(ArchiveFrameSource::failure).orElse("") +
                ". If a backup has them, run: ln -s FOLDER " + storage.dataDir().resolve(FrameRepairer.EXTRA_SOURCE) +
                ". To go on without them, delete " + marker.file());
        }
        if (isStopped())
        {
            return;
        }
        try (AeronArchive archive = storage.connectArchive())
        {
            if (0 == archive.attachSegments(events.id()))
            {
                // A purge has moved the start meanwhile, so these events have expired too.
                Files.deleteIfExists(events.files().file(base));
                marker.clear();
            }
        }
    }

    /**
     * The sources include the backup that was restored, if this host can read it. It has the events up to the restore.
     */
    private List<FrameSource> sources()
    {
        final List<FrameSource> sources = new ArrayList<>(FrameRepairer.withExtra(storage.dataDir(), peers));
        RestoreManifest.read(storage.dataDir())
            .filter((restore) -> !restore.backup().isEmpty() && Files.isDirectory(Path.of(restore.backup())))
            .ifPresent((restore) -> sources.add(
            new FolderFrameSource(Path.of(restore.backup()), (segment) -> {}, restore.lastCommonEventPosition())));
        return sources;
    }

    /** Gives up the events that every peer has purged. A silent peer may still have them. */
    private long followPurges()
    {
        final List<Long> positions = HistoryMarker.positions(storage.askPeers(HistoryMarker.PAGE));
        final long wanted = wanted();
        final long kept = positions.stream().min(Long::compare).orElse(0L);
        if (positions.size() < peers.size() || kept <= wanted ||
            Files.isSymbolicLink(storage.dataDir().resolve(FrameRepairer.EXTRA_SOURCE)))
        {
            return wanted;
        }
        LOG.warn("no node has the events before position {} any more", kept);
        marker.write(kept);
        return kept;
    }

    /** What precedes an expired segment would be purged as soon as it has arrived. */
    private boolean hasExpired(final StoredRecording events, final long wanted) throws IOException
    {
        final long start = events.startPosition();
        return retention.hasExpired(
            wanted, events.files().endOfFile(start), Files.getLastModifiedTime(events.files().file(start)).toMillis());
    }

    private long wanted()
    {
        return marker.read().orElse(Long.MAX_VALUE);
    }

    private StoredRecording events() throws IOException
    {
        final StoredRecording events = MetadataFiles.readCatalog(storage.dataDir(), null).newestEvents();
        if (null == events)
        {
            throw new DamagedFileException(CatalogImage.FILE + " lacks the events");
        }
        return events;
    }

    private boolean throttle(final int length)
    {
        pause(TimeUnit.SECONDS.toNanos(length) / BYTES_PER_SECOND);
        return !isStopped();
    }

    /** Waits for a running step, because an archive client that outlives the media driver terminates the process. */
    @Override
    public void close()
    {
        stopAndJoin(CLOSE_TIMEOUT_MS);
    }
}
