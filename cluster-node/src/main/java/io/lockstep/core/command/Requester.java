package io.lockstep.core.command;

import io.lockstep.core.types.Name;

/** The person behind a money or administrative command. Mutable and reused. */
public final class Requester
{
    /** Length of {@link #reason} in words. */
    public static final int REASON_WORDS = 16;

    /** The API key's name, or the principal's id. */
    public final Name name = new Name();
    /** The text, little-endian. The core only stores it. */
    public final long[] reason = new long[REASON_WORDS];
    /** Whether {@link #name} is an API key's. An API key and a principal of the same name are two persons. */
    public boolean isApiKey;
    public long sessionId;
    /** Whether the sender has the nodes' own credentials, as the one that prepares a restore does. */
    public boolean isNode;
    /** Whether the sender is a gateway, which acts for an API key. */
    public boolean isGateway;
    /** Whether the sender is an administrator's own session, and not a gateway. */
    public boolean isOperator;
    /** Whether an operator has marked the command as the repetition of a change that a restore lost. */
    public boolean claimsCorrection;
}
