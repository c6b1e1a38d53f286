package io.lockstep.feature;

/**
 * The rules that begin at a feature level. Below that level the earlier rule applies, so that a released log replays to
 * the same events. The level of a released rule never changes.
 */
public enum Feature
{
    /** All orders of a list must fit under the order rate limits, and not only the first. */
    LIST_COUNTS_ALL_ORDERS(3),

    /** The result of every command is stored, so that a resent or duplicate command gets the same result. */
    STORED_VERDICTS(5),
    /** The open quantity of an order that is sized by a quote amount saturates, and does not overflow. */
    SATURATED_LEAVES(5),

    /**
     * A prevented self-trade emits an event, and each order tracks the quantity that it has lost to self-trade
     * prevention.
     */
    PREVENTED_MATCHES(6),
    /** Untriggered stops and the orders of a list can be amended. */
    CONTINGENT_AMENDMENTS(6),
    /** A stop order with a limit price may be an iceberg. */
    ICEBERG_STOPS(6),
    /** OPO and OPOCO lists exist. */
    OPO_LISTS(6),
    /** The limit price of an OCO pair must be beyond the last trade price. */
    OCO_PRICE_CHECK(6),
    /** The hold of a trailing market buy covers its trailing distance. */
    TRAILING_HOLD(6),
    /** An order stops counting against the order rate limits at its first fill. */
    UNFILLED_ORDER_COUNT(6),
    /** Every trade is compared with the stop prices. Before, only an order's last trade is. */
    STOPS_SEE_EVERY_TRADE(6),

    /** A halt remembers each market's status for a resume, and a delisting can be undone. */
    RESUMABLE_MARKETS(7),
    /** A replacement in a chain must state the chain's filled quantity. */
    GUARDED_CHAINS(7),
    /** The exchange can be closed. */
    CLOSURE(7),
    /** The leader offers proof of sender. */
    PROOF_OF_SENDER(7),

    /** An order in a chain has the filled quantity as a field of its own. Before, it also occupies the order's tags. */
    UNTAGGED_CHAINS(8),
    /**
     * No single key can bypass approval by a second person. Corrections need the restore's token, a key that awaits
     * approval cannot move money, a key's requests and permits end when the key does, and a decline is final.
     */
    STRICT_APPROVALS(8),
    /** A restore begins an epoch, and the results of withdrawals can wait for a standby. */
    SITE_EPOCHS(8),
    /** A change of an instrument's rules leaves its remembered prices exact. Before, it rounds them. */
    EXACT_PRICES(8),
    /** A new symbol must differ from all others in more than underscores. */
    DISTINCT_SYMBOLS(8),
    /** Every order may have the mode DECREMENT. Before, only LIMIT and LIMIT_MAKER orders without FOK may. */
    DECREMENT_ON_ALL_ORDERS(8),
    /** The event of a rejected order has the order's terms. */
    REJECTED_TERMS(8),
    /** One message can carry many commands. */
    BATCHES(8),
    /** The log records which secret a session has logged on with, so that changing the secret ends the session. */
    SECRET_IDS(8),

    /**
     * A forward jump of cluster time evicts no transfer id, so money movements work again once the clocks are
     * corrected.
     */
    LEAPS_KEEP_TRANSFERS(9),
    /** A request for a lower feature level is a duplicate. Before, it is rejected. */
    INCLUDED_LEVELS(9),
    /** Maker protections, dead man's switches, bars, claims of a restore and raises of the level have an event. */
    RECORDED_SETTINGS(9),
    /** A closed order remembers its place in a chain and in a list, and its display quantity. */
    KNOWN_CHAIN_ROLES(9),
    /** A long list of accounts is packed, so that the log always has room for the id of a session's secret. */
    PACKED_ACCOUNTS(9),
    /** The client order id of an order that has traded stays reserved for a fixed time after the order's eviction. */
    TRADED_IDS(9),
    /**
     * A resent command without a stored verdict cannot change a later order with the same id, or repeat a rejected
     * move.
     */
    LATE_CHANGES(9),
    /** Approvals and resends tell similar names and ids apart. Before, some of them have the same hash. */
    DISTINCT_HASHES(9);

    private final int level;

    Feature(final int level)
    {
        this.level = level;
    }

    /** Returns the lowest feature level that has this rule. */
    public int level()
    {
        return level;
    }

    /** Returns whether the rule applies at this feature level. */
    public boolean isOn(final long featureLevel)
    {
        return featureLevel >= level;
    }
}
