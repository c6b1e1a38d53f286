package io.lockstep.core.command;

/**
 * A dead man's switch: cancels an account's open orders after a countdown, unless the command is repeated before then.
 * Mutable and reused.
 */
public final class CancelAllAfter
{
    public long accountId;
    /** Instrument, or 0 for all. */
    public int instrumentId;
    /** Delay from this command until the orders are cancelled; 0 disarms the switch. */
    public long countdownNs;
}
