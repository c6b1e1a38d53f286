package io.lockstep.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

/**
 * Forecasts when a disk's usage reaches a limit. It compares the peak of the last day with that of the day before, so
 * the saw-tooth of purges cancels out. A file keeps the peaks across restarts, and downtime does not count.
 */
final class DiskForecaster
{
    static final String FILE = "disk-usage";
    static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(10);

    private static final int PERIODS_PER_DAY = (int)(TimeUnit.DAYS.toNanos(1) / PERIOD_NS);

    /** The highest usage in each period, oldest first. */
    private final List<Long> peaksBytes = new ArrayList<>();
    private final Path file;
    private long periodStartNs;
    private long peakBytes;

    DiskForecaster(final Path dataDir, final long nowNs)
    {
        file = dataDir.resolve(FILE);
        periodStartNs = nowNs;
        try
        {
            peaksBytes.addAll(Files.readAllLines(file).stream().map(Long::valueOf).toList());
        }
        catch (final IOException | NumberFormatException ex)
        {
            NodeLog.LOG.debug("the forecast of disk usage starts afresh", ex);
        }
    }

    synchronized void onSample(final long nowNs, final long usedBytes)
    {
        peakBytes = Math.max(peakBytes, usedBytes);
        if (nowNs - periodStartNs >= PERIOD_NS)
        {
            peaksBytes.add(peakBytes);
            peaksBytes.subList(0, Math.max(0, peaksBytes.size() - 2 * PERIODS_PER_DAY)).clear();
            periodStartNs = nowNs;
            peakBytes = 0;
            save();
        }
    }

    /** Empty before two periods have passed, and infinite if the usage does not grow. */
    synchronized OptionalDouble daysLeft(final long limitBytes)
    {
        final int count = peaksBytes.size();
        final int half = count / 2;
        if (0 == half)
        {
            return OptionalDouble.empty();
        }

        final long laterBytes = Collections.max(peaksBytes.subList(count - half, count));
        final long earlierBytes = Collections.max(peaksBytes.subList(count - 2 * half, count - half));
        final double bytesPerDay = (double)(laterBytes - earlierBytes) * PERIODS_PER_DAY / half;
        final long roomBytes = Math.max(0, limitBytes - Math.max(laterBytes, peakBytes));
        return OptionalDouble.of(bytesPerDay > 0 ? roomBytes / bytesPerDay : Double.POSITIVE_INFINITY);
    }

    private void save()
    {
        try
        {
            final Path part = file.resolveSibling(FILE + ".part");
            Files.write(part, peaksBytes.stream().map(Object::toString).toList());
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        }
        catch (final IOException ex)
        {
            NodeLog.LOG.warn("cannot save the history of disk usage: {}", ex.toString());
        }
    }
}
