package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;

/**
 * Verifies the disk's copy of frames with direct I/O, and repairs it from the page cache. Every other check reads
 * through that cache, which can hide damage until a reboot. Single-threaded.
 */
final class DiskVerifier
{
    private static final Logger LOG = LoggerFactory.getLogger(DiskVerifier.class);

    /** The ranges that a rewrite has not repaired, by segment name. */
    private final Map<String, Damage> unrepaired = new HashMap<>();
    private final IntegrityStatus status;

    DiskVerifier(final IntegrityStatus status)
    {
        this.status = status;
    }

    /** Returns what {@link FrameScanner#scan} does. Damage that is also in the page cache is left to the caller. */
    long verify(final StoredRecording recording, final long from, final long to)
    {
        final long diskEnd = FrameScanner.scanDirect(recording, from, to);
        if (diskEnd >= to)
        {
            return diskEnd;
        }

        final long cachedEnd = new FrameScanner(recording).scan(from, to, FrameScanner.FrameHandler.NONE);
        if (cachedEnd >= to)
        {
            repair(new Damage(recording, diskEnd, cachedEnd, false));
        }
        return cachedEnd;
    }

    /** Retries a failed rewrite. Returns whether the segment still has damage that only this class can see. */
    boolean retry(final String segmentName)
    {
        final Damage damage = unrepaired.remove(segmentName);
        if (null != damage)
        {
            verify(damage.recording(), damage.from(), damage.to());
        }
        return unrepaired.containsKey(segmentName);
    }

    private void repair(final Damage damage)
    {
        try
        {
            rewrite(damage);
        }
        catch (final IOException | UncheckedIOException ex)
        {
            LOG.warn("cannot rewrite {}: {}", damage.describe(), ex.toString());
        }

        if (FrameScanner.scanDirect(damage.recording(), damage.from(), damage.to()) >= damage.to())
        {
            status.onRepair(damage.describe() + ", from the page cache");
        }
        else
        {
            unrepaired.put(damage.segmentName(), damage);
            status.onDamage(damage.segmentName(), damage.describe() + ", which only the page cache has intact");
        }
    }

    /** Writes each frame as it is verified, because a page may be evicted at any time. Recreates no purged file. */
    private static void rewrite(final Damage damage) throws IOException
    {
        final SegmentFiles files = damage.recording().files();
        final long base = files.beginOfFile(damage.from());
        final Path path = files.file(base);
        // The retention of events goes by this time.
        final FileTime modified = Files.getLastModifiedTime(path);
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE))
        {
            new FrameScanner(damage.recording()).scan(damage.from(), damage.to(), (position, buffer, frame) ->
            {
                final byte[] bytes = new byte[RecordedFrames.isPadding(buffer, frame) ?
                    RecordedFrames.HEADER_LENGTH : RecordedFrames.alignedLength(buffer, frame)];
                buffer.getBytes(frame, bytes);
                UncheckedIo.run(() -> file.write(ByteBuffer.wrap(bytes), position - base));
            });
            file.force(false);
        }
        finally
        {
            Files.setLastModifiedTime(path, modified);
        }
    }
}
