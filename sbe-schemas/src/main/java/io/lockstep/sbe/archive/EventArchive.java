package io.lockstep.sbe.archive;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The folder of an event archive. Any number of processes may read and write it at once. Every method blocks for as
 * long as the store does.
 * <p>
 * A restore forks the history, so a term may have several files. Only the running nodes know which history is the
 * current one: a reader takes the hash of an event from a node, and follows the files' names backwards from there.
 */
public record EventArchive(Path dir)
{
    /** An operator creates this file. The empty mount point of a store that is not mounted lacks it. */
    public static final String MARKER = "lockstep-event-archive";

    private static final int TERMS_PER_FOLDER = 1_000;
    private static final int FOLDER_DIGITS = 6;
    private static final String TEMPORARY = ".tmp";
    private static final int CHUNK_LENGTH = 256 * 1024;

    /** @throws IOException if the folder lacks the marker. */
    public void requireMounted() throws IOException
    {
        if (!Files.exists(dir.resolve(MARKER)))
        {
            throw new IOException("the event archive " + dir + " has no file " + MARKER +
                ": mount the store, or create that file in a new archive");
        }
    }

    public Path path(final EventFileName name)
    {
        return folder(name.term()).resolve(name.toString());
    }

    private Path folder(final long term)
    {
        return dir.resolve(EventFileName.digits(term / TERMS_PER_FOLDER, FOLDER_DIGITS));
    }

    /** Reads and verifies a file. */
    public EventFile read(final EventFileName name) throws IOException
    {
        final Path path = path(name);
        // Take the size from the open file, because a writer of the other format may replace the file meanwhile.
        try (SeekableByteChannel channel = Files.newByteChannel(path))
        {
            final InputStream in = Channels.newInputStream(channel);
            final byte[] bytes = new byte[(int)Math.min(channel.size(), EventFile.MAX_LENGTH)];
            int length = 0;
            // Read in chunks: the JDK copies through a direct buffer as large as the request, and keeps it for the
            // thread's life.
            for (int count = 1; count > 0; length += count)
            {
                count = in.readNBytes(bytes, length, Math.min(CHUNK_LENGTH, bytes.length - length));
            }
            final EventFile file = EventFile.of(bytes, length, path);
            if (!name.equals(file.name()))
            {
                throw new DamagedArchiveException(path + " is foreign: it has the content of " + file.name());
            }
            return file;
        }
        catch (final NoSuchFileException ex)
        {
            requireMounted();
            throw new DamagedArchiveException(path + " is missing");
        }
    }

    /** Adds a file unless it exists. It appears whole or not at all, and is durable on return. */
    public void write(final EventFile file) throws IOException
    {
        write(file.name(), file.bytes());
    }

    /** As {@link #write}, in the format that release 0.7.0 cannot read. */
    public void writeCompressed(final EventFile file) throws IOException
    {
        write(file.name(), file.compressedBytes());
    }

    private void write(final EventFileName name, final ByteBuffer bytes) throws IOException
    {
        requireMounted();
        final Path path = path(name);
        if (!Files.isDirectory(path.getParent()))
        {
            Files.createDirectories(path.getParent());
        }
        final Path temporary = path.resolveSibling(path.getFileName() + "." + UUID.randomUUID() + TEMPORARY);
        try
        {
            try (FileOutputStream out = new FileOutputStream(temporary.toFile()))
            {
                out.write(bytes.array(), 0, bytes.limit());
                out.getFD().sync();
            }
            // This check may race, which is harmless: the other writer has written the same events.
            if (!Files.exists(path))
            {
                Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
            }
        }
        finally
        {
            Files.deleteIfExists(temporary);
        }
        confirm(name);
    }

    /** Fsyncs a file, even another node's, and reads it back. */
    public void confirm(final EventFileName name) throws IOException
    {
        read(name);
        for (final Path path : List.of(path(name), folder(name.term()), dir))
        {
            try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ))
            {
                channel.force(true);
            }
        }
        requireMounted();
    }

    /**
     * Returns the files of one history, oldest first.
     *
     * @param firstTerm the term of the first file.
     * @param endTerm the term after that of the last file.
     * @param endHash the chain hash of the first event of {@code endTerm}.
     * @throws DamagedArchiveException if a file is missing.
     */
    public Deque<EventFileName> history(final long firstTerm, final long endTerm, final long endHash) throws IOException
    {
        return walkBack(firstTerm, endTerm, endHash, true);
    }

    /** As {@link #history}, but returns the files after the last one that is missing. */
    public Deque<EventFileName> historyAfterLastGap(final long firstTerm, final long endTerm, final long endHash)
        throws IOException
    {
        return walkBack(firstTerm, endTerm, endHash, false);
    }

    private Deque<EventFileName> walkBack(
        final long firstTerm, final long endTerm, final long endHash, final boolean mustBeWhole) throws IOException
    {
        requireMounted();
        final Deque<EventFileName> history = new ArrayDeque<>();
        Map<Long, List<EventFileName>> byTerm = Map.of();
        long hash = endHash;
        for (long term = endTerm - 1; term >= firstTerm; term--)
        {
            if (!byTerm.containsKey(term))
            {
                byTerm = list(folder(term));
            }
            final List<EventFileName> candidates = byTerm.getOrDefault(term, List.of());
            final EventFileName name = endingWith(candidates, hash);
            if (null == name && !mustBeWhole)
            {
                break;
            }
            if (null == name)
            {
                throw new DamagedArchiveException(missing(term, hash) + candidates.stream()
                    .map((other) -> "; " + other + " is of another history").collect(Collectors.joining()));
            }
            history.addFirst(name);
            hash = name.firstHash();
        }
        return history;
    }

    /**
     * Returns the longest of a term's files that end with this hash, or null. A node whose recording begins within the
     * term writes a shorter one.
     */
    public static EventFileName endingWith(final List<EventFileName> names, final long lastHash)
    {
        return names.stream().filter((name) -> lastHash == name.lastHash())
            .min(Comparator.comparingLong(EventFileName::firstSeq)).orElse(null);
    }

    /** Returns the message that names the missing file of a term. */
    public String missing(final long term, final long lastHash)
    {
        return folder(term).resolve(EventFileName.glob(term, lastHash)) + " is missing";
    }

    /** Returns every file in the archive's numbered folders, by term, except those that are still being written. */
    public List<Path> files() throws IOException
    {
        final List<Path> files = new ArrayList<>();
        for (final Path folder : foldersNewestFirst())
        {
            try (Stream<Path> inFolder = Files.list(folder))
            {
                inFolder.filter((file) -> !file.toString().endsWith(TEMPORARY)).forEach(files::add);
            }
        }
        Collections.sort(files);
        return files;
    }

    /**
     * Returns the newest files of any history that begin no later than an event, newest first. It lists no folder
     * before theirs.
     */
    public List<EventFileName> newestUpTo(final long eventSeq, final int limit) throws IOException
    {
        final List<EventFileName> names = new ArrayList<>();
        for (final Path folder : foldersNewestFirst())
        {
            if (names.size() < limit)
            {
                list(folder).values().stream().flatMap(List::stream).filter((name) -> name.firstSeq() <= eventSeq)
                    .forEach(names::add);
            }
        }
        return names.stream().sorted(Comparator.comparingLong(EventFileName::firstSeq).reversed()).limit(limit)
            .toList();
    }

    private List<Path> foldersNewestFirst() throws IOException
    {
        requireMounted();
        final List<Path> folders = new ArrayList<>();
        try (DirectoryStream<Path> numbered = Files.newDirectoryStream(dir, "[0-9]".repeat(FOLDER_DIGITS)))
        {
            numbered.forEach(folders::add);
        }
        folders.sort(Comparator.reverseOrder());
        return folders;
    }

    private static Map<Long, List<EventFileName>> list(final Path folder) throws IOException
    {
        try (Stream<Path> files = Files.list(folder))
        {
            return files.map((file) -> EventFileName.parse(file.getFileName().toString())).filter(Objects::nonNull)
                .collect(Collectors.groupingBy(EventFileName::term));
        }
        catch (final NoSuchFileException ex)
        {
            return Map.of();
        }
    }
}
