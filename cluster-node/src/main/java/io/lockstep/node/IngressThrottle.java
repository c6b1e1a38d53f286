package io.lockstep.node;

import io.lockstep.aeronpatch.ClientRequestInterceptor;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;

/**
 * Limits the bytes that each sender adds to the log while the disks are about to run out. The surplus stays in that
 * sender's buffers, so a flood of orders delays no other sender's cancels. Only the consensus module's thread admits.
 */
final class IngressThrottle implements ClientRequestInterceptor.Admission
{
    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    static final int BYTES_PER_INTERVAL = 3_200;

    private final Int2IntHashMap bytesBySender = new Int2IntHashMap(256, 0.65f, 0);
    private final NanoClock clock;
    private volatile boolean isEnabled;
    private long intervalStartNs;

    IngressThrottle(final NanoClock clock)
    {
        this.clock = clock;
        intervalStartNs = clock.nanoTime();
    }

    void enable(final boolean mustThrottle)
    {
        if (mustThrottle && !isEnabled)
        {
            NodeLog.LOG.error("half of the disks' reserve is used up; throttling each sender");
        }
        isEnabled = mustThrottle;
    }

    boolean isEnabled()
    {
        return isEnabled;
    }

    @Override
    public boolean admit(final int imageId, final int length)
    {
        if (!isEnabled)
        {
            return true;
        }

        final long nowNs = clock.nanoTime();
        if (nowNs - intervalStartNs >= INTERVAL_NS)
        {
            intervalStartNs = nowNs;
            bytesBySender.clear();
        }
        final int usedBytes = bytesBySender.get(imageId);
        if (usedBytes >= BYTES_PER_INTERVAL)
        {
            return false;
        }
        bytesBySender.put(imageId, usedBytes + length);
        return true;
    }
}
