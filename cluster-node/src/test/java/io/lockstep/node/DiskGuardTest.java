package io.lockstep.node;

import io.lockstep.node.backup.RoomGuard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DiskGuardTest
{
    private static final long GB = 1_000_000_000L;
    private static final int PERIODS_PER_DAY = 144;

    @TempDir
    private Path dir;
    private long nowNs;

    /** Each disk has a reserve of 100. */
    @ParameterizedTest
    @CsvSource({
        "3, 100 100 100, false, false, false",
        "3, 0 100 100,   false, false, false",
        "3, 99 99 500,   false, true,  false",
        "3, 99 500,      false, true,  false",
        "3, 500,         false, false, false",
        "3, 99 124 500,  true,  true,  false",
        "3, 99 125 500,  true,  false, false",
        "3, 49 49 500,   true,  true,  true",
        "1, 99,          false, true,  false",
        "5, 0 0 100 100 100, false, false, false"})
    void shouldFollowTheDisksOfAQuorum(
        final int members, final String free, final boolean wasFull, final boolean isFull, final boolean isCritical)
    {
        final List<DiskSpace> disks =
            Arrays.stream(free.split(" ")).map((bytes) -> new DiskSpace(Long.parseLong(bytes), 100)).toList();

        assertEquals(isFull, DiskSpace.isFull(disks, members, wasFull));
        assertEquals(isCritical, DiskSpace.isCritical(disks, members));
    }

    @Test
    void shouldReserveRoomForASnapshot()
    {
        assertEquals(50 * GB, DiskSpace.reserveBytes(5, 1_000 * GB, GB));
        assertEquals(20 * GB + (512 << 20), DiskSpace.reserveBytes(5, 100 * GB, 10 * GB));
        assertEquals(0, DiskSpace.reserveBytes(0, 100 * GB, 10 * GB));
    }

    @Test
    void shouldKeepABackupOutOfATenthOfTheDiskOnlyForANodeWithAReserve()
    {
        final File disk = dir.toFile();
        final long tenthMb = (disk.getTotalSpace() - disk.getFreeSpace() + disk.getUsableSpace()) / 100 * 10 >> 20;

        assertEquals(List.of(64L, tenthMb), Stream.of(false, true).map((hasReserve) ->
            assertThrows(RoomGuard.NoRoomException.class,
            () -> new RoomGuard(dir, dir, hasReserve, null).require(disk.getTotalSpace())).getMessage())
            .map((message) -> Long.valueOf(message.replaceAll(".* (\\d+) MiB must stay.*", "$1"))).toList());
    }

    @Test
    void shouldForecastTheNetGrowthThroughPurgesAndRestarts() throws IOException
    {
        Files.writeString(dir.resolve(DiskForecaster.FILE), "corrupt");
        assertTrue(new DiskForecaster(dir, 0).daysLeft(GB).isEmpty());

        // The disk grows by 14.4 GB a day, under teeth of 25 GB. Each period has a new process.
        for (int period = 0; period < 3 * PERIODS_PER_DAY; period++)
        {
            final DiskForecaster forecaster = new DiskForecaster(dir, nowNs);
            nowNs += DiskForecaster.PERIOD_NS;
            forecaster.onSample(nowNs, period * GB / 10 + period % 6 * 5 * GB);
            if (period >= 2 * PERIODS_PER_DAY)
            {
                assertEquals((1_000 - 25 - period / 10.0) / 14.4, forecaster.daysLeft(1_000 * GB).orElseThrow(), 0.1);
            }
        }
        assertEquals(2 * PERIODS_PER_DAY, Files.readAllLines(dir.resolve(DiskForecaster.FILE)).size());
    }

    @Test
    void shouldForecastNoEndForADiskThatHasLevelledOff()
    {
        final DiskForecaster forecaster = new DiskForecaster(dir, 0);
        IntStream.range(0, 15).forEach((i) -> forecaster.onSample((i + 1) * DiskForecaster.PERIOD_NS, i % 6 * GB));

        assertEquals(Double.POSITIVE_INFINITY, forecaster.daysLeft(6 * GB).orElseThrow());
    }

    @Test
    void shouldThrottleEachSenderOnlyWhileEnabled()
    {
        final IngressThrottle throttle = new IngressThrottle(() -> nowNs);
        assertTrue(IntStream.range(0, 1_000).allMatch((i) -> throttle.admit(1, 160)));

        throttle.enable(true);
        assertEquals(20, IntStream.range(0, 1_000).filter((i) -> throttle.admit(1, 160)).count());
        assertTrue(throttle.admit(2, 160));
        nowNs += IngressThrottle.INTERVAL_NS;
        assertTrue(throttle.admit(1, 1 << 20));
        assertFalse(throttle.admit(1, 160));
    }
}
