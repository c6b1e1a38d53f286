package io.lockstep.service.verdict;

import io.lockstep.core.types.Hashing64;
import io.lockstep.sbe.MessageLimit;

import java.util.concurrent.TimeUnit;

/**
 * One key's leaky bucket. Usage is measured in time: a message adds a second divided by the limit, and it drains as the
 * log's timestamps advance. The limit and the usage are replicated state. The counts and the lockout are not, because
 * they only decide the metrics and what the leader does with sessions.
 * <p>
 * A client cannot recall what it sent before it learned its limit. So a full bucket tolerates a number of commands
 * before it locks the key out. That is a count and not a time, so that no stall of either side can use it up.
 */
public final class MessageBudget
{
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REJECT_NS = SECOND_NS;
    private static final long REJECT_CANCELS_NS = 2 * SECOND_NS;
    /** Twice the commands that the Java client has in flight by default. */
    private static final long TOLERATED_COMMANDS = 8_192;
    /** The most commands that the Java client can have in flight. */
    private static final long MAX_IN_FLIGHT = 65_536;
    /** The time in which one tolerated command is regained. The tolerance is stored as a multiple of this time. */
    private static final long REGAIN_COMMAND_NS = SECOND_NS / MessageLimit.MIN;
    private static final long TOLERANCE_NS = TOLERATED_COMMANDS * REGAIN_COMMAND_NS;

    private final String keyName;
    private int ownLimit = MessageLimit.OF_ALL_KEYS;
    private long usedNs;
    private long timestampNs;
    private long messageCount;
    private long toleranceNs = TOLERANCE_NS;
    private boolean isLockedOut;

    MessageBudget(final String keyName)
    {
        this.keyName = keyName;
    }

    public static long checksum(final String keyName, final int limit, final long usedNs, final long timestampNs)
    {
        return Hashing64.mix(Hashing64.mix(Hashing64.mix(keyName.hashCode(), limit), usedNs), timestampNs);
    }

    /**
     * Drains the bucket. The stored timestamp also follows the clock backwards, so that a clock that was once ahead
     * does not stop the draining.
     */
    public void drain(final long nowNs)
    {
        final long elapsedNs = Math.max(0, nowNs - timestampNs);
        usedNs = Math.max(0, usedNs - elapsedNs);
        toleranceNs += Math.min(elapsedNs, Math.max(0, TOLERANCE_NS - toleranceNs));
        timestampNs = nowNs;
        isLockedOut &= usedNs > 0;
    }

    /** Counts messages, also those beyond the limit. Returns whether they are within it. */
    public boolean charge(final int commands, final int messages, final int limit, final boolean isCancel)
    {
        messageCount += messages;
        if (MessageLimit.UNLIMITED == limit)
        {
            return true;
        }
        final boolean isWithin = usedNs < (isCancel ? REJECT_CANCELS_NS : REJECT_NS);
        usedNs = Math.min(MessageLimit.MAX_USAGE_NS, usedNs + messages * SECOND_NS / limit);
        if (MessageLimit.MAX_USAGE_NS == usedNs)
        {
            toleranceNs -= commands * REGAIN_COMMAND_NS;
            isLockedOut |= toleranceNs < 0;
            toleranceNs = Math.max(0, toleranceNs);
        }
        return isWithin;
    }

    /** Tolerates the commands, and their copies, that the key's sessions may have sent under a higher limit. */
    public void onLimitLowered(final int earlierLimit, final int sessionCount)
    {
        final long ofBucket = MessageLimit.UNLIMITED == earlierLimit ? Long.MAX_VALUE :
            earlierLimit * MessageLimit.MAX_USAGE_NS / SECOND_NS;
        toleranceNs =
            Math.max(toleranceNs, TOLERANCE_NS + Math.min(ofBucket, sessionCount * MAX_IN_FLIGHT) * REGAIN_COMMAND_NS);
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

    /** True from when the tolerance is used up until the bucket is empty. */
    public boolean isLockedOut()
    {
        return isLockedOut;
    }
}
