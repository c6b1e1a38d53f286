package io.lockstep.core.command;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Side;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.Arrays;

/** An unvalidated command to replace an account's quotes in one instrument. Mutable and reused. */
public final class ReplaceQuotes
{
    public final Level[] levels = new Level[ExchangeLimits.MAX_QUOTE_LEVELS];
    public long accountId;
    public int instrumentId;
    /** The connection id of the new quotes, or null. */
    public OrderFieldValues options;
    /** Time of the request by the client's clock. */
    public long requestTimeNs;
    /** As sent, so it may exceed the length of {@link #levels}. */
    public int levelCount;

    /** One price of one side, and the open quantity wanted there. Both are mantissas. */
    public static final class Level
    {
        /** Null for an unknown code. */
        public Side side;
        public long price;
        public long quantity;
    }

    public ReplaceQuotes()
    {
        Arrays.setAll(levels, (i) -> new Level());
    }

    /** Returns the number of {@link #levels} that are filled in. */
    public int storedCount()
    {
        return Math.max(0, Math.min(levelCount, levels.length));
    }
}
