package io.lockstep.gateway.security;

/** The operator's decision on keys that a key file without a journal may have withdrawn. */
public enum DoubtPolicy
{
    /** The gateway does not start, because either guess could stop a customer or serve a withdrawn key. */
    STOP,
    /** Keys without a line stay valid. */
    KEEP,
    /** This gateway rejects them. */
    REJECT
}
