package io.lockstep.aeronpatch;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.CatalogHeaderEncoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.archive.codecs.RecordingState;
import io.lockstep.core.types.Invariants;
import io.lockstep.util.Digests;
import org.agrona.BitUtil;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The verified content of an archive's catalog. Aeron writes a checksum for each entry, but never reads it, and takes
 * a damaged length for the end of the catalog.
 */
public final class CatalogImage
{
    public static final String FILE = "archive.catalog";

    private static final int HEADER_LENGTH = CatalogHeaderDecoder.BLOCK_LENGTH;
    private static final int ENTRY_HEADER_LENGTH = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    private static final int ALIGNMENT = BitUtil.CACHE_LINE_LENGTH;
    private static final int VERSION = SemanticVersion.compose(3, 1, 0);
    /** A repair skips the ids of recordings that the catalog has lost. */
    private static final int MAX_SKIPPED_IDS = 1024;

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final Path archiveDir;
    private final byte[] bytes;
    private final long nextRecordingId;

    private record Entry(int offset, int length, boolean isDeleted, StoredRecording recording)
    {
    }

    /** @throws DamagedFileException if a byte of the content is wrong. */
    public CatalogImage(final Path archiveDir, final byte[] content) throws DamagedFileException
    {
        this.archiveDir = archiveDir;
        final UnsafeBuffer buffer = new UnsafeBuffer(content);
        require(content.length >= HEADER_LENGTH, "has no header");
        final CatalogHeaderDecoder header = new CatalogHeaderDecoder().wrap(buffer, 0, HEADER_LENGTH, 0);
        nextRecordingId = header.nextRecordingId();
        require(VERSION == header.version() && HEADER_LENGTH == header.length() && ALIGNMENT == header.alignment() &&
            RecordedFrames.isZero(buffer, CatalogHeaderDecoder.alignmentEncodingOffset() + Integer.BYTES,
            HEADER_LENGTH), "has a wrong header");

        int offset = HEADER_LENGTH;
        long lastId = -1;
        while (!isUnused(content, offset))
        {
            final Entry entry = entryAt(buffer, offset);
            require(entry.recording.id() > lastId, "has an entry out of order at offset " + offset);
            lastId = entry.recording.id();
            entries.put(lastId, entry);
            offset += entry.length;
        }
        require(nextRecordingId > lastId && nextRecordingId <= lastId + MAX_SKIPPED_IDS,
            "ends with recording " + lastId + ", but its next id is " + nextRecordingId);
        bytes = Arrays.copyOf(content, offset);
    }

    /** Reads the catalog of an archive. */
    public static CatalogImage read(final Path archiveDir) throws IOException
    {
        return new CatalogImage(archiveDir, Files.readAllBytes(archiveDir.resolve(FILE)));
    }

    private static boolean isUnused(final byte[] content, final int offset)
    {
        // Each byte equals the next one, and the first is zero. The JDK compares with vector instructions.
        return offset == content.length || 0 == content[offset] &&
            Arrays.equals(content, offset, content.length - 1, content, offset + 1, content.length);
    }

    private Entry entryAt(final UnsafeBuffer buffer, final int offset) throws DamagedFileException
    {
        final String fault = "has a damaged entry at offset " + offset;
        require(offset + ENTRY_HEADER_LENGTH <= buffer.capacity(), fault);
        final RecordingDescriptorHeaderDecoder header =
            new RecordingDescriptorHeaderDecoder().wrap(buffer, offset, ENTRY_HEADER_LENGTH, 0);
        final int body = offset + ENTRY_HEADER_LENGTH;
        final int state = buffer.getInt(offset + RecordingDescriptorHeaderDecoder.stateEncodingOffset(), LITTLE_ENDIAN);
        require(header.length() > RecordingDescriptorDecoder.BLOCK_LENGTH &&
            header.length() <= buffer.capacity() - body && 0 == (ENTRY_HEADER_LENGTH + header.length()) % ALIGNMENT &&
            (RecordingState.VALID.value() == state || RecordingState.DELETED.value() == state) &&
            RecordedFrames.isZero(
            buffer, offset + RecordingDescriptorHeaderDecoder.checksumEncodingOffset() + Integer.BYTES, body), fault);

        final UnsafeBuffer copy =
            new UnsafeBuffer(Arrays.copyOfRange(buffer.byteArray(), body, body + header.length()));
        if (header.checksum() != checksum(copy))
        {
            // After a crash, Aeron fills in the end of a recording without updating the checksum.
            new RecordingDescriptorEncoder().wrap(copy, 0)
                .stopPosition(AeronArchive.NULL_POSITION).stopTimestamp(AeronArchive.NULL_TIMESTAMP);
            require(header.checksum() == checksum(copy), fault);
        }

        final RecordingDescriptorDecoder it =
            new RecordingDescriptorDecoder().wrap(copy, 0, RecordingDescriptorDecoder.BLOCK_LENGTH, 0);
        final SegmentFiles files = new SegmentFiles(
            archiveDir, it.recordingId(), it.startPosition(), it.segmentFileLength(), it.termBufferLength());
        return new Entry(offset, ENTRY_HEADER_LENGTH + header.length(), RecordingState.DELETED.value() == state,
            new StoredRecording(files, it.stopPosition(), it.streamId(), it.initialTermId(), it.mtuLength()));
    }

    private static int checksum(final UnsafeBuffer descriptor)
    {
        return Digests.crc32c(descriptor.byteArray(), descriptor.capacity());
    }

    private static void require(final boolean isTrue, final String fault) throws DamagedFileException
    {
        if (!isTrue)
        {
            throw new DamagedFileException(FILE + " " + fault);
        }
    }

    /** The used part of the file. */
    public byte[] bytes()
    {
        return bytes.clone();
    }

    /** Returns the content without the entries of deleted recordings, but with the given ones and the last one. */
    public CatalogImage withoutDeleted(final Set<Long> keptIds) throws DamagedFileException
    {
        final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        kept.write(bytes, 0, HEADER_LENGTH);
        entries.forEach((id, entry) ->
        {
            if (!entry.isDeleted || keptIds.contains(id) || id.equals(entries.lastKey()))
            {
                kept.write(bytes, entry.offset, entry.length);
            }
        });
        return new CatalogImage(archiveDir, kept.toByteArray());
    }

    /** The recordings that are not deleted, oldest first. */
    public List<StoredRecording> recordings()
    {
        return entries.values().stream().filter((entry) -> !entry.isDeleted).map(Entry::recording).toList();
    }

    /** The recording of the events that the service extends; null if there is none. */
    public StoredRecording newestEvents()
    {
        return recordings().stream().filter(StoredRecording::isEvents).reduce((older, newer) -> newer).orElse(null);
    }

    /** Returns null for a recording that is unknown or deleted. */
    public StoredRecording find(final long recordingId)
    {
        final Entry entry = entries.get(recordingId);
        return null == entry || entry.isDeleted ? null : entry.recording;
    }

    /** Whether the catalog has an entry for the recording, even a deleted one. */
    public boolean knows(final long recordingId)
    {
        return entries.containsKey(recordingId);
    }

    /** @throws DamagedFileException unless the archive can have turned the earlier catalog into this one. */
    public void requireSuccessorOf(final CatalogImage earlier) throws DamagedFileException
    {
        require(nextRecordingId >= earlier.nextRecordingId, "lacks recording " + (earlier.nextRecordingId - 1));
        for (final Map.Entry<Long, Entry> each : earlier.entries.entrySet())
        {
            final Entry before = each.getValue();
            final Entry now = entries.get(each.getKey());
            require(null != now && (now.isDeleted || !before.isDeleted) &&
                (now.recording.startPosition() >= before.recording.startPosition() || isExtended(now.recording)),
                "has lost the state of recording " + each.getKey());
        }
    }

    /**
     * Whether an earlier start position is valid because older segments of events were attached to the recording. A
     * catalog that has lost a purge also has an earlier start, but the segment file at that start is gone.
     */
    private boolean isExtended(final StoredRecording recording)
    {
        return recording.isEvents() &&
            Files.exists(archiveDir.resolve(recording.segmentName(recording.startPosition())));
    }

    /**
     * Moves a recording's start to a frame in another segment file, earlier or later. It neither checks nor deletes a
     * file. The archive must be stopped.
     *
     * @param position in the first term of a segment, because the start defines where the segments begin.
     */
    public void storeStartPosition(final long recordingId, final long position) throws IOException
    {
        final Entry entry = entries.get(recordingId);
        final SegmentFiles files = entry.recording.files();
        final long offset = Math.floorMod(position - files.beginOfFile(files.startPosition()), files.fileLength());
        Invariants.require(position >= 0 && offset < files.termLength(), "the start is in a segment's first term");
        storeDescriptor(entry, (descriptor) -> descriptor.startPosition(position));
    }

    /**
     * Extends a recording backwards over the adjacent segment files that are present, as Aeron's
     * {@code attachSegments} does. It reads only their first frames. The archive must be stopped.
     *
     * @return the recording's start position.
     */
    public long attachSegments(final long recordingId) throws IOException
    {
        final StoredRecording recording = find(recordingId);
        final SegmentFiles files = recording.files();
        long start = recording.startPosition();
        long base = files.beginOfFile(start);
        while (start == base && Files.exists(files.file(base - files.fileLength())))
        {
            base -= files.fileLength();
            final long termEnd = base + files.termLength();
            start = new FrameScanner(recording.startingAt(base)).nextIntact(base, termEnd);
            require(start < termEnd && Files.size(files.file(base)) == files.fileLength(),
                "cannot attach " + files.file(base) + ", which is damaged");
        }
        storeStartPosition(recordingId, start);
        return start;
    }

    /** Writes a recording's stop position into the file. The archive must be stopped. */
    public void storeStopPosition(final long recordingId, final long position, final long timeMs) throws IOException
    {
        storeDescriptor(
            entries.get(recordingId), (descriptor) -> descriptor.stopPosition(position).stopTimestamp(timeMs));
    }

    private void storeDescriptor(final Entry entry, final Consumer<RecordingDescriptorEncoder> change)
        throws IOException
    {
        final int body = entry.offset + ENTRY_HEADER_LENGTH;
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        change.accept(new RecordingDescriptorEncoder().wrap(buffer, body));
        new RecordingDescriptorHeaderEncoder().wrap(buffer, entry.offset)
            .checksum(checksum(new UnsafeBuffer(Arrays.copyOfRange(bytes, body, entry.offset + entry.length))));
        store(entry.offset, entry.length);
        entries.put(entry.recording.id(), entryAt(buffer, entry.offset));
    }

    /** Keeps the archive from reusing the ids below this one. The archive must be stopped. */
    public void storeNextRecordingId(final long recordingId) throws IOException
    {
        new CatalogHeaderEncoder().wrap(new UnsafeBuffer(bytes), 0)
            .nextRecordingId(Math.max(nextRecordingId, recordingId));
        store(0, HEADER_LENGTH);
    }

    private void store(final int offset, final int length) throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(archiveDir.resolve(FILE).toFile(), "rw"))
        {
            file.seek(offset);
            file.write(bytes, offset, length);
            file.getFD().sync();
        }
    }
}
