package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.AcceptedTerm;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Records how far a node has written and committed its log. A log cannot tell that itself: zeros at its end look the
 * same whether a write was interrupted or an acknowledged entry was lost.
 * <p>
 * The file is memory-mapped, so an update costs no system call and survives a kill of the process. After a power loss
 * it is as old as the last {@link #force}. An old or lost position is safe, because each is a lower bound. The
 * accepted term matters only while an election is unfinished. {@link StorageRepairer} suppresses the node's vote if the
 * file is then damaged or missing, but cannot detect an old one. Each value is stored twice with a checksum, within one
 * cache line. Thread-safe.
 */
public final class Watermark implements AutoCloseable
{
    public static final String FILE = "watermark";

    private static final int LENGTH = 4096;
    private static final int COPY_LENGTH = 2 * Long.BYTES;
    private static final int SLOT_LENGTH = 2 * COPY_LENGTH;
    private static final long PRIME = 0x9E37_79B1_85EB_CA87L;
    private static final int APPENDED = 0;
    private static final int COMMITTED = 1;
    private static final int CANDIDATE_TERM = 2;
    private static final int EVENTS = 3;
    private static final int FIRST_PEER = 4;
    private static final int ACCEPTED_TERM = LENGTH / SLOT_LENGTH - 3;
    private static final int PENDING_TERM = ACCEPTED_TERM + 1;
    private static final int PENDING_BASE = ACCEPTED_TERM + 2;

    private final long[] values = new long[LENGTH / SLOT_LENGTH];
    private final Object mappingLock = new Object();
    private boolean isIntact = true;
    private MappedByteBuffer mapped;
    private UnsafeBuffer buffer;
    private boolean isDirty;

    private Watermark(final byte[] content)
    {
        final UnsafeBuffer stored = new UnsafeBuffer(Arrays.copyOf(content, LENGTH));
        for (int slot = 0; slot < values.length; slot++)
        {
            // A kill can interrupt the update of one copy.
            final int first = slot * SLOT_LENGTH;
            final int copy = isValid(stored, slot, first) ? first : first + COPY_LENGTH;
            isIntact &= isValid(stored, slot, copy);
            values[slot] = isValid(stored, slot, copy) ? stored.getLong(copy, ByteOrder.LITTLE_ENDIAN) : 0;
        }
    }

    private static boolean isValid(final UnsafeBuffer stored, final int slot, final int copy)
    {
        return stored.getLong(copy + Long.BYTES, ByteOrder.LITTLE_ENDIAN) ==
            checksum(slot, stored.getLong(copy, ByteOrder.LITTLE_ENDIAN));
    }

    private static long checksum(final int slot, final long value)
    {
        return (value + slot + 1) * PRIME;
    }

    /** Reads the current values. Those that are damaged or missing are 0. */
    public static Watermark read(final Path dataDir)
    {
        return new Watermark(MetadataFiles.read(dataDir.resolve(FILE)));
    }

    /** Opens the file for updates, and creates or rewrites it if need be. The caller holds the directory's lock. */
    public static Watermark open(final Path dataDir)
    {
        final Watermark watermark = read(dataDir);
        UncheckedIo.run(() -> watermark.map(dataDir.resolve(FILE)));
        return watermark;
    }

    private void map(final Path path) throws IOException
    {
        // A write allocates the block now. A store into a hole of a full disk would kill the process.
        buffer = new UnsafeBuffer(new byte[LENGTH]);
        for (int slot = 0; slot < values.length; slot++)
        {
            store(slot, values[slot]);
        }
        if (!Files.exists(path))
        {
            // A crash must not leave a partial file, which would count as damage.
            DurableFiles.write(path, buffer.byteArray());
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
        {
            file.write(buffer.byteArray());
            mapped = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, LENGTH);
        }
        buffer = new UnsafeBuffer(mapped);
    }

    /** Whether the file had every value when it was read. */
    boolean isIntact()
    {
        return isIntact;
    }

    /** The end of the log that the node has written, and may have acknowledged. */
    public synchronized long appendedPosition()
    {
        return values[APPENDED];
    }

    public synchronized long committedPosition()
    {
        return values[COMMITTED];
    }

    /** The last term in which the node has voted; -1 if none is known. */
    synchronized long candidateTermId()
    {
        return values[CANDIDATE_TERM] - 1;
    }

    public synchronized AcceptedTerm acceptedTerm()
    {
        // Without its position, the pending term would count for any log.
        final long pendingTermId = 0 == values[PENDING_BASE] ? -1 : values[PENDING_TERM] - 1;
        return new AcceptedTerm(values[ACCEPTED_TERM] - 1, pendingTermId, values[PENDING_BASE] - 1);
    }

    /** The order of the updates keeps a kill from pairing a term with the position of another. */
    public synchronized void onAcceptedTerm(final AcceptedTerm accepted)
    {
        raise(ACCEPTED_TERM, accepted.termId() + 1);
        set(PENDING_TERM, 0);
        set(PENDING_BASE, accepted.pendingBasePosition() + 1);
        set(PENDING_TERM, accepted.pendingTermId() + 1);
    }

    /** The end of the events that are fsynced. */
    public synchronized long eventPosition()
    {
        return values[EVENTS];
    }

    /**
     * The log position that a peer is known to have applied. From it the peer can detect that its whole folder was
     * replaced by an older copy.
     */
    public synchronized long peerPosition(final int nodeId)
    {
        return values[FIRST_PEER + nodeId];
    }

    public synchronized void onLog(final long appendedPosition, final long committedPosition, final long termId)
    {
        set(APPENDED, appendedPosition);
        raise(COMMITTED, committedPosition);
        raise(CANDIDATE_TERM, termId + 1);
    }

    public synchronized void onPeer(final int nodeId, final long logPosition)
    {
        raise(FIRST_PEER + nodeId, logPosition);
    }

    synchronized void onEventsSynced(final long position)
    {
        raise(EVENTS, position);
    }

    /** Lowers a recording's mark. Call {@link #force} before the recording is truncated. */
    synchronized void onTruncation(final StoredRecording recording, final long position)
    {
        final int slot = recording.isLog() ? APPENDED : EVENTS;
        set(slot, Math.min(values[slot], position));
    }

    private void raise(final int slot, final long value)
    {
        set(slot, Math.max(values[slot], value));
    }

    private void set(final int slot, final long value)
    {
        if (value != values[slot])
        {
            values[slot] = value;
            store(slot, value);
        }
    }

    private void store(final int slot, final long value)
    {
        for (int copy = slot * SLOT_LENGTH; copy < (slot + 1) * SLOT_LENGTH; copy += COPY_LENGTH)
        {
            buffer.putLong(copy, value, ByteOrder.LITTLE_ENDIAN);
            buffer.putLong(copy + Long.BYTES, checksum(slot, value), ByteOrder.LITTLE_ENDIAN);
            VarHandle.storeStoreFence();
        }
        isDirty = true;
    }

    /** Fsyncs the file. Updates do not wait for that. */
    public void force()
    {
        synchronized (mappingLock)
        {
            if (null != mapped && takeDirty())
            {
                mapped.force();
            }
        }
    }

    private synchronized boolean takeDirty()
    {
        final boolean wasDirty = isDirty;
        isDirty = false;
        return wasDirty;
    }

    /** An agent that is shutting down may still report. That no longer reaches the file. */
    @Override
    public void close()
    {
        synchronized (mappingLock)
        {
            synchronized (this)
            {
                buffer = new UnsafeBuffer(new byte[LENGTH]);
            }
            try
            {
                force();
            }
            finally
            {
                BufferUtil.free(mapped);
                mapped = null;
            }
        }
    }
}
