package io.lockstep.service.events;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.BufferClaim;
import io.lockstep.core.types.Invariants;
import io.lockstep.sbe.EventStream;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * This node's event stream: an IPC publication that the node's own archive records.
 * <p>
 * At start-up, the recording that covers the state's event position is extended. If there is none, a new recording
 * starts at that position. That happens on a new node, after a lost tail, and after loading another node's snapshot.
 * Consumers find the missing range on the other nodes, at the same positions.
 * <p>
 * With the profile {@code durable}, {@link EventFsyncWorker} fsyncs the events instead of the archive.
 * <p>
 * Events are batched for up to a millisecond, because the archive writes one large block much faster than many small
 * ones.
 * <p>
 * A recording from an older release may end with padding in place of an unfinished event. That padding is truncated,
 * because the next event must directly follow the last recorded one.
 */
public final class EventRecording implements RecordedEventChannel
{
    private static final long START_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long CLOSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final IdleStrategy idleStrategy;
    private final RecordedTail tail;
    private final ExclusivePublication publication;
    private final CountersReader counters;
    private final int recordingCounterId;
    private final long recordingId;
    private final EventFsyncWorker disk;
    private final EventBatch batch;
    private long endOfFile;
    /**
     * A claim that is never written to. An attempt to claim more than the current term has left makes Aeron rotate to
     * the next term.
     */
    private final BufferClaim unused = new BufferClaim();
    private long publishedNs = System.nanoTime() - INTERVAL_NS;

    /**
     * Starts the stream and waits until it is being recorded.
     *
     * @param eventPosition the stream position of the restored state.
     */
    public EventRecording(final Cluster cluster, final long eventPosition, final EventFsyncWorker disk)
    {
        this(cluster.aeron(), cluster.context().archiveContext(), cluster.idleStrategy(), eventPosition, disk);
    }

    /** Starts the stream without a cluster. */
    public EventRecording(
        final Aeron aeron,
        final AeronArchive.Context archiveContext,
        final IdleStrategy idleStrategy,
        final long eventPosition,
        final EventFsyncWorker disk)
    {
        this.disk = disk;
        this.idleStrategy = idleStrategy;
        counters = aeron.countersReader();
        try (AeronArchive archive = connect(archiveContext))
        {
            final RecordingDescriptor found = RecordingDescriptor.findCovering(archive, idleStrategy, eventPosition);
            tail = null == found ? RecordedTail.emptyAt(eventPosition) :
                new RecordedTailReader(archive, aeron, idleStrategy).read(found, eventPosition);
            publication = aeron.addExclusivePublication(
                publicationChannel(tail.streamPosition()), EventStream.STREAM_ID);
            final long position = tail.streamPosition();
            batch = new EventBatch(publication.sessionId(), position, publication::offerBlock);
            disk.beginUnsynced(() -> begin(archive, found));
            recordingCounterId = recordingCounter(archive);
            recordingId = RecordingPos.getRecordingId(counters, recordingCounterId);
            disk.start(archive, recordingId, position);
            endOfFile = disk.endOfFile(position);
            await(archive, "event stream connects", publication::isConnected);
        }
    }

    private AeronArchive connect(final AeronArchive.Context context)
    {
        final AeronArchive.AsyncConnect asyncConnect = AeronArchive.asyncConnect(context.clone());
        AeronArchive archive = asyncConnect.poll();
        while (null == archive)
        {
            idleStrategy.idle();
            archive = asyncConnect.poll();
        }
        return archive;
    }

    private static String publicationChannel(final long position)
    {
        return new ChannelUriStringBuilder()
            .media(CommonContext.IPC_MEDIA)
            .alias(EventStream.ALIAS)
            .mtu(EventStream.MTU_LENGTH)
            .initialPosition(position, EventStream.INITIAL_TERM_ID, EventStream.TERM_LENGTH)
            .build();
    }

    private static String recordedChannel(final int sessionId)
    {
        return new ChannelUriStringBuilder()
            .media(CommonContext.IPC_MEDIA)
            .alias(EventStream.ALIAS)
            .sessionId(sessionId)
            .build();
    }

    private void begin(final AeronArchive archive, final RecordingDescriptor found)
    {
        final String recordedChannel = recordedChannel(publication.sessionId());
        if (null == found)
        {
            archive.startRecording(recordedChannel, EventStream.STREAM_ID, SourceLocation.LOCAL, true);
        }
        else
        {
            archive.extendRecording(
                found.recordingId(), recordedChannel, EventStream.STREAM_ID, SourceLocation.LOCAL, true);
        }
        await(archive, "event stream is recorded",
            () -> CountersReader.NULL_COUNTER_ID != recordingCounter(archive));
        // The recording's counter appears before the archive has created the recording. This request returns only after
        // the recording exists.
        archive.getRecordingPosition(RecordingPos.getRecordingId(counters, recordingCounter(archive)));
    }

    private int recordingCounter(final AeronArchive archive)
    {
        return RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archive.archiveId());
    }

    private void await(final AeronArchive archive, final String what, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + START_TIMEOUT_NS;
        while (!condition.getAsBoolean())
        {
            archive.checkForErrorResponse();
            Invariants.require(System.nanoTime() - deadlineNs < 0, what);
            idleStrategy.idle();
        }
    }

    @Override
    public RecordedTail tail()
    {
        return tail;
    }

    @Override
    public long claim(final long endPosition, final int length)
    {
        if (!batch.reaches(endPosition))
        {
            beginBatch(endPosition - EventBatch.frameLength(length), length);
        }
        return batch.claim(endPosition, length);
    }

    private void beginBatch(final long begin, final int length)
    {
        publish();
        if (0 == (begin & EventStream.TERM_LENGTH - 1))
        {
            beginTerm(begin, length);
        }
        batch.restart(begin);
    }

    @Override
    public void commit()
    {
        batch.commit();
    }

    private void beginTerm(final long begin, final int length)
    {
        if (begin != batch.position())
        {
            // A claim that does not fit makes Aeron pad the current term and rotate.
            for (long result = 0; Publication.ADMIN_ACTION != result; await(result))
            {
                result = publication.tryClaim(length, unused);
            }
        }
        if (begin >= endOfFile)
        {
            awaitRecorded(endOfFile);
            endOfFile = disk.endOfFile(endOfFile);
        }
    }

    private void publish()
    {
        for (long result = batch.offer(); result < 0; result = batch.offer())
        {
            await(result);
        }
    }

    private void await(final long result)
    {
        requireRecorded();
        requireBackPressure(result);
        idleStrategy.idle();
    }

    private static void requireBackPressure(final long result)
    {
        if (Publication.BACK_PRESSURED != result && Publication.ADMIN_ACTION != result)
        {
            throw new AgentTerminationException("event stream: " + Publication.errorString(result));
        }
    }

    /**
     * {@inheritDoc}
     * <p>
     * Aeron also runs the service's background work while a command is blocked. This method therefore never blocks, and
     * never publishes a batch with an uncommitted event.
     */
    @Override
    public int publish(final long nowNs)
    {
        recorded();
        if (!batch.isReady() || nowNs - publishedNs < INTERVAL_NS)
        {
            return 0;
        }
        requireRecorded();
        final long result = batch.offer();
        if (result < 0)
        {
            requireBackPressure(result);
            return 0;
        }
        publishedNs = nowNs;
        return 1;
    }

    @Override
    public boolean hasUnpublished()
    {
        return batch.isReady();
    }

    private void requireRecorded()
    {
        if (!publication.isConnected())
        {
            throw new AgentTerminationException("event stream is no longer recorded");
        }
    }

    private boolean isRecorded(final long position)
    {
        return recorded() >= position && disk.isSynced(position);
    }

    /**
     * Returns the recorded position. Returns NULL_POSITION once the recording has stopped, because Aeron may then reuse
     * the recording's counter for something else.
     */
    private long recorded()
    {
        final long recorded = counters.getCounterValue(recordingCounterId);
        if (!RecordingPos.isActive(counters, recordingCounterId, recordingId))
        {
            return AeronArchive.NULL_POSITION;
        }
        disk.onRecorded(recorded);
        return recorded;
    }

    /**
     * Also waits for the fsync. A snapshot ahead of the durable events would leave a gap in the stream after a restart.
     */
    @Override
    public void awaitRecorded(final long position)
    {
        publish();
        while (!isRecorded(position))
        {
            Invariants.require(
                RecordingPos.isActive(counters, recordingCounterId, recordingId), "event stream is recorded");
            idleStrategy.idle();
        }
    }

    /** Waits briefly for the last events to be fsynced, because the archive then persists the stop position. */
    @Override
    public void close()
    {
        final long deadlineNs = System.nanoTime() + CLOSE_TIMEOUT_NS;
        try
        {
            final long end = batch.offer();
            while (!isRecorded(end) && System.nanoTime() - deadlineNs < 0)
            {
                idleStrategy.idle();
            }
        }
        finally
        {
            publication.close();
        }
    }
}
