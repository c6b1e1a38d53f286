package io.lockstep.service;

import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.snapshot.SnapshotLoader;
import io.lockstep.service.snapshot.SnapshotTaker;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated node. It applies log entries in order, and keeps only its snapshots and recorded events across a crash.
 */
final class Replica
{
    private static final int FRAME_HEADER = EventStream.FRAME_HEADER_LENGTH;

    /**
     * What stands in the log.
     *
     * @param kind        of it.
     * @param message     for MESSAGE.
     * @param session     who sent it.
     * @param logPosition after it.
     * @param timestampNs cluster time.
     */
    record Entry(Kind kind, byte[] message, int session, long logPosition, long timestampNs)
    {
        enum Kind
        {
            MESSAGE, TIMER, TERM, SNAPSHOT
        }
    }

    /**
     * @param records of it.
     * @param applied entries before it.
     * @param events  that had been made.
     */
    record Snapshot(List<byte[]> records, int applied, int events)
    {
    }

    private final ConnectedSession[] sessions;
    private final List<byte[]> recordedBefore = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();
    private ServiceFixture service = new ServiceFixture();
    private int applied;

    Replica(final ConnectedSession... sessions)
    {
        this.sessions = sessions;
        service.startEmpty();
    }

    ServiceFixture service()
    {
        return service;
    }

    /** Entries so far. */
    int applied()
    {
        return applied;
    }

    /** Of all events, the n-th as it was recorded. */
    byte[] event(final int index)
    {
        return index < recordedBefore.size() ? recordedBefore.get(index) :
            service.channel.event(index - recordedBefore.size());
    }

    int eventCount()
    {
        return recordedBefore.size() + service.channel.frames.size();
    }

    void apply(final Entry entry)
    {
        service.egress.forget();
        switch (entry.kind)
        {
            case MESSAGE:
                service.ingress.onMessage(sessions[entry.session], entry.logPosition, entry.timestampNs,
                    new UnsafeBuffer(entry.message), 0, entry.message.length);
                break;

            case TIMER:
                service.ingress.onTimer(entry.logPosition, entry.timestampNs);
                break;

            case TERM:
                service.events.onNewLeadershipTerm(service.events.leadershipTermId() + 1);
                break;

            default:
                takeSnapshot();
                break;
        }
        applied++;
    }

    private void takeSnapshot()
    {
        final List<byte[]> records = new ArrayList<>();
        final List<UnsafeBuffer> frames = new ArrayList<>();
        new SnapshotTaker((length, claim) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(ByteBuffer.allocateDirect(FRAME_HEADER + length));
            claim.wrap(frame, 0, frame.capacity());
            frames.add(frame);
        }).take(service.core, service.events, service.verdicts);
        for (final UnsafeBuffer frame : frames)
        {
            final byte[] record = new byte[frame.capacity() - FRAME_HEADER];
            frame.getBytes(FRAME_HEADER, record);
            records.add(record);
        }
        snapshots.add(new Snapshot(records, applied + 1, (int)service.events.eventSeq()));
    }

    /** Newest last. */
    List<Snapshot> snapshots()
    {
        return snapshots;
    }

    /**
     * Everything in memory is gone, and the end of the recording.
     *
     * @param snapshotsLost newest snapshots that did not survive either.
     * @param eventsLost    of the recording, as far as the snapshot that is left does not need them.
     */
    void crash(final int snapshotsLost, final int eventsLost)
    {
        final List<byte[]> recorded = new ArrayList<>();
        for (int i = 0; i < eventCount(); i++)
        {
            recorded.add(event(i));
        }
        for (int i = 0; i < snapshotsLost && !snapshots.isEmpty(); i++)
        {
            snapshots.removeLast();
        }
        final Snapshot snapshot = snapshots.isEmpty() ? null : snapshots.getLast();
        final int needed = null == snapshot ? 0 : snapshot.events;
        final int kept = Math.max(Math.min(needed, recorded.size()), recorded.size() - eventsLost);
        recordedBefore.clear();
        recordedBefore.addAll(recorded.subList(0, kept));

        service = new ServiceFixture();
        applied = 0;
        if (null != snapshot)
        {
            final SnapshotLoader loader = new SnapshotLoader(service.core, service.events, service.verdicts);
            snapshot.records.forEach(
                record -> loader.onFragment(new UnsafeBuffer(record), 0, record.length, null));
            applied = snapshot.applied;
        }
        final long leadershipTermId = service.events.leadershipTermId();
        service.channel.position = recordedTail().streamPosition();
        service.events.start(service.channel, recordedTail());
        service.events.onNewLeadershipTerm(Math.max(0, leadershipTermId));
    }

    private RecordedTail recordedTail()
    {
        long position = 0;
        for (final byte[] event : recordedBefore)
        {
            position = EventStream.positionAfter(position, event.length);
        }
        if (recordedBefore.isEmpty())
        {
            return RecordedTail.emptyAt(position);
        }
        final UnsafeBuffer last = new UnsafeBuffer(recordedBefore.getLast());
        return new RecordedTail(
            position,
            position,
            last.getLong(last.capacity() - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN),
            new EventHeaderDecoder().wrap(last, MessageHeaderDecoder.ENCODED_LENGTH).leadershipTermId());
    }
}
