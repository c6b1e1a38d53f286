package io.lockstep.gateway.api;

/** What the id of a replaced order means in a request. */
public enum ChainPolicy
{
    /** Every id means its own order. */
    OWN_ORDER,
    /** The id resolves to the latest order of its cancel-replace chain. */
    LATEST_ORDER
}
