package io.lockstep.client;

import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.TimeoutException;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.util.Recording;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.Comparator;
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
    private final Recording recording;

    private SnapshotRecording(final AeronArchive archive, final Recording recording)
    {
        this.archive = archive;
        this.recording = recording;
    }

    /** Lists a node's snapshots. They can be replayed while the connection is open. */
    public static List<SnapshotRecording> newestFirst(final AeronArchive archive)
    {
        return Recording.list(archive, CHANNEL, STREAM_ID).stream()
            .filter((recording) -> recording.stopPosition() > recording.startPosition())
            .sorted(Comparator.comparingLong(Recording::id).reversed())
            .map((recording) -> new SnapshotRecording(archive, recording)).toList();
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
            final int sessionId = (int)archive.startReplay(
                recording.id(), recording.startPosition(), recording.stopPosition() - recording.startPosition(),
                subscription.tryResolveChannelEndpointPort(), STREAM_ID);
            final long[] position = {recording.startPosition()};
            while (position[0] < recording.stopPosition() && !isDone.getAsBoolean())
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
