package io.lockstep.settlement.sink;

/** Classes of rows in the CQL store, each with its own retention period. */
public enum RecordKind
{
    /** Orders, order events and trades. */
    TRADING,
    /** Balance changes, deposits and withdrawals. */
    MONEY,
    /** Candles and account statistics. */
    STATISTICS,
    /** Reference data, balances and the bridge's control tables. They never expire. */
    STATE
}
