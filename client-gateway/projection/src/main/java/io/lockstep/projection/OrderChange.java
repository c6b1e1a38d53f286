package io.lockstep.projection;

/** A change of an order other than a fill. */
public enum OrderChange
{
    /** It is working, waits for its stop price, or is pending in a list. */
    ACCEPTED,
    /** It reached its stop price and begins to trade. */
    TRIGGERED,
    /** Its owner changed its price or quantity. */
    AMENDED,
    /** Self-trade prevention reduced it. */
    DECREMENTED,
    /**
     * An order by quote quantity is FILLED, although its last fill left it open: the rest of its budget buys no lot at
     * the next price.
     */
    COMPLETED,
    /** It was cancelled or has expired. */
    ENDED
}
