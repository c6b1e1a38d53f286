package io.lockstep.service;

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
 * The event stream of this node: an IPC publication that the node's own archive records.
 * <p>
 * At the start, the recording that covers the position of the state is extended at its end. Without such a recording a
 * new one starts at the position of the state. That happens on a new node, after a lost tail, and after a snapshot from
 * another node. Consumers find the missing part on the other nodes, at the same positions.
 * <p>
 * The archive does not force the events of the profile {@code durable}, see {@link EventDisk}.
 * <p>
 * The archive writes one large block for a fraction of what many small ones cost. So events are published a thousand
 * times a second at most.
 * <p>
 * The recording of an older release may end with padding, in place of an event that was never finished. That padding is
 * cut off, because the next event must begin right after the last recorded one.
 */
final class EventRecording implements RecordedChannel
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
    private final EventDisk disk;
    private final EventBatch batch;
    private long endOfFile;
    /** A claim at the end of a term only makes Aeron begin the next one. */
    private final BufferClaim unused = new BufferClaim();
    private long publishedNs = System.nanoTime() - INTERVAL_NS;

    /**
     * Start the stream and wait until it is being recorded.
     *
     * @param cluster       that the service runs in.
     * @param eventPosition position of the stream that belongs to the state.
     * @param disk          that the events are forced to.
     */
    EventRecording(final Cluster cluster, final long eventPosition, final EventDisk disk)
    {
        this(cluster.aeron(), cluster.context().archiveContext(), cluster.idleStrategy(), eventPosition, disk);
    }

    /** The same outside of a cluster. */
    EventRecording(
        final Aeron aeron,
        final AeronArchive.Context archiveContext,
        final IdleStrategy idleStrategy,
        final long eventPosition,
        final EventDisk disk)
    {
        this.disk = disk;
        this.idleStrategy = idleStrategy;
        counters = aeron.countersReader();
        try (AeronArchive archive = connect(archiveContext))
        {
            final RecordingDescriptor found = RecordingDescriptor.findCovering(archive, idleStrategy, eventPosition);
            tail = null == found ? RecordedTail.emptyAt(eventPosition) :
                new RecordedTailReader(archive, aeron, idleStrategy).read(found);
            publication = aeron.addExclusivePublication(
                publicationChannel(tail.streamPosition()), EventStream.STREAM_ID);
            final long position = tail.streamPosition();
            batch = new EventBatch(publication.sessionId(), position, publication::offerBlock);
            disk.beginUnforced(() -> begin(archive, found));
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
        // The counter comes first. The archive answers when it has made the recording too.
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
            // A claim that the last term has no room for makes Aeron fill that term up.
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
     * Aeron calls the service's background work also while a command waits for something. So this never waits, and an
     * event that is not complete stays.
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
            throw new AgentTerminationException("event stream is not recorded any more");
        }
    }

    private boolean isRecorded(final long position)
    {
        return recorded() >= position && disk.isForced(position);
    }

    /** The counter of a recording that has ended may already count something else. */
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
     * A snapshot must not be newer than the recording, or the stream would have a gap after a restart. So this waits
     * for the disk too.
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

    /** The archive writes down where the recording ends, so the events before should be on the disk by then. */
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
