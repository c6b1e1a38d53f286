package io.lockstep.settlement.sink;

import java.util.Locale;

/** Groups of CQL tables that are written or omitted together. */
public enum TableGroup
{
    /** Trades and balances. They are written ahead of all others. */
    TRADES,
    /** Reference data and the bridge's progress. */
    REFERENCE,
    /** Every balance change. */
    LEDGER,
    /** Orders, fills and money movements with their indexes, which the gateway reads. */
    HISTORY,
    /** Candles, statistics and the states of deposits and withdrawals. */
    STATISTICS;

    /** Returns the group's name in {@code cql.tables.omit}. */
    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
