package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.util.UncheckedIo;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.function.Supplier;

/**
 * A file lock that keeps two commands from starting or stopping an instance's processes concurrently. The operating
 * system releases it however the command exits.
 */
public final class InstanceLock
{
    private InstanceLock()
    {
    }

    /**
     * Runs the action while holding the lock.
     *
     * @throws CommandFailure immediately if another command holds the lock.
     */
    public static <T> T whileHeld(final Instance instance, final Supplier<T> action)
    {
        return UncheckedIo.get(() ->
        {
            Files.createDirectories(instance.dir());
            try (FileChannel channel =
                FileChannel.open(instance.lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE))
            {
                if (null == tryLock(channel))
                {
                    throw new CommandFailure("another lockstep command has locked " + instance.dir() +
                        "; wait until it exits");
                }
                return action.get();
            }
        });
    }

    private static FileLock tryLock(final FileChannel channel) throws IOException
    {
        try
        {
            return channel.tryLock();
        }
        catch (final OverlappingFileLockException ex)
        {
            return null;
        }
    }
}
