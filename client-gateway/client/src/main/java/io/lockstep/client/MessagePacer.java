package io.lockstep.client;

import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.client.MessageLimitReportDecoder;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a session within its share of the key's message limit, with a copy of the exchange's leaky bucket. The exchange
 * charges a command at some time between its send and its answer. So here a command does not drain until it is
 * answered, and a stall of the exchange cannot turn a steady flow into a burst. Not thread-safe; allocation-free.
 */
final class MessagePacer
{
    /** The exchange rejects orders from 1 s on, and cancels from 2 s on. The margins are for resent copies. */
    private static final long ORDERS_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RECOVERY_NS = TimeUnit.MILLISECONDS.toNanos(750);
    private static final long CANCELS_NS = TimeUnit.MILLISECONDS.toNanos(900);
    /** Copies get their first verdict at any usage, so they only have to stay short of a full bucket. */
    private static final long COPIES_NS = TimeUnit.MILLISECONDS.toNanos(2_500);
    /** As many as the default timeouts allow. The exchange tolerates them, also after a cut of the limit. */
    private static final int UNPACED_COPIES = 3;
    /** A leader repeats a limit every second, but does not report that there is none. */
    private static final long CONFIRMATION_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final int[] messagesBySlot;
    /** The copies of each command that the current leader has been sent in the current session. */
    private final int[] copiesBySlot;
    private final long[] lastSentNsBySlot;
    private int messagesPerSecond;
    /** The usage of one message; 0 without a limit. */
    private long costNs;
    private long inFlightMessages;
    private long answeredNs;
    private long polledNs;
    private long connectedNs;
    private boolean awaitsConfirmation;

    MessagePacer(final int slotCount, final long nowNs)
    {
        messagesBySlot = new int[slotCount];
        copiesBySlot = new int[slotCount];
        lastSentNsBySlot = new long[slotCount];
        polledNs = nowNs;
    }

    void onPoll(final long nowNs)
    {
        answeredNs = Math.max(0, answeredNs - Math.max(0, nowNs - polledNs));
        polledNs = nowNs;
        if (awaitsConfirmation && nowNs - connectedNs > CONFIRMATION_NS)
        {
            limit(MessageLimit.UNLIMITED, 1);
        }
    }

    /** What was sent before is lost or charged by now, and the next report has the usage. */
    void onConnected()
    {
        Arrays.fill(copiesBySlot, 0);
        inFlightMessages = 0;
        awaitsConfirmation = true;
        connectedNs = polledNs;
    }

    void onDisconnected()
    {
        awaitsConfirmation = false;
    }

    /** The key's usage includes what its other and earlier sessions have sent. */
    void onReport(final MessageLimitReportDecoder report)
    {
        limit(report.messagesPerSecond(), Math.max(1, report.sessionCount()));
        answeredNs = Math.max(answeredNs, report.usedNs());
    }

    private void limit(final int ofKey, final int sessionCount)
    {
        awaitsConfirmation = false;
        messagesPerSecond = ofKey <= 0 ? 0 : Math.max(1, ofKey / sessionCount);
        costNs = ofKey <= 0 ? 0 : (SECOND_NS * sessionCount + ofKey - 1) / ofKey;
    }

    int messagesPerSecond()
    {
        return messagesPerSecond;
    }

    boolean admits(final int templateId, final int levelCount)
    {
        return 0 == costNs || usedNs() < (MessageLimit.isCancel(templateId, levelCount) ? CANCELS_NS : ORDERS_NS);
    }

    /** A ReportQuery goes before new orders, because reports wait for its answer. */
    boolean admitsReportQuery()
    {
        return 0 == costNs || usedNs() < RECOVERY_NS;
    }

    /**
     * Holds back only the copies that pile up in a long stall. If the exchange has answered since the last copy, then
     * that one is probably lost, and waiting would not drain its usage.
     */
    boolean admitsOverdueResend(final int slot, final long lastAnswerNs)
    {
        return 0 == costNs || usedNs() < COPIES_NS || copiesBySlot[slot] < UNPACED_COPIES ||
            lastAnswerNs - lastSentNsBySlot[slot] > 0;
    }

    private long usedNs()
    {
        return answeredNs + inFlightMessages * costNs;
    }

    void onSent(final int slot, final int levelCount)
    {
        messagesBySlot[slot] = MessageLimit.messageCount(levelCount);
        copiesBySlot[slot] = 0;
        onResent(slot);
    }

    void onResent(final int slot)
    {
        copiesBySlot[slot]++;
        lastSentNsBySlot[slot] = polledNs;
        inFlightMessages += messagesBySlot[slot];
    }

    /** Charges a message whose answer is not tracked. */
    void onUntrackedSent()
    {
        answeredNs += costNs;
    }

    /**
     * Call it when a command is answered or given up. Each of its copies has counted. The exchange's usage has a
     * ceiling, without which the commands of a higher limit would block the session for minutes.
     */
    void onEnded(final int slot)
    {
        final long messageCount = (long)messagesBySlot[slot] * copiesBySlot[slot];
        inFlightMessages -= messageCount;
        answeredNs = Math.min(MessageLimit.MAX_USAGE_NS, answeredNs + costNs * messageCount);
    }
}
