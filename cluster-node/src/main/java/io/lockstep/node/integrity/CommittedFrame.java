package io.lockstep.node.integrity;

import io.aeron.Aeron;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.StoredRecording;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/**
 * The last frame of a node's log that is known to be committed. Every later leader must have it. Terms cannot tell
 * whether it does, because nodes that were put back to an earlier day use the same terms again.
 */
public record CommittedFrame(long position, int checksum)
{
    /** Whether a peer has committed other bytes at this position, and none has these. */
    public boolean isContradictedBy(final List<FrameSource> peers, final String restoreId)
    {
        final FrameSource.Request request = new FrameSource.Request(
            restoreId, StoredRecording.LOG_STREAM_ID, position, position + 1, Aeron.NULL_VALUE, 0, true);
        boolean isContradicted = false;
        for (final FrameSource peer : peers)
        {
            final FrameSource.Answer answer = peer.read(request);
            final boolean isFound = FrameSource.Outcome.FOUND == answer.outcome();
            if (isFound && checksum == RecordedFrames.checksum(new UnsafeBuffer(answer.frames()), 0))
            {
                return false;
            }
            isContradicted |= isFound || FrameSource.Outcome.DAMAGED == answer.outcome();
        }
        return isContradicted;
    }
}
