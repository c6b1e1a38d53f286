package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.FrameDescriptor;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The content of a recording log, which lists a node's leadership terms and snapshots. The file has no checksum, so it
 * is checked for its form, and against an earlier copy.
 */
public final class RecordingLogImage
{
    public static final String FILE = RecordingLog.RECORDING_LOG_FILE_NAME;
    static final int ENTRY_LENGTH = 64;

    private static final int SERVICE = ClusteredServiceContainer.Configuration.SERVICE_ID_DEFAULT;
    private static final int CONSENSUS_MODULE = ConsensusModule.Configuration.SERVICE_ID;

    private final NavigableMap<Long, Entry> terms = new TreeMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();
    private final byte[] bytes;

    /** @param logPosition where a snapshot was taken, or where a term has ended; -1 for a term that has not. */
    public record Entry(
        int offset, long recordingId, long termId, long termBase, long logPosition, int serviceId, int type)
    {
        private boolean isTerm()
        {
            return RecordingLog.ENTRY_TYPE_TERM == type;
        }

        private boolean isValidSnapshot()
        {
            return RecordingLog.ENTRY_TYPE_SNAPSHOT == type;
        }
    }

    /** Both parts of a valid snapshot. */
    public record Snapshot(Entry service, Entry consensusModule)
    {
        public long logPosition()
        {
            return service.logPosition;
        }
    }

    /** @throws DamagedFileException if Aeron cannot have written the content. */
    public RecordingLogImage(final byte[] content) throws DamagedFileException
    {
        bytes = content.clone();
        require(0 == bytes.length % ENTRY_LENGTH, bytes.length);
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        final Map<Long, Entry> serviceParts = new HashMap<>();
        for (int offset = 0; offset < bytes.length; offset += ENTRY_LENGTH)
        {
            final Entry entry = entryAt(buffer, offset);
            entries.add(entry);
            if (entry.isTerm())
            {
                require(Aeron.NULL_VALUE == entry.serviceId && !terms.containsKey(entry.termId) &&
                    (terms.isEmpty() || logRecordingId() == entry.recordingId), offset);
                terms.put(entry.termId, entry);
            }
            else if (entry.isValidSnapshot() && SERVICE == entry.serviceId)
            {
                serviceParts.put(entry.logPosition, entry);
            }
        }

        for (final Entry entry : entries)
        {
            if (entry.isValidSnapshot() && CONSENSUS_MODULE == entry.serviceId)
            {
                final Entry service = serviceParts.get(entry.logPosition);
                require(null != service && service.termId == entry.termId && service.termBase == entry.termBase,
                    entry.offset);
                snapshots.add(new Snapshot(service, entry));
            }
        }
        snapshots.sort(Comparator.comparingLong(Snapshot::logPosition).reversed());
    }

    private static Entry entryAt(final UnsafeBuffer buffer, final int offset) throws DamagedFileException
    {
        final Entry entry = new Entry(
            offset,
            buffer.getLong(offset + RecordingLog.RECORDING_ID_OFFSET, LITTLE_ENDIAN),
            buffer.getLong(offset + RecordingLog.LEADERSHIP_TERM_ID_OFFSET, LITTLE_ENDIAN),
            buffer.getLong(offset + RecordingLog.TERM_BASE_LOG_POSITION_OFFSET, LITTLE_ENDIAN),
            buffer.getLong(offset + RecordingLog.LOG_POSITION_OFFSET, LITTLE_ENDIAN),
            buffer.getInt(offset + RecordingLog.SERVICE_ID_OFFSET, LITTLE_ENDIAN),
            buffer.getInt(offset + RecordingLog.ENTRY_TYPE_OFFSET, LITTLE_ENDIAN));
        final boolean isSnapshot =
            RecordingLog.ENTRY_TYPE_SNAPSHOT == (entry.type & ~RecordingLog.ENTRY_TYPE_INVALID_FLAG) &&
            (SERVICE == entry.serviceId || CONSENSUS_MODULE == entry.serviceId);
        require((entry.isTerm() || isSnapshot) && entry.recordingId >= 0 && entry.termId >= 0 &&
            isPosition(entry.termBase) &&
            (isPosition(entry.logPosition) || entry.isTerm() && Aeron.NULL_VALUE == entry.logPosition), offset);
        return entry;
    }

    private static boolean isPosition(final long value)
    {
        return value >= 0 && 0 == value % FrameDescriptor.FRAME_ALIGNMENT;
    }

    private static void require(final boolean isTrue, final int offset) throws DamagedFileException
    {
        if (!isTrue)
        {
            throw new DamagedFileException(FILE + " has a damaged or missing entry at offset " + offset);
        }
    }

    public byte[] bytes()
    {
        return bytes.clone();
    }

    /** Null if the node has never joined a term. */
    public Entry lastTerm()
    {
        return terms.isEmpty() ? null : terms.lastEntry().getValue();
    }

    /** -1 without a term. */
    public long logRecordingId()
    {
        return terms.isEmpty() ? Aeron.NULL_VALUE : lastTerm().recordingId;
    }

    /** The highest recording id that an entry names; -1 without entries. */
    public long highestRecordingId()
    {
        return entries.stream().mapToLong(Entry::recordingId).max().orElse(Aeron.NULL_VALUE);
    }

    /** The term of the log entry that begins at this position; null if it precedes the listed terms. */
    public Entry termAt(final long position)
    {
        return terms.descendingMap().values().stream().filter((term) -> term.termBase <= position)
            .findFirst().orElse(null);
    }

    /** Where a term ends in this log: {@link Long#MAX_VALUE} for the last one, and -1 for one that is not listed. */
    public long endOfTerm(final long termId, final long termBase)
    {
        final Entry term = terms.get(termId);
        if (null == term || termBase != term.termBase)
        {
            return Aeron.NULL_VALUE;
        }
        return terms.tailMap(termId, false).values().stream().mapToLong(Entry::termBase).min().orElse(Long.MAX_VALUE);
    }

    /** The valid snapshots, newest first. Purged ones stay in the list until they are pruned. */
    public List<Snapshot> snapshots()
    {
        return List.copyOf(snapshots);
    }

    /** Returns the content in which the snapshots after a log position are invalid. */
    public byte[] withoutSnapshotsAfter(final long logPosition)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes());
        entries.stream().filter((entry) -> entry.isValidSnapshot() && entry.logPosition > logPosition)
            .forEach((entry) -> buffer.putInt(entry.offset + RecordingLog.ENTRY_TYPE_OFFSET,
            entry.type | RecordingLog.ENTRY_TYPE_INVALID_FLAG, LITTLE_ENDIAN));
        return buffer.byteArray();
    }

    /** The recordings that the entries name. */
    public List<Long> recordingIds()
    {
        return entries.stream().map(Entry::recordingId).toList();
    }

    /**
     * Returns the content without what is purged. The two newest valid snapshots stay, and so does every term from that
     * of the oldest remaining snapshot on.
     *
     * @param isPurged tests a recording's id. A snapshot goes only if all of its recordings are purged.
     * @param termEnd a term goes only if it has ended before this position.
     */
    public RecordingLogImage withoutPurged(final LongPredicate isPurged, final long termEnd) throws DamagedFileException
    {
        final long older = snapshots.stream().mapToLong(Snapshot::logPosition).distinct().skip(1).findFirst().orElse(0);
        final Set<Long> keptSnapshots = entries.stream()
            .filter((it) -> !it.isTerm() && (it.logPosition >= older || !isPurged.test(it.recordingId)))
            .map(Entry::logPosition).collect(Collectors.toSet());
        final Entry termAtEnd = termAt(termEnd - 1);
        final long firstTermId = entries.stream().filter((it) -> !it.isTerm() && keptSnapshots.contains(it.logPosition))
            .mapToLong(Entry::termId).reduce(null == termAtEnd ? 0 : termAtEnd.termId, Math::min);

        final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        entries.stream().filter((it) -> it.isTerm() ? it.termId >= firstTermId : keptSnapshots.contains(it.logPosition))
            .forEach((it) -> kept.write(bytes, it.offset, ENTRY_LENGTH));
        return new RecordingLogImage(kept.toByteArray());
    }

    /**
     * Aeron appends entries, fills in the end of a term, and reuses the entry of an invalid snapshot.
     *
     * @throws DamagedFileException unless such changes can have turned the earlier content into this one.
     */
    public void requireSuccessorOf(final RecordingLogImage earlier) throws DamagedFileException
    {
        require(bytes.length >= earlier.bytes.length, bytes.length);
        for (final Entry before : earlier.entries)
        {
            final Entry now = entries.get(before.offset / ENTRY_LENGTH);
            if (before.isTerm())
            {
                require(isEqual(earlier, before.offset, 0, RecordingLog.LOG_POSITION_OFFSET) &&
                    isEqual(earlier, before.offset, RecordingLog.TIMESTAMP_OFFSET, ENTRY_LENGTH) &&
                    (before.logPosition == now.logPosition || isEndOf(now)), before.offset);
            }
            else
            {
                require(isEqual(earlier, before.offset, 0, ENTRY_LENGTH) ||
                    !before.isValidSnapshot() && isRetaken(before, now), before.offset);
            }
        }
    }

    private boolean isEqual(final RecordingLogImage other, final int entry, final int from, final int to)
    {
        return Arrays.equals(bytes, entry + from, entry + to, other.bytes, entry + from, entry + to);
    }

    private boolean isEndOf(final Entry term)
    {
        final Map.Entry<Long, Entry> next = terms.higherEntry(term.termId);
        return null == next ? isPosition(term.logPosition) : next.getValue().termBase == term.logPosition;
    }

    private static boolean isRetaken(final Entry before, final Entry now)
    {
        return now.isValidSnapshot() && now.recordingId > before.recordingId && now.termId == before.termId &&
            now.logPosition == before.logPosition && now.serviceId == before.serviceId;
    }
}
