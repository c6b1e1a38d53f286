package io.lockstep.settlement.liabilities;

import org.agrona.collections.Long2LongHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The Merkle sum trees of all assets, from which the published statement and the inclusion proofs are derived. */
final class LiabilityProof
{
    private final BalanceSplitter parts;
    private final Map<Integer, Long2LongHashMap> balances;
    private final Map<Integer, SumTree> trees = new TreeMap<>();
    private final Liabilities liabilities;

    /**
     * @param secret source of the salts.
     * @param balances non-zero balances by asset id and account id.
     * @param publish builds the statement from the trees.
     */
    LiabilityProof(
        final byte[] secret,
        final Map<Integer, Long2LongHashMap> balances,
        final Function<Map<Integer, SumTree>, Liabilities> publish)
    {
        this.parts = new BalanceSplitter(secret);
        this.balances = balances;
        balances.forEach((assetId, byAccount) ->
        {
            final List<SumTree.Node> leaves = new ArrayList<>(byAccount.size() * BalanceSplitter.COUNT);
            byAccount.forEachLong((accountId, balance) ->
            {
                for (final BalanceSplitter.Part part : parts.of(accountId, assetId, balance))
                {
                    leaves.add(new SumTree.Node(part.amount(), part.hash()));
                }
            });
            if (!leaves.isEmpty())
            {
                trees.put(assetId, new SumTree(leaves));
            }
        });
        this.liabilities = publish.apply(trees);
    }

    Liabilities liabilities()
    {
        return liabilities;
    }

    /** Returns an account's inclusion proof. Of other accounts it reveals only partial sums and hashes. */
    BalanceProof of(final long accountId)
    {
        final List<BalanceProof.AssetProof> assets = new ArrayList<>();
        trees.forEach((assetId, tree) ->
        {
            final long balance = balances.get(assetId).get(accountId);
            if (0 != balance)
            {
                final List<BalanceProof.PartProof> own = new ArrayList<>();
                for (final BalanceSplitter.Part part : parts.of(accountId, assetId, balance))
                {
                    own.add(new BalanceProof.PartProof(part.amount(), part.salt(), tree.path(part.hash())));
                }
                assets.add(new BalanceProof.AssetProof(assetId, own));
            }
        });
        return new BalanceProof(accountId, assets, liabilities);
    }
}
