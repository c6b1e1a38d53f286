package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.StoredRecording;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Sees every truncation in a node's archive first. It rejects one of committed entries, and sets aside what any other
 * removes. Called by the archive's thread.
 *
 * @param onConflict receives the reason for a reject, after which the node must stop.
 */
public record TruncationGuard(Path dataDir, Watermark watermark, Consumer<String> onConflict)
{
    public static String describeConflict(final Path dataDir, final long committedPosition)
    {
        return "the other nodes lack entries that this node has seen committed, up to log position " +
            committedPosition + ". It keeps them. Close the exchange, and then run: lockstep restore " + dataDir;
    }

    public boolean permits(final long recordingId, final long position)
    {
        try
        {
            final StoredRecording recording = MetadataFiles.readCatalog(dataDir, null).find(recordingId);
            // The archive itself rejects the request for an unknown recording.
            return null == recording || permits(recording, position);
        }
        catch (final DamagedFileException | UncheckedIOException ex)
        {
            onConflict.accept("cannot set aside the end of recording " + recordingId + ": " + ex.getMessage());
            return false;
        }
    }

    private boolean permits(final StoredRecording recording, final long position)
    {
        // An end that Aeron has filled in after a crash has no checksum, so the frames must tell it.
        final long end = recording.isStopped() ? recording.stopPosition() :
            new FrameScanner(recording).scan(position, Long.MAX_VALUE, FrameScanner.FrameHandler.NONE);
        if (position >= end)
        {
            return true;
        }
        if (recording.isLog() && position < watermark.committedPosition())
        {
            onConflict.accept(describeConflict(dataDir, watermark.committedPosition()));
            return false;
        }

        new SetAsideStore(dataDir).keep(recording, position, end);
        if (recording.isLog() || recording.isEvents())
        {
            watermark.onTruncation(recording, position);
            watermark.force();
        }
        return true;
    }
}
