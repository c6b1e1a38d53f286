package io.lockstep.gateway.model;

/**
 * The rates of a fee group.
 *
 * @param instrumentId 0 for the group's default rates.
 */
public record GroupFees(int feeGroupId, int instrumentId, FeeRates rates)
{
}
