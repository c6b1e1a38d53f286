package io.lockstep.gateway.report;

import java.io.File;
import java.nio.file.Path;

/**
 * Adjusts file modification times. Files expire by that time, so they would expire too early if this host's clock was
 * slow when they were written.
 */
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
