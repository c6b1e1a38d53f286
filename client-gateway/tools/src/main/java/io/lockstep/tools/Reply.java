package io.lockstep.tools;

import io.lockstep.sbe.common.RejectCode;

import java.util.Map;

/**
 * The cluster's response to one command. Immutable.
 *
 * @param rejectCode  NONE if the command was applied; null if no response came in time.
 * @param duplicate   true if an earlier copy of the command had been applied.
 * @param eventSeq    of the command's last event; for a query, of the latest event.
 * @param orderStatus of the command's order after the command; empty for none.
 * @param stateHash   unsigned; 0 unless the command requested it.
 * @param logPosition at which the state hash was taken.
 * @param balances    by asset id; empty unless the command queried them.
 */
public record Reply(
    RejectCode rejectCode,
    boolean duplicate,
    long eventSeq,
    String orderStatus,
    long stateHash,
    long logPosition,
    Map<Integer, Balance> balances)
{
    static final Reply UNKNOWN = new Reply(null, false, 0, "", 0, 0, Map.of());

    /**
     * An account's balance in one asset, in minor units.
     *
     * @param held    by open orders and pending withdrawals.
     * @param version incremented by every change.
     */
    public record Balance(long available, long held, long version)
    {
        /** The balance of an asset that the account has never held. */
        public static final Balance NONE = new Balance(0, 0, 0);
    }

    /** Returns true if the command was applied, now or earlier. */
    public boolean applied()
    {
        return RejectCode.NONE == rejectCode;
    }

    /** The reject code's name, or "UNKNOWN_OUTCOME" if the command may or may not have been applied. */
    public String code()
    {
        return null == rejectCode ? "UNKNOWN_OUTCOME" : rejectCode.name();
    }

    /** Returns this reply if the command was applied, and otherwise throws an exception that names the subject. */
    public Reply requireApplied(final String subject)
    {
        if (!applied())
        {
            throw new NotAppliedException(subject, rejectCode);
        }
        return this;
    }
}
