package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.restore.DurableFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Removes the entries of purged snapshots and terms from the recording log and the catalog, to which Aeron only
 * appends. Both keep their format. Each file is replaced atomically, and any mix of old and new files is consistent.
 */
public final class MetadataPruner
{
    private static final Logger LOG = LoggerFactory.getLogger(MetadataPruner.class);
    /** A smaller gain is not worth the fsyncs. */
    private static final int MIN_GAIN_BYTES = 16 * 1024;
    /**
     * Terms that ended within this distance before the log's start are kept. A leader tells a returning peer where the
     * peer's last term ended, so that the peer truncates its uncommitted entries, which are far fewer bytes than this.
     * A peer whose term is pruned therefore also needs purged log, and rebuilds itself anyway.
     */
    private static final long TERM_MARGIN_BYTES = 1L << 30;

    private MetadataPruner()
    {
    }

    /** Call it when the folder is verified and locked, before its archive starts. A failure is only logged. */
    public static void prune(final Path dataDir)
    {
        try
        {
            if (MetadataFiles.recordingLogFile(dataDir).toFile().length() > 0)
            {
                prune(dataDir, MetadataFiles.read(dataDir, null));
            }
        }
        catch (final IOException | UncheckedIOException ex)
        {
            LOG.warn("cannot prune the metadata; the next start tries again: {}", ex.toString());
        }
    }

    private static void prune(final Path dataDir, final MetadataFiles old) throws IOException
    {
        final StoredRecording log = old.catalog().find(old.recordingLog().logRecordingId());
        if (null == log)
        {
            throw new DamagedFileException("the catalog lacks the log");
        }
        final RecordingLogImage recordingLog = old.recordingLog().withoutPurged(
            (id) -> null == old.catalog().find(id), log.startPosition() - TERM_MARGIN_BYTES);
        // Files of a recording that the catalog does not know would count as damage.
        final Set<Long> named = new HashSet<>(new SegmentIndex(MetadataFiles.archiveDir(dataDir)).recordingIds());
        named.addAll(recordingLog.recordingIds());
        final MetadataFiles pruned =
            new MetadataFiles(old.catalog().withoutDeleted(named), recordingLog, old.manifest());
        if (length(old) - length(pruned) < MIN_GAIN_BYTES)
        {
            return;
        }

        // Delete the metadata copy first, because a check against it would take the change for damage. A standby has no
        // copy.
        final boolean hadCopy = Files.deleteIfExists(dataDir.resolve(MetadataFiles.COPY));
        DurableFiles.sync(dataDir);
        DurableFiles.write(MetadataFiles.recordingLogFile(dataDir), recordingLog.bytes());
        DurableFiles.write(MetadataFiles.catalogFile(dataDir), pruned.catalog().bytes());
        if (hadCopy)
        {
            pruned.writeCopy(dataDir);
        }
        LOG.info("pruned the recording log and the catalog from {} to {} bytes", length(old), length(pruned));
    }

    private static int length(final MetadataFiles metadata)
    {
        return metadata.recordingLog().bytes().length + metadata.catalog().bytes().length;
    }
}
