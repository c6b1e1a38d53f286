package io.lockstep.settlement.liabilities;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A customer's inclusion proof: their balances, with the Merkle paths to the published liabilities. */
record BalanceProof(long accountId, List<AssetProof> assets, Liabilities liabilities)
{
    /** The parts that add up to the balance of one asset. */
    record AssetProof(int assetId, List<PartProof> parts)
    {
    }

    /**
     * One part of a balance.
     *
     * @param amount in minor units.
     * @param path from the leaf to the root of the asset's tree.
     */
    record PartProof(long amount, byte[] salt, List<SumTree.Sibling> path)
    {
    }

    /**
     * Verifies each part's path against the published root.
     *
     * @return one line per asset of the account.
     * @throws IllegalArgumentException when the proof is invalid; the message names the part.
     */
    List<String> check()
    {
        if (assets.isEmpty())
        {
            throw new IllegalArgumentException("the file has no balance of account " + accountId);
        }
        final List<String> lines = new ArrayList<>();
        final Set<Integer> seen = new HashSet<>();
        for (final AssetProof asset : assets)
        {
            final Liabilities.AssetTotal total = liabilities.assets().stream()
                .filter((each) -> each.assetId() == asset.assetId).findFirst().orElseThrow(() ->
                new IllegalArgumentException("asset " + asset.assetId + " is not in the published liabilities"));
            if (!seen.add(asset.assetId))
            {
                throw new IllegalArgumentException("asset " + total.code() + " appears twice");
            }
            if (asset.parts.isEmpty())
            {
                throw new IllegalArgumentException("the balance of " + total.code() + " has no parts");
            }
            long balance = 0;
            for (int i = 0; i < asset.parts.size(); i++)
            {
                balance = Math.addExact(balance, follow(asset, i, total));
            }
            lines.add(text(balance, total) + " of the " + text(total.total(), total) + " that the exchange owes");
        }
        return lines;
    }

    private long follow(final AssetProof asset, final int index, final Liabilities.AssetTotal total)
    {
        final PartProof part = asset.parts.get(index);
        final String name = "part " + (index + 1) + " of the balance of " + total.code();
        try
        {
            final SumTree.Node root = SumTree.climb(new SumTree.Node(
                part.amount, MerkleHasher.part(part.salt, accountId, asset.assetId, index, part.amount)), part.path);
            if (root.sum() != total.total() || !Arrays.equals(root.hash(), total.treeHash()))
            {
                throw new IllegalArgumentException(name + " is not included in the published liabilities");
            }
            return part.amount;
        }
        catch (final ArithmeticException ex)
        {
            throw new IllegalArgumentException(name + ": " + ex.getMessage());
        }
    }

    private static String text(final long amount, final Liabilities.AssetTotal asset)
    {
        return BigDecimal.valueOf(amount, asset.scale()).toPlainString() + ' ' + asset.code();
    }
}
