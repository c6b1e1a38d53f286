package io.lockstep.gateway.cluster;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.TimeoutException;
import io.lockstep.client.PrincipalKey;
import io.lockstep.clock.SlewedClock;
import io.lockstep.gateway.model.SnapshotModelBuilder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Fetches the nodes' latest snapshot from their Aeron Archives. Calls block. Not thread-safe. */
final class SnapshotFetcher
{
    private static final Logger LOGGER = LoggerFactory.getLogger(SnapshotFetcher.class);
    /** The channel alias under which Aeron Cluster records service snapshots. */
    private static final String CHANNEL = "alias=snapshot";
    private static final int STREAM_ID = 106;
    private static final int FRAGMENT_LIMIT = 256;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ClusterConnection.Settings settings;
    private final String aeronDirectory;
    private final PrincipalKey key;

    SnapshotFetcher(final ClusterConnection.Settings settings, final String aeronDirectory, final PrincipalKey key)
    {
        this.settings = settings;
        this.aeronDirectory = aeronDirectory;
        this.key = key;
    }

    private record Recording(long recordingId, long startPosition, long stopPosition)
    {
    }

    /**
     * The latest snapshot of the first node that responds.
     *
     * @param minEventSeq older snapshots are ignored.
     * @param isStopped polled while no node responds.
     * @return null if there is no such snapshot.
     * @throws IllegalArgumentException if no model can be built from the snapshot.
     */
    SnapshotModelBuilder newest(final long minEventSeq, final BooleanSupplier isStopped)
    {
        while (!isStopped.getAsBoolean())
        {
            for (final String endpoint : settings.archives().split(","))
            {
                try (AeronArchive archive = connect(endpoint))
                {
                    return newest(archive, minEventSeq);
                }
                catch (final AeronException ex)
                {
                    LOGGER.info("cannot fetch a snapshot from {}: {}", endpoint, ex.getMessage());
                }
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        return null;
    }

    private AeronArchive connect(final String endpoint)
    {
        final Aeron aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(aeronDirectory)
            .epochClock(SlewedClock.INSTANCE)
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
        // The archive client closes the Aeron client, also when it fails to connect.
        return AeronArchive.connect(new AeronArchive.Context()
            .aeron(aeron)
            .ownsAeronClient(true)
            .controlRequestChannel("aeron:udp?endpoint=" + endpoint)
            .controlResponseChannel("aeron:udp?endpoint=" + settings.egressHost() + ":0")
            .credentialsSupplier(key));
    }

    private SnapshotModelBuilder newest(final AeronArchive archive, final long minEventSeq)
    {
        final List<Recording> recordings = new ArrayList<>();
        archive.listRecordingsForUri(
            0, Integer.MAX_VALUE, CHANNEL, STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition,
                stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId,
                strippedChannel, originalChannel, sourceIdentity) ->
            {
                if (stopPosition > startPosition)
                {
                    recordings.add(new Recording(recordingId, startPosition, stopPosition));
                }
            });
        // Skip incomplete snapshots, as the nodes do.
        for (int i = recordings.size() - 1; i >= 0; i--)
        {
            final SnapshotModelBuilder snapshot = read(archive, recordings.get(i), minEventSeq);
            if (snapshot.hasBegun() && snapshot.eventSeq() < minEventSeq)
            {
                return null;
            }
            if (snapshot.isWhole())
            {
                return snapshot;
            }
        }
        return null;
    }

    /** Stops reading as soon as the snapshot turns out to be too old. */
    private SnapshotModelBuilder read(final AeronArchive archive, final Recording recording, final long minEventSeq)
    {
        final SnapshotModelBuilder snapshot = new SnapshotModelBuilder();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final IdleStrategy idle = new BackoffIdleStrategy();
        try (Subscription subscription = archive.context().aeron().addSubscription(
            "aeron:udp?endpoint=" + settings.egressHost() + ":0|rejoin=false", STREAM_ID))
        {
            long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            while (null == subscription.tryResolveChannelEndpointPort())
            {
                idle(idle, 0, deadlineNs);
            }
            archive.startReplay(
                recording.recordingId(), recording.startPosition(),
                recording.stopPosition() - recording.startPosition(),
                subscription.tryResolveChannelEndpointPort(), STREAM_ID);
            final long[] position = {recording.startPosition()};
            while (position[0] < recording.stopPosition() &&
                !(snapshot.hasBegun() && snapshot.eventSeq() < minEventSeq))
            {
                final int fragments = subscription.poll((buffer, offset, length, frame) ->
                {
                    // Aeron Cluster writes records of its own before those of the core.
                    if (SnapshotBeginDecoder.SCHEMA_ID == header.wrap(buffer, offset).schemaId())
                    {
                        snapshot.onRecord(buffer, offset);
                    }
                    position[0] = frame.position();
                }, FRAGMENT_LIMIT);
                deadlineNs = fragments > 0 ? System.nanoTime() + TIMEOUT_NS : deadlineNs;
                archive.checkForErrorResponse();
                idle(idle, fragments, deadlineNs);
            }
        }
        return snapshot;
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
