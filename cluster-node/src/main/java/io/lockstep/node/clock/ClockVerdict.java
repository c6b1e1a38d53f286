package io.lockstep.node.clock;

/** How a node's system clock compares with those of the other nodes. */
enum ClockVerdict
{
    /** It agrees with a majority, or with the time on which a majority last agreed. */
    AGREED,
    /** No majority has agreed yet. Among those of a quorum, it is the safest clock. */
    SAFEST,
    /** No majority has agreed yet, and too few nodes have answered. */
    UNCHECKED,
    /** No majority agrees, and the cluster clock does not follow this one. */
    SUSPECT,
    /** A majority agrees on another time. */
    OUTVOTED
}
