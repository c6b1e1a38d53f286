package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.AeronCluster;
import io.lockstep.clock.SlewedClock;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

import java.nio.MappedByteBuffer;
import java.util.function.Function;

/**
 * Connects clients to a node's media driver, on the driver's clock. Driver and client each compare the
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
        return connect(
            new Aeron.Context().aeronDirectoryName(context.aeronDirectoryName()).clientName("archive-client"),
            (aeron) -> AeronArchive.connect(context.aeron(aeron).ownsAeronClient(true)));
    }

    /** Opens a session with a cluster, in the same way. */
    public static AeronCluster connect(final AeronCluster.Context context)
    {
        return connect(
            new Aeron.Context().aeronDirectoryName(context.aeronDirectoryName()).clientName("cluster-client")
                .errorHandler(context.errorHandler()),
            (aeron) -> AeronCluster.connect(context.aeron(aeron).ownsAeronClient(true)));
    }

    private static <T> T connect(final Aeron.Context context, final Function<Aeron, T> connector)
    {
        final Aeron aeron = Aeron.connect(context
            .epochClock(driverClock(context.aeronDirectoryName()))
            // Without this handler, Aeron would log a failure in a fragment handler and continue with the next
            // fragment.
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
        try
        {
            DriverTimeoutExtender.extend(aeron);
            return connector.apply(aeron);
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
