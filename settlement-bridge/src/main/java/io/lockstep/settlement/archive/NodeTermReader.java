package io.lockstep.settlement.archive;

import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.util.Recording;
import org.agrona.collections.LongArrayList;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Reads the first events of terms from a node's active recording. Calls block. Single-threaded. */
final class NodeTermReader implements ArchiveCheck.NodeTerms
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final AeronArchive node;
    private final String egressHost;
    private final long recordingId;
    private final long startPosition;
    private final long endPosition;

    /** @throws IOException if the node has no first event of a term. */
    NodeTermReader(final AeronArchive node, final String egressHost) throws IOException
    {
        this.node = node;
        this.egressHost = egressHost;
        recordingId = Recording.list(node, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID).stream()
            .filter(Recording::isActive).findFirst()
            .orElseThrow(() -> new IOException("it is not recording events")).id();
        startPosition = node.getStartPosition(recordingId);
        endPosition = node.getMaxRecordedPosition(recordingId);
        if (firstTerm() > lastTerm())
        {
            throw new IOException("its recording has no first event of a term yet");
        }
    }

    @Override
    public long firstTerm()
    {
        return (startPosition + EventStream.TERM_LENGTH - 1) / EventStream.TERM_LENGTH;
    }

    @Override
    public long lastTerm()
    {
        return Math.floorDiv(endPosition - 1, EventStream.TERM_LENGTH);
    }

    @Override
    public long firstHash(final long term) throws IOException
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        final LongArrayList hashes = new LongArrayList();
        try (Subscription subscription = node.context().aeron().addSubscription(
            "aeron:udp?endpoint=" + egressHost + ":0|rejoin=false", EventStream.STREAM_ID))
        {
            while (null == subscription.tryResolveChannelEndpointPort())
            {
                idle(deadlineNs);
            }
            final long position = term * EventStream.TERM_LENGTH;
            final int sessionId = (int)node.startReplay(
                recordingId, position, Math.min(EventStream.MTU_LENGTH, endPosition - position),
                subscription.tryResolveChannelEndpointPort(), EventStream.STREAM_ID);
            // Select the image by session id: any other image is a replay meant for an earlier user of the port.
            Image image;
            while (null == (image = subscription.imageBySessionId(sessionId)) || 0 == image.poll(
                (buffer, offset, length, header) -> hashes.addLong(EventFile.hashOf(buffer, offset, length)), 1))
            {
                idle(deadlineNs);
            }
        }
        return hashes.getLong(0);
    }

    private void idle(final long deadlineNs) throws IOException
    {
        node.checkForErrorResponse();
        if (System.nanoTime() - deadlineNs > 0)
        {
            throw new IOException("its replay timed out");
        }
        LockSupport.parkNanos(IDLE_NS);
    }
}
