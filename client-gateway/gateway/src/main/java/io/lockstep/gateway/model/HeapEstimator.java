package io.lockstep.gateway.model;

/**
 * Estimates the heap that a read model needs from its object counts. Measuring the used heap would not work: the value
 * includes garbage between full GCs, and the first full GC of an undersized heap comes too late for an alert. The sizes
 * assume compressed references and client order ids of 36 characters.
 */
public final class HeapEstimator
{
    static final long OPEN_ORDER_BYTES = 220;
    /** Beside its slot. */
    static final long CLOSED_ORDER_INDEX_BYTES = 70;
    /** The size of a chain. Its latest order stays on the heap as an object even after it has closed. */
    static final long CHAIN_BYTES = 440;
    /** The extra bytes of an order that belongs to a chain or is bound to a connection. */
    static final long ORDER_FIELDS_BYTES = 250;
    static final long MEMO_BYTES = 144;
    static final long ORDER_LIST_BYTES = 500;
    static final long ACCOUNT_BYTES = 200;
    static final long BALANCE_BYTES = 32;
    /** Includes the market's order history and trade history objects. */
    static final long ACCOUNT_MARKET_BYTES = 190;
    /** Beside its slot. */
    static final long ACCOUNT_TRADE_INDEX_BYTES = 5;
    /** A deposit, a withdrawal, an amendment, a day's balances, or the order counts of an account. */
    static final long HISTORY_ENTRY_BYTES = 150;
    /** A sealed HMAC key that is not in use. */
    static final long API_KEY_BYTES = 330;
    static final long WAITING_WITHDRAWAL_BYTES = 260;
    static final long AUDIT_EVENT_BYTES = 230;
    static final long MARKET_BYTES = 2_000;
    static final long LEVEL_BYTES = 120;
    static final long MARKET_TRADE_BYTES = 52;
    static final long WINDOW_SLICE_BYTES = 160;
    static final long CANDLE_BYTES = 220;

    /** The young generation, and all live data other than the model. */
    private static final long FIXED_BYTES = 160L << 20;

    private HeapEstimator()
    {
    }

    /** The smallest heap for a gateway with a model of this size, including 25% headroom for the garbage collector. */
    public static long neededBytes(final long modelBytes)
    {
        return FIXED_BYTES + modelBytes + modelBytes / 4;
    }
}
