package io.lockstep.settlement.journal;

import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * Bounds a journal by its size, and by the free space of its disk.
 *
 * @param diskBytes the disk's size.
 * @param freeBytes asks for the disk's usable space.
 */
record JournalLimit(long maxBytes, long diskBytes, LongSupplier freeBytes)
{
    /** With less free space nothing is appended, because a write to a mapped file would fault on a full disk. */
    static final long MIN_FREE_BYTES = 1L << 20;

    private static final long MAX_FILE_BYTES = 64L << 20;
    private static final long MAX_RESERVE_BYTES = 256L << 20;
    private static final int PARTS = 16;

    static JournalLimit of(final Path directory, final long maxBytes)
    {
        return new JournalLimit(maxBytes, directory.toFile().getTotalSpace(), directory.toFile()::getUsableSpace);
    }

    /** Events are evicted a file at a time, so a file is a small part of the journal. */
    long fileBytes()
    {
        return Math.max(MIN_FREE_BYTES, Math.min(MAX_FILE_BYTES, Math.min(maxBytes, diskBytes) / PARTS));
    }

    boolean hasRoom()
    {
        return freeBytes.getAsLong() >= MIN_FREE_BYTES;
    }

    /** Returns how much a journal of this size must evict. It leaves a reserve for the other files of its disk. */
    long excessBytes(final long journalBytes)
    {
        final long reserveBytes = Math.max(2 * MIN_FREE_BYTES, Math.min(MAX_RESERVE_BYTES, diskBytes / PARTS));
        return Math.max(journalBytes - maxBytes, reserveBytes - freeBytes.getAsLong());
    }

    /** Returns whether a new journal would have room for more than a moment. */
    boolean hasRoomToBegin()
    {
        return freeBytes.getAsLong() >= MIN_FREE_BYTES + 2 * fileBytes();
    }
}
