package io.lockstep.gateway.report;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.restore.DurableFiles;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * An append-only log of small records, in files that are named after their first position. A record is its packed
 * length (2 bytes), a CRC32C (4) and the {@linkplain ZeroPacker packed} bytes. Not thread-safe.
 */
final class SegmentLog implements AutoCloseable
{
    static final int MAX_RECORD_LENGTH = 1_024;

    private static final int HEADER_LENGTH = Short.BYTES + Integer.BYTES;
    private static final int MAX_FRAME_LENGTH = HEADER_LENGTH + ZeroPacker.maxPackedLength(MAX_RECORD_LENGTH);
    private static final int BUFFER_LENGTH = 64 * 1_024;
    private static final Pattern NAME = Pattern.compile("(\\d{18})\\.reports");

    private final Path dir;
    private final DiskWriter disk;
    private final TreeSet<Long> bases = new TreeSet<>();
    private final ByteBuffer unwritten = ByteBuffer.allocate(BUFFER_LENGTH);
    private final ByteBuffer frame = ByteBuffer.allocate(MAX_FRAME_LENGTH);
    private final CRC32C checksum = new CRC32C();
    private FileChannel writer;
    private FileChannel reader;
    private long readerBase;
    private long position = 1;
    private long readCount;

    interface Visitor
    {
        void onRecord(ModelSerializer record, long position, long endPosition);
    }

    SegmentLog(final Path dir) throws IOException
    {
        this(dir, DiskWriter.SYSTEM);
    }

    SegmentLog(final Path dir, final DiskWriter disk) throws IOException
    {
        this.dir = dir;
        this.disk = disk;
        try (Stream<Path> files = Files.list(dir))
        {
            files.map((file) -> NAME.matcher(file.getFileName().toString())).filter(Matcher::matches)
                .forEach((name) -> bases.add(Long.parseLong(name.group(1))));
        }
    }

    private Path fileOf(final long base)
    {
        return dir.resolve(String.format(Locale.ROOT, "%018d.reports", base));
    }

    boolean isEmpty()
    {
        return bases.isEmpty();
    }

    /** Where the next record goes. It is never 0. */
    long position()
    {
        return position;
    }

    long sizeBytes()
    {
        return isEmpty() ? 0 : position - bases.first();
    }

    long lastSegmentBytes()
    {
        return position - bases.last();
    }

    long readCount()
    {
        return readCount;
    }

    /** Visits the last segment up to its first damaged record. */
    void scanLast(final Visitor visitor) throws IOException
    {
        final ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(fileOf(bases.last())));
        long start = bases.last();
        for (byte[] record = next(bytes); null != record; record = next(bytes))
        {
            final long end = bases.last() + bytes.position();
            visitor.onRecord(ModelSerializer.of(record), start, end);
            start = end;
        }
    }

    private byte[] next(final ByteBuffer bytes)
    {
        final int length = bytes.remaining() < HEADER_LENGTH ? 0 : bytes.getShort();
        if (length <= 0 || length > bytes.remaining() - Integer.BYTES ||
            bytes.getInt() != checksumOf(bytes.array(), bytes.position(), length))
        {
            return null;
        }
        bytes.position(bytes.position() + length);
        return ZeroPacker.unpack(bytes.array(), bytes.position() - length, bytes.position());
    }

    private int checksumOf(final byte[] bytes, final int offset, final int length)
    {
        checksum.reset();
        checksum.update(bytes, offset, length);
        return (int)checksum.getValue();
    }

    /** Truncates the last segment, and appends from there. */
    void resumeAt(final long endPosition) throws IOException
    {
        writer = FileChannel.open(fileOf(bases.last()), StandardOpenOption.APPEND);
        writer.truncate(endPosition - bases.last());
        position = endPosition;
    }

    void deleteLast() throws IOException
    {
        close();
        unwritten.clear();
        Files.deleteIfExists(fileOf(bases.last()));
        bases.pollLast();
    }

    /**
     * Deletes the oldest segment, unless it is the only one, or was modified after {@code timeMs}. Returns whether it
     * did.
     */
    boolean deleteFirstBefore(final long timeMs) throws IOException
    {
        if (bases.size() < 2 || fileOf(bases.first()).toFile().lastModified() >= timeMs)
        {
            return false;
        }
        closeReader();
        Files.deleteIfExists(fileOf(bases.pollFirst()));
        return true;
    }

    /** Moves the modification time of the last closed segment forward. Retention counts from that time. */
    void postdateLastClosed(final long timeMs)
    {
        FileDates.postdate(fileOf(bases.lower(bases.last())), timeMs);
    }

    /** Starts a new segment. The previous one is fsynced first, because recovery checks only the last segment. */
    void roll() throws IOException
    {
        sync();
        close();
        Files.createDirectories(dir);
        writer = FileChannel.open(fileOf(position), StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND);
        bases.add(position);
        DurableFiles.sync(dir);
    }

    void append(final ModelSerializer record) throws IOException
    {
        Objects.checkIndex(record.length(), MAX_RECORD_LENGTH);
        if (unwritten.remaining() < MAX_FRAME_LENGTH)
        {
            flush();
        }
        final int start = unwritten.position() + HEADER_LENGTH;
        final int length = ZeroPacker.pack(record.array(), record.length(), unwritten.array(), start) - start;
        unwritten.putShort((short)length).putInt(checksumOf(unwritten.array(), start, length)).position(start + length);
        position += HEADER_LENGTH + length;
    }

    void flush() throws IOException
    {
        for (unwritten.flip(); unwritten.hasRemaining(); )
        {
            disk.write(writer, unwritten);
        }
        unwritten.clear();
    }

    void sync() throws IOException
    {
        if (null != writer)
        {
            flush();
            writer.force(false);
        }
    }

    /** Returns a flushed record, or null if its segment has been deleted. */
    ModelSerializer read(final long recordPosition) throws IOException
    {
        final Long base = bases.floor(recordPosition);
        if (null == base)
        {
            return null;
        }
        if (null == reader || readerBase != base)
        {
            closeReader();
            reader = FileChannel.open(fileOf(base));
            readerBase = base;
        }
        readCount++;
        reader.read(frame.clear(), recordPosition - base);
        final byte[] record = next(frame.flip());
        if (null == record)
        {
            throw new IOException(fileOf(base) + " is corrupt at byte " + (recordPosition - base));
        }
        return ModelSerializer.of(record);
    }

    private void closeReader()
    {
        CloseHelper.quietClose(reader);
        reader = null;
    }

    @Override
    public void close()
    {
        closeReader();
        CloseHelper.quietClose(writer);
        writer = null;
    }
}
