package io.lockstep.gateway.security;

/** The meaning of a new request whose client order id the account has used before. */
public enum ClientOrderIdRule
{
    /** It is a retry: the answer describes the first order, and no second one is placed. */
    IDEMPOTENT,
    /** It is rejected with -2010 while the first order is open, and places a new order after that has closed. */
    BINANCE;

    /** The names, for an error message. */
    public static final String CHOICES = "IDEMPOTENT or BINANCE";

    /**
     * Find a rule by its exact name.
     *
     * @param name of the constant.
     * @return null when there is none.
     */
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
