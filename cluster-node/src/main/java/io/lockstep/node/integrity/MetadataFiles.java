package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.util.Digests;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The files that say what a node's recordings are: the catalog, the recording log and the restore manifest. No peer has
 * the same ones, so the node keeps a checksummed copy of them.
 *
 * @param manifest empty if the exchange was never restored.
 */
record MetadataFiles(CatalogImage catalog, RecordingLogImage recordingLog, byte[] manifest)
{
    static final String COPY = NodeDataCopier.METADATA_COPY;

    static Path archiveDir(final Path dataDir)
    {
        return dataDir.resolve(StorageContext.ARCHIVE_FOLDER);
    }

    static Path catalogFile(final Path dataDir)
    {
        return archiveDir(dataDir).resolve(CatalogImage.FILE);
    }

    static Path recordingLogFile(final Path dataDir)
    {
        return dataDir.resolve(StorageContext.CLUSTER_FOLDER).resolve(RecordingLogImage.FILE);
    }

    static Path manifestFile(final Path dataDir)
    {
        return dataDir.resolve(RestoreManifest.FILE);
    }

    /** A file that is missing or has a bad sector counts as empty. */
    static byte[] read(final Path file)
    {
        try
        {
            return Files.readAllBytes(file);
        }
        catch (final IOException ex)
        {
            DamagedFileException.requireDamage(ex);
            return new byte[0];
        }
    }

    /**
     * Reads the files of a directory.
     *
     * @param copy their state at an earlier time, which they must continue; null if there is none.
     */
    static MetadataFiles read(final Path dataDir, final MetadataFiles copy) throws DamagedFileException
    {
        // In this order, the catalog has every recording that a running node's recording log names.
        final RecordingLogImage recordingLog = readRecordingLog(dataDir, copy);
        return new MetadataFiles(readCatalog(dataDir, copy), recordingLog, readManifest(dataDir, copy));
    }

    static CatalogImage readCatalog(final Path dataDir, final MetadataFiles copy) throws DamagedFileException
    {
        final CatalogImage catalog = new CatalogImage(archiveDir(dataDir), read(catalogFile(dataDir)));
        if (null != copy)
        {
            catalog.requireSuccessorOf(copy.catalog);
        }
        return catalog;
    }

    static RecordingLogImage readRecordingLog(final Path dataDir, final MetadataFiles copy) throws DamagedFileException
    {
        final RecordingLogImage recordingLog = new RecordingLogImage(read(recordingLogFile(dataDir)));
        if (null != copy)
        {
            recordingLog.requireSuccessorOf(copy.recordingLog);
        }
        return recordingLog;
    }

    static byte[] readManifest(final Path dataDir, final MetadataFiles copy) throws DamagedFileException
    {
        final byte[] manifest = read(manifestFile(dataDir));
        if (null != copy && copy.manifest.length > 0 && !Arrays.equals(copy.manifest, manifest))
        {
            throw new DamagedFileException(RestoreManifest.FILE + " has changed");
        }
        try
        {
            RestoreManifest.read(dataDir);
            return manifest;
        }
        catch (final IllegalStateException ex)
        {
            throw new DamagedFileException(ex.getMessage());
        }
    }

    /** Returns null if the copy is missing or damaged. */
    static MetadataFiles readCopy(final Path dataDir)
    {
        final byte[] content = read(dataDir.resolve(COPY));
        final ByteBuffer buffer = ByteBuffer.wrap(content);
        final int end = content.length - Integer.BYTES;
        try
        {
            return end <= 0 || buffer.getInt(end) != Digests.crc32c(content, end) ? null : new MetadataFiles(
                new CatalogImage(archiveDir(dataDir), part(buffer)), new RecordingLogImage(part(buffer)), part(buffer));
        }
        catch (final DamagedFileException ex)
        {
            return null;
        }
    }

    private static byte[] part(final ByteBuffer buffer)
    {
        final byte[] part = new byte[buffer.getInt()];
        buffer.get(part);
        return part;
    }

    /** Replaces the copy, unless it has this content. */
    void writeCopy(final Path dataDir)
    {
        final List<byte[]> parts = List.of(catalog.bytes(), recordingLog.bytes(), manifest);
        final ByteBuffer buffer =
            ByteBuffer.allocate(parts.stream().mapToInt((part) -> Integer.BYTES + part.length).sum() + Integer.BYTES);
        parts.forEach((part) -> buffer.putInt(part.length).put(part));
        buffer.putInt(Digests.crc32c(buffer.array(), buffer.position()));
        if (!Arrays.equals(buffer.array(), read(dataDir.resolve(COPY))))
        {
            DurableFiles.write(dataDir.resolve(COPY), buffer.array());
        }
    }
}
