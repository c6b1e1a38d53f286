package io.lockstep.node;

import io.lockstep.aeronpatch.VoteFile;
import io.lockstep.node.integrity.CatchUpMarker;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Carries a node's last vote across a rebuild, so that it never votes twice in one term. The vote has a folder of its
 * own meanwhile, because an interrupted copy deletes Aeron's.
 */
record VoteKeeper(Path dataDir)
{
    private static final String FOLDER = "kept-vote";

    /** Call it before verified data is set aside. */
    void keep()
    {
        final Path vote = clusterDir().resolve(VoteFile.FILE);
        if (Files.exists(vote))
        {
            DurableFiles.write(keptDir().resolve(VoteFile.FILE), UncheckedIo.get(() -> Files.readAllBytes(vote)));
            DurableFiles.sync(dataDir);
        }
    }

    /** Call it after the copy, before the consensus module starts. */
    void restore()
    {
        if (!new CatchUpMarker(dataDir).exists())
        {
            IoUtil.delete(keptDir().toFile(), true);
        }
        else if (VoteFile.exists(keptDir()) && !VoteFile.exists(clusterDir()))
        {
            UncheckedIo.run(this::copyBack);
        }
    }

    private void copyBack() throws IOException
    {
        DurableFiles.write(clusterDir().resolve(VoteFile.FILE), Files.readAllBytes(keptDir().resolve(VoteFile.FILE)));
    }

    private Path keptDir()
    {
        return dataDir.resolve(FOLDER);
    }

    private Path clusterDir()
    {
        return dataDir.resolve(StorageContext.CLUSTER_FOLDER);
    }
}
