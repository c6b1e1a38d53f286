package io.lockstep.gateway.report;

import java.io.File;
import java.nio.file.Path;

/** A file expires by its modification time, which is too early if this host's clock is slow. */
public final class FileDates
{
    private FileDates()
    {
    }

    /** Moves the modification time forward to this time, but never back. A missing file is ignored. */
    public static void postdate(final Path path, final long timeMs)
    {
        final File file = path.toFile();
        if (file.lastModified() < timeMs)
        {
            file.setLastModified(timeMs);
        }
    }
}
