package io.lockstep.market;

/**
 * Maps a file's times to the wall clock, so that the boundaries of its candles fall on those of the exchange.
 *
 * @param originUs the epoch time in the file that corresponds to {@code startMs}.
 * @param startMs a whole second, and a whole minute if the speed is below 60.
 */
record ReplaySchedule(long originUs, long startMs, double speed)
{
    static final long SECOND_MS = 1_000;

    private static final long MINUTE_MS = 60_000;
    private static final long US_PER_MS = 1_000;
    /** The trades of each second are sent in its first half, so that latency does not push one into the next candle. */
    private static final long SQUEEZE = 2;
    /** Allows for a cluster clock that is slightly behind. */
    private static final long LEAD_MS = 20;

    /** Starts at the first candle boundary after {@code earliestMs}. */
    static ReplaySchedule of(final long firstUs, final long earliestMs, final double speed)
    {
        final long candleMs = speed * SECOND_MS >= MINUTE_MS ? SECOND_MS : MINUTE_MS;
        final long fileCandleUs = Math.max(MINUTE_MS, Math.round(candleMs * speed / MINUTE_MS) * MINUTE_MS) * US_PER_MS;
        return new ReplaySchedule(
            firstUs - Math.floorMod(firstUs, fileCandleUs), (earliestMs / candleMs + 1) * candleMs, speed);
    }

    /** The wall clock time at which to send a trade. */
    long dueMs(final long timeUs)
    {
        final long elapsedMs = (long)((timeUs - originUs) / speed) / US_PER_MS;
        return startMs + elapsedMs - elapsedMs % SECOND_MS + LEAD_MS + elapsedMs % SECOND_MS / SQUEEZE;
    }
}
