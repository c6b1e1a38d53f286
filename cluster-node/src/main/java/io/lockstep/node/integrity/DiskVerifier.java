package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Verifies the disk's copy of frames with direct I/O, and repairs it from the page cache. Every other check reads
 * through that cache, which can hide damage until a reboot. Single-threaded.
 */
final class DiskVerifier
{
    private static final Logger LOG = LoggerFactory.getLogger(DiskVerifier.class);
    /** Not a segment's name, because the {@link SegmentRepairer} would find that segment intact. */
    private static final String STATUS_KEY = "page cache";

    private final SequencedSet<Damage> unrepaired = new LinkedHashSet<>();
    private final IntegrityStatus status;

    DiskVerifier(final IntegrityStatus status)
    {
        this.status = status;
    }

    /** Runs an action that repairs from another source if the page cache is damaged too, and verifies its result. */
    long verify(final StoredRecording recording, final long from, final long to, final UncheckedIo.Action repair)
        throws IOException
    {
        final long end = verify(recording, from, to);
        if (end >= to)
        {
            return end;
        }
        repair.run();
        return verify(recording, from, to);
    }

    /** Returns what {@link FrameScanner#scan} does. Damage that is also in the page cache is left to the caller. */
    long verify(final StoredRecording recording, final long from, final long to)
    {
        final long diskEnd = FrameScanner.scanDirect(recording, from, to);
        if (diskEnd >= to)
        {
            return diskEnd;
        }

        final long cachedEnd = scanCache(recording, from, to);
        if (cachedEnd >= to)
        {
            repair(new Damage(recording, diskEnd, cachedEnd, false));
        }
        else if (cachedEnd > diskEnd)
        {
            // Not reported, because these frames may be intact: one bad sector fails a whole direct read.
            tryRewrite(new Damage(recording, diskEnd, cachedEnd, false));
        }
        return cachedEnd;
    }

    /**
     * Retries the failed rewrites, until one fails again. It keeps a range until the disk has it, or it is purged.
     *
     * @param suspects gets the name of a segment whose intact pages have been evicted, so that it needs another source.
     */
    void retry(final Consumer<String> suspects)
    {
        unrepaired.removeIf((damage) -> Files.notExists(damage.file()));
        for (final Damage damage : List.copyOf(unrepaired))
        {
            if (scanCache(damage.recording(), damage.from(), damage.to()) < damage.to())
            {
                suspects.accept(damage.segmentName());
            }
            else if (!repair(damage))
            {
                return;
            }
        }
        if (unrepaired.isEmpty())
        {
            status.onIntact(STATUS_KEY);
        }
    }

    private static long scanCache(final StoredRecording recording, final long from, final long to)
    {
        return new FrameScanner(recording).scan(from, to, FrameScanner.FrameHandler.NONE);
    }

    private boolean repair(final Damage damage)
    {
        tryRewrite(damage);
        if (FrameScanner.scanDirect(damage.recording(), damage.from(), damage.to()) >= damage.to())
        {
            unrepaired.remove(damage);
            status.onRepair(damage.describe() + ", from the page cache");
            return true;
        }
        unrepaired.addLast(damage);
        status.onDamage(STATUS_KEY, damage.describe() + ", which only the page cache has intact");
        return false;
    }

    private static void tryRewrite(final Damage damage)
    {
        try
        {
            rewrite(damage);
        }
        catch (final IOException ex)
        {
            LOG.warn("cannot rewrite {}: {}", damage.describe(), ex.toString());
        }
    }

    /** Writes back what a read returns. That is harmless if the pages were evicted. Recreates no purged file. */
    private static void rewrite(final Damage damage) throws IOException
    {
        final long base = damage.recording().files().beginOfFile(damage.from());
        final Path path = damage.file();
        // The retention of events goes by this time.
        final FileTime modified = Files.getLastModifiedTime(path);
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE))
        {
            final ByteBuffer bytes = ByteBuffer.allocate((int)(damage.to() - damage.from()));
            file.read(bytes, damage.from() - base);
            file.write(bytes.flip(), damage.from() - base);
            file.force(false);
        }
        finally
        {
            Files.setLastModifiedTime(path, modified);
        }
    }
}
