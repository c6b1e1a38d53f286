package io.lockstep.node;

import io.lockstep.node.storage.LatestSnapshotTracker;

import java.io.File;
import java.util.Locale;
import java.util.OptionalDouble;

/** Measures the disk of this node's data folder. Thread-safe. */
final class DiskMonitor
{
    private final File dataDir;
    private final File archiveDir;
    private final int reservePercent;
    private final LatestSnapshotTracker snapshots;
    private final DiskForecaster forecaster;
    private volatile long snapshotBytes;

    DiskMonitor(final NodeConfiguration configuration, final File archiveDir, final LatestSnapshotTracker snapshots)
    {
        this.archiveDir = archiveDir;
        this.snapshots = snapshots;
        dataDir = configuration.dataDir().toFile();
        reservePercent = configuration.diskReservePercent();
        forecaster = new DiskForecaster(configuration.dataDir(), System.nanoTime());
    }

    void sample()
    {
        snapshotBytes = snapshots.segmentBytes(archiveDir);
        forecaster.onSample(System.nanoTime(), dataDir.getTotalSpace() - dataDir.getUsableSpace());
    }

    DiskSpace space()
    {
        return new DiskSpace(
            dataDir.getUsableSpace(), DiskSpace.reserveBytes(reservePercent, dataDir.getTotalSpace(), snapshotBytes));
    }

    /** The days until only the reserve is free. Empty while that is unknown, or if the usage does not grow. */
    OptionalDouble daysLeft()
    {
        final DiskSpace space = space();
        return space.freeBytes() < space.reserveBytes() ? OptionalDouble.of(0) :
            forecaster.daysLeft(dataDir.getTotalSpace() - space.reserveBytes()).stream()
            .filter(Double::isFinite).findAny();
    }

    /** The fields of {@code /status}, each after a comma. */
    String statusFields()
    {
        final DiskSpace space = space();
        final OptionalDouble days = daysLeft();
        return ",\"diskFreeBytes\":" + space.freeBytes() +
            ",\"diskReserveBytes\":" + space.reserveBytes() +
            ",\"diskDaysLeft\":" + (days.isPresent() ? String.format(Locale.ROOT, "%.1f", days.getAsDouble()) : null);
    }
}
