package io.lockstep.settlement.source;

import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.DriverTimeoutException;
import io.lockstep.clock.SlewedClock;
import io.lockstep.idle.ReceivePacer;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.MediaDrivers;
import io.lockstep.net.UdpSettings;
import io.lockstep.sbe.EventStream;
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

/** Launches the bridge's embedded Aeron media driver, unless a live driver already uses the directory. */
public final class MediaDriverLauncher
{
    private static final Logger LOG = LoggerFactory.getLogger(MediaDriverLauncher.class);
    /** Aeron's default driver timeout: after this long without a heartbeat, clients consider a driver dead. */
    private static final long TIMEOUT_MS = 10_000;
    /** Three missed heartbeats: a driver writes one every second. */
    private static final long BEATS_MISSED_MS = 3_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** File that holds the {@link #id} of the last driver that this bridge launched. */
    private static final String OWN_DRIVER = "driver.id";
    /** The {@link #id} of a driver that was killed before it wrote its start time and pid. */
    private static final String NOT_BEGUN = "0 0";

    /** Pauses even after a single datagram, because the sinks would hold its events for their next batch anyway. */
    private record FixedPacer(long intervalNs) implements ReceivePacer
    {
        @Override
        public boolean isConsumerBusy()
        {
            return true;
        }
    }

    private MediaDriverLauncher()
    {
    }

    /** Returns the launched driver, or null if one is already running in the directory. */
    public static MediaDriver launchUnlessRunning(final String aeronDir, final UdpSettings udp)
    {
        return isRunning(aeronDir) ? null : MediaDriver.launch(context(aeronDir, udp, 0));
    }

    /**
     * Like {@link #launchUnlessRunning(String, UdpSettings)}, but skips the wait for a heartbeat if the existing driver
     * belonged to this bridge's previous process.
     *
     * @param ownDir a directory that no other process uses; it stores the driver's id.
     * @param receiveIntervalNs the pause after each read of events, which saves wake-ups; 0 for none.
     */
    public static MediaDriver launchUnlessRunning(
        final String aeronDir, final UdpSettings udp, final Path ownDir, final long receiveIntervalNs)
        throws IOException
    {
        final Path file = ownDir.resolve(OWN_DRIVER);
        final String found = id(aeronDir);
        final boolean isMine = !found.isEmpty() && Files.exists(file) && found.equals(Files.readString(file));
        if (!isMine && isRunning(aeronDir))
        {
            return null;
        }
        remember(file, NOT_BEGUN);
        // The bridge's clients take their driver's clock, so that a step of the system clock times none of them out.
        final MediaDriver driver =
            MediaDriver.launch(context(aeronDir, udp, receiveIntervalNs).epochClock(SlewedClock.INSTANCE));
        remember(file, id(aeronDir));
        return driver;
    }

    private static void remember(final Path file, final String id)
    {
        try
        {
            Files.writeString(file, id);
        }
        catch (final IOException ex)
        {
            LOG.warn("cannot write {}, so a restart will wait for the driver's heartbeat: {}", file, ex.toString());
        }
    }

    /** Returns the start time and pid of the directory's last driver, or an empty string if it has had none. */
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

    private static MediaDriver.Context context(
        final String aeronDir, final UdpSettings udp, final long receiveIntervalNs)
    {
        final WakeupGroup group = new WakeupGroup();
        if (receiveIntervalNs > 0)
        {
            group.coalesce(EventStream.STREAM_ID, new FixedPacer(receiveIntervalNs));
        }
        return group.configure(udp.configure(MediaDrivers.context(aeronDir))).spiesSimulateConnection(false);
    }

    /**
     * Returns whether a live driver uses the directory, by waiting for a new heartbeat. A driver that was just killed
     * still has a recent heartbeat, and a bridge that attached to that driver would never receive an event.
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
            LOG.warn("media driver was killed during start-up in {}: {}", aeronDir, ex.getMessage());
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
            // The pid of a driver in another container means nothing here. So a driver whose pid is not alive counts as
            // dead only after it has also missed heartbeats.
            final boolean isAlive = ProcessHandle.of(CncFileDescriptor.pid(CncFileDescriptor.createMetaDataBuffer(cnc)))
                .map(ProcessHandle::isAlive).orElse(false);
            final long heartbeatMs = toDriver.consumerHeartbeatTime();
            // The heartbeat lies in the future if the system clock has stepped back.
            final long silentSinceNs = System.nanoTime() -
                TimeUnit.MILLISECONDS.toNanos(Math.max(0, System.currentTimeMillis() - heartbeatMs));
            while (toDriver.consumerHeartbeatTime() <= heartbeatMs)
            {
                final long silentMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - silentSinceNs);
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
