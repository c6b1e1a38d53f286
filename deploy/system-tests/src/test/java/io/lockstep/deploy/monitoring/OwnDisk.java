package io.lockstep.deploy.monitoring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A loopback file system in a sparse file, which can be filled or throttled without affecting the machine. Needs root.
 */
final class OwnDisk implements AutoCloseable
{
    private static final Path SLOW = Path.of("/sys/fs/cgroup/blkio/lockstep-alerts-" + ProcessHandle.current().pid());
    private static final int GIGABYTES = 100;

    private final Path image;
    private final Path folder;
    private final Path filler;

    OwnDisk(final Path image, final Path folder)
    {
        this.image = image;
        this.folder = folder;
        this.filler = folder.resolve("somebody-elses.file");
        try
        {
            Files.createDirectories(folder);
            run("truncate", "-s", GIGABYTES + "G", image.toString());
            run("mkfs.ext4", "-q", "-m", "0", "-E", "lazy_itable_init=1,nodiscard", image.toString());
            run("mount", "-o", "loop", image.toString(), folder.toString());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Take gigabytes more, as a file of somebody else. They are reserved, not written. */
    void fill(final int gigabytes)
    {
        run("fallocate", "-o", Long.toString(filler.toFile().length()), "-l", gigabytes + "G", filler.toString());
    }

    /** Take all but a share. */
    void fillUpTo(final int percentLeft)
    {
        final long left = GIGABYTES * (long)percentLeft / 100;
        fill((int)((folder.toFile().getUsableSpace() >> 30) - left));
    }

    void free()
    {
        run("rm", "-f", filler.toString());
    }

    /** From now on the disk takes so many writes a second from a process. */
    void slowDown(final long pid, final int writesPerSecond)
    {
        try
        {
            final String device = output("findmnt", "-n", "-o", "MAJ:MIN", folder.toString());
            Files.createDirectories(SLOW);
            Files.writeString(SLOW.resolve("blkio.throttle.write_iops_device"), device + " " + writesPerSecond);
            Files.writeString(SLOW.resolve("cgroup.procs"), Long.toString(pid));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    void speedUp(final long pid)
    {
        try
        {
            Files.writeString(SLOW.resolveSibling("cgroup.procs"), Long.toString(pid));
            Files.deleteIfExists(SLOW);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    static void run(final String... command)
    {
        output(command);
    }

    /** Works while the program is told to end, too. */
    static String output(final String... command)
    {
        try
        {
            final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            final String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (0 != process.onExit().join().exitValue())
            {
                throw new AssertionError(String.join(" ", command) + " failed: " + text);
            }
            return text;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        SLOW.toFile().delete();
        run("umount", folder.toString());
        run("rm", "-f", image.toString());
    }
}
