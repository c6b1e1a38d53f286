package io.lockstep.node.integrity;

import io.aeron.archive.Archive;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.StoredRecording;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Verifies the start of a log replay before it begins. A follower retries a replay that is rejected, or that fails
 * later. But if one fails before the follower's service has subscribed to it, Aeron waits for ever. Called by the
 * archive's thread.
 *
 * @param onDamage receives the name of a damaged segment file.
 */
public record ReplayGuard(Path dataDir, Watermark watermark, Consumer<String> onDamage)
{
    public boolean permits(final long recordingId, final long position)
    {
        final StoredRecording log;
        try
        {
            log = MetadataFiles.readCatalog(dataDir, null).find(recordingId);
        }
        catch (final DamagedFileException ex)
        {
            // Allowing the replay is safe: the StorageMonitor stops the node for damaged metadata, and the replay
            // verifies each frame.
            return true;
        }
        if (null == log || position < log.startPosition())
        {
            return true;
        }

        // A replay runs ahead of its subscribers by its publication's window, half a term, and by one read.
        final long window = log.files().termLength() / 2 + 2L * Archive.Configuration.FILE_IO_MAX_LENGTH_DEFAULT;
        final long to = Math.min(position + window, watermark.committedPosition());
        final long end = new FrameScanner(log).scan(position, to, FrameScanner.FrameHandler.NONE);
        if (end < to)
        {
            onDamage.accept(log.segmentName(end));
        }
        return end >= to;
    }
}
