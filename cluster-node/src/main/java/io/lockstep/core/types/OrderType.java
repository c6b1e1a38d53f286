package io.lockstep.core.types;

/**
 * How price constrains an order (FIX 40).
 * The codes are those of the wire.
 */
public enum OrderType
{
    /** Takes what the book offers, never rests. */
    MARKET(1, null),
    /** Trades at its price or better, then may rest. */
    LIMIT(2, null),
    /** Rests or is refused: never takes. */
    LIMIT_MAKER(3, null),
    /** Becomes MARKET when the last price moves against it. */
    STOP_LOSS(4, Side.BUY),
    /** Becomes LIMIT when the last price moves against it. */
    STOP_LOSS_LIMIT(5, Side.BUY),
    /** Becomes MARKET when the last price moves in its favour. */
    TAKE_PROFIT(6, Side.SELL),
    /** Becomes LIMIT when the last price moves in its favour. */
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

    /** Orders of the rising side wait for the last price to rise. It is null for types without a stop price. */
    OrderType(final int code, final Side risingSide)
    {
        this.code = code;
        this.risingSide = risingSide;
    }

    /** @return the code on the wire. */
    public int code()
    {
        return code;
    }

    /** @return whether it waits for its stop price. */
    public boolean isConditional()
    {
        return null != risingSide;
    }

    /**
     * @param side of a conditional order.
     * @return true when it waits for the last price to rise to its stop price, false when it waits for a fall.
     */
    public boolean isRising(final Side side)
    {
        return side == risingSide;
    }

    /**
     * @param code on the wire.
     * @return the value, or null for an unknown code.
     */
    public static OrderType of(final int code)
    {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
