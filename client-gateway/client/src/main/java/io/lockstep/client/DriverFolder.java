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
 * shutdown hook deletes it when a signal ends the process. After SIGKILL, the next client finds the directory's file
 * lock free and deletes it. A lock is used because a heartbeat cannot tell a dead process from a paused one.
 */
final class DriverFolder implements AutoCloseable
{
    private static final String LOCK_PREFIX = "lockstep-owner-";
    /**
     * The name of this process's lock files, which it must never probe: closing any channel of a file releases the
     * process's lock on that file.
     */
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
            // The lock file gets its final name only after it is locked, so no other process finds it unlocked.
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

    /**
     * Whether the lock file's directory is abandoned and may be deleted. Another user's directory never qualifies,
     * because that user could have put symbolic links into it.
     */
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
