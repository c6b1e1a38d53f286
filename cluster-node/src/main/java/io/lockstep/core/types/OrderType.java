package io.lockstep.core.types;

/** The type of an order (FIX 40). The codes match the SBE schema. */
public enum OrderType
{
    /** Trades at the best available prices and never rests. */
    MARKET(1, null),
    /** Trades at its price or better, then may rest. */
    LIMIT(2, null),
    /** Post-only: rests in the book, or is rejected if it would trade at once. */
    LIMIT_MAKER(3, null),
    /** Becomes MARKET when the last price rises (buy) or falls (sell) to the stop price. */
    STOP_LOSS(4, Side.BUY),
    /** Becomes LIMIT when the last price rises (buy) or falls (sell) to the stop price. */
    STOP_LOSS_LIMIT(5, Side.BUY),
    /** Becomes MARKET when the last price falls (buy) or rises (sell) to the stop price. */
    TAKE_PROFIT(6, Side.SELL),
    /** Becomes LIMIT when the last price falls (buy) or rises (sell) to the stop price. */
    TAKE_PROFIT_LIMIT(7, Side.SELL);

    private static final OrderType[] BY_CODE = new OrderType[8];

    static
    {
        for (final OrderType value : values())
        {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;
    private final Side risingSide;

    /** {@code risingSide} is the side whose orders trigger on a rising price; null for types without a stop price. */
    OrderType(final int code, final Side risingSide)
    {
        this.code = code;
        this.risingSide = risingSide;
    }

    public int code()
    {
        return code;
    }

    /** Whether orders of this type wait for a stop price. */
    public boolean isConditional()
    {
        return null != risingSide;
    }

    /** Whether a stop order of this type and side triggers on a rising price rather than a falling one. */
    public boolean isRising(final Side side)
    {
        return side == risingSide;
    }

    /** Returns the value for an SBE code, or null for an unknown code. */
    public static OrderType of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
