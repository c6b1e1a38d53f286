package io.lockstep.gateway.security;

/** An operation class that an API key can be granted. The cluster stores the ordinals, so add at the end. */
public enum Permission
{
    /** Read the key's own account. */
    READ,
    /** Place and cancel orders of the key's own account. */
    TRADE,
    /** Deposit to and withdraw from any account. */
    CASHIER,
    /** Create reference data, accounts and keys. */
    ADMIN,
    /** Read the back office: every account, the reference data and the audit trail. It changes nothing. */
    SUPPORT,
    /**
     * Trade the key's own account over SBE, directly at the nodes. Such a key has no other permission, and is never
     * stored in a key file.
     */
    SBE
}
