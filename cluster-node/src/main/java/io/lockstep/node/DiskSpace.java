package io.lockstep.node;

import io.lockstep.status.NodeStatus;

import java.util.List;
import java.util.function.Predicate;

/**
 * The room on one node's disk.
 *
 * @param reserveBytes 0 if the node has no reserve.
 */
record DiskSpace(long freeBytes, long reserveBytes)
{
    /**
     * Room for the space that a snapshot must leave free, a new segment for each recording, and the log that is written
     * before the guard takes effect.
     */
    private static final long MARGIN_BYTES = 512L * 1024 * 1024;

    /** Reserves room for twice the last snapshot, because a purge needs a new snapshot first, which may be larger. */
    static long reserveBytes(final int percent, final long diskBytes, final long snapshotBytes)
    {
        return 0 == percent ? 0 : Math.max(diskBytes / 100 * percent, 2 * snapshotBytes + MARGIN_BYTES);
    }

    /** A node of an earlier release reports neither number, and has no reserve. */
    static DiskSpace of(final NodeStatus node)
    {
        return new DiskSpace(Math.max(0, node.diskFreeBytes()), Math.max(0, node.diskReserveBytes()));
    }

    /**
     * Whether new orders must be rejected. They resume once the free space is 25 % above the reserve.
     *
     * @param disks of the nodes that answer.
     */
    static boolean isFull(final List<DiskSpace> disks, final int memberCount, final boolean wasFull)
    {
        return lacksQuorum(disks, memberCount,
            (disk) -> disk.freeBytes < disk.reserveBytes + (wasFull ? disk.reserveBytes / 4 : 0));
    }

    /** Whether half of the reserve is used up too. */
    static boolean isCritical(final List<DiskSpace> disks, final int memberCount)
    {
        return lacksQuorum(disks, memberCount, (disk) -> disk.freeBytes < disk.reserveBytes / 2);
    }

    /**
     * Whether the nodes with room are no majority. A silent node does not count as having room, but at least one node
     * must be low, so that silence alone never stops trading.
     */
    private static boolean lacksQuorum(
        final List<DiskSpace> disks, final int memberCount, final Predicate<DiskSpace> isLow)
    {
        final long lowCount = disks.stream().filter(isLow).count();
        return lowCount > 0 && disks.size() - lowCount <= memberCount / 2;
    }
}
