package io.lockstep.node.storage;

import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * An exclusive file lock that allows one node per data directory. The operating system releases it when the process
 * exits, even after a crash.
 */
public final class DataDirLock implements AutoCloseable
{
    private static final String FILE = "node.lock";

    private final FileChannel channel;

    public DataDirLock(final Path dataDir)
    {
        try
        {
            Files.createDirectories(dataDir);
            channel = FileChannel.open(dataDir.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!isLocked(channel, false))
            {
                channel.close();
                throw new IllegalStateException("data.dir: another node is running on " + dataDir);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("data.dir: cannot be used: " + dataDir, ex);
        }
    }

    /** Whether a node runs on the directory. It writes nothing, so the directory may be read-only. */
    public static boolean isHeld(final Path dataDir)
    {
        try (FileChannel channel = FileChannel.open(dataDir.resolve(FILE), StandardOpenOption.READ))
        {
            return !isLocked(channel, true);
        }
        catch (final NoSuchFileException ex)
        {
            return false;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static boolean isLocked(final FileChannel channel, final boolean isShared) throws IOException
    {
        try
        {
            final FileLock lock = channel.tryLock(0, Long.MAX_VALUE, isShared);
            return null != lock;
        }
        catch (final OverlappingFileLockException ex)
        {
            return false;
        }
    }

    @Override
    public void close()
    {
        UncheckedIo.run(channel::close);
    }
}
