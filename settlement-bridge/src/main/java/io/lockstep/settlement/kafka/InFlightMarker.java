package io.lockstep.settlement.kafka;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Tells the next session of this bridge whether records may still be in flight. It is memory-mapped, so it survives a
 * killed process. Losing it only costs a wait: the lease then assumes that records are in flight. Single-threaded.
 */
final class InFlightMarker
{
    /** All records are acknowledged. */
    static final long NONE = 0;

    private static final String FILE_NAME = "kafka-in-flight.dat";
    private static final int LEASE_END_OFFSET = 0;
    private static final int TIMESTAMP_OFFSET = Long.BYTES;
    private static final int LENGTH = 2 * Long.BYTES;

    private final ByteBuffer buffer;

    /** Lasts as long as the process. */
    InFlightMarker()
    {
        buffer = ByteBuffer.allocate(LENGTH);
    }

    /** In the bridge's own folder, which a sink outside a bridge does not have. */
    static InFlightMarker open(final Path directory) throws IOException
    {
        return Files.isDirectory(directory) ? new InFlightMarker(directory) : new InFlightMarker();
    }

    private InFlightMarker(final Path directory) throws IOException
    {
        try (FileChannel file = FileChannel.open(directory.resolve(FILE_NAME),
            StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE))
        {
            if (file.size() < LENGTH)
            {
                // On a full disk a store into a sparse mapping raises SIGBUS.
                file.write(ByteBuffer.allocate(LENGTH), 0);
            }
            buffer = file.map(FileChannel.MapMode.READ_WRITE, 0, LENGTH);
        }
    }

    /** False when the lease record was written without this file, which is then out of date. */
    boolean covers(final long leaseOffset)
    {
        return leaseOffset < buffer.getLong(LEASE_END_OFFSET);
    }

    void cover(final long leaseOffset)
    {
        buffer.putLong(LEASE_END_OFFSET, leaseOffset + 1);
    }

    /** Of the newest record that may be in flight, or {@link #NONE}. */
    long timestampMs()
    {
        return buffer.getLong(TIMESTAMP_OFFSET);
    }

    void mark(final long timestampMs)
    {
        buffer.putLong(TIMESTAMP_OFFSET, Math.max(timestampMs, timestampMs()));
    }

    void clear()
    {
        buffer.putLong(TIMESTAMP_OFFSET, NONE);
    }
}
