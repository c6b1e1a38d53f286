package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.cluster.NodeStateFile;
import io.lockstep.restore.DurableFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Aeron's record of the last term in which a node has voted. It has no checksum. */
public final class VoteFile
{
    public static final String FILE = NodeStateFile.FILENAME;

    private VoteFile()
    {
    }

    /** False for a backup, and until a consensus module has run in the folder. */
    public static boolean exists(final Path clusterDir)
    {
        return Files.exists(clusterDir.resolve(FILE));
    }

    /** @throws DamagedFileException if Aeron cannot open the file. */
    public static long readTermId(final Path clusterDir) throws DamagedFileException
    {
        try (NodeStateFile file = new NodeStateFile(clusterDir.toFile(), false, 0))
        {
            return file.candidateTerm().candidateTermId();
        }
        catch (final IOException | RuntimeException | InternalError ex)
        {
            throw new DamagedFileException(FILE + " is unreadable: " + ex.getMessage());
        }
    }

    /** Creates the file, and fsyncs it. The node then votes only in later terms. */
    public static void create(final Path clusterDir, final long termId) throws IOException
    {
        try (NodeStateFile file = new NodeStateFile(clusterDir.toFile(), true, 1))
        {
            file.updateCandidateTermId(termId, Aeron.NULL_VALUE, System.currentTimeMillis());
        }
        DurableFiles.sync(clusterDir);
    }
}
