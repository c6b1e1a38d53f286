package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.util.UncheckedIo;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Supplier;

/** An ext4 file system in an image file, which can be filled and can lose power. Not thread-safe. */
public final class TestDisk
{
    private static final int BLOCK = 4_096;
    private static final String SIZE = "4G";
    private static final String FILLER = "filler";

    private final CommandRunner commands;
    private final Path image;
    private final Supplier<Path> mountPoint;

    /** @param mountPoint where this process sees the file system, once it is mounted. */
    TestDisk(final CommandRunner commands, final Path image, final Supplier<Path> mountPoint)
    {
        this.commands = commands;
        this.image = image;
        this.mountPoint = mountPoint;
    }

    Path image()
    {
        return image;
    }

    void format()
    {
        commands.run("mkdir", "-p", image.getParent().toString());
        commands.run("truncate", "-s", SIZE, image.toString());
        commands.run("mkfs.ext4", "-q", "-m", "0", image.toString());
    }

    void mount()
    {
        commands.run("mount", "-o", "loop,X-mount.mkdir", image.toString(), mountPoint.get().toString());
    }

    void unmount()
    {
        commands.run("umount", mountPoint.get().toString());
    }

    /** Waits until the kernel has let go of an image whose mount namespace has ended. */
    void awaitDetached()
    {
        Await.require(Await.TIMEOUT_MS,
            () -> commands.output("losetup", List.of("losetup", "-j", image.toString())).isEmpty(),
            () -> image + " is still mounted");
    }

    /** Discards all writes that were not fsynced. The disk must then be mounted again. */
    void shutDown()
    {
        commands.run("xfs_io", "-x", "-c", "shutdown", mountPoint.get().toString());
    }

    /** Checks the simulation itself, on a mounted disk: a power cut must lose unsynced data and keep fsynced data. */
    void tryPowerCut()
    {
        final Path synced = mountPoint.get().resolve("synced");
        final Path unsynced = mountPoint.get().resolve("unsynced");
        UncheckedIo.run(() ->
        {
            Files.write(synced, new byte[BLOCK], StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
            Files.write(unsynced, new byte[BLOCK]);
            shutDown();
            unmount();
            mount();
            if (!Files.exists(synced) || Files.size(synced) < BLOCK || Files.exists(unsynced))
            {
                throw new CommandFailure("cannot simulate a power cut here: afterwards the fsynced file is " +
                    (Files.exists(synced) ? "there" : "gone") + ", and the unsynced file is " +
                    (Files.exists(unsynced) ? "there" : "gone"));
            }
            Files.delete(synced);
        });
    }

    /** Fills the disk completely. */
    public void fill()
    {
        final File root = mountPoint.get().toFile();
        final Path filler = mountPoint.get().resolve(FILLER);
        final long usable = root.getUsableSpace();
        // The file system needs some of the reported space for metadata.
        commands.run("fallocate", "-l", Long.toString(Math.max(1, usable - usable / 64)), filler.toString());
        final byte[] zeros = new byte[BLOCK];
        try (OutputStream rest = Files.newOutputStream(filler, StandardOpenOption.APPEND))
        {
            while (root.getUsableSpace() > 0)
            {
                rest.write(zeros);
            }
        }
        catch (final IOException ex)
        {
            // The disk is full, as intended.
            return;
        }
    }

    /** Undoes {@link #fill}. */
    public void clear()
    {
        DirectoryTree.delete(mountPoint.get().resolve(FILLER));
    }
}
