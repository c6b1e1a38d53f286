package io.lockstep.node;

import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.integrity.ArchiveFrameSource;
import io.lockstep.node.integrity.HistoryFetcher;
import io.lockstep.node.storage.HistoryMarker;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.LogPoint;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Splits a backup's events at the segment of its snapshot. A restore needs the later ones. The restored nodes fetch the
 * earlier ones in the background.
 *
 * @param events the backup's recording; null to leave nothing out.
 * @param position the base of the first segment that is copied.
 * @param isArchived whether the event archive has all that is left out.
 */
record HistorySplit(StoredRecording events, long position, boolean isArchived)
{
    static final HistorySplit NONE = new HistorySplit(null, 0, false);

    /**
     * Leaves nothing out of a backup with damaged metadata, which only its copy can repair.
     *
     * @param before the first command to leave out, or null. A cut before the newest snapshot needs older events.
     */
    static HistorySplit of(
        final Path backup, final LogPoint before, final TailOptions options, final Consumer<String> progress)
    {
        if (!options.isAlways() && null == options.archive())
        {
            return NONE;
        }
        try
        {
            final StoredRecording events =
                CatalogImage.read(backup.resolve(StorageContext.ARCHIVE_FOLDER)).newestEvents();
            final long snapshot = HistoryFetcher.snapshotEventPosition(backup);
            if (null == events || snapshot <= events.startPosition() ||
                events.isStopped() && snapshot > events.stopPosition() ||
                null != before && HistoryFetcher.snapshotLogPosition(backup) >= before.position())
            {
                return NONE;
            }
            final long base = events.files().beginOfFile(snapshot - 1);
            if (base <= events.startPosition())
            {
                return NONE;
            }
            if (!options.isAlways())
            {
                ArchiveFrameSource.files(new EventArchive(options.archive()), events, events.startPosition(), base);
            }
            return new HistorySplit(events, base, !options.isAlways());
        }
        catch (final IOException | UncheckedIOException ex)
        {
            progress.accept("all events are copied first: " + ex.getMessage());
            return NONE;
        }
    }

    /** Whether a folder's older events were left out, and the archive no longer has them. */
    static boolean lacksHistory(final Path folder, final Path archive)
    {
        final OptionalLong wanted = new HistoryMarker(folder).read();
        try
        {
            if (wanted.isPresent())
            {
                final StoredRecording events =
                    CatalogImage.read(folder.resolve(StorageContext.ARCHIVE_FOLDER)).newestEvents();
                ArchiveFrameSource.files(new EventArchive(archive), events, wanted.getAsLong(), events.startPosition());
            }
            return false;
        }
        catch (final IOException ex)
        {
            return true;
        }
    }

    boolean isLeftOut(final Path file)
    {
        final String[] name = file.getFileName().toString().split("[-.]");
        return null != events && file.getFileName().toString().matches(events.id() + "-\\d{1,18}\\.rec") &&
            Long.parseLong(name[1]) < position;
    }

    /**
     * Moves the start of the verified copy's event recording to its first copied segment, and marks the earlier events
     * as missing.
     */
    void applyTo(final Path copy, final Consumer<String> progress)
    {
        if (null == events)
        {
            return;
        }
        if (HistoryFetcher.snapshotEventPosition(copy) < position)
        {
            throw new IllegalStateException("its newest snapshot is unusable; repeat the command without --tail");
        }
        final HistoryMarker marker = new HistoryMarker(copy);
        marker.write(Math.min(events.startPosition(), marker.read().orElse(Long.MAX_VALUE)));
        UncheckedIo.run(() ->
            CatalogImage.read(copy.resolve(StorageContext.ARCHIVE_FOLDER)).storeStartPosition(events.id(), position));
        progress.accept(((position - events.startPosition()) >> 20) + " MiB of older events are left out. " +
            (isArchived ? "The nodes fetch them from the event archive in the background" : "KEEP " +
            events.files().archiveDir().getParent() + " until each node's /status has missingHistoryBytes 0. One " +
            "node must be able to read it at that path, or through a link repair-from in its data.dir"));
    }
}
