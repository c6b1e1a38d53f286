package io.lockstep.projection;

/** A change of an order other than a fill. */
public enum OrderChange
{
    /** The order is working, is an untriggered stop, or is pending in a list. */
    ACCEPTED,
    /** The stop price was reached, and the order starts to trade. */
    TRIGGERED,
    /** The owner changed the order's price or quantity. */
    AMENDED,
    /** Self-trade prevention reduced the order's quantity. */
    DECREMENTED,
    /**
     * An order by quote quantity became FILLED after its last fill, because its remaining quote amount is too small for
     * one lot at the next price.
     */
    COMPLETED,
    /** The order was cancelled or has expired. */
    ENDED
}
