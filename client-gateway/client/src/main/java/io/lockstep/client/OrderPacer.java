package io.lockstep.client;

import java.util.concurrent.TimeUnit;

/**
 * Limits a client's commands in flight once the exchange answers late. The limit is based on time: a fixed count would
 * not work, because the exchange's rate for one client depends on all other clients. Without a limit, the client's
 * cancels would queue behind its orders, and the orders would time out with unknown outcomes.
 * <p>
 * The window is the number of answers in the last interval. Not thread-safe; allocation-free.
 */
final class OrderPacer
{
    /** Up to this many commands in flight are never held back. */
    static final int MIN_WINDOW = 256;

    private static final long LATE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long TARGET_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /**
     * Pacing ends after it has held nothing back for this long. Latency cannot signal the end, because pacing itself
     * keeps latency low.
     */
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(1);

    /** The lowest latency seen. Allowing for it keeps the window of a distant client from shrinking. */
    private long roundTripNs;
    private boolean hasAnswer;
    private long intervalStartNs;
    private int answerCount;
    private int previousAnswerCount;
    private boolean isPacing;
    private long lastOverloadNs;

    void onAnswer(final long sentNs, final long nowNs)
    {
        final long latencyNs = Math.max(0, nowNs - sentNs);
        roundTripNs = hasAnswer ? Math.min(roundTripNs, latencyNs) : Math.min(latencyNs, LATE_NS);
        hasAnswer = true;
        advance(nowNs);
        answerCount++;
    }

    /** @param oldestSentNs when the oldest command in flight was first sent. */
    boolean admits(final int inFlight, final long oldestSentNs, final long nowNs)
    {
        if (nowNs - oldestSentNs > LATE_NS + 2 * roundTripNs)
        {
            isPacing = true;
            lastOverloadNs = nowNs;
        }
        isPacing &= nowNs - lastOverloadNs < CALM_NS;
        if (!isPacing)
        {
            return true;
        }

        advance(nowNs);
        final boolean isAdmitted = inFlight < Math.max(MIN_WINDOW, Math.max(previousAnswerCount, answerCount));
        if (!isAdmitted)
        {
            lastOverloadNs = nowNs;
        }
        return isAdmitted;
    }

    private void advance(final long nowNs)
    {
        final long intervalNs = TARGET_WAIT_NS + 2 * roundTripNs;
        final long elapsedNs = nowNs - intervalStartNs;
        // The clock's origin is arbitrary, so the first difference may be negative.
        if (elapsedNs >= intervalNs || elapsedNs < -intervalNs)
        {
            previousAnswerCount = elapsedNs < 2 * intervalNs ? answerCount : 0;
            answerCount = 0;
            intervalStartNs = nowNs;
        }
    }
}
