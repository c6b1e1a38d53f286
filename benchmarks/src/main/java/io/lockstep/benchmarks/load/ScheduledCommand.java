package io.lockstep.benchmarks.load;

import io.lockstep.sbe.common.Side;

/** One command of the load, from its scheduled time until its response. Pooled, and confined to the run's thread. */
public final class ScheduledCommand
{
    /** Index of the order in the run. A cancel has the index of its order. */
    long sequence;
    /** Index of the pair that a maker and its taker form. */
    long pair;
    /** The scheduled send time, from which latency is measured. */
    public long intendedNs;
    OrderKind kind;
    /** Offset from the first account id. */
    int accountIndex;
    Side side;
    /** Price mantissa. */
    long price;
    /** False during the warm-up. */
    boolean isMeasured;
    /** True once the exchange has acknowledged the command. */
    public boolean isAccepted;
    boolean isTraded;
    /** For a resting order: its scheduled cancel, until the order is answered. Otherwise null. */
    ScheduledCommand cancel;
    /** For a cancel: true while its order is unanswered. */
    boolean isHeld;
    /** For a cancel: true if it fell due before its order was answered. */
    boolean isOverdue;
    /** For a cancel: true if its order was not accepted, so that the cancel is skipped. */
    boolean isSkipped;
}
