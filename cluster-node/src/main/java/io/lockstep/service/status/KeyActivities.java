package io.lockstep.service.status;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the SBE keys send, and which are locked out. The service thread writes it without a lock, and the authenticator
 * and the metrics read it.
 */
public final class KeyActivities
{
    private final Map<String, Activity> byKeyName = new ConcurrentSkipListMap<>();
    private final AtomicLong lockoutCount = new AtomicLong();
    private volatile int limitOfAll;

    /** @param accountId 0 unless the key has exactly one account. */
    public record Sample(String keyName, long accountId, double messagesPerSecond, int limit)
    {
    }

    public static final class Activity
    {
        /** With intervals of a second, the mean covers about ten. */
        private static final double SMOOTHING = 0.1;
        private static final double IDLE_PER_SECOND = 0.01;
        /** More than a cluster has sessions, so all can log on at once. */
        private static final int MAX_RECENT_LOGONS = 128;

        private final String keyName;
        private final long accountId;
        private volatile double messagesPerSecond;
        private volatile int limit;
        private volatile boolean isLockedOut;
        private final AtomicInteger recentLogonCount = new AtomicInteger();

        private Activity(final String keyName, final long accountId)
        {
            this.keyName = keyName;
            this.accountId = accountId;
        }

        public void onInterval(final long messageCount, final long durationNs)
        {
            messagesPerSecond = (1 - SMOOTHING) * messagesPerSecond + SMOOTHING * messageCount * 1e9 / durationNs;
        }

        /**
         * Counts a logon against the key. A logon and its close are log entries, even if the session sends no message.
         */
        public void onLogon()
        {
            recentLogonCount.incrementAndGet();
        }

        /** Each tick allows one more logon. */
        public void onTick()
        {
            recentLogonCount.set(Math.max(0, recentLogonCount.get() - 1));
        }

        public boolean hasRecentLogons()
        {
            return recentLogonCount.get() > 0;
        }

        public boolean isIdle()
        {
            return messagesPerSecond < IDLE_PER_SECOND;
        }

        public int limit()
        {
            return limit;
        }

        public void limit(final int value)
        {
            limit = value;
        }

        public boolean isLockedOut()
        {
            return isLockedOut;
        }

        public void isLockedOut(final boolean value)
        {
            isLockedOut = value;
        }
    }

    public Activity add(final String keyName, final long accountId)
    {
        final Activity activity = new Activity(keyName, accountId);
        byKeyName.put(keyName, activity);
        return activity;
    }

    public void remove(final Activity activity)
    {
        byKeyName.remove(activity.keyName);
    }

    /** Whether the key must not log on, because it has sent too much or has logged on too often. */
    public boolean isLockedOut(final String keyName)
    {
        final Activity activity = byKeyName.get(keyName);
        return null != activity &&
            (activity.isLockedOut || activity.recentLogonCount.get() >= Activity.MAX_RECENT_LOGONS);
    }

    /** The keys that send most, in descending order. Idle ones are omitted. */
    public List<Sample> busiest(final int count)
    {
        return byKeyName.values().stream().filter((it) -> !it.isIdle())
            .map((it) -> new Sample(it.keyName, it.accountId, it.messagesPerSecond, it.limit))
            .sorted(Comparator.comparingDouble(Sample::messagesPerSecond).reversed()).limit(count).toList();
    }

    public void onLockout()
    {
        lockoutCount.incrementAndGet();
    }

    /** The lockouts that began while this node led. */
    public long lockoutCount()
    {
        return lockoutCount.get();
    }

    public int limitOfAll()
    {
        return limitOfAll;
    }

    public void limitOfAll(final int messagesPerSecond)
    {
        limitOfAll = messagesPerSecond;
    }
}
