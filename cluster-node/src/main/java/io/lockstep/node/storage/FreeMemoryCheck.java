package io.lockstep.node.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks that the machine or container has enough free memory for a second process of this size. It reads Linux's /proc
 * and cgroup files; without them the check passes.
 */
final class FreeMemoryCheck
{
    private static final long KILOBYTE = 1024;
    private static final long MEGABYTE = 1024 * KILOBYTE;
    private static final Path PROCESS = Path.of("/proc/self/status");
    private static final Path MACHINE = Path.of("/proc/meminfo");
    private static final Path CONTAINER = Path.of("/sys/fs/cgroup");

    private FreeMemoryCheck()
    {
    }

    /** Throws if a copy of this process would not fit in memory. */
    static void requireRoomForACopy()
    {
        requireRoom(
            number(PROCESS, "RssAnon:\\s+(\\d+) kB", 0) * KILOBYTE,
            Math.min(number(MACHINE, "MemAvailable:\\s+(\\d+) kB", Long.MAX_VALUE / KILOBYTE) * KILOBYTE, container()));
    }

    static void requireRoom(final long neededBytes, final long freeBytes)
    {
        if (freeBytes < neededBytes)
        {
            throw new IllegalStateException(
                "a second copy of the state needs " + neededBytes / MEGABYTE + " MB of memory, and " +
                freeBytes / MEGABYTE + " MB are free");
        }
    }

    /** Bytes left under the cgroup's memory limit. The page cache counts as free. */
    private static long container()
    {
        final long limit = number(CONTAINER.resolve("memory.max"), "(\\d+)", Long.MAX_VALUE);
        final Path usage = CONTAINER.resolve("memory.stat");
        return Long.MAX_VALUE == limit ? limit :
            limit - number(usage, "(?m)^anon (\\d+)", 0) - number(usage, "(?m)^shmem (\\d+)", 0);
    }

    private static long number(final Path file, final String pattern, final long otherwise)
    {
        try
        {
            final Matcher matcher = Pattern.compile(pattern).matcher(Files.readString(file));
            return matcher.find() ? Long.parseLong(matcher.group(1)) : otherwise;
        }
        catch (final IOException ex)
        {
            return otherwise;
        }
    }
}
