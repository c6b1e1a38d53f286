package io.lockstep.client;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/**
 * Makes sure that an embedded driver's directory is deleted, because it takes tens of megabytes of shared memory. A
 * shutdown hook does that for a process that a signal ends. After SIGKILL the next client does, which can take the
 * directory's file lock. A heartbeat would not tell a dead process from a paused one.
 */
final class DriverFolder implements AutoCloseable
{
    private static final String LOCK_PREFIX = "lockstep-owner-";
    /** Closing any channel of a file releases the process's lock on it, so a process must not probe its own. */
    private static final String OWN_LOCK = LOCK_PREFIX +
        System.getProperties().computeIfAbsent("lockstep.process.token", (key) -> UUID.randomUUID().toString());

    private final Thread removal;
    private FileChannel lock;

    /** Existing mappings outlive the deletion, so threads that are still sending are unaffected. */
    DriverFolder(final Path folder)
    {
        removal = new Thread(() -> IoUtil.delete(folder.toFile(), true), "lockstep-folder-removal");
        try
        {
            Runtime.getRuntime().addShutdownHook(removal);
            // The file gets its name only once it is locked.
            final Path unnamed = folder.resolve("lock");
            lock = FileChannel.open(unnamed, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock.lock();
            Files.move(unnamed, folder.resolve(OWN_LOCK));
        }
        catch (final IllegalStateException | IOException ex)
        {
            // The JVM is shutting down, or the file system has no locks. The driver still deletes its directory.
        }
        deleteAbandoned(folder.toAbsolutePath().getParent());
    }

    private static synchronized void deleteAbandoned(final Path parent)
    {
        final File[] folders = parent.toFile().listFiles(File::isDirectory);
        for (final File folder : null == folders ? new File[0] : folders)
        {
            final File[] locks =
                folder.listFiles((dir, name) -> name.startsWith(LOCK_PREFIX) && !OWN_LOCK.equals(name));
            if (null != locks && 1 == locks.length && !Files.isSymbolicLink(folder.toPath()) && isFree(locks[0]))
            {
                IoUtil.delete(folder, true);
            }
        }
    }

    /** Another user's directory is never free, because that user could have put links into it. */
    private static boolean isFree(final File file)
    {
        try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.WRITE))
        {
            return Files.getOwner(file.toPath().getParent()).getName().equals(System.getProperty("user.name")) &&
                null != channel.tryLock();
        }
        catch (final IOException | IllegalStateException ex)
        {
            return false;
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(lock);
        try
        {
            Runtime.getRuntime().removeShutdownHook(removal);
        }
        catch (final IllegalStateException ex)
        {
            // The JVM is shutting down, so the hook deletes the directory.
        }
    }
}
