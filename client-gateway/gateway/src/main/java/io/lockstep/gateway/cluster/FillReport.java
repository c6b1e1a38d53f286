package io.lockstep.gateway.cluster;

/**
 * A fill that a command caused.
 *
 * @param price a mantissa in the instrument's price scale.
 * @param quantity a mantissa in the instrument's quantity scale.
 * @param fee in minor units of the fee asset; negative for a rebate.
 * @param feeAssetId not positive if there was no fee.
 * @param omittedBefore how many fills of the same order the cluster's reply has omitted just before this one.
 */
public record FillReport(long tradeId, long price, long quantity, long fee, int feeAssetId, int omittedBefore)
{
    public FillReport(final long tradeId, final long price, final long quantity, final long fee, final int feeAssetId)
    {
        this(tradeId, price, quantity, fee, feeAssetId, 0);
    }
}
