package io.lockstep.node.storage;

import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.status.NodeStatus;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps nodes with different histories out of one cluster. Raft cannot: the logs of two restores have the same terms
 * and positions. Each node serves its restore id before it checks its peers, so of any two nodes at least one sees the
 * other.
 */
public final class RestoreGuard
{
    /** The page at which a node serves its manifest; blank if it was never restored. */
    public static final String PAGE = "/restore";

    private RestoreGuard()
    {
    }

    /** The value of {@code restoreId} in the node's status: empty if it was never restored, null if it has no data. */
    public static String statusValue(final Path dataDir)
    {
        final boolean hasLog = RecordingLogFile.exists(dataDir.resolve(StorageContext.CLUSTER_FOLDER).toFile());
        return hasLog && !NodeRebuilder.isIncomplete(dataDir) ? '"' + id(dataDir) + '"' : "null";
    }

    /** The content of {@link #PAGE}. */
    public static String page(final Path dataDir)
    {
        return RestoreManifest.read(dataDir).map(RestoreManifest::text).orElse("\n");
    }

    /** Whether a directory's data descends from another restore. A damaged manifest does not tell. */
    public static boolean isOfOtherRestore(final Path dataDir, final String restoreId)
    {
        try
        {
            return null != restoreId && !restoreId.equals(id(dataDir));
        }
        catch (final IllegalStateException ex)
        {
            return false;
        }
    }

    /** The restore from which a directory descends; empty if it was never restored. */
    public static String id(final Path dataDir)
    {
        return RestoreManifest.read(dataDir).map(RestoreManifest::id).orElse("");
    }

    /** @throws IllegalStateException if a restore has begun to replace the directory's content. */
    public static void requireInstalled(final Path dataDir)
    {
        if (Files.exists(dataDir.resolve(RestoreManifest.INCOMING_FOLDER)))
        {
            throw new IllegalStateException(
                "data.dir: a restore into " + dataDir + " did not finish; run the command restore again");
        }
    }

    /** @throws IllegalStateException if a running peer descends from another restore, or only one of the two does. */
    public static void requireSameHistory(final StorageContext storage)
    {
        final String own = id(storage.dataDir());
        for (final NodeStatus peer : storage.peerStatuses())
        {
            final String other = peer.restoreId().orElse(own);
            if (!own.equals(other))
            {
                throw new IllegalStateException("this node has " + describe(own) + ", but a running node has " +
                    describe(other) + ". Stop all nodes, and install the same prepared backup on each");
            }
        }
    }

    private static String describe(final String id)
    {
        return id.isEmpty() ? "data that was never restored" : "the data of restore " + id;
    }

    /** Gives a copy of the peers' data their manifest. */
    static void adopt(final StorageContext storage)
    {
        storage.askPeers(PAGE).stream().filter((page) -> !page.isBlank()).findFirst()
            .ifPresent((page) -> RestoreManifest.parse(page).write(storage.dataDir()));
    }
}
