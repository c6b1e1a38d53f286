package io.lockstep.settlement.liabilities;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.settlement.export.RecordedEvent;
import org.agrona.collections.Long2LongHashMap;

import java.util.Map;
import java.util.TreeMap;

/**
 * Replays events into each account's total balance, available plus held: the exchange's liabilities. Single-threaded.
 */
final class BalanceTracker
{
    private final ReferenceData referenceData = new ReferenceData();
    private final Map<Integer, Long2LongHashMap> balances = new TreeMap<>();
    private long chainId;
    private long eventSeq;
    private long logPosition;
    private long chainHash;
    private long timeNs;
    private boolean isCommandOver;

    void onEvent(final RecordedEvent event)
    {
        final EventView view = event.view();
        if (GenesisRecordedDecoder.TEMPLATE_ID == view.templateId())
        {
            chainId = view.genesis().chainId();
        }
        referenceData.learn(view);
        LedgerLegs.forEach(view, (leg) ->
        {
            final Long2LongHashMap byAccount =
                balances.computeIfAbsent(leg.assetId(), (assetId) -> new Long2LongHashMap(0));
            final long balance = Math.addExact(leg.available(), leg.held());
            if (0 == balance)
            {
                byAccount.remove(leg.accountId());
            }
            else
            {
                byAccount.put(leg.accountId(), balance);
            }
        });
        eventSeq = view.header().eventSeq();
        logPosition = view.header().logPosition();
        timeNs = view.header().clusterTimeNs();
        isCommandOver = 0 != view.header().lastOfCommand();
        chainHash = event.chainHash();
    }

    /** Returns whether the last event ended its command, so that no transfer is half applied. */
    boolean isCommandOver()
    {
        return isCommandOver;
    }

    long eventSeq()
    {
        return eventSeq;
    }

    /** Returns the non-zero balances by asset id and account id. */
    Map<Integer, Long2LongHashMap> balances()
    {
        return balances;
    }

    LiabilityProof prove(final byte[] secret)
    {
        return new LiabilityProof(secret, balances, (trees) -> new Liabilities(
            Long.toUnsignedString(chainId), eventSeq, logPosition, Long.toUnsignedString(chainHash), timeNs,
            trees.entrySet().stream().map((entry) ->
            {
                final ReferenceData.Asset asset = referenceData.asset(entry.getKey());
                final SumTree.Node root = entry.getValue().root();
                return new Liabilities.AssetTotal(
                    asset.assetId(), asset.code(), asset.scale(), root.sum(), root.hash());
            }).toList()));
    }
}
