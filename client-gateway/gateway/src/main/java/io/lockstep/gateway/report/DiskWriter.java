package io.lockstep.gateway.report;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** The calls that depend on a disk's free space, so that a test can fill the disk. */
interface DiskWriter
{
    DiskWriter SYSTEM = new DiskWriter()
    {
    };

    /** May write only a part of the bytes. */
    default void write(final FileChannel file, final ByteBuffer bytes) throws IOException
    {
        file.write(bytes);
    }

    /**
     * The free bytes of the disk. If the file system reports no size, the disk does not count as full, because that
     * would delete reports.
     */
    default long usableBytes(final Path dir)
    {
        final long usableBytes = dir.toFile().getUsableSpace();
        return 0 == usableBytes && 0 == dir.toFile().getTotalSpace() ? Long.MAX_VALUE / 2 : usableBytes;
    }
}
