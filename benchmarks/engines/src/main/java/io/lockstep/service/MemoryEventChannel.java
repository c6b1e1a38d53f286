package io.lockstep.service;

import io.lockstep.sbe.EventStream;
import io.lockstep.service.events.EventBatch;
import io.lockstep.service.events.EventChannel;
import org.agrona.BufferUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Batches events as a node does, and copies each batch into three term buffers as Aeron does. The term buffers have
 * their real size, so cache behaviour is realistic.
 */
final class MemoryEventChannel implements EventChannel
{
    private static final int LENGTH = 3 * EventStream.TERM_LENGTH;
    private static final int PAGE_LENGTH = 4096;

    private final UnsafeBuffer terms = new UnsafeBuffer(BufferUtil.allocateDirectAligned(LENGTH, PAGE_LENGTH));
    private final EventBatch batch = new EventBatch(0, 0, this::copy);

    @Override
    public long claim(final long endPosition, final int length)
    {
        if (!batch.reaches(endPosition))
        {
            publish();
            batch.restart(endPosition - EventBatch.frameLength(length));
        }
        return batch.claim(endPosition, length);
    }

    @Override
    public void commit()
    {
        batch.commit();
    }

    /** Copies the current batch into the term buffers. */
    void publish()
    {
        batch.offer();
    }

    private long copy(final MutableDirectBuffer frames, final int offset, final int length)
    {
        terms.putBytes((int)((batch.position() - length) % LENGTH), frames, offset, length);
        return batch.position();
    }
}
