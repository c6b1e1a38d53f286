package io.lockstep.node.standby;

import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The layout of a standby's data directory. The standby and the command that promotes it talk through these files, so
 * only someone who may write the directory can promote it, and a promotion survives a restart.
 */
record StandbyFolder(Path dir)
{
    /** The complete copy: a node's data directory. It is missing until the first copy is complete. */
    Path replica()
    {
        return dir.resolve("replica");
    }

    /** A new copy while it is incomplete. */
    Path seed()
    {
        return dir.resolve("seed");
    }

    boolean hasReplica()
    {
        return Files.isDirectory(replica());
    }

    /** Makes the seed the replica. */
    void adoptSeed()
    {
        // The profile fast has fsynced nothing of it, and the old replica is deleted below.
        DurableFiles.syncTree(seed());
        if (hasReplica())
        {
            DurableFiles.rename(replica(), replaced());
        }
        DurableFiles.move(seed(), replica());
        IoUtil.delete(replaced().toFile(), false);
    }

    /** Completes an {@link #adoptSeed} that was interrupted. */
    void recover()
    {
        if (Files.exists(replaced()) && !hasReplica())
        {
            adoptSeed();
        }
        IoUtil.delete(replaced().toFile(), false);
    }

    private Path replaced()
    {
        return dir.resolve("replaced");
    }

    /** When the replica was last written, in milliseconds since the epoch; now if there is none. */
    long replicaTimeMs()
    {
        final File[] segments = replica().resolve(StorageContext.ARCHIVE_FOLDER).toFile()
            .listFiles((folder, name) -> name.endsWith(".rec"));
        return Stream.ofNullable(segments).flatMap(Arrays::stream).mapToLong(File::lastModified).max()
            .orElse(System.currentTimeMillis());
    }

    void requestPromotion()
    {
        DurableFiles.write(dir.resolve("promote"), "");
    }

    boolean isPromotionRequested()
    {
        return Files.exists(dir.resolve("promote"));
    }

    /** Notes that the replica is final. */
    void markPromoted(final String summary)
    {
        DurableFiles.write(dir.resolve("promoted"), summary);
    }

    /** What the promotion found; null until the replica is final. */
    String promotionSummary() throws IOException
    {
        return read(dir.resolve("promoted"));
    }

    /** Notes the restore id of the cluster that starts from the replica. */
    void markSuccessor(final String restoreId)
    {
        DurableFiles.write(dir.resolve("successor"), restoreId);
    }

    /** Null until {@link #markSuccessor}. */
    String successor() throws IOException
    {
        return read(dir.resolve("successor"));
    }

    /** Returns null if the file does not exist. */
    static String read(final Path file) throws IOException
    {
        return Files.exists(file) ? Files.readString(file) : null;
    }
}
