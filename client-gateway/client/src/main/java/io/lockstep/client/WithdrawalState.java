package io.lockstep.client;

/** What has become of a two-phase withdrawal. */
public enum WithdrawalState
{
    HELD,
    SETTLED,
    RELEASED
}
