package io.lockstep.settlement.liabilities;

import java.util.HexFormat;
import java.util.List;

/**
 * The published statement: the exchange's total liabilities per asset after one event.
 *
 * @param chainId unsigned.
 * @param eventSeq the last event included.
 * @param logPosition the cluster log's position at that event.
 * @param chainHash of that event, unsigned; it commits to all earlier events.
 * @param timeNs epoch time of that event.
 * @param assets ordered by asset id.
 */
record Liabilities(
    String chainId, long eventSeq, long logPosition, String chainHash, long timeNs, List<AssetTotal> assets)
{
    /**
     * The liabilities in one asset.
     *
     * @param scale decimals of the asset's minor unit.
     * @param total sum of all balances, in minor units.
     * @param treeHash root hash of the asset's {@link SumTree}.
     */
    record AssetTotal(int assetId, String code, int scale, long total, byte[] treeHash)
    {
    }

    /** Returns the hexadecimal hash that commits to the whole statement. */
    String root()
    {
        return HexFormat.of().formatHex(MerkleHasher.root(this));
    }
}
