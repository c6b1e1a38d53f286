package io.lockstep.deploy.chaos.fault;

/**
 * Measures how long one store gets no further while the bridge's journal has events for it. Rewriting earlier events is
 * no progress. The time from a restart of the bridge to its first batch does not count. Thread-safe.
 */
final class SettlementPauseMeter
{
    private static final long NOT_WAITING = -1;

    private long highestSeq;
    private boolean isWriting;
    private long waitingSinceMs = NOT_WAITING;
    private long longestMs;

    /** @param storedSeq 0 if the bridge does not respond. */
    synchronized void onSample(final long nowMs, final long journaledSeq, final long storedSeq)
    {
        if (0 == storedSeq)
        {
            return;
        }
        if (NOT_WAITING != waitingSinceMs)
        {
            longestMs = Math.max(longestMs, nowMs - waitingSinceMs);
        }
        if (storedSeq > highestSeq)
        {
            isWriting = 0 != highestSeq;
            highestSeq = storedSeq;
            waitingSinceMs = NOT_WAITING;
        }
        if (isWriting && NOT_WAITING == waitingSinceMs && journaledSeq > highestSeq)
        {
            waitingSinceMs = nowMs;
        }
    }

    synchronized void onBridgeRestart()
    {
        highestSeq = 0;
        isWriting = false;
        waitingSinceMs = NOT_WAITING;
    }

    /** The longest pause since the last call, including one that has not ended. */
    synchronized long takeLongestMs()
    {
        final long takenMs = longestMs;
        longestMs = 0;
        return takenMs;
    }
}
