package io.lockstep.client;

import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.client.MessageLimitReportDecoder;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a session within its share of the key's message limit, by mirroring the exchange's leaky bucket. The exchange
 * charges a command at some time between its send and its answer. So a command's usage drains here only after its
 * answer, and a stall of the exchange cannot turn a steady flow into a burst. Not thread-safe; allocation-free.
 */
final class MessagePacer
{
    /**
     * The bucket usage up to which orders are sent. The exchange rejects orders from 1 s of usage on, and cancels from
     * 2 s on. The lower limits here leave room for resends.
     */
    private static final long ORDERS_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RECOVERY_NS = TimeUnit.MILLISECONDS.toNanos(750);
    private static final long CANCELS_NS = TimeUnit.MILLISECONDS.toNanos(900);
    /**
     * The bucket usage up to which resends are sent. The exchange gives a resend its original verdict at any usage, so
     * resends only have to stay below a full bucket.
     */
    private static final long COPIES_NS = TimeUnit.MILLISECONDS.toNanos(2_500);
    /**
     * Copies of a command that are never paced: as many as the default timeouts allow. The exchange tolerates that
     * many, even after the limit is lowered.
     */
    private static final int UNPACED_COPIES = 3;
    /**
     * How long to wait after a connect for the limit to be reported. A leader repeats a limit every second, but sends
     * nothing if there is no limit.
     */
    private static final long CONFIRMATION_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final int[] messagesBySlot;
    /** By slot: how many copies of the command were sent to the current leader in the current session. */
    private final int[] copiesBySlot;
    private final long[] lastSentNsBySlot;
    private int messagesPerSecond;
    /** The bucket usage that one message costs; 0 without a limit. */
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

    /** Resets the in-flight usage: earlier messages are lost or already charged, and the next report has the usage. */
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

    /** Whether a ReportQuery may be sent. It has priority over new orders, because held reports wait for its answer. */
    boolean admitsReportQuery()
    {
        return 0 == costNs || usedNs() < RECOVERY_NS;
    }

    /**
     * Whether an overdue command may be resent. Only resends that pile up in a long stall are held back. If the
     * exchange has answered anything since the last copy was sent, that copy is probably lost, and waiting would not
     * drain its usage.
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
     * Call this when a command is answered or abandoned. Every copy that was sent is charged. The usage is capped as in
     * the exchange; otherwise commands sent under an earlier, higher limit would block the session for minutes.
     */
    void onEnded(final int slot)
    {
        final long messageCount = (long)messagesBySlot[slot] * copiesBySlot[slot];
        inFlightMessages -= messageCount;
        answeredNs = Math.min(MessageLimit.MAX_USAGE_NS, answeredNs + costNs * messageCount);
    }
}
