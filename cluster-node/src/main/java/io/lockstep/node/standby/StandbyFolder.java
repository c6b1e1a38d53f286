package io.lockstep.node.standby;

import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
    void adoptSeed() throws IOException
    {
        // The profile fast has fsynced nothing of it, and the old replica is deleted below.
        DurableFiles.syncTree(seed());
        if (hasReplica())
        {
            Files.move(replica(), replaced(), StandardCopyOption.ATOMIC_MOVE);
        }
        Files.move(seed(), replica(), StandardCopyOption.ATOMIC_MOVE);
        force(dir);
        IoUtil.delete(replaced().toFile(), false);
    }

    /** Completes an {@link #adoptSeed} that was interrupted. */
    void recover() throws IOException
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

    void requestPromotion() throws IOException
    {
        write(dir.resolve("promote"), "");
    }

    boolean isPromotionRequested()
    {
        return Files.exists(dir.resolve("promote"));
    }

    /** Notes that the replica is final. */
    void markPromoted(final String summary) throws IOException
    {
        write(dir.resolve("promoted"), summary);
    }

    /** What the promotion found; null until the replica is final. */
    String promotionSummary() throws IOException
    {
        return read(dir.resolve("promoted"));
    }

    /** Notes the restore id of the cluster that starts from the replica. */
    void markSuccessor(final String restoreId) throws IOException
    {
        write(dir.resolve("successor"), restoreId);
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

    /** Writes a file atomically and durably. */
    static void write(final Path file, final String text) throws IOException
    {
        final Path part = Files.writeString(file.resolveSibling(file.getFileName() + ".part"), text);
        force(part);
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        force(file.getParent());
    }

    private static void force(final Path path) throws IOException
    {
        try (FileChannel channel = FileChannel.open(path))
        {
            channel.force(true);
        }
    }
}
