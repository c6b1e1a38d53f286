package io.lockstep.gateway.limits;

/** A fixed-window counter: it resets to 0 at the start of each window. Not thread-safe. */
public final class FixedWindowCounter
{
    private final long lengthMs;
    private long window;
    private long count;

    public FixedWindowCounter(final long lengthMs)
    {
        this.lengthMs = lengthMs;
    }

    /** A negative amount takes the count down to 0 at most. */
    public long add(final long nowMs, final long amount)
    {
        final long current = nowMs / lengthMs;
        if (current != window)
        {
            window = current;
            count = 0;
        }
        count = Math.max(0, count + amount);
        return count;
    }

    public long count(final long nowMs)
    {
        return add(nowMs, 0);
    }

    /** Seconds until the window ends, rounded up; at least 1. */
    long secondsLeft(final long nowMs)
    {
        return (lengthMs - nowMs % lengthMs + 999) / 1_000;
    }
}
