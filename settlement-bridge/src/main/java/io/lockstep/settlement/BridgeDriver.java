package io.lockstep.settlement;

import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.DriverTimeoutException;
import io.lockstep.idle.WakeupGroup;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The media driver that the bridge reads the exchange by: one that runs already, or its own. Stateless.
 */
public final class BridgeDriver
{
    private static final Logger LOG = LoggerFactory.getLogger(BridgeDriver.class);
    /** A driver that has not been heard for so long is dead to its clients too (Aeron's default driver timeout). */
    private static final long TIMEOUT_MS = 10_000;
    /** Of a heart that beats every second. */
    private static final long BEATS_MISSED_MS = 3_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Which driver was started last by the owner of a folder. */
    private static final String OWN_DRIVER = "driver.id";
    /** What {@link #id} says of a driver that was killed before it had written who it is. */
    private static final String NOT_BEGUN = "0 0";

    private BridgeDriver()
    {
    }

    /**
     * Use the driver that runs in a folder, or start one there.
     *
     * @param aeronDir folder.
     * @return the driver that was started, or null.
     */
    public static MediaDriver launchUnlessRunning(final String aeronDir)
    {
        return isRunning(aeronDir) ? null : launch(aeronDir);
    }

    /**
     * The same for a process that owns a folder. If the driver was its own when it was killed, it need not wait to see
     * whether that driver lives.
     *
     * @param aeronDir folder of the driver.
     * @param ownDir   folder that no other process uses.
     * @return the driver that was started, or null.
     * @throws IOException when the own folder cannot be written.
     */
    static MediaDriver launchUnlessRunning(final String aeronDir, final Path ownDir) throws IOException
    {
        final Path file = ownDir.resolve(OWN_DRIVER);
        final String found = id(aeronDir);
        final boolean isMine = !found.isEmpty() && Files.exists(file) && found.equals(Files.readString(file));
        if (!isMine && isRunning(aeronDir))
        {
            return null;
        }
        Files.writeString(file, NOT_BEGUN);
        final MediaDriver driver = launch(aeronDir);
        Files.writeString(file, id(aeronDir));
        return driver;
    }

    /** @return what tells the folder's last driver from all others; empty when there was none. */
    private static String id(final String aeronDir)
    {
        final MappedByteBuffer cnc =
            new CommonContext().aeronDirectoryName(aeronDir).conclude().mapExistingCncFile(LOG::debug);
        if (null == cnc)
        {
            return "";
        }
        try
        {
            final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(cnc);
            return CncFileDescriptor.startTimestampMs(metaData) + " " + CncFileDescriptor.pid(metaData);
        }
        finally
        {
            IoUtil.unmap(cnc);
        }
    }

    private static MediaDriver launch(final String aeronDir)
    {
        return MediaDriver.launch(new WakeupGroup().configure(new MediaDriver.Context())
            .aeronDirectoryName(aeronDir)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .spiesSimulateConnection(false));
    }

    /**
     * A driver that was killed a moment ago looks alive by the age of its heartbeat, and a bridge that took it for one
     * would never hear from the exchange: so the heart must beat again, which it does every second.
     */
    private static boolean isRunning(final String aeronDir)
    {
        final CommonContext context = new CommonContext().aeronDirectoryName(aeronDir).conclude();
        try
        {
            if (!context.isDriverActive(TIMEOUT_MS, LOG::debug))
            {
                return false;
            }
        }
        catch (final DriverTimeoutException ex)
        {
            LOG.warn("a driver was killed while it began in {}: {}", aeronDir, ex.getMessage());
            return false;
        }
        final MappedByteBuffer cnc = context.mapExistingCncFile(LOG::debug);
        if (null == cnc)
        {
            return false;
        }
        try
        {
            final ManyToOneRingBuffer toDriver = new ManyToOneRingBuffer(
                CncFileDescriptor.createToDriverBuffer(cnc, CncFileDescriptor.createMetaDataBuffer(cnc)));
            // A driver in another container has a process id that says nothing here, so its silence counts too.
            final boolean isAlive = ProcessHandle.of(CncFileDescriptor.pid(CncFileDescriptor.createMetaDataBuffer(cnc)))
                .map(ProcessHandle::isAlive).orElse(false);
            final long heartbeatMs = toDriver.consumerHeartbeatTime();
            while (toDriver.consumerHeartbeatTime() <= heartbeatMs)
            {
                final long silentMs = System.currentTimeMillis() - heartbeatMs;
                if (silentMs > TIMEOUT_MS || silentMs > BEATS_MISSED_MS && !isAlive)
                {
                    return false;
                }
                LockSupport.parkNanos(POLL_NS);
            }
            return true;
        }
        finally
        {
            IoUtil.unmap(cnc);
        }
    }
}
