package io.lockstep.node.storage;

import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.restore.DurableFiles;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * A file that says from which position on a data directory is meant to hold the events. It exists while older events
 * are missing. It lies among the segments, so every copy of the directory has it too.
 */
public final class HistoryMarker
{
    /** The page at which a node serves the first event position that it holds, or still wants to fetch. */
    public static final String PAGE = "/first-event-position";

    private static final String FILE = "missing-history";
    private static final String POSITION = "\\d{1,18}";

    private final Path dataDir;

    public HistoryMarker(final Path dataDir)
    {
        this.dataDir = dataDir;
    }

    /** The positions of the peers that serve {@link #PAGE}. A peer without data, or of release 0.7.0, does not. */
    public static List<Long> positions(final List<String> pages)
    {
        return pages.stream().map(String::strip).filter((page) -> page.matches(POSITION)).map(Long::valueOf).toList();
    }

    public Path file()
    {
        return archiveDir().resolve(FILE);
    }

    private Path archiveDir()
    {
        return dataDir.resolve(StorageContext.ARCHIVE_FOLDER);
    }

    /** Empty if no events are missing. A damaged file asks for all events. */
    public OptionalLong read()
    {
        try
        {
            final String text = Files.readString(file(), StandardCharsets.ISO_8859_1).strip();
            return OptionalLong.of(text.matches(POSITION) ? Long.parseLong(text) : 0);
        }
        catch (final NoSuchFileException ex)
        {
            return OptionalLong.empty();
        }
        catch (final IOException ex)
        {
            DamagedFileException.requireDamage(ex);
            return OptionalLong.of(0);
        }
    }

    public void write(final long position)
    {
        DurableFiles.write(file(), position + "\n");
    }

    public void clear()
    {
        IoUtil.deleteIfExists(file().toFile());
        DurableFiles.sync(archiveDir());
    }

    /** The content of {@link #PAGE}; blank if the node cannot tell. */
    public String page()
    {
        try
        {
            // The marker is read first, because it is cleared after the last segment is attached.
            final long wanted = read().orElse(Long.MAX_VALUE);
            final StoredRecording events =
                NodeRebuilder.isIncomplete(dataDir) ? null : CatalogImage.read(archiveDir()).newestEvents();
            return null == events ? "\n" : Math.min(wanted, events.startPosition()) + "\n";
        }
        catch (final IOException ex)
        {
            return "\n";
        }
    }
}
