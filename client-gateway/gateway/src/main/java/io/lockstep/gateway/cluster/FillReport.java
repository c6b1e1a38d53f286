package io.lockstep.gateway.cluster;

/**
 * A fill that a command caused.
 *
 * @param price a mantissa in the instrument's price scale.
 * @param quantity a mantissa in the instrument's quantity scale.
 * @param fee in minor units of the fee asset; negative for a rebate.
 * @param feeAssetId not positive if there was no fee.
 */
public record FillReport(long tradeId, long price, long quantity, long fee, int feeAssetId)
{
}
