package io.lockstep.gateway.security;

/** How a new order is handled when its account has used the client order id before. */
public enum ClientOrderIdRule
{
    /** The request is a retry: the response describes the first order, and no second one is placed. */
    IDEMPOTENT,
    /**
     * The request is rejected with -2010 while the first order is open, and places a new order once that has closed.
     */
    BINANCE;

    /** Lists the valid names in error messages. */
    public static final String CHOICES = "IDEMPOTENT or BINANCE";

    /** Returns the rule with exactly this name, or null. */
    public static ClientOrderIdRule named(final String name)
    {
        for (final ClientOrderIdRule rule : values())
        {
            if (rule.name().equals(name))
            {
                return rule;
            }
        }
        return null;
    }
}
