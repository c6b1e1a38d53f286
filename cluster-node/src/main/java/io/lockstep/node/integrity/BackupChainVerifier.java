package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.StoredRecording;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Verifies that a backup's events are one hash chain, which leads to its snapshot. It only reads. */
public final class BackupChainVerifier
{
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final EventChainScanner scanner;
    private final Consumer<String> progress;
    private long reportedNs = System.nanoTime();

    /** @param scanner is at the event before the backup's first. */
    public BackupChainVerifier(final EventChainScanner scanner, final Consumer<String> progress)
    {
        this.scanner = scanner;
        this.progress = progress;
    }

    /** @throws DamagedFileException naming the first hole or damaged file. */
    public void verify(final Path backup) throws DamagedFileException
    {
        final MetadataFiles metadata = MetadataFiles.read(backup, null);
        final SnapshotVerifier snapshot = newestSnapshot(metadata);
        final List<StoredRecording> recordings =
            metadata.catalog().recordings().stream().filter(StoredRecording::isEvents).toList();
        final long end = snapshot.eventPosition();
        long position = recordings.isEmpty() ? 0 : recordings.get(0).startPosition();
        for (final StoredRecording recording : recordings)
        {
            if (position < end)
            {
                requireNoHole(position, Math.min(end, recording.startPosition()));
                position = scan(recording, position, recording.isStopped() ?
                    Math.min(end, recording.stopPosition()) : end);
            }
        }
        requireNoHole(position, end);
        if (position == end && scanner.endsWithEvent() && scanner.hash() != snapshot.chainHash())
        {
            throw new DamagedFileException("the events and the snapshot have different chain hashes");
        }
        scanner.acceptedLosses().forEach((loss) -> progress.accept("WARNING: an accepted loss: " + loss));
        progress.accept(0 == scanner.lastEventSeq() ? "no event precedes the snapshot; the log restores all others" :
            "the hash chain is intact from eventSeq " + scanner.firstEventSeq() + " to the snapshot, at eventSeq " +
            scanner.lastEventSeq());
    }

    /** As in a restore, an older snapshot or the whole log can stand in for a damaged one. */
    private SnapshotVerifier newestSnapshot(final MetadataFiles metadata)
    {
        for (final RecordingLogImage.Snapshot snapshot : metadata.recordingLog().snapshots())
        {
            final SnapshotVerifier verifier = new SnapshotVerifier(metadata.catalog());
            if (verifier.isIntact(snapshot))
            {
                return verifier;
            }
            progress.accept("WARNING: the snapshot at log position " + snapshot.logPosition() + " is damaged");
        }
        return new SnapshotVerifier(metadata.catalog());
    }

    private void requireNoHole(final long from, final long to) throws DamagedFileException
    {
        if (from < to)
        {
            throw new DamagedFileException("the events have a hole after eventSeq " + scanner.lastEventSeq() +
                ", from position " + from + " to " + to);
        }
    }

    private long scan(final StoredRecording recording, final long from, final long to) throws DamagedFileException
    {
        long position = from;
        while (position < to)
        {
            final long next = Math.min(to, recording.files().endOfFile(position));
            scanner.scan(recording, position, next);
            position = next;
            if (System.nanoTime() - reportedNs >= REPORT_INTERVAL_NS)
            {
                reportedNs = System.nanoTime();
                progress.accept("verified " + (position - from >> 20) + " of " + (to - from >> 20) + " MiB of events");
            }
        }
        return position;
    }
}
