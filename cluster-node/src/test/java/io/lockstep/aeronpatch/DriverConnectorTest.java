package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.clock.SlewedClock;
import org.agrona.concurrent.EpochClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** After a step of the system clock, a node's driver is minutes away from it. Its clients must still connect. */
@Tag("system")
@Timeout(60)
class DriverConnectorTest
{
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(longs = {-120_000, 120_000})
    void shouldConnectOnTheClockOfTheDriver(final long skewMs)
    {
        final EpochClock clock = SlewedClock.startingAt(System.currentTimeMillis() + skewMs);
        try (MediaDriver driver = MediaDriver.launchEmbedded(new MediaDriver.Context()
                .threadingMode(ThreadingMode.SHARED)
                .dirDeleteOnShutdown(true)
                .epochClock(clock));
            Archive archive = Archive.launch(new Archive.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .archiveDir(folder.toFile())
                .threadingMode(ArchiveThreadingMode.SHARED)
                .controlChannelEnabled(false)
                .archiveClientContext(new AeronArchive.Context().controlResponseChannel(CommonContext.IPC_CHANNEL))
                .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .epochClock(clock));
            AeronArchive client = DriverConnector.connect(new AeronArchive.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .controlRequestChannel(archive.context().localControlChannel())
                .controlResponseChannel(CommonContext.IPC_CHANNEL)))
        {
            final Aeron.Context context = client.context().aeron().context();

            assertEquals(archive.context().archiveId(), client.archiveId());
            assertTrue(Math.abs(clock.time() - context.epochClock().time()) < context.driverTimeoutMs());
        }
    }
}
