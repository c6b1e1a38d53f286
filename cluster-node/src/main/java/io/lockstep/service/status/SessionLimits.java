package io.lockstep.service.status;

/**
 * The limits on SBE sessions. Only the leader applies them, so nodes with different limits do not diverge.
 *
 * @param total of all principals.
 * @param reserved the part of the total that SBE keys cannot take.
 * @param perKey of one SBE key.
 * @param countsFileTraders whether the traders of the principals file share the limit of all SBE keys.
 */
public record SessionLimits(int total, int reserved, int perKey, boolean countsFileTraders)
{
    public static final SessionLimits DEFAULT = new SessionLimits(100, 20, 8, false);

    /** Returns the limit on the sessions of all SBE keys together. */
    public int ofAllKeys()
    {
        return total - reserved;
    }
}
