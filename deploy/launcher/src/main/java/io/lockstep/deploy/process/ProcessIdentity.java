package io.lockstep.deploy.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects pid reuse: identifies a process by the kernel's boot id and the process's start tick. Neither changes when
 * the wall clock is set. Stateless.
 */
public final class ProcessIdentity
{
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final int STATE_INDEX = 0;
    private static final int START_TICK_INDEX = 19;

    private ProcessIdentity()
    {
    }

    /** The identity of a running process; empty if it does not exist or is a zombie. */
    public static Optional<String> of(final long pid)
    {
        if (!Files.isDirectory(Path.of("/proc/self")))
        {
            return ProcessHandle.of(pid).filter(ProcessHandle::isAlive)
                .flatMap((handle) -> handle.info().startInstant())
                .map((instant) -> "instant:" + instant.toEpochMilli());
        }
        try
        {
            return of(Path.of("/proc", Long.toString(pid)));
        }
        catch (final IOException ex)
        {
            // The process never existed, or exited between two reads.
            return Optional.empty();
        }
    }

    /**
     * The identity of the process with this {@code /proc} directory; empty for a zombie.
     *
     * @throws IOException if the directory does not exist.
     */
    static Optional<String> of(final Path process) throws IOException
    {
        final String line = Files.readString(process.resolve("stat"));
        // The command name is in parentheses, and may itself contain spaces and parentheses.
        final String[] fields = line.substring(line.lastIndexOf(')') + 2).trim().split(" ");
        final boolean hasEnded = "Z".equals(fields[STATE_INDEX]) || "X".equals(fields[STATE_INDEX]);
        if (hasEnded && !hasOtherThreads(process))
        {
            return Optional.empty();
        }
        return Optional.of(Files.readString(BOOT_ID).trim() + ":" + fields[START_TICK_INDEX]);
    }

    /** After SIGKILL the main thread may be a zombie while other threads still hold the process's ports and files. */
    private static boolean hasOtherThreads(final Path process) throws IOException
    {
        try (Stream<Path> threads = Files.list(process.resolve("task")))
        {
            return threads.count() > 1;
        }
        catch (final UncheckedIOException ex)
        {
            throw ex.getCause();
        }
    }
}
