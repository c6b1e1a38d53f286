package io.lockstep.core;

import io.lockstep.core.types.ExchangeLimits;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** What keeps this site from repeating the payments of another, or of a lost history. Only the core may change it. */
public final class SiteState
{
    /** 0, or the cluster time of the last restore or promotion in milliseconds. It only rises. */
    public long epoch;
    /** An earlier request may have had its verdict in a lost history. */
    public long requestFloorNs = NULL_VALUE;
    /** A withdrawal that was applied up to this time comes from an earlier epoch. */
    public long inheritedUntilNs = NULL_VALUE;
    /** The digest of the restore's token; 0 once the exchange has opened. */
    public long tokenDigest;
    /** The session that has last presented the token. */
    public long correctorSessionId = NULL_VALUE;
    /** Whether the result of a withdrawal waits for the standby. */
    public boolean isFenced;
    /** Whether API keys are refused, because a restore may have lost their revocation. */
    public boolean areKeysLocked;

    /**
     * The request floor of withdrawals and transfers. A lost history accepted request times from clocks that were
     * ahead, and nothing tells the copy of such a request from a new one.
     */
    public long payoutFloorNs()
    {
        return 0 == epoch ? NULL_VALUE : requestFloorNs + ExchangeLimits.MAX_REQUEST_TIME_AHEAD_NS;
    }

    void set(final SiteState other)
    {
        epoch = other.epoch;
        requestFloorNs = other.requestFloorNs;
        inheritedUntilNs = other.inheritedUntilNs;
        tokenDigest = other.tokenDigest;
        correctorSessionId = other.correctorSessionId;
        isFenced = other.isFenced;
        areKeysLocked = other.areKeysLocked;
    }
}
