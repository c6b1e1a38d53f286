package io.lockstep.settlement.source;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.lockstep.clock.SlewedClock;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.UdpSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.lockstep.net.UdpSettings.DEFAULT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
@Tag("system")
class MediaDriverLauncherTest
{
    @Test
    void shouldUseADriverThatRunsButNotWhatAKilledOneLeft(@TempDir final Path folder) throws IOException
    {
        final Path running = folder.resolve("running");
        final Path killed = folder.resolve("killed");
        try (MediaDriver driver = MediaDriverLauncher.launchUnlessRunning(running.toString(), DEFAULT))
        {
            assertNotNull(driver, "nothing ran there");
            assertNull(MediaDriverLauncher.launchUnlessRunning(running.toString(), DEFAULT), "one runs there");
            // A moment of a driver's life, as kill -9 leaves it: its heartbeat is of just now, and stays that.
            Files.createDirectory(killed);
            Files.copy(running.resolve(CncFileDescriptor.CNC_FILE), killed.resolve(CncFileDescriptor.CNC_FILE));
            try (MediaDriver another = MediaDriverLauncher.launchUnlessRunning(killed.toString(), DEFAULT))
            {
                assertNotNull(another, "none runs there any more");
            }
        }
    }

    /** No waiting for a heartbeat: the first driver's heart still beats here, and yet it counts as dead. */
    @Test
    void shouldKnowItsOwnDriverOfBeforeForDead(@TempDir final Path folder) throws IOException
    {
        final Path own = Files.createDirectory(folder.resolve("own"));
        final Path another = Files.createDirectory(folder.resolve("another"));
        final String aeronDir = folder.resolve("driver").toString();
        try (MediaDriver first = MediaDriverLauncher.launchUnlessRunning(aeronDir, DEFAULT, own, 0))
        {
            assertNotNull(first, "nothing ran there");
            assertNull(
                MediaDriverLauncher.launchUnlessRunning(aeronDir, DEFAULT, another, 0), "another driver runs there");
            try (MediaDriver second = MediaDriverLauncher.launchUnlessRunning(aeronDir, DEFAULT, own, 0))
            {
                assertNotNull(second, "whoever owns the folder had started the first, and starts again");
            }
        }
    }

    @Test
    void shouldGiveTheBridgesClientsItsPauseLimitAndAClockThatDoesNotStep(@TempDir final Path folder)
        throws IOException
    {
        final String aeronDir = folder.resolve("driver").toString();
        final UdpSettings udp = new UdpSettings(DEFAULT.replyPorts(), DEFAULT.datagramBytes(), Set.of(), 60_000);
        try (MediaDriver driver = MediaDriverLauncher.launchUnlessRunning(aeronDir, udp, folder, 0);
            Aeron client = WakeupGroup.of(aeronDir).connect(new Aeron.Context().aeronDirectoryName(aeronDir)))
        {
            assertSame(SlewedClock.INSTANCE, driver.context().epochClock());
            assertSame(SlewedClock.INSTANCE, client.context().epochClock());
            assertEquals(60_000, client.context().driverTimeoutMs());
            assertEquals(TimeUnit.MINUTES.toNanos(1), client.context().interServiceTimeoutNs());
        }
    }

    /** It had made its file, and written nothing or only zeros. */
    @Test
    void shouldStartWhereADriverWasKilledWhileItBegan(@TempDir final Path folder) throws IOException
    {
        for (final int length : new int[]{1, 1 << 20})
        {
            final Path aeronDir = Files.createDirectory(folder.resolve("driver-" + length));
            Files.write(aeronDir.resolve(CncFileDescriptor.CNC_FILE), new byte[length]);
            try (MediaDriver driver = MediaDriverLauncher.launchUnlessRunning(aeronDir.toString(), DEFAULT))
            {
                assertNotNull(driver, length + " bytes");
            }
        }
    }
}
