package io.lockstep.core.command;

import io.lockstep.core.types.Side;

/** A command to cancel an account's open orders. Mutable and reused. */
public final class MassCancel
{
    public long accountId;
    /** Instrument, or 0 for all. */
    public int instrumentId;
    /** Whether to cancel the orders of one side only. */
    public boolean hasSide;
    /** Side to cancel; null for an unknown enum code. */
    public Side side;
}
