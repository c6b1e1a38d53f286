package io.lockstep.gateway.api;

/** What the id of a replaced order means in a request. */
public enum ChainPolicy
{
    /** Every id means its own order. */
    OWN_ORDER,
    /** The id means the latest order of its chain. If nothing says whether it began a chain, it means its own order. */
    KNOWN_CHAINS,
    /** As {@link #KNOWN_CHAINS}, but a query is rejected if nothing says whether the order began a chain. */
    POSSIBLE_CHAINS
}
