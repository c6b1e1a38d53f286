package io.lockstep.settlement.verify;

/** How much of the stores is read for one range of events. */
enum RangeMode
{
    /** Only the rows and records of the range's events. */
    INNER,
    /** The last range of a run with {@code --to-event}: also the current state, and the pending operations. */
    CUT,
    /** The last range of any other run: also the records that follow it. */
    LAST,
    /** Also every other row, to find surplus ones. */
    SCAN
}
