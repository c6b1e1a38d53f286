package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;

/** Keeps whatever a node truncates or replaces, for {@link #RETENTION}. Each entry's name begins with its time. */
public final class SetAsideStore
{
    public static final String FOLDER = "set-aside";
    static final Duration RETENTION = Duration.ofDays(30);
    /** Has an empty file for each entry, whose modification time is the entry's date. */
    static final String DATES = "dates";

    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private final Path dataDir;

    public SetAsideStore(final Path dataDir)
    {
        this.dataDir = dataDir;
    }

    private Path newEntry(final String name)
    {
        final Path folder = dataDir.resolve(FOLDER);
        UncheckedIo.run(() -> Files.createDirectories(folder));
        return folder.resolve(TIME.format(Instant.now()) + "-" + name);
    }

    /** Copies a range of a recording, unless it has only zeros. Unreadable bytes are left out. */
    void keep(final StoredRecording recording, final long from, final long to)
    {
        final SegmentFiles files = recording.files();
        final long end = new FrameScanner(recording).endOfData(from, to);
        for (long position = from; position < end; position = files.endOfFile(position))
        {
            final long base = files.beginOfFile(position);
            final Path entry = newEntry(recording.content() + "-" + recording.id() + "-" + position);
            final long length = Math.min(end, files.endOfFile(position)) - position;
            final long offset = position - base;
            UncheckedIo.run(() -> copy(files.file(base), offset, length, entry));
            DurableFiles.sync(entry.getParent());
        }
    }

    private static void copy(final Path file, final long offset, final long length, final Path entry) throws IOException
    {
        final byte[] bytes = new byte[1024 * 1024];
        try (FileChannel out = FileChannel.open(entry, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))
        {
            for (long done = 0; done < length; done += bytes.length)
            {
                final ByteBuffer chunk = ByteBuffer.wrap(bytes, 0, (int)Math.min(bytes.length, length - done));
                FrameScanner.read(file, offset + done, chunk);
                for (chunk.rewind(); chunk.hasRemaining();)
                {
                    out.write(chunk);
                }
            }
            out.force(true);
        }
    }

    /** Moves a file, if it exists. */
    void move(final Path file)
    {
        if (Files.exists(file))
        {
            DurableFiles.move(file, newEntry(file.getFileName().toString()));
        }
    }

    /** Copies a small file, if it has content, and gives it another. A crash leaves the old content or the new. */
    void replace(final Path file, final byte[] content)
    {
        final byte[] old = MetadataFiles.read(file);
        if (old.length > 0)
        {
            DurableFiles.write(newEntry(file.getFileName().toString()), old);
        }
        DurableFiles.write(file, content);
    }

    /** Moves all of the node's data into one entry, which then has the layout of a data directory. */
    public Path moveAll()
    {
        final Path entry = newEntry("data");
        UncheckedIo.run(() -> Files.createDirectory(entry));
        // The copy goes first, so that the start after a crash does not restore files from it.
        Stream.of(MetadataFiles.COPY, StorageContext.CLUSTER_FOLDER, StorageContext.ARCHIVE_FOLDER,
            RestoreManifest.FILE, Watermark.FILE)
            .filter((name) -> Files.exists(dataDir.resolve(name)))
            .forEach((name) -> DurableFiles.move(dataDir.resolve(name), entry.resolve(name)));
        return entry;
    }

    public List<Path> entries()
    {
        return list(dataDir.resolve(FOLDER));
    }

    private static List<Path> list(final Path folder)
    {
        return !Files.isDirectory(folder) ? List.of() : UncheckedIo.list(folder).stream()
            .filter((entry) -> entry.getFileName().toString().matches("\\d{8}T.*")).toList();
    }

    /**
     * Deletes the entries that have expired. An entry ages from the first purge that sees it. The time in its name does
     * not count, because a node sets data aside at its start, before any peer has confirmed its clock.
     */
    void purge(final Instant now)
    {
        final Path dates = dataDir.resolve(FOLDER).resolve(DATES);
        for (final Path entry : entries())
        {
            final Path date = dates.resolve(entry.getFileName());
            if (!Files.exists(date))
            {
                UncheckedIo.run(() -> Files.createDirectories(dates));
                UncheckedIo.run(() -> Files.setLastModifiedTime(Files.createFile(date), FileTime.from(now)));
            }
            if (UncheckedIo.get(() -> Files.getLastModifiedTime(date)).toInstant().isBefore(now.minus(RETENTION)))
            {
                IoUtil.delete(entry.toFile(), true);
            }
        }
        list(dates).stream().filter((date) -> !Files.exists(dates.resolveSibling(date.getFileName())))
            .forEach((date) -> IoUtil.delete(date.toFile(), true));
    }
}
