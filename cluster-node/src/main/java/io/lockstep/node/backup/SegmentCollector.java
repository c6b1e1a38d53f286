package io.lockstep.node.backup;

import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.integrity.BackupChainVerifier;
import io.lockstep.node.integrity.EventChainScanner;
import io.lockstep.node.storage.StorageContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Adds the older events to a backup that has only those from its snapshot's segment on. It copies from the nodes only
 * the segments that the store lacks, or that are of another history. An instance serves one backup.
 */
public final class SegmentCollector
{
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCollector.class);
    /** Shared segments are sampled, so that a damaged one is replaced some day without an operator. */
    private static final int COPIES_PER_SAMPLE = 10;

    private final NavigableMap<Long, EventSegment> proved = new TreeMap<>();
    private final Map<String, EventSegment> collected = new LinkedHashMap<>();
    private final Set<EventSegment> samples = new HashSet<>();
    private final Path backup;
    private final NodeEventSource nodes;
    private final BackupStore store;
    private final RoomGuard room;
    private final CatalogImage catalog;
    private final StoredRecording newest;
    private EventChainScanner chain;
    private StoredRecording events;
    private long copiedCount;

    /**
     * @param segments the complete segments before the snapshot's, by file name.
     * @param segmentBytes the size of their files.
     */
    public record Result(Map<String, EventSegment> segments, long segmentBytes)
    {
    }

    /** @param store null for a backup that shares nothing. */
    public SegmentCollector(
        final Path backup, final NodeEventSource nodes, final BackupStore store, final RoomGuard room)
        throws IOException
    {
        this.backup = backup;
        this.nodes = nodes;
        this.store = store;
        this.room = room;
        catalog = CatalogImage.read(backup.resolve(StorageContext.ARCHIVE_FOLDER));
        newest = catalog.newestEvents();
    }

    /**
     * No archive may be running on the backup.
     *
     * @param isRecheck whether to read every shared segment, and not only a sample.
     */
    public Result collect(final boolean isRecheck) throws IOException
    {
        boolean isComplete = false;
        while (!isComplete)
        {
            try
            {
                collectFrom(firstPosition(), isRecheck);
                isComplete = true;
            }
            catch (final NodeEventSource.PurgedException ex)
            {
                LOG.info("{}, so the backup begins later", ex.getMessage());
                for (final String name : collected.keySet())
                {
                    Files.deleteIfExists(newest.files().archiveDir().resolve(name));
                }
            }
        }
        new BackupChainVerifier(chain, LOG::debug).verify(backup);
        catalog.storeStartPosition(events.id(), events.startPosition());
        LOG.info("{} event segments precede the snapshot, of which {} were copied", collected.size(), copiedCount);
        return new Result(collected, (long)collected.size() * segmentLength());
    }

    private int segmentLength()
    {
        return newest.files().fileLength();
    }

    /** The earliest position of any node from which the segments end where the backup's events begin. */
    private long firstPosition() throws IOException
    {
        final long end = newest.startPosition();
        final int termLength = newest.files().termLength();
        if (0 == end || 0 != end % termLength)
        {
            return end;
        }
        return nodes.startPositions().stream().map((start) -> Math.min(start, end))
            .map((start) -> 0 == (end - (start & -termLength)) % segmentLength() ? start :
                start + (end - start) % segmentLength())
            .min(Long::compare).orElseThrow(() -> new IOException("no node answers"));
    }

    private void collectFrom(final long start, final boolean isRecheck) throws IOException
    {
        events = newest.startingAt(start);
        chain = new EventChainScanner(EventChainScanner.UNKNOWN_HASH);
        collected.clear();
        proveShared();
        final long lackingCount =
            (newest.startPosition() - events.files().beginOfFile(start)) / segmentLength() - proved.size();
        if (null == store || store.isLocal())
        {
            room.require(lackingCount * segmentLength());
        }
        final List<EventSegment> shuffled = new ArrayList<>(proved.values());
        Collections.shuffle(shuffled);
        samples.clear();
        shuffled.stream().limit(isRecheck ? shuffled.size() : 1 + lackingCount / COPIES_PER_SAMPLE)
            .forEach(samples::add);

        for (long from = start; from < newest.startPosition(); from = events.files().endOfFile(from))
        {
            final EventSegment shared = proved.get(from);
            collected.put(events.segmentName(from), null != shared && reuse(shared) ? shared : copy(from));
        }
    }

    /**
     * Finds the stored segments that belong to the nodes' history. Each names its predecessor's hash, so one request to
     * the nodes verifies a whole run of them.
     */
    private void proveShared() throws IOException
    {
        proved.clear();
        final List<EventSegment> candidates = null == store ? List.of() : store.segments().stream()
            .filter(this::fits).sorted(Comparator.comparingLong(EventSegment::from).reversed()).toList();
        final Map<List<Long>, EventSegment> byEnd = new HashMap<>();
        // Of two copies of a segment, prefer the one that knows its predecessor's hash, because the run can continue
        // from it.
        candidates.forEach((it) -> byEnd.merge(List.of(it.end(), it.lastHash()), it,
            (one, other) -> EventChainScanner.UNKNOWN_HASH == one.previousHash() ? other : one));
        for (final EventSegment candidate : candidates)
        {
            final List<EventSegment> run = new ArrayList<>();
            EventSegment next = proved.containsKey(candidate.from()) ? null :
                byEnd.remove(List.of(candidate.end(), candidate.lastHash()));
            while (null != next)
            {
                run.add(next);
                next = byEnd.remove(List.of(next.from(), next.previousHash()));
            }
            run.subList(forkedCount(run), run.size()).forEach((segment) -> proved.put(segment.from(), segment));
        }
    }

    private boolean fits(final EventSegment segment)
    {
        final long from = segment.from();
        return from >= events.startPosition() && segment.end() <= newest.startPosition() &&
            segment.end() == events.files().endOfFile(from) &&
            from == Math.max(events.startPosition(), events.files().beginOfFile(from));
    }

    /** How many segments of a run, newest first, are of another history. Usually none is. */
    private int forkedCount(final List<EventSegment> run) throws IOException
    {
        int low = 0;
        int high = run.size();
        for (int probe = 0; low < high; probe = low + high >>> 1)
        {
            if (nodes.continues(run.get(probe)))
            {
                high = probe;
            }
            else
            {
                low = probe + 1;
            }
        }
        return low;
    }

    private boolean reuse(final EventSegment segment) throws IOException
    {
        if (!collected.isEmpty() && segment.previousHash() != chain.hash() ||
            samples.contains(segment) && !isIntact(segment))
        {
            return false;
        }
        store.reuse(segment, fileOf(segment.from()));
        room.require(0);
        chain = new EventChainScanner(segment.lastHash());
        return true;
    }

    private boolean isIntact(final EventSegment segment) throws IOException
    {
        final Path file = fileOf(segment.from());
        // Start without a previous hash, because the first event may follow an accepted loss. The last hash verifies
        // the whole chain.
        final EventChainScanner scanner = new EventChainScanner(EventChainScanner.UNKNOWN_HASH);
        room.require(store.isLocal() ? 0 : 2L * segmentLength());
        try
        {
            if (!store.read(segment, file))
            {
                throw new DamagedFileException("it is unreadable");
            }
            scanner.scan(events, segment.from(), segment.end());
            requireSame(segment, scanner);
            return true;
        }
        catch (final DamagedFileException ex)
        {
            LOG.warn("copying the shared segment {} again: {}", segment.name(), ex.getMessage());
            return false;
        }
        finally
        {
            Files.deleteIfExists(file);
        }
    }

    private static void requireSame(final EventSegment segment, final EventChainScanner scanner)
        throws DamagedFileException
    {
        if ((0 == scanner.lastEventSeq() ? segment.previousHash() : scanner.hash()) != segment.lastHash())
        {
            throw new DamagedFileException("it has other events");
        }
    }

    private EventSegment copy(final long from) throws IOException
    {
        final long end = events.files().endOfFile(from);
        final Path file = fileOf(from);
        final long readAheadTo = Objects.requireNonNullElse(proved.ceilingKey(end), newest.startPosition());
        final EventSegment shared = proved.get(from);
        // A replacement keeps the name under which other backups know the segment.
        final boolean isReplacement = null != shared && (collected.isEmpty() || shared.previousHash() == chain.hash());
        room.require((null == store || store.isLocal() ? 1L : 2L) * segmentLength());
        final EventChainScanner scanned = nodes.read(from, end, readAheadTo, (replay) ->
        {
            final EventChainScanner scanner =
                isReplacement ? new EventChainScanner(EventChainScanner.UNKNOWN_HASH) : chain.copy();
            try
            {
                replay.writeSegment(file, events.files().beginOfFile(from), end);
                scanner.scan(events, from, end);
                if (isReplacement)
                {
                    requireSame(shared, scanner);
                }
                return scanner;
            }
            catch (final IOException | RuntimeException ex)
            {
                Files.deleteIfExists(file);
                throw ex;
            }
        });
        final EventSegment segment = isReplacement ? shared : new EventSegment(from, end, chain.hash(), scanned.hash());
        chain = 0 == scanned.lastEventSeq() && isReplacement ? new EventChainScanner(shared.lastHash()) : scanned;
        if (null != store)
        {
            store.add(segment, file);
        }
        if (0 == ++copiedCount % 16)
        {
            LOG.info("copying the older events: at byte {} of {}", end, newest.startPosition());
        }
        return segment;
    }

    private Path fileOf(final long position)
    {
        return events.files().file(events.files().beginOfFile(position));
    }
}
