package io.lockstep.node.backup;

import io.lockstep.settings.SettingsException;
import io.lockstep.util.UncheckedIo;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stops a backup before it fills the disk on which it is built. */
public final class RoomGuard
{
    public static final String OPTION_HELP =
        "Stop before less than N MiB are free. By default that is 64, or 10 %% of the disk of a node with a reserve.";

    private static final long MAX_RESERVE_MB = 1L << 30;
    private static final int NODE_RESERVE_PERCENT = 10;
    private static final long OTHER_RESERVE_BYTES = 64L << 20;

    private final Path folder;
    private final long reserveBytes;

    /** The disk has too little room. */
    public static final class NoRoomException extends IllegalStateException
    {
        private static final long serialVersionUID = 1;

        NoRoomException(final String message)
        {
            super(message);
        }
    }

    /**
     * @param hasNodeReserve whether the node rejects orders on a nearly full disk.
     * @param reserveMb what must stay free; null for the default, which is larger on the disk of such a node.
     */
    public RoomGuard(final Path folder, final Path nodeDataDir, final boolean hasNodeReserve, final Long reserveMb)
    {
        this.folder = folder;
        if (null != reserveMb)
        {
            if (reserveMb < 0 || reserveMb > MAX_RESERVE_MB)
            {
                throw new SettingsException("--reserve-mb: must be 0 to " + MAX_RESERVE_MB + ", not " + reserveMb);
            }
            reserveBytes = reserveMb << 20;
        }
        else
        {
            reserveBytes = hasNodeReserve && Files.exists(nodeDataDir) && device(folder).equals(device(nodeDataDir)) ?
                capacityBytes(folder.toFile()) / 100 * NODE_RESERVE_PERCENT : OTHER_RESERVE_BYTES;
        }
    }

    /** As df counts it, without the blocks that only root may use. */
    private static long capacityBytes(final File folder)
    {
        return folder.getTotalSpace() - folder.getFreeSpace() + folder.getUsableSpace();
    }

    /** Two bind mounts of one disk are different file stores, but have the same device. */
    private static Object device(final Path path)
    {
        return UncheckedIo.get(() -> Files.getAttribute(path, "unix:dev"));
    }

    /** @throws NoRoomException unless the reserve remains after so many more bytes. */
    public void require(final long bytes)
    {
        final long freeBytes = folder.toFile().getUsableSpace();
        // Some network file systems report no sizes.
        if (freeBytes - bytes < reserveBytes && folder.toFile().getTotalSpace() > 0)
        {
            throw new NoRoomException("no room for the backup in " + folder.getParent() + ": " + (freeBytes >> 20) +
                " MiB are free, it needs " + (0 == bytes ? "" : (bytes >> 20) + " MiB ") + "more, and " +
                (reserveBytes >> 20) + " MiB must stay free (--reserve-mb)");
        }
    }
}
