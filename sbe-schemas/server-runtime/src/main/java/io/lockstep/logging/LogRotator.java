package io.lockstep.logging;

import io.lockstep.util.Threads;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * Rotates the files to which {@code lockstep up} redirects its processes' output. The launcher exits after the start,
 * so the processes rotate the files themselves, including those of the stores. A redirected descriptor cannot be
 * reopened, so a file is copied and then truncated.
 */
public final class LogRotator
{
    /** The environment variable that names the folder. */
    public static final String FOLDER_VARIABLE = "LOCKSTEP_ROTATED_LOGS";

    static final int KEPT_COUNT = 3;

    private static final long MAX_BYTES = 256L << 20;
    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final AtomicBoolean IS_STARTED = new AtomicBoolean();

    private LogRotator()
    {
    }

    static void startIfRequested()
    {
        final String folder = System.getenv(FOLDER_VARIABLE);
        if (null != folder && IS_STARTED.compareAndSet(false, true))
        {
            Threads.daemon("log-rotator", () -> run(Path.of(folder))).start();
        }
    }

    private static void run(final Path folder)
    {
        while (!Thread.currentThread().isInterrupted())
        {
            LockSupport.parkNanos(INTERVAL_NS);
            try
            {
                rotate(folder, MAX_BYTES);
            }
            catch (final IOException ex)
            {
                System.err.println("cannot rotate the logs in " + folder + ": " + ex);
            }
        }
    }

    static void rotate(final Path folder, final long maxBytes) throws IOException
    {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, "*.log"))
        {
            for (final Path log : logs)
            {
                if (log.toFile().length() > maxBytes)
                {
                    rotateFile(log, maxBytes);
                }
            }
        }
    }

    private static void rotateFile(final Path log, final long maxBytes) throws IOException
    {
        try (FileChannel source = FileChannel.open(log, READ, WRITE))
        {
            // Another process may be rotating it, or have just done so.
            if (null == source.tryLock() || source.size() <= maxBytes)
            {
                return;
            }
            final Path newest = Path.of(log + ".1");
            for (int i = Files.exists(newest) ? KEPT_COUNT - 1 : 0; i > 0; i--)
            {
                final Path older = Path.of(log + "." + i);
                if (Files.exists(older))
                {
                    Files.move(older, Path.of(log + "." + (i + 1)), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            try (FileChannel copy = FileChannel.open(newest, Set.of(CREATE_NEW, WRITE),
                PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(log))))
            {
                long position = 0;
                while (position < source.size())
                {
                    position += source.transferTo(position, source.size() - position, copy);
                }
                source.truncate(0);
            }
            catch (final IOException ex)
            {
                // Delete the partial copy. Otherwise each attempt on a full disk would rotate out one more old file.
                Files.deleteIfExists(newest);
                throw ex;
            }
        }
    }
}
