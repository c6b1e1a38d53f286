package io.lockstep.node.integrity;

import io.lockstep.restore.DurableFiles;
import org.agrona.IoUtil;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Marks the folder of a node that may lack entries that it has acknowledged. The mark outlives a restart, and goes once
 * the node has caught up with a leader.
 */
public record CatchUpMarker(Path dataDir)
{
    static final String FILE = "catching-up";

    public boolean exists()
    {
        return Files.exists(dataDir.resolve(FILE));
    }

    /** Whether the node knows that the cluster has a log. It then never takes part in creating one. */
    public boolean isOfLoss()
    {
        return dataDir.resolve(FILE).toFile().length() > 0;
    }

    public void markLoss(final String reason)
    {
        DurableFiles.write(dataDir.resolve(FILE), reason + "\n");
    }

    /** Marks an empty folder whose node has not heard from every peer. It may be new, or have lost its disk. */
    public void markDoubt()
    {
        DurableFiles.write(dataDir.resolve(FILE), "");
    }

    public void clear()
    {
        if (exists())
        {
            IoUtil.deleteIfExists(dataDir.resolve(FILE).toFile());
            DurableFiles.sync(dataDir);
        }
    }
}
