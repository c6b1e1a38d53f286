package io.lockstep.settlement.export;

/** The things that happen to an order, with their codes in the two kinds of order records. */
enum OrderEvent
{
    ACCEPTED("NEWO", "NEWO"),
    ACTIVATED("TRIG", "TRIG"),
    AMENDED("CHME", "REME"),
    /** By self-trade prevention. */
    DECREMENTED("CHMO", "REMA"),
    REPLACED("REME", "REME"),
    PARTLY_FILLED("PARF", "PARF"),
    FILLED("FILL", "FILL"),
    /** The rest of a quote quantity buys no further lot. In auth.118 a FILL must name a trade. */
    BUDGET_SPENT("FILL", "EXPI"),
    CANCELLED("CAME", "CAME"),
    CANCELLED_BY_VENUE("CAMO", "CAMO"),
    /** Accepted at first, and rejected when it was to enter the book. */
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
