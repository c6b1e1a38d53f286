package io.lockstep.net;

import org.agrona.collections.Object2LongCounterMap;

/** A limit that all senders share, of which each may use only a part. Not thread-safe. */
public final class SenderQuota
{
    /** The map removes a sender whose usage returns to 0. */
    private final Object2LongCounterMap<String> usedBySender = new Object2LongCounterMap<>(0);
    private final long totalLimit;
    private final long senderLimit;
    private long used;

    public SenderQuota(final long totalLimit, final long senderLimit)
    {
        this.totalLimit = totalLimit;
        this.senderLimit = senderLimit;
    }

    public boolean hasRoom(final String sender, final long amount)
    {
        return used + amount <= totalLimit && usedBySender.get(sender) + amount <= senderLimit;
    }

    /** The caller has checked {@link #hasRoom}. */
    public void acquire(final String sender, final long amount)
    {
        used += amount;
        usedBySender.addAndGet(sender, amount);
    }

    public void release(final String sender, final long amount)
    {
        used -= amount;
        usedBySender.addAndGet(sender, -amount);
    }

    public boolean isUnused()
    {
        return 0 == used;
    }
}
