package io.lockstep.restore;

import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Marks an empty data folder as that of a new exchange, so that its node may create a cluster although {@code
 * start.creates.cluster} is false. It is a file and not a setting, so that the permission is lost with the disk.
 */
public final class CreationMarker
{
    public static final String FILE = "create-cluster";

    private final Path file;

    public CreationMarker(final Path dataDir)
    {
        file = dataDir.resolve(FILE);
    }

    public boolean exists()
    {
        return Files.exists(file);
    }

    public void mark()
    {
        UncheckedIo.run(() -> Files.createDirectories(file.getParent()));
        DurableFiles.write(file, "");
    }

    public void clear()
    {
        UncheckedIo.run(() -> Files.deleteIfExists(file));
    }
}
