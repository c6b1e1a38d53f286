package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.sbe.order.OrderFieldValues;

/**
 * Computes the state hash, which is equal on all replicas at the same log position. The hash excludes report sequence
 * numbers, id counters, the chain id and the time. A rejected command can change it only through the approvals.
 */
final class StateHasher implements StateVisitor
{
    private long hash;

    StateHasher reset()
    {
        hash = 0;
        return this;
    }

    long hash()
    {
        return Hashing64.finish(hash);
    }

    private StateHasher mix(final long value)
    {
        hash = Hashing64.mix(hash, value);
        return this;
    }

    private StateHasher mix(final RequestId id)
    {
        return mix(id.word0()).mix(id.word1()).mix(id.word2()).mix(id.word3()).mix(id.word4());
    }

    @Override
    public void onAsset(final Asset asset, final long netDeposits)
    {
        mix(1).mix(asset.assetId()).mix(asset.scale()).mix(asset.code().word0()).mix(asset.code().word1())
            .mix(netDeposits);
    }

    @Override
    public void onInstrument(final Instrument instrument)
    {
        final InstrumentDefinition d = instrument.definition();
        mix(2).mix(d.instrumentId()).mix(d.symbol().word0()).mix(d.symbol().word1()).mix(d.baseAssetId())
            .mix(d.quoteAssetId()).mix(d.priceScale()).mix(d.quantityScale()).mix(d.tickSize()).mix(d.minPrice())
            .mix(d.maxPrice()).mix(d.lotSize()).mix(d.minQuantity()).mix(d.maxQuantity()).mix(d.minNotional())
            .mix(d.maxNotional()).mix(d.referencePrice()).mix(d.maxOpenOrders()).mix(d.makerFeePpm())
            .mix(d.takerFeePpm()).mix(d.priceBandBps()).mix(d.status().code()).mix(instrument.status().code())
            .mix(instrument.steps().ticks(instrument.lastTradePrice())).mix(instrument.makerFeePpm())
            .mix(instrument.takerFeePpm());
        if (!instrument.isLastPriceInTicks())
        {
            mix(54).mix(instrument.lastTradePrice()).mix(instrument.operatorPrice());
        }
        if (null != instrument.statusBeforeHalt())
        {
            mix(36).mix(instrument.statusBeforeHalt().code());
        }
    }

    @Override
    public void onAccount(final Account account)
    {
        mix(3).mix(account.accountId()).mix(account.feeGroupId()).mix(account.status().code())
            .mix(account.forgottenRequestTimeNs());
    }

    @Override
    public void onBalance(
        final Account account, final int assetId, final long available, final long held, final long version)
    {
        mix(4).mix(account.accountId()).mix(assetId).mix(available).mix(held).mix(version);
    }

    @Override
    public void onOrder(final Order order)
    {
        mix(5).mix(order.orderId()).mix(order.accountId()).mix(order.instrument().instrumentId())
            .mix(order.side().code()).mix(order.orderType().code()).mix(order.timeInForce().code())
            .mix(order.selfTradePrevention().code()).mix(order.priceTicks()).mix(order.quantityLots())
            .mix(order.quoteQuantity()).mix(order.leavesLots()).mix(order.cumLots()).mix(order.cumQuoteAmount())
            .mix(order.heldAmount()).mix(order.createTimeNs()).mix(order.fingerprint()).mix(order.clientOrderId())
            .mix(order.requestTimeNs()).mix(order.stopPriceTicks()).mix(order.displayLots())
            .mix(order.shownLots()).mix(order.expireTimeNs()).mix(order.isTriggered() ? 1 : 0);
        if (order.hasExtras())
        {
            final OrderFieldValues fields = order.fields();
            mix(17).mix(fields.shortFormStrategyId()).mix(fields.shortFormStrategyType())
                .mix(order.pegPriceType().code()).mix(order.pegOffset()).mix(order.decrementedLots())
                .mix(order.amendmentCount());
            hash = fields.isExtended() ? Hashing64.mix(hash, fields) : hash;
        }
    }

    @Override
    public void onClosedOrder(final OrderState order)
    {
        mix(6).mix(order.orderId()).mix(order.accountId()).mix(order.instrumentId()).mix(order.side().code())
            .mix(order.orderType().code()).mix(order.timeInForce().code()).mix(order.status().code())
            .mix(order.closeReason().code()).mix(order.priceTicks()).mix(order.quantityLots())
            .mix(order.quoteQuantity()).mix(order.cumLots()).mix(order.cumQuoteAmount()).mix(order.createTimeNs())
            .mix(order.fingerprint()).mix(order.clientOrderId()).mix(order.requestTimeNs())
            .mix(order.stopPriceTicks());
        if (order.hasEarlierSteps())
        {
            mix(37).mix(order.steps().tickSize()).mix(order.steps().lotSize());
        }
        if (ChainRole.UNKNOWN != order.chainRole())
        {
            mix(order.chainRole().code());
        }
        if (order.hasRareTerms())
        {
            mix(order.placeInList()).mix(order.displayLots());
        }
    }

    @Override
    public void onTradedIds(final long evictedSecond, final long[] keys, final int count)
    {
        mix(70).mix(evictedSecond);
        for (int i = 0; i < count; i++)
        {
            mix(keys[i]);
        }
    }

    @Override
    public void onTransfer(
        final long accountId,
        final RequestId transferId,
        final int kind,
        final long appliedTimeNs,
        final long fingerprint,
        final long available,
        final long held)
    {
        mix(7).mix(accountId).mix(transferId).mix(kind).mix(appliedTimeNs).mix(fingerprint).mix(available).mix(held);
    }

    @Override
    public void onPendingWithdrawal(
        final long accountId, final RequestId transferId, final int assetId, final long amount)
    {
        mix(8).mix(accountId).mix(transferId).mix(assetId).mix(amount);
    }

    @Override
    public void onFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        mix(9).mix(feeGroupId).mix(instrumentId).mix(makerFeePpm).mix(takerFeePpm);
    }

    @Override
    public void onOrderList(
        final long listId,
        final long accountId,
        final ContingencyType contingencyType,
        final RequestId clientListId)
    {
        mix(10).mix(listId).mix(accountId).mix(contingencyType.code()).mix(clientListId);
    }

    @Override
    public void onCountdown(final long accountId, final int instrumentId, final long deadlineNs)
    {
        mix(11).mix(accountId).mix(instrumentId).mix(deadlineNs);
    }

    @Override
    public void onApiKey(final ApiKeyState key)
    {
        mix(39).mix(key.digestHigh).mix(key.digestLow).mix(key.accountId).mix(key.version).mix(key.issuedTimeNs)
            .mix(key.listenOpenedTimeNs).mix(key.listenExpireTimeNs).mix(key.permissions).mix(key.name.hash())
            .mix(key.issuedBy.hash()).mix(key.sealedLength);
        for (int i = 0; i < key.sealedWords(); i++)
        {
            mix(key.sealed[i]);
        }
    }

    @Override
    public void onControl(final ClosureReason closure, final long lastApprovalId)
    {
        mix(32).mix(closure.code()).mix(lastApprovalId);
    }

    @Override
    public void onApprovalRule(final int assetId, final ApprovalRule rule)
    {
        mix(33).mix(assetId).mix(rule.adjustmentsAbove).mix(rule.withdrawalsAbove);
        if (rule.hasTransferRule())
        {
            mix(47).mix(rule.depositsAbove).mix(rule.transfersAbove);
        }
    }

    @Override
    public void onUnconfirmedHold(final long accountId, final RequestId transferId)
    {
        mix(48);
    }

    @Override
    public void onLimit(final LimitKind kind, final long value)
    {
        mix(67).mix(kind.code()).mix(value);
    }

    @Override
    public void onDiskFull()
    {
        mix(69);
    }

    @Override
    public void onUnsettled(final long eventSeq, final long timeNs)
    {
        mix(68).mix(eventSeq).mix(timeNs);
    }

    @Override
    public void onLeap(final long lagNs, final long endTimeNs)
    {
        mix(65).mix(lagNs).mix(endTimeNs);
    }

    @Override
    public void onSite(final SiteState site)
    {
        mix(49).mix(site.epoch).mix(site.requestFloorNs).mix(site.inheritedUntilNs).mix(site.tokenDigest)
            .mix(site.correctorSessionId).mix(site.isFenced ? 1 : 0).mix(site.areKeysLocked ? 1 : 0);
    }

    @Override
    public void onApproval(final Approval approval)
    {
        mix(34).mix(approval.approvalId).mix(approval.kind.code()).mix(approval.status.code()).mix(approval.accountId)
            .mix(approval.assetId).mix(approval.amount).mix(approval.withdrawalsAbove).mix(approval.requestTimeNs)
            .mix(approval.expireTimeNs).mix(approval.personId).mix(approval.keyPersonId).mix(approval.transferId)
            .mix(approval.note).mix(approval.requestedBy.hash());
        if (approval.isExtended() || 0 != approval.approverId)
        {
            mix(46).mix(approval.approverId).mix(approval.toAccountId).mix(approval.depositsAbove)
                .mix(approval.transfersAbove);
        }
        for (final long word : approval.reason)
        {
            mix(word);
        }
    }

    @Override
    public void onMakerProtection(final MakerProtection protection)
    {
        mix(45).mix(protection.accountId).mix(protection.instrumentId).mix(protection.maxQuantity)
            .mix(protection.intervalNs).mix(protection.intervalEndNs).mix(protection.leftQuantity);
    }

    @Override
    public void onFillLimit(final int instrumentId, final int maxFills)
    {
        mix(44).mix(instrumentId).mix(maxFills);
    }

    @Override
    public void onOrderLimits(final int instrumentId, final OrderLimits limits)
    {
        mix(31).mix(instrumentId).mix(limits.maxOrders()).mix(limits.maxAlgoOrders()).mix(limits.maxIcebergOrders())
            .mix(limits.maxOrderLists()).mix(limits.maxAmendments());
    }

    @Override
    public void onOrderRates(
        final long accountId, final int perTenSeconds, final int perDay, final int inTenSeconds, final int inDay)
    {
        mix(30).mix(accountId).mix(perTenSeconds).mix(perDay).mix(inTenSeconds).mix(inDay);
    }

    @Override
    public void onPendingOrder(final boolean isDue)
    {
        mix(13).mix(isDue ? 1 : 0);
    }

    @Override
    public void onTrailingStop(
        final int trailingBps, final boolean isFollowing, final long bestTicks, final long bestRemainder)
    {
        mix(12).mix(trailingBps).mix(isFollowing ? 1 : 0).mix(bestTicks);
        if (0 != bestRemainder)
        {
            mix(55).mix(bestRemainder);
        }
    }
}
