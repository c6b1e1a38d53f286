package io.lockstep.client;

import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.util.Threads;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The furthest {@link SeenHistory} of a gateway or a bridge, kept in a file for a {@link LeaderGuard}.
 * <p>
 * The file is memory-mapped, so it survives a killed process, and it is fsynced once a second. Updates alternate
 * between two checksummed slots, so a torn write leaves the previous update intact. Thread-safe; an update does not
 * allocate.
 */
public final class HistoryMark implements AutoCloseable
{
    /** A gateway's mark has the name of its model file with this suffix. */
    public static final String GATEWAY_SUFFIX = ".seen";
    /** The name of a bridge's mark in its journal directory. */
    public static final String BRIDGE_FILE = "history.seen";

    private static final int FROM_SEQ = 0;
    private static final int FROM_POSITION = 1;
    private static final int FROM_HASH = 2;
    private static final int EVENT_SEQ = 3;
    private static final int CHAIN_HASH = 4;
    private static final int REPLY_SEQ = 5;
    private static final int REPLY_TIME = 6;
    private static final int FIELD_COUNT = 7;
    private static final int SLOT_LENGTH = (FIELD_COUNT + 1) * Long.BYTES;
    private static final long CHECKSUM_FACTOR = 0x9E3779B97F4A7C15L;
    private static final int TIME_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + EventHeaderDecoder.clusterTimeNsEncodingOffset();
    private static final int TERM_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + EventHeaderDecoder.leadershipTermIdEncodingOffset();

    private final long[] fields = new long[FIELD_COUNT];
    private final UnsafeBuffer slots = new UnsafeBuffer(new byte[2 * SLOT_LENGTH]);
    private final Path file;
    private final ScheduledExecutorService syncer =
        Executors.newSingleThreadScheduledExecutor((task) -> Threads.daemon("history-mark", task));
    private MappedByteBuffer mapping;
    private int nextSlotOffset;
    private boolean isConfirmed;
    /** The leadership term of the last event that this process has marked, or -1. It is not stored. */
    private long eventTermId = -1;
    private volatile int doubtCount;

    /** @param warnings is told if the file cannot be used. The mark then lasts only as long as this process. */
    public HistoryMark(final Path file, final Consumer<String> warnings)
    {
        this.file = file;
        try
        {
            mapping = map(file);
            slots.wrap(mapping);
            load(0);
            load(SLOT_LENGTH);
            syncer.scheduleWithFixedDelay(this::force, 1, 1, TimeUnit.SECONDS);
        }
        catch (final IOException ex)
        {
            warnings.accept("cannot use " + file + ", so a restart forgets which events were seen: " + ex);
        }
    }

    private static MappedByteBuffer map(final Path file) throws IOException
    {
        Files.createDirectories(file.toAbsolutePath().getParent());
        try (FileChannel channel =
            FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE))
        {
            if (channel.size() < 2 * SLOT_LENGTH)
            {
                // Allocate the file's blocks now: on a full disk, a write to a sparse mapping would raise SIGBUS.
                channel.write(ByteBuffer.allocate(2 * SLOT_LENGTH - (int)channel.size()), channel.size());
            }
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * SLOT_LENGTH);
        }
    }

    /** Both sequences only grow, so the slot with the higher sum is the newer one. */
    private void load(final int slotOffset)
    {
        final long[] stored = new long[FIELD_COUNT];
        Arrays.setAll(stored, (i) -> slots.getLong(slotOffset + i * Long.BYTES, ByteOrder.LITTLE_ENDIAN));
        if (checksum(stored) == slots.getLong(slotOffset + FIELD_COUNT * Long.BYTES, ByteOrder.LITTLE_ENDIAN) &&
            stored[EVENT_SEQ] + stored[REPLY_SEQ] >= fields[EVENT_SEQ] + fields[REPLY_SEQ])
        {
            System.arraycopy(stored, 0, fields, 0, FIELD_COUNT);
            nextSlotOffset = SLOT_LENGTH - slotOffset;
        }
    }

    private void store()
    {
        for (int i = 0; i < FIELD_COUNT; i++)
        {
            slots.putLong(nextSlotOffset + i * Long.BYTES, fields[i], ByteOrder.LITTLE_ENDIAN);
        }
        slots.putLong(nextSlotOffset + FIELD_COUNT * Long.BYTES, checksum(fields), ByteOrder.LITTLE_ENDIAN);
        nextSlotOffset = SLOT_LENGTH - nextSlotOffset;
    }

    private static long checksum(final long[] values)
    {
        long sum = 1;
        for (final long value : values)
        {
            sum = Long.rotateLeft((sum ^ value) * CHECKSUM_FACTOR, Integer.SIZE);
        }
        return sum;
    }

    static long timeNsOf(final DirectBuffer event, final int offset)
    {
        return event.getLong(offset + TIME_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    public Path file()
    {
        return file;
    }

    public synchronized SeenHistory seen()
    {
        return new SeenHistory(new Checkpoint(fields[FROM_SEQ], fields[FROM_POSITION], fields[FROM_HASH]),
            fields[EVENT_SEQ], fields[CHAIN_HASH], fields[REPLY_SEQ], fields[REPLY_TIME]);
    }

    /** Starts an empty mark at a checkpoint that was reached without reading its event, such as a snapshot's. */
    public synchronized void beginAt(final Checkpoint checkpoint)
    {
        if (0 == fields[EVENT_SEQ])
        {
            advance(checkpoint.eventSeq(), checkpoint.position(), checkpoint.chainHash(), checkpoint.eventSeq(),
                checkpoint.chainHash());
        }
    }

    /**
     * Records an event that was read. The mark never moves to another history: either the event must follow from the
     * mark, or the leader must have confirmed the mark.
     *
     * @param positionBefore the stream position after the previous event.
     * @param hashBefore the chain hash of the previous event.
     */
    public synchronized void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final long eventSeq,
        final long chainHash,
        final long positionBefore,
        final long hashBefore)
    {
        final long markedSeq = fields[EVENT_SEQ];
        final boolean isNext = 0 != markedSeq && markedSeq + 1 == eventSeq;
        if (markedSeq == eventSeq && chainHash != fields[CHAIN_HASH] || isNext && hashBefore != fields[CHAIN_HASH] ||
            fields[REPLY_SEQ] == eventSeq && eventSeq > markedSeq && timeNsOf(buffer, offset) > fields[REPLY_TIME])
        {
            doubt();
        }
        else if (isNext || eventSeq >= markedSeq && (isConfirmed || 0 == markedSeq + fields[REPLY_SEQ]))
        {
            advance(eventSeq - 1, positionBefore, hashBefore, eventSeq, chainHash);
            eventTermId = buffer.getLong(offset + TERM_OFFSET, ByteOrder.LITTLE_ENDIAN);
        }
    }

    synchronized long eventTermId()
    {
        return eventTermId;
    }

    private void advance(
        final long fromSeq, final long fromPosition, final long fromHash, final long eventSeq, final long chainHash)
    {
        fields[FROM_SEQ] = fromSeq;
        fields[FROM_POSITION] = fromPosition;
        fields[FROM_HASH] = fromHash;
        fields[EVENT_SEQ] = eventSeq;
        fields[CHAIN_HASH] = chainHash;
        store();
    }

    synchronized void onReply(final long eventSeq, final long clusterTimeNs)
    {
        if (eventSeq > Math.max(fields[EVENT_SEQ], fields[REPLY_SEQ]))
        {
            fields[REPLY_SEQ] = eventSeq;
            fields[REPLY_TIME] = clusterTimeNs;
            store();
        }
    }

    synchronized void isConfirmed(final boolean value)
    {
        isConfirmed = value;
    }

    /** Makes each guard check the leader again. Called when the event stream no longer continues from the mark. */
    public synchronized void doubt()
    {
        isConfirmed = false;
        doubtCount = doubtCount + 1;
    }

    int doubtCount()
    {
        return doubtCount;
    }

    /** Erases the mark, once the operator has accepted the loss of events. */
    public synchronized void clear()
    {
        Arrays.fill(fields, 0);
        store();
        store();
    }

    private void force()
    {
        try
        {
            mapping.force();
        }
        catch (final UncheckedIOException ex)
        {
            // The page stays dirty, and the next call tries again.
            return;
        }
    }

    @Override
    public void close()
    {
        syncer.shutdown();
        if (null != mapping)
        {
            force();
        }
    }
}
