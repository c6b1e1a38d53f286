package io.lockstep.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** An ext4 file system in an image file. Mounting it needs root. */
public record LoopDisk(Path image, Path root) implements AutoCloseable
{
    private static final int BLOCK_LENGTH = 4096;
    private static final Pattern FIRST_EXTENT = Pattern.compile("(?m)^ *0: +0\\.\\. *\\d+: +(\\d+)\\.\\.");

    public static LoopDisk mount(final Path dir) throws IOException
    {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can mount a disk");
        final LoopDisk disk = new LoopDisk(dir.resolve("disk.ext4"), Files.createDirectory(dir.resolve("disk")));
        run("truncate", "-s", "2G", disk.image.toString());
        run("mkfs.ext4", "-q", "-m", "0", "-b", Integer.toString(BLOCK_LENGTH), disk.image.toString());
        run("mount", "-o", "loop", disk.image.toString(), disk.root.toString());
        return disk;
    }

    /** Returns the output of a command that must succeed. */
    public static String run(final String... command) throws IOException
    {
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.onExit().join().exitValue(), String.join(" ", command) + ": " + output);
        return output;
    }

    /** Opens the image at a byte of a file's first extent. A write there bypasses the file's cached pages. */
    public RandomAccessFile openBeneath(final Path file, final int offset) throws IOException
    {
        final String extents = run("filefrag", "-s", "-e", file.toString());
        final Matcher first = FIRST_EXTENT.matcher(extents);
        assertTrue(first.find(), extents);
        final RandomAccessFile device = new RandomAccessFile(image.toFile(), "rw");
        device.seek(Long.parseLong(first.group(1)) * BLOCK_LENGTH + offset);
        return device;
    }

    @Override
    public void close() throws IOException
    {
        run("umount", root.toString());
    }
}
