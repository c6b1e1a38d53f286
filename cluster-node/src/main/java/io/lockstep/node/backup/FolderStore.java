package io.lockstep.node.backup;

import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Keeps each backup as a whole folder. They share segments by hard links, so deleting one never harms another. A hidden
 * folder has one more link to each segment, under the name that identifies it.
 */
public final class FolderStore implements BackupStore
{
    /** The operator creates this file on the mounted store, so an empty mount point lacks it. */
    public static final String MOUNT_MARK = "lockstep-backups";

    private static final Logger LOG = LoggerFactory.getLogger(FolderStore.class);

    private final Path folder;
    private final Path shared;
    private final boolean isMounted;
    private final boolean isShared;
    private boolean hasLinks;

    /**
     * @param isMounted whether the folder must have the {@link #MOUNT_MARK}.
     * @param isShared false for full copies, so that one bad sector damages only one backup.
     */
    public FolderStore(final Path folder, final boolean isMounted, final boolean isShared)
    {
        this.folder = folder;
        this.isMounted = isMounted;
        this.isShared = isShared;
        hasLinks = isShared;
        shared = folder.resolve(".segments");
    }

    @Override
    public Path begin(final String name) throws IOException
    {
        if (isMounted && !Files.exists(folder.resolve(MOUNT_MARK)))
        {
            throw new IOException(folder + " lacks the file " + MOUNT_MARK + "; mount the store, and create that " +
                "empty file in it once");
        }
        if (!Files.isDirectory(folder))
        {
            Files.createDirectories(folder);
        }
        cleanUp(false);
        return Files.createDirectory(DurableFiles.unfinished(folder.resolve(name)));
    }

    @Override
    public boolean isLocal()
    {
        return true;
    }

    @Override
    public List<EventSegment> segments()
    {
        return isShared ? linked() : List.of();
    }

    private List<EventSegment> linked()
    {
        return names(shared).stream().flatMap((name) -> EventSegment.parse(name).stream()).toList();
    }

    @Override
    public void add(final EventSegment segment, final Path file) throws IOException
    {
        if (hasLinks)
        {
            // The next attempt trusts the link, even after a power loss.
            DurableFiles.sync(file);
            Files.createDirectories(shared);
            Files.deleteIfExists(pathOf(segment));
            link(pathOf(segment), file);
        }
    }

    @Override
    public boolean read(final EventSegment segment, final Path file) throws IOException
    {
        reuse(segment, file);
        return true;
    }

    @Override
    public void reuse(final EventSegment segment, final Path file) throws IOException
    {
        if (!hasLinks || !link(file, pathOf(segment)))
        {
            Files.copy(pathOf(segment), file);
        }
    }

    private boolean link(final Path link, final Path existing) throws IOException
    {
        try
        {
            Files.createLink(link, existing);
        }
        catch (final FileAlreadyExistsException | NoSuchFileException ex)
        {
            throw ex;
        }
        catch (final FileSystemException | UnsupportedOperationException ex)
        {
            hasLinks = false;
            LOG.warn("cannot make hard links in {}, so this backup is a full copy: {}", folder, ex.getMessage());
        }
        return hasLinks;
    }

    @Override
    public String commit(
        final String name, final Map<String, EventSegment> segments, final int kept, final RoomGuard room)
        throws IOException
    {
        final Path backup = folder.resolve(name);
        DurableFiles.commit(DurableFiles.unfinished(backup), backup);
        for (final String old : BackupStore.expired(backups(""), name, kept))
        {
            // A half-deleted backup must not look complete.
            DurableFiles.move(folder.resolve(old), DurableFiles.unfinished(folder.resolve(old)));
        }
        final Set<EventSegment> used = Set.copyOf(segments.values());
        for (final EventSegment segment : linked())
        {
            if (!isShared || !used.contains(segment))
            {
                Files.delete(pathOf(segment));
            }
        }
        return backup.toString();
    }

    @Override
    public void cleanUp(final boolean isOutOfRoom) throws IOException
    {
        backups(DurableFiles.UNFINISHED).forEach((name) -> IoUtil.delete(folder.resolve(name).toFile(), false));
        for (final EventSegment segment : isOutOfRoom ? linked() : List.<EventSegment>of())
        {
            if (1 == (Integer)Files.getAttribute(pathOf(segment), "unix:nlink"))
            {
                Files.delete(pathOf(segment));
            }
        }
    }

    private Path pathOf(final EventSegment segment)
    {
        return shared.resolve(segment.name());
    }

    /** The backups with this suffix, oldest first. Files with other names are left out. */
    private List<String> backups(final String suffix)
    {
        return names(folder).stream().filter((name) -> name.matches(NAME.pattern() + Pattern.quote(suffix))).toList();
    }

    private static List<String> names(final Path dir)
    {
        return !Files.isDirectory(dir) ? List.of() :
            UncheckedIo.list(dir).stream().map((file) -> file.getFileName().toString()).toList();
    }
}
