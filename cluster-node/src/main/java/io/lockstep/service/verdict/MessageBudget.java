package io.lockstep.service.verdict;

import io.lockstep.core.types.Hashing64;
import io.lockstep.sbe.MessageLimit;

import java.util.concurrent.TimeUnit;

/**
 * One key's leaky bucket. Usage is measured in time: a message adds a second divided by the limit, and it drains as the
 * log's timestamps advance. The limit and the usage are replicated state. The counts and the lockout are not, because
 * they only decide the metrics and what the leader does with sessions.
 */
public final class MessageBudget
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REJECT_NS = SECOND_NS;
    private static final long REJECT_CANCELS_NS = 2 * SECOND_NS;
    /** Usage stops here. A lockout thus ends before a client with the default reply timeout gives up its commands. */
    private static final long LOCKOUT_NS = 3 * SECOND_NS;

    private final String keyName;
    private int ownLimit = MessageLimit.OF_ALL_KEYS;
    private long usedNs;
    private long timestampNs;
    private long messageCount;
    private boolean isLockedOut;

    MessageBudget(final String keyName)
    {
        this.keyName = keyName;
    }

    public static long checksum(final String keyName, final int limit, final long usedNs, final long timestampNs)
    {
        return Hashing64.mix(Hashing64.mix(Hashing64.mix(keyName.hashCode(), limit), usedNs), timestampNs);
    }

    /** It follows a timestamp that goes back, so that a clock that was once ahead does not stop the draining. */
    public void drain(final long nowNs)
    {
        usedNs = Math.max(0, usedNs - Math.max(0, nowNs - timestampNs));
        timestampNs = nowNs;
        isLockedOut &= usedNs > 0;
    }

    /** Counts messages, also those beyond the limit. Returns whether they are within it. */
    public boolean charge(final int messages, final int limit, final boolean isCancel)
    {
        messageCount += messages;
        if (MessageLimit.UNLIMITED == limit)
        {
            return true;
        }
        final boolean isWithin = usedNs < (isCancel ? REJECT_CANCELS_NS : REJECT_NS);
        usedNs = Math.min(LOCKOUT_NS, usedNs + messages * SECOND_NS / limit);
        isLockedOut |= LOCKOUT_NS == usedNs;
        return isWithin;
    }

    public void restore(final long restoredUsedNs, final long restoredTimestampNs)
    {
        usedNs = restoredUsedNs;
        timestampNs = restoredTimestampNs;
    }

    /** Whether it differs from a new budget in its replicated state. */
    public boolean hasState()
    {
        return usedNs > 0 || MessageLimit.OF_ALL_KEYS != ownLimit;
    }

    public String keyName()
    {
        return keyName;
    }

    public int ownLimit()
    {
        return ownLimit;
    }

    void ownLimit(final int messagesPerSecond)
    {
        ownLimit = messagesPerSecond;
    }

    public long usedNs()
    {
        return usedNs;
    }

    /** The time of {@link #usedNs}; 0 without usage. */
    public long timestampNs()
    {
        return 0 == usedNs ? 0 : timestampNs;
    }

    /** Returns the messages since the last call. */
    public long takeMessageCount()
    {
        final long count = messageCount;
        messageCount = 0;
        return count;
    }

    /** True from when the bucket is full until it is empty. */
    public boolean isLockedOut()
    {
        return isLockedOut;
    }
}
