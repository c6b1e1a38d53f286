package io.lockstep.client;

import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.TimeoutException;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ObjIntConsumer;

/** A snapshot of the core in a node's Aeron Archive. It lacks its end record if the node failed while taking it. */
public final class SnapshotRecording
{
    /** The channel alias under which Aeron Cluster records service snapshots. */
    private static final String CHANNEL = "alias=snapshot";
    private static final int STREAM_ID = 106;
    private static final int FRAGMENT_LIMIT = 256;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final AeronArchive archive;
    private final long recordingId;
    private final long startPosition;
    private final long stopPosition;

    private SnapshotRecording(
        final AeronArchive archive, final long recordingId, final long startPosition, final long stopPosition)
    {
        this.archive = archive;
        this.recordingId = recordingId;
        this.startPosition = startPosition;
        this.stopPosition = stopPosition;
    }

    /** Lists a node's snapshots. They can be replayed while the connection is open. */
    public static List<SnapshotRecording> newestFirst(final AeronArchive archive)
    {
        final List<SnapshotRecording> recordings = new ArrayList<>();
        archive.listRecordingsForUri(
            0, Integer.MAX_VALUE, CHANNEL, STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition,
                stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId,
                strippedChannel, originalChannel, sourceIdentity) ->
            {
                if (stopPosition > startPosition)
                {
                    recordings.add(0, new SnapshotRecording(archive, recordingId, startPosition, stopPosition));
                }
            });
        return recordings;
    }

    /**
     * Passes on the core's records. It blocks, and throws an {@code AeronException} if the node fails or falls silent.
     *
     * @param responseHost the host name or address at which the node can reach this process.
     * @param handler takes each record, with the offset of its SBE message header.
     * @param isDone ends the replay early.
     */
    public void replay(
        final String responseHost, final ObjIntConsumer<DirectBuffer> handler, final BooleanSupplier isDone)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final IdleStrategy idle = new BackoffIdleStrategy();
        try (Subscription subscription = archive.context().aeron().addSubscription(
            "aeron:udp?endpoint=" + responseHost + ":0|rejoin=false", STREAM_ID))
        {
            long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            while (null == subscription.tryResolveChannelEndpointPort())
            {
                idle(idle, 0, deadlineNs);
            }
            final int sessionId = (int)archive.startReplay(recordingId, startPosition, stopPosition - startPosition,
                subscription.tryResolveChannelEndpointPort(), STREAM_ID);
            final long[] position = {startPosition};
            while (position[0] < stopPosition && !isDone.getAsBoolean())
            {
                final int fragments = subscription.poll((buffer, offset, length, frame) ->
                {
                    if (sessionId != frame.sessionId())
                    {
                        return; // A replay for an earlier user of the port.
                    }
                    // Aeron Cluster writes records of its own before those of the core.
                    if (SnapshotBeginDecoder.SCHEMA_ID == header.wrap(buffer, offset).schemaId())
                    {
                        handler.accept(buffer, offset);
                    }
                    position[0] = frame.position();
                }, FRAGMENT_LIMIT);
                deadlineNs = fragments > 0 ? System.nanoTime() + TIMEOUT_NS : deadlineNs;
                archive.checkForErrorResponse();
                idle(idle, fragments, deadlineNs);
            }
        }
    }

    private static void idle(final IdleStrategy idle, final int workCount, final long deadlineNs)
    {
        if (Thread.currentThread().isInterrupted() || deadlineNs - System.nanoTime() < 0)
        {
            throw new TimeoutException("snapshot replay timed out");
        }
        idle.idle(workCount);
    }
}
