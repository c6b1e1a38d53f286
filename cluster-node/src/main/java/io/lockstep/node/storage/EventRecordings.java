package io.lockstep.node.storage;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.logbuffer.FragmentHandler;
import io.lockstep.core.types.Invariants;
import io.lockstep.sbe.EventStream;
import io.lockstep.util.Recording;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.MutableInteger;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Finds recordings of the event stream in an archive. */
public final class EventRecordings
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private EventRecordings()
    {
    }

    /** Returns the recordings of the event stream, oldest first. */
    public static List<Recording> list(final AeronArchive archive)
    {
        return Recording.list(archive, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID);
    }

    /** Returns the id of the newest recording of the event stream, or -1. */
    public static long newestId(final AeronArchive archive)
    {
        return list(archive).stream().mapToLong(Recording::id).max().orElse(Aeron.NULL_VALUE);
    }

    /**
     * Begins a local copy of another archive's recording with the first event of a term. A replication copies a
     * whole recording, unless it extends one that is not empty.
     *
     * @param replyChannel on which this process receives replays.
     * @return the copy's id; -1 if there is padding at the position, and so no copy.
     */
    public static long beginCopy(
        final AeronArchive from, final long recordingId, final long position, final AeronArchive to,
        final String replyChannel)
    {
        try (Subscription replay = to.context().aeron().addSubscription(replyChannel, EventStream.STREAM_ID))
        {
            await("the port of a replay is bound", () -> null != replay.tryResolveChannelEndpointPort());
            from.startReplay(recordingId, position, EventStream.MTU_LENGTH, replay.tryResolveChannelEndpointPort(),
                EventStream.STREAM_ID);
            final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
            final MutableLong seal = new MutableLong();
            final MutableInteger eventLength = new MutableInteger();
            final FragmentHandler handler = (buffer, offset, length, header) ->
            {
                event.putBytes(0, buffer, offset, length);
                seal.set(header.reservedValue());
                eventLength.set(0 == header.termOffset() ? length : 0);
            };
            await("an event is replayed",
                () -> replay.poll(handler, 1) > 0 || replay.images().stream().anyMatch(Image::isEndOfStream));
            return 0 == eventLength.get() ? Aeron.NULL_VALUE :
                record(to, position, new UnsafeBuffer(event, 0, eventLength.get()), seal.get());
        }
    }

    private static long record(
        final AeronArchive archive, final long position, final DirectBuffer event, final long seal)
    {
        final ChannelUriStringBuilder channel =
            new ChannelUriStringBuilder().media(CommonContext.IPC_MEDIA).alias(EventStream.ALIAS);
        final long previousId = newestId(archive);
        final long subscriptionId =
            archive.startRecording(channel.build(), EventStream.STREAM_ID, SourceLocation.LOCAL);
        channel.mtu(EventStream.MTU_LENGTH)
            .initialPosition(position, EventStream.INITIAL_TERM_ID, EventStream.TERM_LENGTH);
        try (Publication publication =
            archive.context().aeron().addExclusivePublication(channel.build(), EventStream.STREAM_ID))
        {
            await("the event is published",
                () -> publication.offer(event, 0, event.capacity(), (term, offset, length) -> seal) > 0);
            await("the event is recorded", () -> newestId(archive) > previousId &&
                archive.getMaxRecordedPosition(newestId(archive)) == publication.position());
        }
        finally
        {
            archive.stopRecording(subscriptionId);
        }
        final long recordingId = newestId(archive);
        await("the recording of the events stops", () -> archive.getStopPosition(recordingId) > position);
        return recordingId;
    }

    private static void await(final String what, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean())
        {
            Invariants.require(System.nanoTime() - deadlineNs < 0, what);
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }
}
