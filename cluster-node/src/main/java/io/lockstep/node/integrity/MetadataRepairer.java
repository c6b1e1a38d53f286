package io.lockstep.node.integrity;

import io.aeron.Aeron;
import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.VoteFile;
import io.lockstep.node.storage.StorageContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Verifies the metadata of a stopped node, and restores a damaged file from its copy. The copy may be a second older
 * than the file was, so {@link StorageRepairer} then checks the result against the recordings and the watermark.
 */
final class MetadataRepairer
{
    /** A safety margin in terms: after a power loss, the watermark may lack the votes of the last second. */
    private static final int UNRECORDED_VOTES = 8;
    /**
     * A vote further ahead than this counts as damage. Aeron lists every skipped term in the recording log, so a
     * flipped high bit in the term id would fill the disk.
     */
    private static final int MAX_VOTES_WITHOUT_TERM = 1024;

    private final Path dataDir;
    private final IntegrityStatus status;
    private final SetAsideStore setAside;
    private final MetadataFiles copy;

    private interface Reader<T>
    {
        T read(Path dataDir, MetadataFiles copy) throws DamagedFileException;
    }

    MetadataRepairer(final Path dataDir, final IntegrityStatus status)
    {
        this.dataDir = dataDir;
        this.status = status;
        setAside = new SetAsideStore(dataDir);
        copy = MetadataFiles.readCopy(dataDir);
    }

    boolean hasCopy()
    {
        return null != copy;
    }

    /** @throws DamagedFileException if a file is damaged, and there is no intact copy. */
    MetadataFiles repair() throws IOException
    {
        final RecordingLogImage recordingLog = readOrRestore(MetadataFiles.recordingLogFile(dataDir),
            MetadataFiles::readRecordingLog, (it) -> it.recordingLog().bytes());
        final byte[] manifest =
            readOrRestore(MetadataFiles.manifestFile(dataDir), MetadataFiles::readManifest, MetadataFiles::manifest);
        final CatalogImage catalog =
            readOrRestore(MetadataFiles.catalogFile(dataDir), MetadataFiles::readCatalog, (it) -> it.catalog().bytes());
        return new MetadataFiles(catalog, recordingLog, manifest);
    }

    private <T> T readOrRestore(final Path file, final Reader<T> reader, final Function<MetadataFiles, byte[]> part)
        throws DamagedFileException
    {
        try
        {
            return reader.read(dataDir, copy);
        }
        catch (final DamagedFileException ex)
        {
            if (null == copy || !Files.isDirectory(MetadataFiles.archiveDir(dataDir)))
            {
                throw ex;
            }
            setAside.replace(file, part.apply(copy));
            status.onRepair(ex.getMessage() + "; restored it from " + MetadataFiles.COPY);
            return reader.read(dataDir, null);
        }
    }

    /**
     * Replaces the record of the node's last vote if that contradicts the watermark. It is safe to claim a later vote,
     * because the node then only skips some terms.
     *
     * @param isWatermarkDamaged whether the watermark may have lost its term. The node may then have voted.
     */
    void repairVote(final Watermark watermark, final boolean isWatermarkDamaged, final long lastTermId)
        throws IOException
    {
        final Path clusterDir = dataDir.resolve(StorageContext.CLUSTER_FOLDER);
        final long known = Math.max(watermark.candidateTermId(), lastTermId);
        String fault = VoteFile.FILE + " is missing";
        try
        {
            if (VoteFile.exists(clusterDir))
            {
                final long termId = VoteFile.readTermId(clusterDir);
                final boolean isPlausible =
                    termId >= watermark.candidateTermId() && termId <= known + MAX_VOTES_WITHOUT_TERM;
                fault = isPlausible ? null : VoteFile.FILE + " has term " + termId + ", but the node was near " + known;
            }
            else if (Aeron.NULL_VALUE == watermark.candidateTermId() && !isWatermarkDamaged)
            {
                return;
            }
        }
        catch (final DamagedFileException ex)
        {
            fault = ex.getMessage();
        }

        if (null != fault)
        {
            setAside.move(clusterDir.resolve(VoteFile.FILE));
            VoteFile.create(clusterDir, known + UNRECORDED_VOTES);
            status.onRepair(fault + "; wrote it anew");
        }
    }
}
