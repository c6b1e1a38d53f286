package io.lockstep.node.storage;

import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Lets an operator trigger a snapshot by creating the file {@code take-snapshot} in the data directory. File
 * permissions control access, so no port is needed.
 */
public final class SnapshotTrigger
{
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTrigger.class);

    private final Path file;

    public SnapshotTrigger(final Path dataDir)
    {
        file = dataDir.resolve("take-snapshot");
    }

    /** Asks for a snapshot, as an operator would. */
    public void request()
    {
        UncheckedIo.run(() -> Files.write(file, new byte[0]));
    }

    /** Deletes the trigger file and returns whether it existed. */
    public boolean take()
    {
        try
        {
            // A failed deletion costs an exception inside the JDK, and this is polled.
            return Files.exists(file) && Files.deleteIfExists(file);
        }
        catch (final IOException ex)
        {
            LOG.warn("ignoring the snapshot trigger {}, which cannot be deleted: {}", file, ex.toString());
            return false;
        }
    }
}
