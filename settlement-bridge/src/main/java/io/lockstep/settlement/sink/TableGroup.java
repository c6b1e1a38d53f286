package io.lockstep.settlement.sink;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** Groups of CQL tables that are written or omitted together. Each has its own position. */
public enum TableGroup
{
    /** Trades and balances. They are written ahead of all others. */
    TRADES,
    /** Reference data and the bridge's progress. */
    REFERENCE,
    /** Every balance change. */
    LEDGER,
    /** Money movements, the audit trail and rejected commands: the cheap part of {@code history}. */
    RECORDS,
    /** Orders and fills with their indexes: the wide part of {@code history}. */
    ORDERS,
    /** Candles, statistics and the states of deposits and withdrawals. */
    STATISTICS,
    /** The blocks and pages that replace {@link #ORDERS} and {@link #LEDGER} in the compact layout. */
    COMPACT;

    private static final String HISTORY = "history";

    /** Returns the group's name in settings, control files and progress rows. */
    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a setting's comma-separated words, which may be null. */
    static Set<TableGroup> parse(final String words)
    {
        final Set<TableGroup> groups = EnumSet.noneOf(TableGroup.class);
        if (null != words)
        {
            Arrays.stream(words.split(",")).map(String::strip).forEach((word) -> groups.addAll(
                HISTORY.equals(word) ? Set.of(RECORDS, ORDERS) : Set.of(valueOf(word.toUpperCase(Locale.ROOT)))));
        }
        return groups;
    }
}
