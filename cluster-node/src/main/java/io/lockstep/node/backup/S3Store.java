package io.lockstep.node.backup;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps backups in an S3 store. A backup exists once its manifest does, which is written last and deleted first.
 * <pre>
 * events/SEGMENT.zip    a shared segment
 * NAME/data.zip         all other files
 * NAME/manifest         the backup's segments
 * </pre>
 */
public final class S3Store implements BackupStore
{
    private static final Logger LOG = LoggerFactory.getLogger(S3Store.class);
    private static final String EVENTS = "events/";
    private static final String ZIP = ".zip";
    private static final String DATA = "/data" + ZIP;
    private static final String MANIFEST = "/manifest";
    private static final String SEGMENT_ENTRY = "segment";

    private final S3Client s3;
    private final Path workDir;
    private final Path transfer;
    private final Path backup;

    /** @param workDir for the files in transit. The store deletes it, so it must be the store's own. */
    public S3Store(final S3Client s3, final Path workDir)
    {
        this.s3 = s3;
        this.workDir = workDir.toAbsolutePath();
        transfer = this.workDir.resolve("transfer");
        backup = this.workDir.resolve("backup");
    }

    @Override
    public Path begin(final String name) throws IOException
    {
        if (s3.list().contains(name + MANIFEST))
        {
            throw new IOException(s3.location() + "/" + name + " exists already");
        }
        cleanUp(false);
        return Files.createDirectories(backup);
    }

    @Override
    public boolean isLocal()
    {
        return false;
    }

    @Override
    public List<EventSegment> segments() throws IOException
    {
        return segments(s3.list());
    }

    private static List<EventSegment> segments(final List<String> keys)
    {
        return between(keys, EVENTS, ZIP).flatMap((name) -> EventSegment.parse(name).stream()).toList();
    }

    private static List<String> backups(final List<String> keys, final String part)
    {
        return between(keys, "", part).filter(NAME.asMatchPredicate()).toList();
    }

    private static Stream<String> between(final List<String> keys, final String prefix, final String suffix)
    {
        return keys.stream().filter((key) -> key.startsWith(prefix) && key.endsWith(suffix))
            .map((key) -> key.substring(prefix.length(), key.length() - suffix.length()));
    }

    private static String keyOf(final EventSegment segment)
    {
        return EVENTS + segment.name() + ZIP;
    }

    @Override
    public void add(final EventSegment segment, final Path file) throws IOException
    {
        ZipFiles.pack(Map.of(SEGMENT_ENTRY, file), transfer, () -> {});
        s3.put(transfer, keyOf(segment));
        Files.delete(file);
    }

    @Override
    public boolean read(final EventSegment segment, final Path file) throws IOException
    {
        if (!s3.get(keyOf(segment), transfer) || !ZipFiles.unpack(transfer, workDir))
        {
            return false;
        }
        DurableFiles.commit(workDir.resolve(SEGMENT_ENTRY), file);
        return true;
    }

    @Override
    public void reuse(final EventSegment segment, final Path file)
    {
        // Nothing to upload: the backup's manifest refers to the shared segment.
    }

    @Override
    public String commit(
        final String name, final Map<String, EventSegment> segments, final int kept, final RoomGuard room)
        throws IOException
    {
        ZipFiles.pack(ZipFiles.entriesOf(backup), transfer, () -> room.require(0));
        s3.put(transfer, name + DATA);
        final List<String> keys = s3.list();
        final Set<String> lacking = new HashSet<>(Set.of(name + DATA));
        segments.values().forEach((segment) -> lacking.add(keyOf(segment)));
        keys.forEach(lacking::remove);
        if (!lacking.isEmpty())
        {
            throw new IOException(s3.location() + " lacks " + lacking.iterator().next() + "; does another backup " +
                "write there?");
        }
        Files.writeString(transfer, new SegmentManifest(segments).text());
        s3.put(transfer, name + MANIFEST);
        prune(keys, name, segments, kept);
        return s3.location() + "/" + name;
    }

    private void prune(
        final List<String> keys, final String name, final Map<String, EventSegment> segments, final int kept)
        throws IOException
    {
        final List<String> others = new ArrayList<>(backups(keys, MANIFEST));
        final List<String> expired = BackupStore.expired(others, name, kept);
        s3.delete(expired.stream().map((old) -> old + MANIFEST).toList());
        others.removeAll(expired);
        s3.delete(backups(keys, DATA).stream().filter((it) -> !it.equals(name) && !others.contains(it))
            .map((old) -> old + DATA).toList());

        final Set<EventSegment> unused = new HashSet<>(segments(keys));
        segments.values().forEach(unused::remove);
        try
        {
            for (final String other : unused.isEmpty() ? List.<String>of() : others)
            {
                manifest(other).segments().values().forEach(unused::remove);
            }
            s3.delete(unused.stream().map(S3Store::keyOf).toList());
        }
        catch (final DamagedFileException ex)
        {
            LOG.warn("no segment is deleted until this backup has expired: {}", ex.getMessage());
        }
    }

    private SegmentManifest manifest(final String name) throws IOException
    {
        return SegmentManifest.parse(s3.location() + "/" + name + MANIFEST,
            s3.get(name + MANIFEST, transfer) ? Files.readAllBytes(transfer) : new byte[0]);
    }

    @Override
    public void cleanUp(final boolean isOutOfRoom)
    {
        IoUtil.delete(workDir.toFile(), false);
    }

    /**
     * Downloads a backup as a whole folder. After a crash it continues with the segments that are still missing.
     *
     * @param name null for the newest.
     * @param target appears when it is complete. An earlier download there is replaced, unless it is the same.
     * @param trimmer gets the folder without its older events, and returns which of those are not needed.
     * @throws DamagedFileException naming an object that is missing or damaged.
     */
    public void fetch(
        final String name,
        final Path target,
        final Consumer<String> progress,
        final Function<Path, Predicate<Path>> trimmer) throws IOException
    {
        final List<String> names = backups(s3.list(), MANIFEST);
        if (null == name ? names.isEmpty() : !names.contains(name))
        {
            throw new IOException(s3.location() + " has no backup" + (null == name ? "" : " " + name) +
                (names.isEmpty() ? "" : "; it has " + String.join(", ", names)));
        }
        final String chosen = null == name ? names.getLast() : name;
        final String source = s3.location() + "/" + chosen;
        if (isCopyOf(source, target))
        {
            progress.accept(source + " is in " + target + " already");
            return;
        }
        progress.accept("fetching " + source + " into " + target);
        if (!isCopyOf(source, backup))
        {
            cleanUp(false);
            DurableFiles.write(backup.resolve("source"), source);
        }
        fetchFiles(chosen, progress, trimmer);
        // Without its mark, a half-deleted download is not taken for a complete one.
        Files.deleteIfExists(target.resolve("source"));
        IoUtil.delete(target.toFile(), false);
        DurableFiles.commit(backup, target);
        cleanUp(false);
    }

    private static boolean isCopyOf(final String source, final Path folder)
    {
        final Path mark = folder.resolve("source");
        return Files.exists(mark) && source.equals(UncheckedIo.get(() -> Files.readString(mark)));
    }

    private void fetchFiles(
        final String name, final Consumer<String> progress, final Function<Path, Predicate<Path>> trimmer)
        throws IOException
    {
        final Map<String, EventSegment> segments = manifest(name).segments();
        if (!s3.get(name + DATA, transfer) || !ZipFiles.unpack(transfer, backup))
        {
            throw new DamagedFileException(s3.location() + "/" + name + DATA + " is missing or damaged");
        }
        final Predicate<Path> isLeftOut = trimmer.apply(backup);
        segments.keySet().removeIf((file) -> isLeftOut.test(Path.of(file)));
        int count = 0;
        for (final Map.Entry<String, EventSegment> each : segments.entrySet())
        {
            final Path file = backup.resolve(StorageContext.ARCHIVE_FOLDER).resolve(each.getKey());
            if (!Files.exists(file) && !read(each.getValue(), file))
            {
                throw new DamagedFileException(s3.location() + "/" + keyOf(each.getValue()) +
                    " is missing or damaged. While the nodes have its events, backup --recheck replaces it");
            }
            if (0 == ++count % 16)
            {
                progress.accept("fetched " + count + " of " + segments.size() + " event segments");
            }
        }
    }
}
