package io.lockstep.service.session;

/** A set of permissions. A principal may have several roles. */
public enum Role
{
    /** Orders and queries for its own accounts. */
    TRADER,
    /** Orders and queries for any account, because the gateway authenticates users itself. May also replay events. */
    GATEWAY,
    /** Deposits, withdrawals, transfers, new accounts and balance queries. */
    CASHIER,
    /** Genesis, reference data, accounts, state hash, snapshots. */
    ADMIN,
    /** Replays events and acknowledges those that are stored. */
    BRIDGE,
    /** Replays events, and may send no command. */
    EVENT_READER,
    /** A node or a standby. It uses the archives, begins the epoch of a restore, and acknowledges the log. */
    NODE,
    /** An option of a TRADER, not a right: its open orders are cancelled when its last session ends. */
    CANCEL_ON_DISCONNECT;

    /** Bit of this role in a set of roles. */
    public final int bit = 1 << ordinal();
}
