package io.lockstep.gateway.badday;

import java.util.Set;

/** The faults of a bad day. Their order is part of the schedule: add new ones at the end. */
enum Fault
{
    DELAY("delay", 20, Occasion.ORDER, Occasion.REQUEST),
    RATE_LIMIT("429", 50, Occasion.ORDER, Occasion.REQUEST),
    BAN("418", 200, Occasion.ORDER, Occasion.REQUEST),
    UNKNOWN_PLACED("503-placed", 10, Occasion.ORDER),
    UNKNOWN_LOST("503-lost", 10, Occasion.ORDER),
    CLOSED_USER_STREAM("closed-user-stream", 20, Occasion.USER_EVENT),
    CLOSED_MARKET_STREAM("closed-market-stream", 1_000, Occasion.DEPTH_UPDATE, Occasion.MARKET_EVENT),
    DEPTH_GAP("depth-gap", 100, Occasion.DEPTH_UPDATE),
    CLOCK("clock", 200, Occasion.ORDER, Occasion.REQUEST),
    HALT("halt", 50, Occasion.ORDER);

    /** The kinds of traffic that can draw a fault. */
    enum Occasion
    {
        /** A request that places orders. */
        ORDER,
        /** Any other request. */
        REQUEST,
        /** A message of a user data stream. */
        USER_EVENT,
        /** A message of a diff depth stream. */
        DEPTH_UPDATE,
        /** A message of any other market stream. */
        MARKET_EVENT
    }

    private final String label;
    private final long defaultOneIn;
    private final Set<Occasion> occasions;

    Fault(final String label, final long defaultOneIn, final Occasion... occasions)
    {
        this.label = label;
        this.defaultOneIn = defaultOneIn;
        this.occasions = Set.of(occasions);
    }

    String label()
    {
        return label;
    }

    long defaultOneIn()
    {
        return defaultOneIn;
    }

    boolean strikes(final Occasion occasion)
    {
        return occasions.contains(occasion);
    }
}
