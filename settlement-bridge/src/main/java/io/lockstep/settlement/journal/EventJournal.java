package io.lockstep.settlement.journal;

import io.lockstep.client.Checkpoint;
import io.lockstep.idle.Sleeper;
import io.lockstep.restore.DurableFiles;
import io.lockstep.sbe.EventChain;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.UncheckedIo;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The local event journal.
 * <p>
 * Chronicle has no checksums, and a page lost in a power failure hides all later excerpts. So every read checks a
 * CRC, and the last valid excerpt is the checkpoint. On any corruption the whole journal is discarded: a new generation
 * directory is started, and readers switch to it. The old one stays on disk until the nodes have
 * delivered its last event again, because they may have lost it.
 * <p>
 * The journal is bounded: it evicts its oldest events, even under a reader. While the disk has no room at all, it keeps
 * the latest events in memory. Nothing is evicted before the nodes have continued the journal, because until then it
 * may be the only copy of events that a restore has lost.
 * <p>
 * One thread appends, discards and purges. Each reader belongs to one thread.
 */
public final class EventJournal implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(EventJournal.class);
    /** Number of trailing excerpts that are verified when the journal is opened. */
    private static final int CHECKED_ON_OPEN = 65_536;
    private static final long DISK_RETRY_MS = 10_000;
    /** Marks a generation that the nodes do not continue. It may be the only copy of events that a restore lost. */
    private static final String SET_ASIDE = "set-aside";
    /** Marks a generation whose events a record lists as lost, so that it is of no further use. */
    private static final String RELEASED = "released";

    private final Path directory;
    private final JournalLimit limit;
    private final EpochClock clock;
    private final List<Sleeper> sleepers = new CopyOnWriteArrayList<>();
    /** The last event of each discarded generation that is still on disk, by its folder. */
    private final Map<Path, Checkpoint> discardedEnds = new HashMap<>();
    private final Map<Path, DiskGeneration> discardedContents = new HashMap<>();
    /**
     * By folder, the marker files that could not be written because the disk was full. A generation without its marker
     * is kept only if it is the newest.
     */
    private final Map<Path, String> unwrittenMarks = new HashMap<>();
    private long generation;
    private long diskRetryMs;
    private boolean isReadBackDue = true;
    private boolean isContinued;
    private volatile boolean isClosed;
    private volatile Generation content;
    private volatile long lastEventSeq;
    private volatile long lastChainId;
    private Checkpoint last = Checkpoint.START;

    private EventJournal(final Path directory, final JournalLimit limit, final EpochClock clock)
    {
        this.directory = directory;
        this.limit = limit;
        this.clock = clock;
    }

    /** Opens or creates a journal that only the free space bounds. */
    public static EventJournal open(final Path directory)
    {
        return open(directory, Long.MAX_VALUE);
    }

    /** Opens or creates the journal. A corrupt journal is set aside. */
    public static EventJournal open(final Path directory, final long maxBytes)
    {
        UncheckedIo.run(() -> Files.createDirectories(directory));
        return open(directory, JournalLimit.of(directory, maxBytes), System::currentTimeMillis);
    }

    static EventJournal open(final Path directory, final JournalLimit limit, final EpochClock clock)
    {
        final EventJournal journal = new EventJournal(directory, limit, clock);
        final Path folder = journal.generationDirectory(journal.newestGeneration());
        if (!DiskGeneration.hasFiles(folder))
        {
            IoUtil.delete(folder.toFile(), true);
            journal.beginGeneration();
        }
        else if (Files.exists(folder.resolve(SET_ASIDE)) || Files.exists(folder.resolve(RELEASED)))
        {
            journal.beginGeneration();
        }
        else
        {
            try
            {
                journal.recover(folder);
            }
            catch (final RuntimeException | InternalError ex)
            {
                LOG.warn("journal set aside in {} for lockstep loss record, because it is damaged: {}",
                    folder, ex.getMessage());
                journal.mark(folder, "");
                journal.beginGeneration();
            }
        }
        journal.deleteOtherGenerations();
        return journal;
    }

    /** Returns the folders of a journal's generations: the current one, and those that were set aside. */
    public static List<Path> generations(final Path directory)
    {
        final File[] folders = directory.toFile().listFiles((dir, name) -> name.matches("generation-\\d{1,15}"));
        return null == folders ? List.of() : Arrays.stream(folders).map(File::toPath).sorted().toList();
    }

    /** Opens one of the {@link #generations} without changing it. Only {@link #reader} and {@link #close} work. */
    public static EventJournal inspect(final Path folder)
    {
        final EventJournal journal = new EventJournal(folder, null, System::currentTimeMillis);
        journal.content = new DiskGeneration(folder, null, journal.clock);
        return journal;
    }

    /** Lets the bridge delete one of the {@link #generations} when it starts next. */
    public static void release(final Path folder) throws IOException
    {
        Files.writeString(folder.resolve(RELEASED), "");
    }

    /** Returns the checkpoint of the last event, or {@link Checkpoint#START}. For the appending thread only. */
    public Checkpoint last()
    {
        return last;
    }

    /** Returns the events' unsigned chain id, or 0 if the journal is empty. For the appending thread only. */
    public long chainId()
    {
        return lastChainId;
    }

    /** Returns 0 if the journal is empty. */
    public long lastEventSeq()
    {
        return lastEventSeq;
    }

    /** Returns 0 if the journal is empty. */
    public long firstEventSeq()
    {
        return content.firstEventSeq();
    }

    /** Returns the disk space of the current generation. */
    public long diskBytes()
    {
        return content.diskBytes();
    }

    /**
     * Appends the next event.
     *
     * @param offset of the event's SBE message header.
     * @param endPosition the event stream's position after the event.
     * @throws JournalDamagedException when the event does not follow the last one, or cannot be read back.
     */
    public void append(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long chainHash,
        final long chainId)
    {
        if (0 != lastEventSeq && (eventSeq != lastEventSeq + 1 || chainId != lastChainId))
        {
            throw new JournalDamagedException("event " + eventSeq + " of chain " + Long.toUnsignedString(chainId) +
                " does not follow " + lastEventSeq + " of " + Long.toUnsignedString(lastChainId));
        }
        isContinued = true;
        Generation target = target();
        try
        {
            target.append(buffer, offset, length, eventSeq, endPosition, chainId);
        }
        catch (final IOException | RuntimeException | InternalError ex)
        {
            // An InternalError is SIGBUS: another program has filled the disk just as a file began.
            final MemoryGeneration memory = fallBack(target, ex);
            memory.append(buffer, offset, length, eventSeq, endPosition, chainId);
            target = memory;
        }
        if (target != content)
        {
            final Generation old = content;
            content = target;
            closeAndDelete(old);
            LOG.info("journal continues {} at event {}", target instanceof DiskGeneration ? "on disk" : "in memory",
                eventSeq);
        }
        if (isReadBackDue)
        {
            readBack(eventSeq);
        }
        lastChainId = chainId;
        last = new Checkpoint(eventSeq, endPosition, chainHash);
        lastEventSeq = eventSeq;
        if (!discardedEnds.isEmpty())
        {
            deleteRefetched(buffer, offset, length);
        }
    }

    /** Returns the generation for the next event, which replaces the current one if it is another. */
    private Generation target()
    {
        if (content instanceof DiskGeneration disk)
        {
            return disk.isOutOfCycles() ? newGeneration() : disk;
        }
        if (Math.abs(clock.time() - diskRetryMs) < DISK_RETRY_MS)
        {
            return content;
        }
        diskRetryMs = clock.time();
        final DiskGeneration disk = limit.hasRoomToBegin() ? newDiskGeneration() : null;
        return null == disk ? content : disk;
    }

    private MemoryGeneration fallBack(final Generation failed, final Throwable cause)
    {
        if (failed != content)
        {
            closeAndDelete(failed);
        }
        if (Thread.currentThread().isInterrupted())
        {
            throw new IllegalStateException("the bridge stops", cause);
        }
        return content instanceof MemoryGeneration memory ? memory : newMemoryGeneration(cause.toString());
    }

    private static void closeAndDelete(final Generation old)
    {
        if (old instanceof DiskGeneration disk)
        {
            disk.delete();
        }
        old.close();
    }

    /** Deletes the discarded generations that end with the event just appended, or with the one before it. */
    private void deleteRefetched(final DirectBuffer buffer, final int offset, final int length)
    {
        for (final Path folder : List.copyOf(discardedEnds.keySet()))
        {
            final Checkpoint end = discardedEnds.get(folder);
            if (end.eventSeq() <= lastEventSeq)
            {
                discardedEnds.remove(folder);
                final DiskGeneration old = discardedContents.remove(folder);
                if (end.chainHash() == last.chainHash() ||
                    EventChain.next(end.chainHash(), buffer, offset, length) == last.chainHash())
                {
                    unwrittenMarks.remove(folder);
                    deleteWithLastReader(folder, old);
                }
            }
        }
    }

    private static void deleteWithLastReader(final Path folder, final DiskGeneration old)
    {
        if (null == old)
        {
            IoUtil.delete(folder.toFile(), true);
        }
        else
        {
            old.delete();
        }
    }

    /** Discards all events and starts a new generation. Readers detect this with {@link Reader#isCurrent()}. */
    public void discard()
    {
        if (content instanceof DiskGeneration disk)
        {
            final Path folder = disk.folder();
            if (!DiskGeneration.hasFiles(folder) || Files.exists(folder.resolve(RELEASED)))
            {
                disk.delete();
            }
            else
            {
                mark(folder, lastEventSeq + " " + last.chainHash());
                discardedEnds.put(folder, last);
                discardedContents.put(folder, disk);
            }
        }
        beginGeneration();
    }

    /**
     * As {@link #discard}, but the events stay on disk until they are {@link #release}d.
     *
     * @return their folder, or null if they were only in memory.
     */
    public Path setAside()
    {
        final Path folder = content instanceof DiskGeneration disk ? disk.folder() : null;
        if (null != folder)
        {
            mark(folder, "");
        }
        beginGeneration();
        return folder;
    }

    private void mark(final Path folder, final String text)
    {
        unwrittenMarks.put(folder, text);
        writeMarks();
    }

    private boolean writeMarks()
    {
        try
        {
            unwrittenMarks.forEach((folder, text) -> DurableFiles.write(folder.resolve(SET_ASIDE), text));
            unwrittenMarks.clear();
            return true;
        }
        catch (final UncheckedIOException ex)
        {
            LOG.warn("cannot mark a journal as set aside yet: {}", ex.getMessage());
            return false;
        }
    }

    private void beginGeneration()
    {
        lastEventSeq = 0;
        lastChainId = 0;
        last = Checkpoint.START;
        isReadBackDue = true;
        final Generation old = content;
        content = newGeneration();
        if (null != old)
        {
            old.close();
        }
    }

    private Generation newGeneration()
    {
        final DiskGeneration disk = limit.hasRoom() ? newDiskGeneration() : null;
        return null == disk ? newMemoryGeneration("the disk is full or not writable") : disk;
    }

    private MemoryGeneration newMemoryGeneration(final String reason)
    {
        LOG.warn("journal keeps only its latest events, in memory, until {} has room: {}", directory, reason);
        diskRetryMs = clock.time();
        return new MemoryGeneration();
    }

    /** Returns null if it cannot be created. */
    private DiskGeneration newDiskGeneration()
    {
        if (!writeMarks())
        {
            return null;
        }
        generation = newestGeneration() + 1;
        final Path folder = generationDirectory(generation);
        try
        {
            return new DiskGeneration(folder, limit, clock);
        }
        catch (final RuntimeException | InternalError ex)
        {
            LOG.warn("cannot create {}: {}", folder, ex.toString());
            IoUtil.delete(folder.toFile(), true);
            return null;
        }
    }

    /** Deletes the files that hold no event after {@code eventSeq}. The newest file is always kept. */
    public void purge(final long eventSeq)
    {
        if (content instanceof DiskGeneration disk)
        {
            disk.purge(eventSeq);
        }
    }

    /** Evicts what exceeds the limit. Appends do that too, but other programs can fill the disk between them. */
    public void evict()
    {
        if (isContinued && content instanceof DiskGeneration disk)
        {
            disk.evict();
        }
    }

    /** Returns a sleeper for one reader thread; {@link #wakeReaders} wakes it. */
    public Sleeper newSleeper()
    {
        final Sleeper sleeper = new Sleeper();
        sleepers.add(sleeper);
        return sleeper;
    }

    /** Call this after a run of appends, so that readers see the run as one batch. */
    public void wakeReaders()
    {
        sleepers.forEach(Sleeper::wake);
    }

    /** Returns a reader of the current generation. One thread must use it and close it. */
    public Reader reader()
    {
        while (!isClosed)
        {
            final Generation source = content;
            final Generation.Cursor cursor = source.cursor();
            if (null != cursor)
            {
                return new Reader(source, cursor);
            }
        }
        throw new IllegalStateException("the journal is closed");
    }

    @Override
    public void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            content.close();
        }
    }

    private Path generationDirectory(final long number)
    {
        return directory.resolve("generation-" + number);
    }

    private long newestGeneration()
    {
        long newest = generation;
        for (final Path folder : generations(directory))
        {
            newest = Math.max(newest, Long.parseLong(folder.toFile().getName().substring("generation-".length())));
        }
        return newest;
    }

    private void deleteOtherGenerations()
    {
        for (final Path folder : generations(directory))
        {
            if (content instanceof DiskGeneration disk && folder.equals(disk.folder()) ||
                unwrittenMarks.containsKey(folder))
            {
                continue;
            }
            if (!Files.exists(folder.resolve(SET_ASIDE)) || Files.exists(folder.resolve(RELEASED)))
            {
                IoUtil.delete(folder.toFile(), true);
            }
            else
            {
                final String[] end = UncheckedIo.get(() -> Files.readString(folder.resolve(SET_ASIDE))).split(" ");
                if (2 == end.length)
                {
                    discardedEnds.put(folder, new Checkpoint(Long.parseLong(end[0]), 0, Long.parseLong(end[1])));
                }
            }
        }
    }

    /** Finds the last valid excerpt by scanning the last {@link #CHECKED_ON_OPEN} excerpts. */
    private void recover(final Path folder)
    {
        final DiskGeneration disk = new DiskGeneration(folder, limit, clock);
        content = disk;
        generation = newestGeneration();
        final long end = disk.load();
        final long first = disk.firstEventSeq();
        if (0 == first)
        {
            return;
        }
        if (end < first)
        {
            throw new JournalDamagedException("first event " + first + ", last event " + end);
        }
        try (Reader reader = reader())
        {
            final long from = Math.max(first, end - CHECKED_ON_OPEN);
            if (!reader.seek(from))
            {
                throw new JournalDamagedException("event " + from + " is not at its expected index");
            }
            SettlementEvent newest = null;
            for (SettlementEvent event = reader.next(); null != event; event = reader.next())
            {
                newest = event;
            }
            if (null == newest || newest.eventSeq() < end)
            {
                throw new JournalDamagedException("cannot read from event " + from + " to " + end);
            }
            lastChainId = newest.chainId();
            last = new Checkpoint(newest.eventSeq(), newest.position(), newest.chainHash());
            lastEventSeq = newest.eventSeq();
        }
    }

    /**
     * Checks, once per open, that the first new excerpt is reachable from the old end. A hole left by a lost page would
     * hide everything appended after it.
     */
    private void readBack(final long eventSeq)
    {
        isReadBackDue = false;
        try (Reader reader = reader())
        {
            SettlementEvent event = reader.seek(Math.max(lastEventSeq, firstEventSeq())) ? reader.next() : null;
            if (null != event && event.eventSeq() != eventSeq)
            {
                event = reader.next();
            }
            if (null == event || event.eventSeq() != eventSeq)
            {
                throw new JournalDamagedException("event " + eventSeq + " was appended but cannot be read");
            }
        }
    }

    /** A cursor that verifies the CRC, sequence number and chain hash of each event. Single-threaded. */
    public final class Reader implements AutoCloseable
    {
        private final Generation source;
        private final Generation.Cursor cursor;
        /**
         * The generation's first event when the cursor was positioned. If the first event moves up, the cursor's file
         * may have been deleted.
         */
        private long knownFirstSeq;
        /** 0 until the first seek or event. */
        private long nextSeq;
        private long previousHash;
        private boolean hasPrevious;
        private boolean isReleased;

        private Reader(final Generation source, final Generation.Cursor cursor)
        {
            this.source = source;
            this.cursor = cursor;
            knownFirstSeq = source.firstEventSeq();
        }

        /** Returns false once the journal has been discarded, or has evicted the next event; then close this reader. */
        public boolean isCurrent()
        {
            return source == content && (0 == nextSeq || nextSeq >= source.firstEventSeq());
        }

        /**
         * Positions the reader so that {@link #next()} returns the given event. Returns false if the journal lacks it.
         */
        public boolean seek(final long eventSeq)
        {
            hasPrevious = false;
            nextSeq = eventSeq;
            return position();
        }

        private boolean position()
        {
            for (long first = source.firstEventSeq(); nextSeq >= first; first = source.firstEventSeq())
            {
                try
                {
                    if (cursor.seek(nextSeq))
                    {
                        knownFirstSeq = first;
                        return true;
                    }
                    if (first == source.firstEventSeq())
                    {
                        return false;
                    }
                }
                catch (final RuntimeException | AssertionError ex)
                {
                    if (first == source.firstEventSeq())
                    {
                        throw ex;
                    }
                }
            }
            return false;
        }

        /**
         * Returns the next event, or null if none is available yet, or if it has been evicted.
         *
         * @throws JournalDamagedException when the event fails verification.
         */
        public SettlementEvent next()
        {
            while (0 == nextSeq || knownFirstSeq == source.firstEventSeq() || position())
            {
                try
                {
                    return verified(cursor.read());
                }
                catch (final RuntimeException | AssertionError ex)
                {
                    if (0 == nextSeq || knownFirstSeq == source.firstEventSeq())
                    {
                        throw ex;
                    }
                }
            }
            return null;
        }

        private SettlementEvent verified(final SettlementEvent event)
        {
            if (null != event)
            {
                if (0 != nextSeq && event.eventSeq() != nextSeq)
                {
                    throw new JournalDamagedException("event " + event.eventSeq() + " after " + (nextSeq - 1));
                }
                if (hasPrevious && event.chainHash() !=
                    EventChain.next(previousHash, event.buffer(), 0, event.bytes().length))
                {
                    throw new JournalDamagedException("chain broken at event " + event.eventSeq());
                }
                nextSeq = event.eventSeq() + 1;
                previousHash = event.chainHash();
                hasPrevious = true;
            }
            return event;
        }

        @Override
        public void close()
        {
            if (!isReleased)
            {
                isReleased = true;
                cursor.close();
            }
        }
    }
}
