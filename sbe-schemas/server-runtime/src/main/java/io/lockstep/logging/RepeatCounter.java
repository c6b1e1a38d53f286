package io.lockstep.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggerContextVO;
import ch.qos.logback.classic.spi.LoggingEvent;

import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Passes on the first of equal warnings or errors, and then their count at growing intervals. Lines are equal if their
 * logger, level, text and exceptions are. Not thread-safe.
 */
final class RepeatCounter
{
    static final int MAX_ENTRIES = 512;

    private static final long FIRST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LONGEST_INTERVAL_NS = TimeUnit.MINUTES.toNanos(10);
    /** An error that has not occurred for this long is logged again as a new one. */
    private static final long FORGET_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_TEXT_LENGTH = 2_000;
    private static final int MAX_CAUSES = 8;

    /** Kept in LRU order, so that a flood of distinct errors does not evict one that repeats. */
    private final Map<Key, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final Consumer<ILoggingEvent> out;

    /**
     * A node's first warning usually begins an election. The JVM would generate a record's equals and hashCode at that
     * moment, on the consensus module's thread, so they are written by hand.
     *
     * @param hash covers what {@code text} omits: the end of a long text, the causes and where they were thrown.
     */
    private record Key(String logger, Level level, String text, long hash)
    {
        @Override
        public boolean equals(final Object other)
        {
            return other instanceof Key key &&
                hash == key.hash && level == key.level && logger.equals(key.logger) && text.equals(key.text);
        }

        @Override
        public int hashCode()
        {
            return Long.hashCode(hash);
        }
    }

    private static final class Entry
    {
        private long intervalNs = FIRST_INTERVAL_NS;
        private long reportedNs;
        private long seenNs;
        private long count;
        private String threadName;
        private LoggerContextVO context;
    }

    RepeatCounter(final Consumer<ILoggingEvent> out)
    {
        this.out = out;
    }

    /**
     * Whether repeats of the line may be replaced by a count. Audit trail lines are evidence, so each one is logged.
     */
    static boolean isCountable(final ILoggingEvent event)
    {
        return event.getLevel().isGreaterOrEqual(Level.WARN) && !event.getLoggerName().endsWith(".audit");
    }

    /** Returns whether the line was held back, so that {@link #reportDue} must be called. */
    boolean onLine(final ILoggingEvent event, final long nowNs)
    {
        final Key key = keyOf(event);
        final Entry known = entries.get(key);
        if (null != known && nowNs - known.seenNs < FORGET_NS)
        {
            known.count++;
            known.seenNs = nowNs;
            return true;
        }
        if (null != known)
        {
            report(key, known, nowNs);
        }
        final Entry entry = new Entry();
        entry.reportedNs = nowNs;
        entry.seenNs = nowNs;
        entry.threadName = event.getThreadName();
        entry.context = event.getLoggerContextVO();
        entries.put(key, entry);
        if (entries.size() > MAX_ENTRIES)
        {
            final Iterator<Map.Entry<Key, Entry>> oldest = entries.entrySet().iterator();
            final Map.Entry<Key, Entry> evicted = oldest.next();
            report(evicted.getKey(), evicted.getValue(), nowNs);
            oldest.remove();
        }
        out.accept(event);
        return false;
    }

    /** Reports the counts whose interval has passed, or whose error has ended. Returns whether others remain. */
    boolean reportDue(final long nowNs)
    {
        entries.forEach((key, entry) ->
        {
            if (nowNs - entry.reportedNs >= entry.intervalNs || nowNs - entry.seenNs >= FORGET_NS)
            {
                report(key, entry, nowNs);
            }
        });
        return entries.values().stream().anyMatch((entry) -> entry.count > 0);
    }

    void reportAll(final long nowNs)
    {
        entries.forEach((key, entry) -> report(key, entry, nowNs));
    }

    private void report(final Key key, final Entry entry, final long nowNs)
    {
        if (entry.count > 0)
        {
            final LoggingEvent line = new LoggingEvent();
            line.setLoggerName(key.logger);
            line.setLevel(key.level);
            line.setInstant(Instant.now());
            line.setThreadName(entry.threadName);
            line.setLoggerContextRemoteView(entry.context);
            line.setMDCPropertyMap(Map.of());
            line.setMessage(key.text + " [repeated " + entry.count + (1 == entry.count ? " time in " : " times in ") +
                Math.max(1, TimeUnit.NANOSECONDS.toSeconds(nowNs - entry.reportedNs)) + " s]");
            out.accept(line);
            entry.count = 0;
            entry.reportedNs = nowNs;
            entry.intervalNs = Math.min(2 * entry.intervalNs, LONGEST_INTERVAL_NS);
        }
    }

    private static Key keyOf(final ILoggingEvent event)
    {
        IThrowableProxy error = event.getThrowableProxy();
        final String text = event.getFormattedMessage() +
            (null == error ? "" : ": " + error.getClassName() + ": " + error.getMessage());
        long hash = mix(mix(0, text), event.getKeyValuePairs());
        for (int depth = 0; null != error && depth < MAX_CAUSES; depth++, error = error.getCause())
        {
            hash = mix(mix(hash, error.getClassName()), error.getMessage());
            hash = 0 == error.getStackTraceElementProxyArray().length ?
                hash : mix(hash, error.getStackTraceElementProxyArray()[0]);
        }
        return new Key(
            event.getLoggerName(), event.getLevel(), text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)), hash);
    }

    /** FNV-1a. The 32 bits of {@link String#hashCode} collide for texts that differ in two characters. */
    private static long mix(final long hash, final Object part)
    {
        final String text = String.valueOf(part);
        long sum = hash;
        for (int i = 0; i < text.length(); i++)
        {
            sum = (sum ^ text.charAt(i)) * 0x100000001B3L;
        }
        return sum;
    }
}
