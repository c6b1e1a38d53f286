package io.lockstep.deploy.restore;

import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.util.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * The subdirectory in which one restore keeps a directory's earlier content. The directory itself is not renamed,
 * because it may be a mount point. Immutable.
 */
public final class SetAsideFolder
{
    private static final String PREFIX = "before-";

    private final Path dir;
    private final Path path;

    /** @param restoreId see {@link RestoreManifest#id}. */
    public SetAsideFolder(final Path dir, final String restoreId)
    {
        this.dir = dir;
        this.path = dir.resolve(PREFIX + restoreId);
    }

    public Path path()
    {
        return path;
    }

    public boolean isFilled()
    {
        return Files.exists(path);
    }

    /** Whether {@link #fill}, which must have finished, found nothing to move. */
    public boolean isEmpty()
    {
        return UncheckedIo.list(path).isEmpty();
    }

    /** Whether {@link #fill} has moved anything, or has finished. */
    public boolean isBegun()
    {
        return isFilled() || Files.exists(DurableFiles.unfinished(path));
    }

    /** Moves the directory's entries with matching names here. It resumes after a crash, and acts only once. */
    public void fill(final Predicate<String> isMoved)
    {
        if (isFilled())
        {
            return;
        }
        final Path unfinished = DurableFiles.unfinished(path);
        UncheckedIo.run(() -> Files.createDirectories(unfinished));
        UncheckedIo.list(dir).stream().map((entry) -> entry.getFileName().toString())
            .filter((name) -> !name.startsWith(PREFIX) && isMoved.test(name))
            .forEach((name) -> DurableFiles.move(dir.resolve(name), unfinished.resolve(name)));
        DurableFiles.move(unfinished, path);
    }
}
