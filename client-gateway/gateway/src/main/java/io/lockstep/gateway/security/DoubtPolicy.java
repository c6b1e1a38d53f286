package io.lockstep.gateway.security;

/**
 * The operator's decision on keys in doubt. A key is in doubt if an edit of the key file may have withdrawn it, and no
 * journal exists to confirm that.
 */
public enum DoubtPolicy
{
    /** The gateway does not start, because a wrong guess would either lock out a customer or accept a withdrawn key. */
    STOP,
    /** Keys that are missing from the key file stay valid. */
    KEEP,
    /** This gateway rejects the keys in doubt. */
    REJECT
}
