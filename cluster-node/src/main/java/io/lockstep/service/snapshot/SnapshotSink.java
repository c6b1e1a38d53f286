package io.lockstep.service.snapshot;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;
import org.agrona.concurrent.IdleStrategy;

import java.io.File;

/** The stream to which snapshot records are written. */
public interface SnapshotSink
{
    /** Disk space that a snapshot leaves free for the log. */
    long RESERVED_BYTES = 128L * 1024 * 1024;
    /** Bytes written between free-space checks. */
    int CHECK_INTERVAL_BYTES = 1024 * 1024;

    /**
     * Claims space for the next record, which the caller must fill and commit. Blocks without a timeout, because Aeron
     * would accept a partial snapshot as complete.
     *
     * @param length the record's length in bytes.
     */
    void claim(int length, BufferClaim claim);

    /**
     * Wraps a sink so that it throws {@link SnapshotFailedException} when the disk that holds the folder runs low on
     * space.
     */
    static SnapshotSink withFreeSpaceCheck(final SnapshotSink sink, final File folder)
    {
        final long[] bytesUntilCheck = {0};
        return (length, claim) ->
        {
            bytesUntilCheck[0] -= length;
            if (bytesUntilCheck[0] < 0)
            {
                final long free = folder.getUsableSpace();
                if (free < RESERVED_BYTES)
                {
                    throw new SnapshotFailedException(
                        "the disk has only " + (free >> 20) + " MB left, reserved for the log: " + folder);
                }
                bytesUntilCheck[0] = CHECK_INTERVAL_BYTES;
            }
            sink.claim(length, claim);
        };
    }

    /** Returns a sink that writes to a recorded publication. */
    static SnapshotSink of(final ExclusivePublication publication, final IdleStrategy idleStrategy)
    {
        return (length, claim) ->
        {
            idleStrategy.reset();
            long position = publication.tryClaim(length, claim);
            while (position < 0)
            {
                if (Publication.BACK_PRESSURED != position && Publication.ADMIN_ACTION != position)
                {
                    throw new SnapshotFailedException(
                        "the snapshot is no longer recorded: " + Publication.errorString(position));
                }
                idleStrategy.idle();
                position = publication.tryClaim(length, claim);
            }
        };
    }
}
