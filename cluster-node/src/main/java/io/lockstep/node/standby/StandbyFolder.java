package io.lockstep.node.standby;

import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.NodeDataCopier;
import org.agrona.IoUtil;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The layout of a standby's data directory. The standby and the command that promotes it talk through these files, so
 * only someone who may write the directory can promote it, and a promotion survives a restart.
 */
record StandbyFolder(Path dir)
{
    private static final String CONTINUED = "continued";
    private static final String COMPLETE_AT = "complete-at";

    /** The complete copy: a node's data directory. It is missing until the first copy is complete. */
    Path replica()
    {
        return dir.resolve(NodeDataCopier.REPLICA);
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
        // Fsync the seed first, because the old replica is deleted below and the profile "fast" has fsynced none of it.
        DurableFiles.syncTree(seed());
        if (hasReplica())
        {
            DurableFiles.rename(replica(), replaced());
        }
        DurableFiles.move(seed(), replica());
        retireReplaced();
    }

    /** Completes an {@link #adoptSeed} that was interrupted. */
    void recover()
    {
        if (Files.exists(replaced()) && !hasReplica())
        {
            adoptSeed();
        }
        retireReplaced();
    }

    /** Notes whether the cluster is known to continue the history of a copy. */
    static void markContinued(final Path copy, final boolean isContinued) throws IOException
    {
        if (isContinued)
        {
            Files.writeString(copy.resolve(CONTINUED), "");
        }
        else
        {
            Files.deleteIfExists(copy.resolve(CONTINUED));
        }
    }

    /** A copy that could not be compared with the cluster may be all that is left of another history. */
    private void retireReplaced()
    {
        if (Files.exists(replaced().resolve(CONTINUED)))
        {
            IoUtil.delete(replaced().toFile(), false);
        }
        else if (Files.exists(replaced()))
        {
            final Path kept = dir.resolve("before-" + System.currentTimeMillis());
            DurableFiles.move(replaced(), kept);
            LoggerFactory.getLogger(StandbyFolder.class)
                .warn("the earlier copy is kept in {}, because it could not be compared with the cluster", kept);
        }
    }

    /** An unfinished copy is newer than the replica, so it may have the only trace of lost changes. */
    void setSeedAside()
    {
        if (Files.exists(seed()))
        {
            final Path kept = dir.resolve("unfinished-" + System.currentTimeMillis());
            DurableFiles.move(seed(), kept);
            LoggerFactory.getLogger(StandbyFolder.class)
                .warn("an unfinished, newer copy is kept in {}; pass it to loss record --old-data", kept);
        }
    }

    private Path replaced()
    {
        return dir.resolve("replaced");
    }

    /** Overwrites in place and without fsync. A lost write only overstates the age, so it must not stop the copy. */
    void markComplete(final long timeMs)
    {
        try
        {
            Files.writeString(
                dir.resolve(COMPLETE_AT), Long.toString(timeMs), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        catch (final IOException ex)
        {
            LoggerFactory.getLogger(StandbyFolder.class).debug("cannot write {}", COMPLETE_AT, ex);
        }
    }

    /** When the replica was last known to be complete. Earlier releases did not note it. */
    OptionalLong completeAtMs()
    {
        try
        {
            return OptionalLong.of(Long.parseLong(Files.readString(dir.resolve(COMPLETE_AT))));
        }
        catch (final IOException | NumberFormatException ex)
        {
            return OptionalLong.empty();
        }
    }

    /**
     * When the replica was last complete or last written, whichever is earlier, in milliseconds since the epoch; now
     * if there is none.
     */
    long replicaTimeMs()
    {
        final File[] segments = replica().resolve(StorageContext.ARCHIVE_FOLDER).toFile()
            .listFiles((folder, name) -> name.endsWith(".rec"));
        final long completeMs = completeAtMs().orElse(Long.MAX_VALUE);
        return Stream.ofNullable(segments).flatMap(Arrays::stream)
            .mapToLong((segment) -> Math.min(completeMs, segment.lastModified())).max()
            .orElse(System.currentTimeMillis());
    }

    /** Whether this standby is new, and has yet to set the cluster's payout fence. */
    boolean isFenceDue()
    {
        return Files.exists(dir.resolve("fence-due"));
    }

    void isFenceDue(final boolean isDue)
    {
        if (isDue)
        {
            DurableFiles.write(dir.resolve("fence-due"), "");
        }
        else
        {
            IoUtil.deleteIfExists(dir.resolve("fence-due").toFile());
        }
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
