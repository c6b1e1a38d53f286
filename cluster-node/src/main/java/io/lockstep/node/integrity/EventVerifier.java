package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Verifies and repairs the last segment of a stopped node's events, where the service resumes. Older events do not
 * steer a recovery, so the {@link Scrubber} verifies them.
 */
final class EventVerifier
{
    private final EventHeaderDecoder header = new EventHeaderDecoder();
    private final List<Damage> oldDamage = new ArrayList<>();
    private final StoredRecording recording;
    private final long snapshotPosition;
    private final long snapshotHash;
    private Damage regenerated;
    private long end;
    private long logPosition;
    private boolean contradictsSnapshot;

    /** @param snapshotPosition where the events ended at the snapshot from which the node will start. */
    EventVerifier(final StoredRecording recording, final long snapshotPosition, final long snapshotHash)
    {
        this.recording = recording;
        this.snapshotPosition = snapshotPosition;
        this.snapshotHash = snapshotHash;
    }

    /** @param syncedPosition up to where the events are known to have been fsynced. */
    void verify(final RecordingTail tail, final long syncedPosition, final FrameRepairer repairer)
    {
        final long start = recording.startPosition();
        final long known = Math.max(Math.max(start, syncedPosition), recording.stopPosition());
        // The archive creates a segment as soon as the previous one is full, so the end may lie in the previous one.
        final long from =
            Math.max(start, recording.files().beginOfFile(Math.max(start, Math.max(known, tail.lastSegment()) - 1)));

        final FrameRepairer.Result result =
            repairer.repair(recording, from, tail.writtenEnd(Math.max(known, from)), this::onFrame);
        end = result.end();
        for (final Damage damage : result.damage())
        {
            if (damage.from() < snapshotPosition)
            {
                oldDamage.add(new Damage(
                    recording, damage.from(), Math.min(damage.to(), snapshotPosition), damage.isEverywhere()));
            }
            if (damage.to() > snapshotPosition && null == regenerated)
            {
                regenerated = damage;
                end = Math.max(damage.from(), snapshotPosition);
            }
        }
    }

    private void onFrame(final long position, final DirectBuffer buffer, final int frame)
    {
        if (!RecordedFrames.isPadding(buffer, frame))
        {
            logPosition = header
                .wrap(buffer, frame + RecordedFrames.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH).logPosition();
            if (position + RecordedFrames.alignedLength(buffer, frame) == snapshotPosition)
            {
                final int hash = frame + RecordedFrames.length(buffer, frame) - EventChain.HASH_LENGTH;
                contradictsSnapshot = snapshotHash != buffer.getLong(hash, ByteOrder.LITTLE_ENDIAN);
            }
        }
    }

    /** Where the recording must end. Log replay regenerates the events after it. */
    long end()
    {
        return end;
    }

    /** The log position of the last event's command, which was committed. */
    long logPosition()
    {
        return logPosition;
    }

    boolean contradictsSnapshot()
    {
        return contradictsSnapshot;
    }

    /** The first damage after the snapshot, or null. */
    Damage regenerated()
    {
        return regenerated;
    }

    /** The damage before the snapshot, which no replay regenerates. */
    List<Damage> oldDamage()
    {
        return oldDamage;
    }
}
