package io.lockstep.settlement.export;

/** The order lifecycle events, with their codes in auth.113 and auth.118. */
enum OrderEvent
{
    ACCEPTED("NEWO", "NEWO"),
    ACTIVATED("TRIG", "TRIG"),
    AMENDED("CHME", "REME"),
    /** Reduced by self-trade prevention, or set to the quantity that the working order of an OPO received. */
    DECREMENTED("CHMO", "REMA"),
    REPLACED("REME", "REME"),
    PARTLY_FILLED("PARF", "PARF"),
    FILLED("FILL", "FILL"),
    /**
     * An order by quote quantity ended because the remaining amount is worth less than one lot. In auth.118 a FILL must
     * name a trade, so there this is an expiry.
     */
    BUDGET_SPENT("FILL", "EXPI"),
    CANCELLED("CAME", "CAME"),
    CANCELLED_BY_VENUE("CAMO", "CAMO"),
    /** Accepted, but rejected later on entering the book. */
    REJECTED("CAMO", "REMO"),
    EXPIRED("EXPI", "EXPI");

    final String auth113;
    final String auth118;

    OrderEvent(final String auth113, final String auth118)
    {
        this.auth113 = auth113;
        this.auth118 = auth118;
    }
}
