package io.lockstep.aeronpatch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** A stored file has failed a check. The message names the file and the fault. */
public final class DamagedFileException extends IOException
{
    private static final long serialVersionUID = 1;

    public DamagedFileException(final String message)
    {
        super(message);
    }

    /**
     * Returns if a failed read means a missing file or a bad sector.
     *
     * @throws UncheckedIOException if it says nothing about the content, as a lack of permission or descriptors does.
     */
    public static void requireDamage(final IOException failure)
    {
        if (failure instanceof ClosedChannelException ||
            failure instanceof FileSystemException && !(failure instanceof NoSuchFileException))
        {
            throw new UncheckedIOException(failure);
        }
    }
}
