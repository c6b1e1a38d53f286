package io.lockstep.benchmarks.load;

/** The role of a command in the load's order mix. */
enum OrderKind
{
    /** A sell at the middle price, which rests until the following taker arrives. */
    MAKER,
    /** A buy at the middle price, which trades at once. */
    TAKER,
    /** An order far from the middle price, which rests until it is cancelled. */
    REST,
    /** The cancel of a {@link #REST} order. */
    CANCEL
}
