package io.lockstep.core.types;

/** The optional fields of a command's order. Mutable and reused. */
public final class OrderOptions
{
    /** The strategy type of an order in a chain of replacements. Its strategy id is what the earlier orders filled. */
    public static final int CHAIN_STRATEGY_TYPE = -1000;

    /** The client's own tag, NULL_VALUE for none. */
    public long strategyId = Quantities.NULL_VALUE;

    /** The client's own tag, 0 for none. */
    public int strategyType;

    /** Null for an unknown enum code. */
    public PegPriceType pegPriceType = PegPriceType.NONE;

    /** How many price levels behind the best price the order is pegged. */
    public int pegOffset;

    public boolean isEmpty()
    {
        return Quantities.NULL_VALUE == strategyId && 0 == strategyType && PegPriceType.NONE == pegPriceType &&
            0 == pegOffset;
    }
}
