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
    /** What a snapshot leaves free, a new segment for each recording, and the log until the guard takes effect. */
    private static final long MARGIN_BYTES = 512L * 1024 * 1024;

    /** A purge needs a new snapshot first. That may be larger than the last one. */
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
     * Whether new orders must be rejected. They resume at a quarter above the reserve.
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

    /** A silent node cannot replace a full one in the quorum, but silence alone stops nothing. */
    private static boolean lacksQuorum(
        final List<DiskSpace> disks, final int memberCount, final Predicate<DiskSpace> isLow)
    {
        final long lowCount = disks.stream().filter(isLow).count();
        return lowCount > 0 && disks.size() - lowCount <= memberCount / 2;
    }
}
