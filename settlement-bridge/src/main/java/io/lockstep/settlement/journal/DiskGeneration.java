package io.lockstep.settlement.journal;

import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.UncheckedIo;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.RollCycle;
import net.openhft.chronicle.queue.RollCycles;
import net.openhft.chronicle.queue.TailerDirection;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueStore;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;

/**
 * A generation in a Chronicle Queue. No other class depends on Chronicle. Each event is one excerpt:
 * <pre>
 * | eventSeq 8 | endPosition 8 | chainId 8 | length 4 | CRC32C 4 | event bytes |
 * </pre>
 * Chronicle begins a file only when its clock enters a new cycle. To bound the files' size, its clock here counts
 * files. The count starts in the past, so an earlier release, which uses the real time, can still append.
 * <p>
 * The files are sparse and memory-mapped, so a write to a full disk would raise SIGBUS. Their blocks are therefore
 * allocated ahead of the appender, by calls that can fail.
 */
final class DiskGeneration implements Generation
{
    private static final RollCycle CYCLES = RollCycles.TEN_MINUTELY;
    /**
     * How many cycles the file count trails real time at most, which is also the least number of files that a
     * generation can have. A new appender visits every cycle from the first file to the last, so a wider gap would
     * stall the start after a rollback.
     */
    private static final int CYCLES_BEHIND = 20_000;
    private static final int HEADER_LENGTH = 32;
    private static final int POSITION_OFFSET = 8;
    private static final int CHAIN_ID_OFFSET = 16;
    private static final int LENGTH_OFFSET = 24;
    private static final int CRC_OFFSET = 28;
    private static final int BLOCK_LENGTH = 16 * 1024 * 1024;
    /**
     * The least space allocated ahead of the appender. One append may write an event and an array of Chronicle's index,
     * and this exceeds both together.
     */
    private static final int MIN_AHEAD_BYTES = 128 * 1024;
    private static final int ALLOCATION_BYTES = 2 * MIN_AHEAD_BYTES;

    /** One file of the queue. */
    private static final class Segment
    {
        private final File file;
        private final long firstEventSeq;
        private long writtenBytes;
        private long allocatedBytes;

        private Segment(final File file, final long firstEventSeq, final long writtenBytes)
        {
            this.file = file;
            this.firstEventSeq = firstEventSeq;
            this.writtenBytes = writtenBytes;
            allocatedBytes = writtenBytes;
        }
    }

    private final Path folder;
    private final JournalLimit limit;
    private final EpochClock clock;
    private final SingleChronicleQueue queue;
    /**
     * The reference count: one for the journal and one for each cursor. The folder is not deleted while it is in use.
     */
    private final AtomicInteger holders = new AtomicInteger(1);
    private final List<Segment> segments = new ArrayList<>();
    private final UnsafeBuffer excerpt = new UnsafeBuffer(new byte[HEADER_LENGTH + EventStream.MAX_EVENT_LENGTH]);
    private final byte[] block = new byte[ALLOCATION_BYTES];
    private final CRC32C crc = new CRC32C();
    private ExcerptAppender appender;
    /** The file that is appended to, or null if the next event begins one. */
    private Segment open;
    private long openedMs;
    private volatile int cycle;
    private volatile long firstEventSeq;
    private volatile long diskBytes;
    private volatile boolean isDeleted;

    /** @param limit null to open the folder read-only. */
    DiskGeneration(final Path folder, final JournalLimit limit, final EpochClock clock)
    {
        this.folder = folder;
        this.limit = limit;
        this.clock = clock;
        queue = SingleChronicleQueueBuilder.single().path(folder).rollCycle(CYCLES).blockSize(BLOCK_LENGTH)
            .timeProvider(() -> (long)cycle * CYCLES.lengthInMillis()).readOnly(null == limit).build();
    }

    static boolean hasFiles(final Path folder)
    {
        return 0 != files(folder).length;
    }

    private static File[] files(final Path folder)
    {
        final File[] files = folder.toFile().listFiles((dir, name) -> name.endsWith(".cq4"));
        return null == files ? new File[0] : files;
    }

    Path folder()
    {
        return folder;
    }

    @Override
    public long firstEventSeq()
    {
        return firstEventSeq;
    }

    @Override
    public long diskBytes()
    {
        return diskBytes;
    }

    /** Lists the files of an earlier run, and returns their last event, or 0 if they have none. */
    long load()
    {
        if (!hasFiles(folder))
        {
            return 0;
        }
        queue.refreshDirectoryListing();
        cycle = queue.lastCycle();
        openedMs = clock.time();
        try (DiskCursor cursor = cursor())
        {
            for (final long each : queue.listCyclesBetween(queue.firstCycle(), cycle))
            {
                final long first = cursor.firstEventSeqOf((int)each);
                open = 0 == first ? null : addSegment((int)each, first);
            }
            return segments.isEmpty() ? 0 : cursor.lastEventSeq();
        }
    }

    private Segment addSegment(final int itsCycle, final long first)
    {
        try (SingleChronicleQueueStore store = queue.storeForCycle(itsCycle, queue.epoch(), false, null))
        {
            final Segment segment = new Segment(store.file(), first, store.writePosition());
            segments.add(segment);
            diskBytes += segment.allocatedBytes;
            firstEventSeq = segments.get(0).firstEventSeq;
            return segment;
        }
    }

    private boolean isFileDue()
    {
        return null == open || open.writtenBytes >= limit.fileBytes() ||
            clock.time() - openedMs >= CYCLES.lengthInMillis();
    }

    /** Whether the next event would begin a file that is named after the future, as in an earlier release's folder. */
    boolean isOutOfCycles()
    {
        return isFileDue() && (cycle + 1L) * CYCLES.lengthInMillis() > clock.time();
    }

    @Override
    public void append(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long chainId) throws IOException
    {
        if (isFileDue())
        {
            makeRoom();
            open = null;
            cycle = Math.max(cycle + 1, (int)(clock.time() / CYCLES.lengthInMillis()) - CYCLES_BEHIND);
        }
        else if (open.allocatedBytes - open.writtenBytes < MIN_AHEAD_BYTES)
        {
            makeRoom();
            allocate();
        }
        excerpt.putLong(0, eventSeq, ByteOrder.LITTLE_ENDIAN);
        excerpt.putLong(POSITION_OFFSET, endPosition, ByteOrder.LITTLE_ENDIAN);
        excerpt.putLong(CHAIN_ID_OFFSET, chainId, ByteOrder.LITTLE_ENDIAN);
        excerpt.putInt(LENGTH_OFFSET, length, ByteOrder.LITTLE_ENDIAN);
        buffer.getBytes(offset, excerpt, HEADER_LENGTH, length);
        excerpt.putInt(CRC_OFFSET, checksum(crc, excerpt.byteArray(), length), ByteOrder.LITTLE_ENDIAN);
        appender = null == appender ? queue.createAppender() : appender;
        final long writtenBytes;
        try (DocumentContext document = appender.writingDocument())
        {
            writtenBytes = document.wire().bytes().write(excerpt.byteArray(), 0, HEADER_LENGTH + length)
                .writePosition();
        }
        // The appender may be in a later cycle than expected, because Chronicle skips a file that a killed process has
        // closed.
        if (null == open || appender.cycle() != cycle)
        {
            cycle = appender.cycle();
            open = addSegment(cycle, eventSeq);
            openedMs = clock.time();
        }
        open.writtenBytes = writtenBytes;
    }

    private void makeRoom() throws IOException
    {
        evict();
        if (!limit.hasRoom())
        {
            throw new IOException("the disk is full");
        }
    }

    /**
     * Allocates the file's next block by writing it. Existing bytes are written back, because Chronicle's index may lie
     * there. It uses no FileChannel, because an interrupt would close that.
     */
    private void allocate() throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(open.file, "rw"))
        {
            file.seek(open.allocatedBytes);
            Arrays.fill(block, Math.max(0, file.read(block)), block.length, (byte)0);
            file.seek(open.allocatedBytes);
            file.write(block);
        }
        open.allocatedBytes += block.length;
        diskBytes += block.length;
    }

    /** Deletes the oldest files beyond the limit, even if a reader needs them. The newest stays. */
    void evict()
    {
        int count = 0;
        long excessBytes = limit.excessBytes(diskBytes + 2 * ALLOCATION_BYTES);
        while (excessBytes > 0 && count < segments.size() - 1)
        {
            excessBytes -= segments.get(count++).allocatedBytes;
        }
        deleteOldest(count);
    }

    /** Deletes the files that hold no event after this one. The newest stays. */
    void purge(final long eventSeq)
    {
        int count = 0;
        while (count < segments.size() - 1 && segments.get(count + 1).firstEventSeq <= eventSeq + 1)
        {
            count++;
        }
        deleteOldest(count);
    }

    private void deleteOldest(final int count)
    {
        if (0 == count)
        {
            return;
        }
        final Segment kept = segments.get(count);
        firstEventSeq = kept.firstEventSeq;
        segments.subList(0, count).clear();
        diskBytes = segments.stream().mapToLong((segment) -> segment.allocatedBytes).sum();
        // Oldest first, so that a crash leaves no gap.
        Arrays.stream(files(folder)).filter((file) -> file.getName().compareTo(kept.file.getName()) < 0).sorted()
            .forEach((file) -> UncheckedIo.run(() -> Files.deleteIfExists(file.toPath())));
        queue.refreshDirectoryListing();
    }

    /** Deletes the folder, as soon as the generation is closed and has no cursor. */
    void delete()
    {
        isDeleted = true;
        if (0 == holders.get())
        {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    @Override
    public DiskCursor cursor()
    {
        return 0 == holders.getAndUpdate((count) -> 0 == count ? 0 : count + 1) ? null : new DiskCursor();
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(appender);
        release();
    }

    private void release()
    {
        if (0 == holders.decrementAndGet())
        {
            queue.close();
            if (isDeleted)
            {
                IoUtil.delete(folder.toFile(), true);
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

    /** Verifies the CRC of each event. Single-threaded. */
    final class DiskCursor implements Cursor
    {
        private final byte[] bytes = new byte[HEADER_LENGTH + EventStream.MAX_EVENT_LENGTH];
        private final UnsafeBuffer header = new UnsafeBuffer(bytes);
        private final CRC32C readCrc = new CRC32C();
        /** Created lazily, because creating it opens the oldest file, which may be evicted at that very moment. */
        private ExcerptTailer tailer;
        private long readSeq;

        private ExcerptTailer tailer()
        {
            if (null == tailer)
            {
                tailer = queue.createTailer();
                tailer.singleThreadedCheckDisabled(true);
            }
            return tailer;
        }

        @Override
        public boolean seek(final long eventSeq)
        {
            final int firstCycle = queue.firstCycle();
            int each = queue.lastCycle();
            while (each >= firstCycle && each != Integer.MIN_VALUE)
            {
                final long first = firstEventSeqOf(each);
                if (first > 0 && first <= eventSeq)
                {
                    return moveTo(CYCLES.toIndex(each, eventSeq - first), eventSeq);
                }
                each = before(each);
            }
            return false;
        }

        private boolean moveTo(final long index, final long eventSeq)
        {
            final long found = eventSeqAt(index);
            if (0 != found && found != eventSeq)
            {
                throw new JournalDamagedException("expected event " + eventSeq + ", found " + found);
            }
            return 0 != found && tailer.moveToIndex(index);
        }

        private int before(final int later)
        {
            try
            {
                final int earlier = queue.nextCycle(later, TailerDirection.BACKWARD);
                return earlier < 0 ? Integer.MIN_VALUE : earlier;
            }
            catch (final ParseException ex)
            {
                throw new JournalDamagedException("cycles cannot be listed: " + ex);
            }
        }

        @Override
        public SettlementEvent read()
        {
            final int length;
            try (DocumentContext document = tailer().readingDocument())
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
                throw new JournalDamagedException("bad CRC after event " + readSeq);
            }
            readSeq = header.getLong(0, ByteOrder.LITTLE_ENDIAN);
            return new SettlementEvent(
                readSeq,
                header.getLong(POSITION_OFFSET, ByteOrder.LITTLE_ENDIAN),
                header.getLong(HEADER_LENGTH + length - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN),
                header.getLong(CHAIN_ID_OFFSET, ByteOrder.LITTLE_ENDIAN),
                Arrays.copyOfRange(bytes, HEADER_LENGTH, HEADER_LENGTH + length));
        }

        private long firstEventSeqOf(final int itsCycle)
        {
            return eventSeqAt(CYCLES.toIndex(itsCycle, 0));
        }

        private long lastEventSeq()
        {
            final long index = queue.lastIndex();
            return index < 0 ? 0 : eventSeqAt(index);
        }

        private long eventSeqAt(final long index)
        {
            final SettlementEvent event = tailer().moveToIndex(index) ? read() : null;
            return null == event ? 0 : event.eventSeq();
        }

        @Override
        public void close()
        {
            CloseHelper.quietClose(tailer);
            release();
        }
    }
}
