package io.lockstep.settlement.kafka;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Tells this bridge's next session whether Kafka records may still be in flight. The marker is memory-mapped, so it
 * survives a killed process. If the file is lost, the {@link WriterLease} assumes that records are in flight, which
 * costs only a wait. Single-threaded.
 */
final class InFlightMarker
{
    /** Sentinel timestamp: no record is in flight. */
    static final long NONE = 0;

    private static final Logger LOG = LoggerFactory.getLogger(InFlightMarker.class);
    private static final String FILE_NAME = "kafka-in-flight.dat";
    private static final int LEASE_END_OFFSET = 0;
    private static final int TIMESTAMP_OFFSET = Long.BYTES;
    private static final int LENGTH = 2 * Long.BYTES;

    private final ByteBuffer buffer;

    /** Creates a marker on the heap, which does not survive the process. */
    InFlightMarker()
    {
        buffer = ByteBuffer.allocate(LENGTH);
    }

    /**
     * Maps the marker's file in the journal directory. If that directory does not exist, as when no bridge runs here,
     * or if its disk is full, the marker is kept on the heap.
     */
    static InFlightMarker open(final Path directory)
    {
        try
        {
            return Files.isDirectory(directory) ? new InFlightMarker(directory) : new InFlightMarker();
        }
        catch (final IOException ex)
        {
            LOG.warn("cannot use {}, so a restart will wait for records in flight: {}", FILE_NAME, ex.toString());
            return new InFlightMarker();
        }
    }

    private InFlightMarker(final Path directory) throws IOException
    {
        try (FileChannel file = FileChannel.open(directory.resolve(FILE_NAME),
            StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE))
        {
            if (file.size() < LENGTH)
            {
                // Allocate the blocks now: on a full disk, a write to a sparse mapping raises SIGBUS.
                file.write(ByteBuffer.allocate(LENGTH), 0);
            }
            buffer = file.map(FileChannel.MapMode.READ_WRITE, 0, LENGTH);
        }
    }

    /**
     * Returns whether this marker was updated for the lease record at the given offset. If not, the marker is stale.
     */
    boolean covers(final long leaseOffset)
    {
        return leaseOffset < buffer.getLong(LEASE_END_OFFSET);
    }

    void cover(final long leaseOffset)
    {
        buffer.putLong(LEASE_END_OFFSET, leaseOffset + 1);
    }

    /** Returns the timestamp of the newest record that may be in flight, or {@link #NONE}. */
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
