package io.lockstep.settlement;

import java.util.Locale;

/** Tables of the CQL store that are written, or omitted, together. */
public enum TableGroup
{
    /** Trades and balances. They are written ahead of all others. */
    TRADES,
    /** Reference data and the bridge's progress. */
    REFERENCE,
    /** Every change of a balance. */
    LEDGER,
    /** Orders, fills and money movements with their indexes, which the gateway reads. */
    HISTORY,
    /** Candles, statistics and the states of deposits and withdrawals. */
    STATISTICS;

    /** The name in the configuration. */
    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
