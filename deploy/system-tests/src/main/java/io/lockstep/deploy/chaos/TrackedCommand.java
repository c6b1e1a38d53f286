package io.lockstep.deploy.chaos;

/** One client command with its response and the events that a node recorded for it. Used by one thread at a time. */
final class TrackedCommand
{
    private static final long NONE = 0;

    enum Kind
    {
        SELL, BUY, DEPOSIT, TRANSFER, WITHDRAWAL,
        /** A buy order from the account without funds, which must be rejected. */
        UNAFFORDABLE
    }

    /** The outcome reported to the client. */
    enum Answer
    {
        /** No response: the command may or may not have been applied. */
        NONE, APPLIED, REJECTED
    }

    private final Kind kind;
    private final long sentNs;
    private Answer answer = Answer.NONE;
    private long answeredNs = Long.MAX_VALUE;
    private long answeredOrderId = NONE;
    private long answeredSeq = NONE;
    private int recordedCount;
    private long recordedSeq = NONE;
    private long recordedOrderId = NONE;

    TrackedCommand(final Kind kind, final long sentNs)
    {
        this.kind = kind;
        this.sentNs = sentNs;
    }

    /** Only the first response counts, because a client would act on it. */
    void onAnswer(final Answer given, final long orderId, final long nowNs)
    {
        if (Answer.NONE == answer)
        {
            answer = given;
            answeredOrderId = orderId;
            answeredNs = nowNs;
        }
    }

    /** Notes the eventSeq that the response named. */
    void onAcknowledged(final long eventSeq)
    {
        answeredSeq = eventSeq;
    }

    /** @param orderId of the order that the command created, or 0. */
    void onRecorded(final long eventSeq, final long orderId)
    {
        recordedCount++;
        recordedSeq = eventSeq;
        recordedOrderId = orderId;
    }

    /** Resets the recorded outcome before another node's events are read. */
    void forgetRecords()
    {
        recordedCount = 0;
        recordedSeq = NONE;
        recordedOrderId = NONE;
    }

    Kind kind()
    {
        return kind;
    }

    long sentNs()
    {
        return sentNs;
    }

    long answeredNs()
    {
        return answeredNs;
    }

    /** 0 unless an order was acknowledged. */
    long answeredSeq()
    {
        return answeredSeq;
    }

    long answeredOrderId()
    {
        return answeredOrderId;
    }

    long recordedSeq()
    {
        return recordedSeq;
    }

    boolean isAnswered()
    {
        return Answer.NONE != answer;
    }

    boolean isLost()
    {
        return Answer.APPLIED == answer && 0 == recordedCount;
    }

    boolean isDoubled()
    {
        return recordedCount > 1;
    }

    /** Whether the response contradicts the node's events. */
    boolean isContradicted()
    {
        return recordedCount > 0 &&
            (Answer.REJECTED == answer || Answer.APPLIED == answer && answeredOrderId != recordedOrderId);
    }
}
