package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;
import io.lockstep.projection.Asset;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.AccountRecordDecoder;
import io.lockstep.sbe.snapshot.AssetRecordDecoder;
import io.lockstep.sbe.snapshot.ControlRecordDecoder;
import io.lockstep.sbe.snapshot.InstrumentRecordDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.sbe.snapshot.SnapshotEndDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;

/**
 * The state at which a replay of the restored history begins. A new one is the state before the first event. The
 * records of a snapshot make it the state at that snapshot. Single-threaded.
 */
final class HistoryStart
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AccountRecordDecoder account = new AccountRecordDecoder();
    private final LongHashSet accountIds = new LongHashSet();
    private Checkpoint last = Checkpoint.START;
    private ReferenceData names = ReferenceData.EMPTY;
    private ClosureReason closure = ClosureReason.NONE;
    private long chainId;
    private long timeNs;
    private long highestOrderId;
    private long highestTradeId;
    private long recordCount;
    private boolean isWhole;

    /** Applies the snapshot record whose SBE message header is at the offset. */
    void onRecord(final DirectBuffer buffer, final int offset)
    {
        recordCount++;
        switch (header.wrap(buffer, offset).templateId())
        {
            case SnapshotBeginDecoder.TEMPLATE_ID ->
                onBegin(new SnapshotBeginDecoder().wrapAndApplyHeader(buffer, offset, header));
            case AssetRecordDecoder.TEMPLATE_ID ->
                onAsset(new AssetRecordDecoder().wrapAndApplyHeader(buffer, offset, header));
            case InstrumentRecordDecoder.TEMPLATE_ID ->
                onInstrument(new InstrumentRecordDecoder().wrapAndApplyHeader(buffer, offset, header));
            case AccountRecordDecoder.TEMPLATE_ID ->
                accountIds.add(account.wrapAndApplyHeader(buffer, offset, header).accountId());
            case ControlRecordDecoder.TEMPLATE_ID ->
                closure = new ControlRecordDecoder().wrapAndApplyHeader(buffer, offset, header).closure();
            // The end record's count excludes the begin and end records.
            case SnapshotEndDecoder.TEMPLATE_ID -> isWhole =
                new SnapshotEndDecoder().wrapAndApplyHeader(buffer, offset, header).recordCount() == recordCount - 2;
            default ->
            {
                // The corrections are derived from the lost events, so they need no balances and no orders.
            }
        }
    }

    private void onBegin(final SnapshotBeginDecoder it)
    {
        last = new Checkpoint(it.eventSeq(), it.eventPosition(), it.chainHash());
        chainId = it.chainId();
        timeNs = it.lastTimeNs();
        highestOrderId = it.nextOrderId() - 1;
        highestTradeId = it.nextTradeId() - 1;
    }

    private void onAsset(final AssetRecordDecoder it)
    {
        names = names.with(new Asset(it.assetId(), it.code(), it.scale()));
    }

    private void onInstrument(final InstrumentRecordDecoder it)
    {
        names = names.with(MarketNames.named(it.instrumentId(), it.symbol(), names.asset(it.baseAssetId()),
            names.asset(it.quoteAssetId()), it.priceScale(), it.quantityScale()));
    }

    /** Whether all records of a snapshot have been applied. */
    boolean isWhole()
    {
        return isWhole;
    }

    /** The last event that is part of the state. */
    Checkpoint last()
    {
        return last;
    }

    long chainId()
    {
        return chainId;
    }

    long timeNs()
    {
        return timeNs;
    }

    /** The highest order id so far. Every later order has a higher id. */
    long highestOrderId()
    {
        return highestOrderId;
    }

    long highestTradeId()
    {
        return highestTradeId;
    }

    ClosureReason closure()
    {
        return closure;
    }

    ReferenceData names()
    {
        return names;
    }

    boolean hasAccount(final long accountId)
    {
        return accountIds.contains(accountId);
    }
}
