package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.client.AeronArchive;
import io.lockstep.clock.SlewedClock;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

import java.nio.MappedByteBuffer;

/**
 * Connects short-lived clients to a node's media driver, on the driver's clock. Driver and client each compare the
 * other's heartbeat with their own epoch clock, and disconnect if it looks stale. The node's driver runs on a
 * {@link SlewedClock}, which differs from the system clock for a long time after a step.
 */
public final class DriverConnector
{
    private DriverConnector()
    {
    }

    /** Connects to an archive, with an Aeron client that closes with the connection. Works from any process. */
    public static AeronArchive connect(final AeronArchive.Context context)
    {
        final Aeron aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(context.aeronDirectoryName())
            .clientName("archive-client")
            .epochClock(driverClock(context.aeronDirectoryName()))
            // Without this handler, Aeron would log a failure in a fragment handler and continue with the next
            // fragment.
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
        try
        {
            return AeronArchive.connect(context.aeron(aeron).ownsAeronClient(true));
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietClose(aeron);
            throw ex;
        }
    }

    /**
     * Returns a clock that starts at the driver's last heartbeat, which is about a second old at most. Like the
     * driver's clock, it then slews towards the system clock.
     */
    private static EpochClock driverClock(final String aeronDirectoryName)
    {
        final MappedByteBuffer cnc =
            new CommonContext().aeronDirectoryName(aeronDirectoryName).conclude().mapExistingCncFile(null);
        if (null == cnc)
        {
            return SlewedClock.INSTANCE;
        }
        try
        {
            final long heartbeatMs = new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(
                cnc, CncFileDescriptor.createMetaDataBuffer(cnc))).consumerHeartbeatTime();
            // A driver that has shut down sets its heartbeat time to -1.
            return heartbeatMs > 0 ? SlewedClock.startingAt(heartbeatMs) : SlewedClock.INSTANCE;
        }
        finally
        {
            IoUtil.unmap(cnc);
        }
    }
}
