package io.lockstep.core;

import io.lockstep.core.types.ExchangeLimits;

import static io.lockstep.core.types.Invariants.require;
import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * What keeps this site from repeating the payments of another, or of a lost history. Only the core may change it.
 * {@link #requireLegal} lists the legal combinations of its fields, and {@link RecoveryPolicy.Phase} names them.
 */
public final class SiteState
{
    /** 0, or the cluster time of the last restore or promotion in milliseconds. It only rises. */
    public long epoch;
    /** Earlier requests are stale, because a lost history may already have answered them. */
    public long requestFloorNs = NULL_VALUE;
    /** A withdrawal that was applied up to this time comes from an earlier epoch. */
    public long inheritedUntilNs = NULL_VALUE;
    /** The digest of the restore's token; 0 once the exchange has opened. */
    public long tokenDigest;
    /** The session that has last presented the token. */
    public long correctorSessionId = NULL_VALUE;
    /** Whether the result of a withdrawal waits for the standby. */
    public boolean isFenced;
    /** Whether API keys are rejected, because a restore may have lost their revocation. */
    public boolean areKeysLocked;

    /**
     * The request floor of withdrawals and transfers. It is later than the general floor, because a lost history
     * accepted request times from clocks that were ahead, and a resend of such a request looks like a new one.
     */
    public long payoutFloorNs()
    {
        return 0 == epoch ? NULL_VALUE : requestFloorNs + ExchangeLimits.MAX_REQUEST_TIME_AHEAD_NS;
    }

    void requireLegal(final boolean isClosed)
    {
        require(!areKeysLocked || 0 != tokenDigest, "API keys are locked only while there is a token");
        require(NULL_VALUE == correctorSessionId || 0 != tokenDigest, "only a token has a corrector");
        require(0 == tokenDigest || isClosed, "there is a token only while the exchange is closed");
        require(0 == tokenDigest || epoch > 0, "a token belongs to an epoch");
        require((0 == epoch) == (NULL_VALUE == requestFloorNs), "only an epoch has a request floor");
        require((0 == epoch) == (NULL_VALUE == inheritedUntilNs), "only an epoch inherits withdrawals");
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
