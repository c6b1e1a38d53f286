package io.lockstep.settlement.journal;

import io.lockstep.client.Checkpoint;
import io.lockstep.idle.Sleeper;
import io.lockstep.restore.DurableFiles;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.UncheckedIo;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.core.time.SystemTimeProvider;
import net.openhft.chronicle.core.time.TimeProvider;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.RollCycle;
import net.openhft.chronicle.queue.RollCycles;
import net.openhft.chronicle.queue.TailerDirection;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;

/**
 * The local event journal, a Chronicle Queue. No other class depends on Chronicle.
 * <p>
 * Each event is one excerpt:
 * <pre>
 * | eventSeq 8 | endPosition 8 | chainId 8 | length 4 | CRC32C 4 | event bytes |
 * </pre>
 * Chronicle has no checksums, and a page lost in a power failure hides all later excerpts. So every read checks the
 * CRC, and the last valid excerpt is the checkpoint. On any corruption the whole journal is discarded: a new generation
 * directory is started, and readers switch to it. The old one stays on disk until the nodes have
 * delivered its last event again, because they may have lost it.
 * <p>
 * One thread appends, discards and purges. Each reader belongs to one thread.
 */
public final class EventJournal implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(EventJournal.class);
    private static final int HEADER_LENGTH = 32;
    private static final int POSITION_OFFSET = 8;
    private static final int CHAIN_ID_OFFSET = 16;
    private static final int LENGTH_OFFSET = 24;
    private static final int CRC_OFFSET = 28;
    private static final int BLOCK_LENGTH = 16 * 1024 * 1024;
    /** Number of trailing excerpts that are verified when the journal is opened. */
    private static final int CHECKED_ON_OPEN = 65_536;
    /** Marks a generation that the nodes do not continue. It may be the only copy of events that a restore lost. */
    private static final String SET_ASIDE = "set-aside";
    /** Marks a generation whose events a record lists as lost, so that it is of no further use. */
    private static final String RELEASED = "released";

    private final Path directory;
    private final RollCycle rollCycle;
    private final TimeProvider clock;
    private final UnsafeBuffer excerpt = new UnsafeBuffer(new byte[HEADER_LENGTH + EventStream.MAX_EVENT_LENGTH]);
    private final CRC32C crc = new CRC32C();
    private final List<Sleeper> sleepers = new CopyOnWriteArrayList<>();
    /** The last event of each discarded generation that is still on disk, by its folder. */
    private final Map<Path, Checkpoint> discardedEnds = new HashMap<>();
    private final Map<Path, Content> discardedContents = new HashMap<>();
    private SingleChronicleQueue queue;
    private ExcerptAppender appender;
    private boolean readBackDue;
    private volatile Content content;
    private volatile long firstEventSeq;
    private volatile long lastEventSeq;
    private volatile long lastChainId;
    private Checkpoint last = Checkpoint.START;

    /** One generation of the queue. It is reference-counted, so that its files are never deleted under a reader. */
    private static final class Content
    {
        private final long generation;
        private final Path folder;
        private final SingleChronicleQueue queue;
        private final AtomicInteger holders = new AtomicInteger(1);
        private volatile boolean discarded;

        private Content(final long generation, final Path folder, final SingleChronicleQueueBuilder builder)
        {
            this.generation = generation;
            this.folder = folder;
            this.queue = builder.path(folder).build();
        }

        private void release()
        {
            if (0 == holders.decrementAndGet())
            {
                queue.close();
                if (discarded)
                {
                    IoUtil.delete(folder.toFile(), true);
                }
            }
        }
    }

    private EventJournal(final Path directory, final RollCycle rollCycle, final TimeProvider clock)
    {
        this.directory = directory;
        this.rollCycle = rollCycle;
        this.clock = clock;
    }

    /** Opens or creates the journal. A corrupt journal is set aside. */
    public static EventJournal open(final Path directory)
    {
        return open(directory, RollCycles.TEN_MINUTELY, SystemTimeProvider.INSTANCE);
    }

    static EventJournal open(final Path directory, final RollCycle rollCycle, final TimeProvider clock)
    {
        final EventJournal journal = new EventJournal(directory, rollCycle, clock);
        try
        {
            Files.createDirectories(directory);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        final long generation = journal.newestGeneration();
        final Path folder = journal.generationDirectory(generation);
        final boolean isRetired = Files.exists(folder.resolve(SET_ASIDE)) || Files.exists(folder.resolve(RELEASED));
        try
        {
            journal.openGeneration(isRetired ? generation + 1 : generation);
            journal.recover();
        }
        catch (final RuntimeException ex)
        {
            final Path damaged = journal.generationDirectory(journal.newestGeneration());
            LOG.warn("journal set aside in {} for lockstep loss record, because it is damaged: {}",
                damaged, ex.getMessage());
            DurableFiles.write(damaged.resolve(SET_ASIDE), "");
            journal.beginGeneration();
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
        final EventJournal journal = new EventJournal(folder, RollCycles.TEN_MINUTELY, SystemTimeProvider.INSTANCE);
        journal.content = new Content(0, folder, journal.builder().readOnly(true));
        journal.queue = journal.content.queue;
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
        return firstEventSeq;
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
        excerpt.putLong(0, eventSeq, ByteOrder.LITTLE_ENDIAN);
        excerpt.putLong(POSITION_OFFSET, endPosition, ByteOrder.LITTLE_ENDIAN);
        excerpt.putLong(CHAIN_ID_OFFSET, chainId, ByteOrder.LITTLE_ENDIAN);
        excerpt.putInt(LENGTH_OFFSET, length, ByteOrder.LITTLE_ENDIAN);
        buffer.getBytes(offset, excerpt, HEADER_LENGTH, length);
        excerpt.putInt(CRC_OFFSET, checksum(crc, excerpt.byteArray(), length), ByteOrder.LITTLE_ENDIAN);
        try (DocumentContext document = appender.writingDocument())
        {
            document.wire().bytes().write(excerpt.byteArray(), 0, HEADER_LENGTH + length);
        }
        if (readBackDue)
        {
            readBack(eventSeq, appender.lastIndexAppended());
        }
        lastChainId = chainId;
        last = new Checkpoint(eventSeq, endPosition, chainHash);
        if (0 == firstEventSeq)
        {
            firstEventSeq = eventSeq;
        }
        lastEventSeq = eventSeq;
        if (!discardedEnds.isEmpty())
        {
            deleteRefetched(buffer, offset, length);
        }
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
                final Content old = discardedContents.remove(folder);
                if (end.chainHash() == last.chainHash() ||
                    EventChain.next(end.chainHash(), buffer, offset, length) == last.chainHash())
                {
                    deleteWithLastReader(folder, old);
                }
            }
        }
    }

    private static void deleteWithLastReader(final Path folder, final Content old)
    {
        if (null != old)
        {
            old.discarded = true;
        }
        if (null == old || 0 == old.holders.get())
        {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    /** Discards all events and starts a new generation. Readers detect this with {@link Reader#isCurrent()}. */
    public void discard()
    {
        final Path folder = content.folder;
        final String[] files = folder.toFile().list((dir, name) -> name.endsWith(".cq4"));
        if (null == files || 0 == files.length || Files.exists(folder.resolve(RELEASED)))
        {
            content.discarded = true;
        }
        else
        {
            DurableFiles.write(folder.resolve(SET_ASIDE), lastEventSeq + " " + last.chainHash());
            discardedEnds.put(folder, last);
            discardedContents.put(folder, content);
        }
        beginGeneration();
    }

    /** As {@link #discard}, but the events stay on disk until they are {@link #release}d. Returns their folder. */
    public Path setAside()
    {
        final Path folder = content.folder;
        DurableFiles.write(folder.resolve(SET_ASIDE), "");
        beginGeneration();
        return folder;
    }

    private void beginGeneration()
    {
        final long generation = newestGeneration() + 1;
        lastEventSeq = 0;
        firstEventSeq = 0;
        lastChainId = 0;
        last = Checkpoint.START;
        final Content old = letGo();
        openGeneration(generation);
        if (null != old)
        {
            old.release();
        }
    }

    /** Deletes the roll cycles that hold no event after {@code eventSeq}. The current cycle is always kept. */
    public void purge(final long eventSeq)
    {
        final NavigableSet<Long> cycles = cycles();
        if (cycles.size() < 2)
        {
            return;
        }
        final File[] files = generationDirectory(content.generation).toFile().listFiles(
            (dir, name) -> name.endsWith(".cq4"));
        if (null == files || files.length != cycles.size())
        {
            return;
        }
        Arrays.sort(files);
        int index = 0;
        long newFirst = firstEventSeq;
        try (Reader reader = reader())
        {
            for (final Long cycle : cycles.tailSet(cycles.first(), false))
            {
                final long firstOfNext = reader.firstEventSeqOf(cycle.intValue());
                if (firstOfNext <= 0 || firstOfNext > eventSeq + 1)
                {
                    break;
                }
                Files.deleteIfExists(files[index++].toPath());
                newFirst = firstOfNext;
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        if (index > 0)
        {
            queue.refreshDirectoryListing();
            firstEventSeq = newFirst;
            LOG.info("journal purged: {} files, first event is now {}", index, newFirst);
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
        return new Reader(content);
    }

    @Override
    public void close()
    {
        final Content old = letGo();
        if (null != old)
        {
            old.release();
        }
    }

    private Content letGo()
    {
        if (null != appender)
        {
            appender.close();
            appender = null;
        }
        final Content old = null == queue ? null : content;
        queue = null;
        return old;
    }

    private void openGeneration(final long generation)
    {
        final Content opened = new Content(generation, generationDirectory(generation), builder());
        queue = opened.queue;
        content = opened;
        appender = queue.createAppender();
        readBackDue = true;
    }

    private SingleChronicleQueueBuilder builder()
    {
        return SingleChronicleQueueBuilder.single().rollCycle(rollCycle).timeProvider(clock).blockSize(BLOCK_LENGTH);
    }

    private Path generationDirectory(final long generation)
    {
        return directory.resolve("generation-" + generation);
    }

    private long newestGeneration()
    {
        long newest = null == content ? 1 : content.generation;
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
            if (!folder.equals(content.folder) &&
                (!Files.exists(folder.resolve(SET_ASIDE)) || Files.exists(folder.resolve(RELEASED))))
            {
                IoUtil.delete(folder.toFile(), true);
            }
            else if (Files.exists(folder.resolve(SET_ASIDE)))
            {
                final String[] end = UncheckedIo.get(() -> Files.readString(folder.resolve(SET_ASIDE))).split(" ");
                if (2 == end.length)
                {
                    discardedEnds.put(folder, new Checkpoint(Long.parseLong(end[0]), 0, Long.parseLong(end[1])));
                }
            }
        }
    }

    private NavigableSet<Long> cycles()
    {
        try
        {
            return queue.listCyclesBetween(queue.firstCycle(), queue.lastCycle());
        }
        catch (final RuntimeException ex)
        {
            throw new JournalDamagedException("cycles cannot be listed: " + ex);
        }
    }

    /** Finds the last valid excerpt by scanning the last {@link #CHECKED_ON_OPEN} excerpts. */
    private void recover()
    {
        try (Reader reader = reader())
        {
            final long first = reader.firstEventSeq();
            if (0 == first)
            {
                return;
            }
            final long end = reader.lastEventSeq();
            if (end < first)
            {
                throw new JournalDamagedException("first event " + first + ", last event " + end);
            }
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
            firstEventSeq = first;
            lastEventSeq = newest.eventSeq();
        }
    }

    /**
     * Checks, once per open, that the first new excerpt is reachable from the old end. A hole left by a lost page would
     * hide everything appended after it.
     */
    private void readBack(final long eventSeq, final long index)
    {
        readBackDue = false;
        try (Reader reader = reader())
        {
            final boolean found = 0 == lastEventSeq ? reader.seek(eventSeq) : reader.seek(lastEventSeq);
            SettlementEvent event = found ? reader.next() : null;
            if (null != event && event.eventSeq() != eventSeq)
            {
                event = reader.next();
            }
            if (null == event || event.eventSeq() != eventSeq)
            {
                throw new JournalDamagedException(
                    "event " + eventSeq + " was appended at index " + Long.toHexString(index) + " but cannot be read");
            }
        }
    }

    private static int checksum(final CRC32C crc, final byte[] excerpt, final int length)
    {
        crc.reset();
        crc.update(excerpt, 0, CRC_OFFSET);
        crc.update(excerpt, HEADER_LENGTH, length);
        return (int)crc.getValue();
    }

    /** A cursor that verifies the CRC, sequence number and chain hash of each event. Single-threaded. */
    public final class Reader implements AutoCloseable
    {
        private final Content source;
        private final ExcerptTailer tailer;
        private final byte[] bytes = new byte[HEADER_LENGTH + EventStream.MAX_EVENT_LENGTH];
        private final UnsafeBuffer header = new UnsafeBuffer(bytes);
        private final CRC32C readCrc = new CRC32C();
        private long previousSeq;
        private long previousHash;
        private boolean hasPrevious;

        private Reader(final Content source)
        {
            this.source = source;
            source.holders.incrementAndGet();
            this.tailer = source.queue.createTailer();
            tailer.singleThreadedCheckDisabled(true);
        }

        /** Returns false once the journal has been discarded; then close this reader and open a new one. */
        public boolean isCurrent()
        {
            return source == content;
        }

        /**
         * Positions the reader so that {@link #next()} returns the given event. Returns false if the journal lacks it.
         */
        public boolean seek(final long eventSeq)
        {
            hasPrevious = false;
            final int firstCycle = source.queue.firstCycle();
            int cycle = source.queue.lastCycle();
            while (cycle >= firstCycle && cycle != Integer.MIN_VALUE)
            {
                final long first = firstEventSeqOf(cycle);
                if (first > 0 && first <= eventSeq)
                {
                    return moveTo(cycle, eventSeq - first, eventSeq);
                }
                cycle = before(cycle);
            }
            return false;
        }

        private boolean moveTo(final int cycle, final long sequence, final long eventSeq)
        {
            final long index = source.queue.rollCycle().toIndex(cycle, sequence);
            hasPrevious = false;
            if (!tailer.moveToIndex(index))
            {
                return false;
            }
            final SettlementEvent event = read();
            if (null == event)
            {
                return false;
            }
            if (event.eventSeq() != eventSeq)
            {
                throw new JournalDamagedException("expected event " + eventSeq + ", found " + event.eventSeq());
            }
            hasPrevious = false;
            return tailer.moveToIndex(index);
        }

        private int before(final int cycle)
        {
            try
            {
                final int earlier = source.queue.nextCycle(cycle, TailerDirection.BACKWARD);
                return earlier < 0 ? Integer.MIN_VALUE : earlier;
            }
            catch (final ParseException ex)
            {
                throw new JournalDamagedException("cycles cannot be listed: " + ex);
            }
        }

        /**
         * Returns the next event, or null if none is available yet.
         *
         * @throws JournalDamagedException when the event fails verification.
         */
        public SettlementEvent next()
        {
            final SettlementEvent event = read();
            if (null != event)
            {
                if (hasPrevious && event.eventSeq() != previousSeq + 1)
                {
                    throw new JournalDamagedException("event " + event.eventSeq() + " after " + previousSeq);
                }
                if (hasPrevious && event.chainHash() !=
                    EventChain.next(previousHash, event.buffer(), 0, event.bytes().length))
                {
                    throw new JournalDamagedException("chain broken at event " + event.eventSeq());
                }
                previousSeq = event.eventSeq();
                previousHash = event.chainHash();
                hasPrevious = true;
            }
            return event;
        }

        private SettlementEvent read()
        {
            final int length;
            try (DocumentContext document = tailer.readingDocument())
            {
                if (!document.isPresent())
                {
                    return null;
                }
                final Bytes<?> stored = document.wire().bytes();
                final long remaining = stored.readRemaining();
                if (remaining < HEADER_LENGTH || remaining > bytes.length)
                {
                    throw new JournalDamagedException("excerpt of " + remaining + " bytes");
                }
                stored.read(bytes, 0, (int)remaining);
                length = (int)remaining - HEADER_LENGTH;
            }
            if (length < EventChain.HASH_LENGTH ||
                header.getInt(LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN) != length ||
                header.getInt(CRC_OFFSET, ByteOrder.LITTLE_ENDIAN) != checksum(readCrc, bytes, length))
            {
                throw new JournalDamagedException("bad CRC after event " + previousSeq);
            }
            final byte[] event = Arrays.copyOfRange(bytes, HEADER_LENGTH, HEADER_LENGTH + length);
            return new SettlementEvent(
                header.getLong(0, ByteOrder.LITTLE_ENDIAN),
                header.getLong(POSITION_OFFSET, ByteOrder.LITTLE_ENDIAN),
                header.getLong(HEADER_LENGTH + length - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN),
                header.getLong(CHAIN_ID_OFFSET, ByteOrder.LITTLE_ENDIAN),
                event);
        }

        private long firstEventSeqOf(final int cycle)
        {
            hasPrevious = false;
            if (!tailer.moveToIndex(source.queue.rollCycle().toIndex(cycle, 0)))
            {
                return 0;
            }
            final SettlementEvent event = read();
            return null == event ? 0 : event.eventSeq();
        }

        private long firstEventSeq()
        {
            hasPrevious = false;
            tailer.toStart();
            final SettlementEvent event = read();
            return null == event ? 0 : event.eventSeq();
        }

        private long lastEventSeq()
        {
            hasPrevious = false;
            final long index = source.queue.lastIndex();
            if (index < 0 || !tailer.moveToIndex(index))
            {
                return 0;
            }
            final SettlementEvent event = read();
            return null == event ? 0 : event.eventSeq();
        }

        @Override
        public void close()
        {
            if (!tailer.isClosed())
            {
                tailer.close();
                source.release();
            }
        }
    }
}
