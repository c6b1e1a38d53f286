package io.lockstep.aeronpatch;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticWindowCongestionControl;
import io.aeron.driver.media.UdpChannel;
import io.aeron.exceptions.AeronEvent;
import io.aeron.logbuffer.LogBufferDescriptor;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.CountersManager;

import java.net.InetSocketAddress;
import java.util.Set;

/**
 * Bounds the shared memory of the images through which clients send. The sender chooses an image's term length, and the
 * node dies if it touches a page that its shared memory cannot back. So images with larger terms than the documented
 * ones share a budget.
 * <p>
 * The driver's conductor asks for a congestion control before it touches a new image, and closes it with the image.
 */
public final class ImageMemoryLimiter implements CongestionControlSupplier
{
    private static final int DOCUMENTED_TERM_LENGTH = 1024 * 1024;
    private static final Set<Integer> REQUEST_STREAM_IDS = Set.of(
        AeronCluster.Configuration.ingressStreamId(), AeronArchive.Configuration.controlStreamId(),
        ConsensusModule.Configuration.consensusStreamId());

    private final long budgetBytes;
    private long usedBytes;

    public ImageMemoryLimiter(final long budgetBytes)
    {
        this.budgetBytes = budgetBytes;
    }

    @Override
    public CongestionControl newInstance(
        final long registrationId,
        final UdpChannel udpChannel,
        final int streamId,
        final int sessionId,
        final int termLength,
        final int senderMtuLength,
        final InetSocketAddress controlAddress,
        final InetSocketAddress sourceAddress,
        final NanoClock nanoClock,
        final MediaDriver.Context context,
        final CountersManager countersManager)
    {
        final boolean isLarge = termLength > DOCUMENTED_TERM_LENGTH && REQUEST_STREAM_IDS.contains(streamId);
        final long bytes = isLarge ? (long)LogBufferDescriptor.PARTITION_COUNT * termLength : 0;
        if (usedBytes + bytes > budgetBytes)
        {
            throw new AeronEvent("rejected a connection from " + sourceAddress + ": its term-length=" + termLength +
                " needs " + bytes + " bytes of shared memory, and large terms have " + (budgetBytes - usedBytes) +
                " of " + budgetBytes + " left; that client must send with term-length=1m");
        }

        usedBytes += bytes;
        return new StaticWindowCongestionControl(registrationId, udpChannel, streamId, sessionId, termLength,
            senderMtuLength, controlAddress, sourceAddress, nanoClock, context, countersManager)
        {
            @Override
            public void close()
            {
                usedBytes -= bytes;
            }
        };
    }
}
