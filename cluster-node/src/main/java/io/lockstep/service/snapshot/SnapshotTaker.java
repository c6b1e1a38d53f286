package io.lockstep.service.snapshot;

import io.aeron.logbuffer.BufferClaim;
import io.lockstep.core.Approval;
import io.lockstep.core.ApprovalRule;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.MakerProtection;
import io.lockstep.core.SiteState;
import io.lockstep.core.StateVisitor;
import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.FeeTable;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.limit.LimitKind;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import io.lockstep.sbe.snapshot.AccountRecordEncoder;
import io.lockstep.sbe.snapshot.ApiKeyRecordEncoder;
import io.lockstep.sbe.snapshot.ApprovalExtrasRecordEncoder;
import io.lockstep.sbe.snapshot.ApprovalRecordEncoder;
import io.lockstep.sbe.snapshot.ApprovalRuleRecordEncoder;
import io.lockstep.sbe.snapshot.AssetRecordEncoder;
import io.lockstep.sbe.snapshot.BalanceRecordEncoder;
import io.lockstep.sbe.snapshot.ClosedOrderRecordEncoder;
import io.lockstep.sbe.snapshot.ClosedOrderStepsRecordEncoder;
import io.lockstep.sbe.snapshot.CommandBarRecordEncoder;
import io.lockstep.sbe.snapshot.ControlRecordEncoder;
import io.lockstep.sbe.snapshot.CountdownRecordEncoder;
import io.lockstep.sbe.snapshot.DiskGuardRecordEncoder;
import io.lockstep.sbe.snapshot.FeatureLevelRecordEncoder;
import io.lockstep.sbe.snapshot.FeeRecordEncoder;
import io.lockstep.sbe.snapshot.FillLimitRecordEncoder;
import io.lockstep.sbe.snapshot.HaltedInstrumentRecordEncoder;
import io.lockstep.sbe.snapshot.InstrumentRecordEncoder;
import io.lockstep.sbe.snapshot.LastPriceRecordEncoder;
import io.lockstep.sbe.snapshot.LeapRecordEncoder;
import io.lockstep.sbe.snapshot.LimitRecordEncoder;
import io.lockstep.sbe.snapshot.MakerProtectionRecordEncoder;
import io.lockstep.sbe.snapshot.MessageBudgetRecordEncoder;
import io.lockstep.sbe.snapshot.OrderExtrasRecordEncoder;
import io.lockstep.sbe.snapshot.OrderFieldsRecordEncoder;
import io.lockstep.sbe.snapshot.OrderLimitsRecordEncoder;
import io.lockstep.sbe.snapshot.OrderListRecordEncoder;
import io.lockstep.sbe.snapshot.OrderRateRecordEncoder;
import io.lockstep.sbe.snapshot.OrderRecordEncoder;
import io.lockstep.sbe.snapshot.PendingOrderRecordEncoder;
import io.lockstep.sbe.snapshot.PendingWithdrawalRecordEncoder;
import io.lockstep.sbe.snapshot.ProofCounterRecordEncoder;
import io.lockstep.sbe.snapshot.SiteRecordEncoder;
import io.lockstep.sbe.snapshot.SnapshotBeginEncoder;
import io.lockstep.sbe.snapshot.SnapshotEndEncoder;
import io.lockstep.sbe.snapshot.TradedIdsRecordEncoder;
import io.lockstep.sbe.snapshot.TradedIdsRecordEncoder.KeysEncoder;
import io.lockstep.sbe.snapshot.TrailingRemainderRecordEncoder;
import io.lockstep.sbe.snapshot.TrailingStopRecordEncoder;
import io.lockstep.sbe.snapshot.TransferRecordEncoder;
import io.lockstep.sbe.snapshot.TransferRuleRecordEncoder;
import io.lockstep.sbe.snapshot.UnconfirmedHoldRecordEncoder;
import io.lockstep.sbe.snapshot.UnsettledRecordEncoder;
import io.lockstep.sbe.snapshot.VarDataEncodingEncoder;
import io.lockstep.sbe.snapshot.VerdictLogRecordEncoder;
import io.lockstep.sbe.snapshot.VerdictRecordEncoder;
import io.lockstep.service.codec.ApprovalCodec;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.codec.SealedFields;
import io.lockstep.service.verdict.CommandBars;
import io.lockstep.service.verdict.MessageBudget;
import io.lockstep.service.verdict.MessageBudgets;
import io.lockstep.service.verdict.ProofCounters;
import io.lockstep.service.verdict.Verdict;
import io.lockstep.service.verdict.VerdictLog;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.MutableDirectBuffer;

/** Writes a snapshot of the whole state. Its first and last records let {@link SnapshotLoader} detect truncation. */
public final class SnapshotTaker implements StateVisitor
{
    private static final int BODY_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SnapshotBeginEncoder snapshotBegin = new SnapshotBeginEncoder();
    private final FeatureLevelRecordEncoder featureLevelRecord = new FeatureLevelRecordEncoder();
    private final AssetRecordEncoder assetRecord = new AssetRecordEncoder();
    private final InstrumentRecordEncoder instrumentRecord = new InstrumentRecordEncoder();
    private final LastPriceRecordEncoder lastPriceRecord = new LastPriceRecordEncoder();
    private final HaltedInstrumentRecordEncoder haltedInstrumentRecord = new HaltedInstrumentRecordEncoder();
    private final AccountRecordEncoder accountRecord = new AccountRecordEncoder();
    private final BalanceRecordEncoder balanceRecord = new BalanceRecordEncoder();
    private final OrderRecordEncoder orderRecord = new OrderRecordEncoder();
    private final ClosedOrderRecordEncoder closedOrderRecord = new ClosedOrderRecordEncoder();
    private final ClosedOrderStepsRecordEncoder closedOrderStepsRecord = new ClosedOrderStepsRecordEncoder();
    private final TradedIdsRecordEncoder tradedIdsRecord = new TradedIdsRecordEncoder();
    private final TransferRecordEncoder transferRecord = new TransferRecordEncoder();
    private final PendingWithdrawalRecordEncoder pendingWithdrawalRecord = new PendingWithdrawalRecordEncoder();
    private final FeeRecordEncoder feeRecord = new FeeRecordEncoder();
    private final OrderListRecordEncoder orderListRecord = new OrderListRecordEncoder();
    private final CountdownRecordEncoder countdownRecord = new CountdownRecordEncoder();
    private final OrderRateRecordEncoder orderRateRecord = new OrderRateRecordEncoder();
    private final TrailingStopRecordEncoder trailingStopRecord = new TrailingStopRecordEncoder();
    private final TrailingRemainderRecordEncoder remainderRecord = new TrailingRemainderRecordEncoder();
    private final PendingOrderRecordEncoder pendingOrderRecord = new PendingOrderRecordEncoder();
    private final OrderExtrasRecordEncoder orderExtrasRecord = new OrderExtrasRecordEncoder();
    private final OrderFieldsRecordEncoder orderFieldsRecord = new OrderFieldsRecordEncoder();
    private final OrderLimitsRecordEncoder orderLimitsRecord = new OrderLimitsRecordEncoder();
    private final FillLimitRecordEncoder fillLimitRecord = new FillLimitRecordEncoder();
    private final MakerProtectionRecordEncoder protectionRecord = new MakerProtectionRecordEncoder();
    private final ApiKeyRecordEncoder apiKeyRecord = new ApiKeyRecordEncoder();
    private final VarDataEncodingEncoder sealedHeader = new VarDataEncodingEncoder();
    private final VerdictRecordEncoder verdictRecord = new VerdictRecordEncoder();
    private final VerdictLogRecordEncoder verdictLogRecord = new VerdictLogRecordEncoder();
    private final SnapshotEndEncoder snapshotEnd = new SnapshotEndEncoder();
    private final BufferClaim claim = new BufferClaim();
    private final SnapshotSink sink;
    private long recordCount;

    public SnapshotTaker(final SnapshotSink sink)
    {
        this.sink = sink;
    }

    public void take(final ExchangeStateMachine core, final EventStreamState events, final VerdictStore verdicts)
    {
        claim(SnapshotBeginEncoder.BLOCK_LENGTH);
        snapshotBegin.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .eventSeq(events.eventSeq())
            .eventPosition(events.eventPosition())
            .chainHash(events.chainHash())
            .chainId(core.chainId())
            .leadershipTermId(events.leadershipTermId())
            .lastTimeNs(core.nowNs())
            .nextOrderId(core.nextOrderId())
            .nextTradeId(core.nextTradeId())
            .ackedEventSeq(events.ackedEventSeq())
            .ackedPosition(events.ackedPosition())
            .streamTermLength(EventStream.TERM_LENGTH)
            .streamMtuLength(EventStream.MTU_LENGTH)
            .streamInitialTermId(EventStream.INITIAL_TERM_ID)
            .initialised(0 != core.chainId() ? Bool.TRUE : Bool.FALSE);
        claim.commit();

        recordCount = 0;
        if (0 != core.featureLevel())
        {
            claim(FeatureLevelRecordEncoder.BLOCK_LENGTH);
            featureLevelRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .featureLevel(core.featureLevel())
                .inverse(~core.featureLevel());
            claim.commit();
        }
        core.visit(this);
        if (Feature.STORED_VERDICTS.isOn(core.featureLevel()))
        {
            verdicts.logs().forEach(this::take);
        }
        take(verdicts.proofCounters);
        take(verdicts.bars);
        take(verdicts.budgets);

        final long writtenCount = recordCount;
        claim(SnapshotEndEncoder.BLOCK_LENGTH);
        snapshotEnd.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .recordCount(writtenCount)
            .stateHash(core.stateHash());
        claim.commit();
    }

    private void take(final VerdictLog log)
    {
        final Verdict verdict = new Verdict();
        for (int place = 0; place < log.size(); place++)
        {
            log.read(place, verdict);
            claim(VerdictRecordEncoder.BLOCK_LENGTH);
            verdictRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .key(verdict.key)
                .digest(verdict.digest)
                .accountId(verdict.accountId)
                .requestTimeNs(verdict.requestTimeNs)
                .clusterTimeNs(verdict.clusterTimeNs)
                .eventSeq(verdict.eventSeq)
                .correlationId(verdict.correlationId)
                .value(verdict.value)
                .result(verdict.packResult());
            claim.commit();
        }
        claim(VerdictLogRecordEncoder.BLOCK_LENGTH);
        verdictLogRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .evictedRequestTimeNs(log.evictedRequestTimeNs())
            .evictedClusterTimeNs(log.evictedClusterTimeNs())
            .checksum(log.checksum());
        claim.commit();
    }

    private void take(final ProofCounters counters)
    {
        for (final long sessionId : counters.sessionIds())
        {
            final long counter = counters.get(sessionId);
            claim(ProofCounterRecordEncoder.BLOCK_LENGTH);
            new ProofCounterRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .sessionId(sessionId)
                .counter(counter)
                .checksum(~(sessionId ^ counter));
            claim.commit();
        }
    }

    private void take(final CommandBars bars)
    {
        for (int i = 0; i < bars.size(); i++)
        {
            claim(CommandBarRecordEncoder.BLOCK_LENGTH);
            new CommandBarRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .fingerprint(bars.fingerprint(i))
                .sinceNs(bars.sinceNs(i))
                .checksum(~(bars.fingerprint(i) ^ bars.sinceNs(i)));
            claim.commit();
        }
    }

    private void take(final MessageBudgets budgets)
    {
        if (MessageLimit.UNLIMITED != budgets.limitOfAll())
        {
            takeBudget(MessageBudgets.ALL_KEYS, budgets.limitOfAll(), 0, 0);
        }
        budgets.withState().forEach((it) -> takeBudget(it.keyName(), it.ownLimit(), it.usedNs(), it.timestampNs()));
    }

    private void takeBudget(final String keyName, final int limit, final long usedNs, final long timestampNs)
    {
        claim(MessageBudgetRecordEncoder.BLOCK_LENGTH);
        new MessageBudgetRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .usedNs(usedNs)
            .timestampNs(timestampNs)
            .checksum(MessageBudget.checksum(keyName, limit, usedNs, timestampNs))
            .messagesPerSecond(limit)
            .keyName(keyName);
        claim.commit();
    }

    private void claim(final int blockLength)
    {
        recordCount++;
        sink.claim(BODY_OFFSET + blockLength, claim);
    }

    private MutableDirectBuffer buffer()
    {
        return claim.buffer();
    }

    private int body()
    {
        return claim.offset() + BODY_OFFSET;
    }

    @Override
    public void onAsset(final Asset asset, final long netDeposits)
    {
        claim(AssetRecordEncoder.BLOCK_LENGTH);
        assetRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .assetId(asset.assetId())
            .scale(asset.scale())
            .netDeposits(netDeposits);
        AsciiFields.put(buffer(), body() + AssetRecordEncoder.codeEncodingOffset(), asset.code());
        claim.commit();
    }

    @Override
    public void onInstrument(final Instrument instrument)
    {
        final InstrumentDefinition definition = instrument.definition();
        final long lastTradePriceTicks = instrument.steps().ticks(instrument.lastTradePrice());
        claim(InstrumentRecordEncoder.BLOCK_LENGTH);
        instrumentRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .tickSize(definition.tickSize())
            .minPrice(definition.minPrice())
            .maxPrice(definition.maxPrice())
            .lotSize(definition.lotSize())
            .minQuantity(definition.minQuantity())
            .maxQuantity(definition.maxQuantity())
            .minNotional(definition.minNotional())
            .maxNotional(definition.maxNotional())
            .referencePrice(definition.referencePrice())
            .lastTradePriceTicks(Quantities.NULL_VALUE == lastTradePriceTicks ?
                InstrumentRecordEncoder.lastTradePriceTicksNullValue() : lastTradePriceTicks)
            .instrumentId(definition.instrumentId())
            .baseAssetId(definition.baseAssetId())
            .quoteAssetId(definition.quoteAssetId())
            .maxOpenOrders(definition.maxOpenOrders())
            .makerFeePpm(definition.makerFeePpm())
            .takerFeePpm(definition.takerFeePpm())
            .ownMakerFeePpm(instrument.makerFeePpm())
            .ownTakerFeePpm(instrument.takerFeePpm())
            .priceBandBps(definition.priceBandBps())
            .priceScale((short)definition.priceScale())
            .quantityScale((short)definition.quantityScale())
            .instrumentStatus(InstrumentStatus.get((short)instrument.status().code()))
            .initialStatus(InstrumentStatus.get((short)definition.status().code()));
        AsciiFields.put(buffer(), body() + InstrumentRecordEncoder.symbolEncodingOffset(), definition.symbol());
        claim.commit();

        if (!instrument.isLastPriceInTicks())
        {
            claim(LastPriceRecordEncoder.BLOCK_LENGTH);
            lastPriceRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .lastTradePrice(instrument.lastTradePrice())
                .operatorPrice(instrument.operatorPrice())
                .instrumentId(instrument.instrumentId());
            claim.commit();
        }
        if (null != instrument.statusBeforeHalt())
        {
            claim(HaltedInstrumentRecordEncoder.BLOCK_LENGTH);
            haltedInstrumentRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .instrumentId(instrument.instrumentId())
                .statusBeforeHalt(InstrumentStatus.get((short)instrument.statusBeforeHalt().code()));
            claim.commit();
        }
    }

    @Override
    public void onAccount(final Account account)
    {
        claim(AccountRecordEncoder.BLOCK_LENGTH);
        accountRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .accountId(account.accountId())
            .accountSeq(account.accountSeq())
            .forgottenRequestTimeNs(account.forgottenRequestTimeNs())
            .feeGroupId(account.feeGroupId())
            .accountStatus(AccountStatus.get((short)account.status().code()));
        claim.commit();
    }

    @Override
    public void onBalance(
        final Account account, final int assetId, final long available, final long held, final long version)
    {
        claim(BalanceRecordEncoder.BLOCK_LENGTH);
        balanceRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .accountId(account.accountId())
            .available(available)
            .held(held)
            .version(version)
            .assetId(assetId);
        claim.commit();
    }

    @Override
    public void onOrder(final Order order)
    {
        if (order.hasExtras())
        {
            final OrderFieldValues fields = order.fields();
            claim(OrderExtrasRecordEncoder.BLOCK_LENGTH);
            orderExtrasRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .strategyId(fields.shortFormStrategyId())
                .decrementedLots(order.decrementedLots())
                .strategyType(fields.shortFormStrategyType())
                .amendmentCount(order.amendmentCount())
                .pegPriceType(PegPriceType.get((short)order.pegPriceType().code()))
                .pegOffset((short)order.pegOffset());
            claim.commit();
            if (fields.isExtended())
            {
                claim(OrderFieldsRecordEncoder.BLOCK_LENGTH);
                OrderFieldsCodec.put(
                    orderFieldsRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader).fields(), fields);
                claim.commit();
            }
        }

        claim(OrderRecordEncoder.BLOCK_LENGTH);
        orderRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .priceTicks(order.priceTicks())
            .quantityLots(order.quantityLots())
            .quoteQuantity(order.quoteQuantity())
            .leavesLots(order.leavesLots())
            .cumLots(order.cumLots())
            .cumQuoteAmount(order.cumQuoteAmount())
            .heldAmount(order.heldAmount())
            .createTimeNs(order.createTimeNs())
            .fingerprint(order.fingerprint())
            .requestTimeNs(order.requestTimeNs())
            .stopPriceTicks(order.stopPriceTicks())
            .displayLots(order.displayLots())
            .shownLots(order.shownLots())
            .expireTimeNs(order.expireTimeNs())
            .instrumentId(order.instrument().instrumentId())
            .side(Side.get((short)order.side().code()))
            .orderType(OrderType.get((short)order.orderType().code()))
            .timeInForce(TimeInForce.get((short)order.timeInForce().code()))
            .selfTradePrevention(SelfTradePrevention.get((short)order.selfTradePrevention().code()))
            .triggered(order.isTriggered() ? Bool.TRUE : Bool.FALSE);
        AsciiFields.put(buffer(), body() + OrderRecordEncoder.clientOrderIdEncodingOffset(), order.clientOrderId());
        claim.commit();
    }

    @Override
    public void onClosedOrder(final OrderState order)
    {
        if (order.hasEarlierSteps())
        {
            claim(ClosedOrderStepsRecordEncoder.BLOCK_LENGTH);
            closedOrderStepsRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .tickSize(order.steps().tickSize())
                .lotSize(order.steps().lotSize());
            claim.commit();
        }

        final int blockLength = ClosedOrderRecordEncoder.BLOCK_LENGTH + ClosedOrderTrailer.length(order);
        claim(blockLength);
        closedOrderRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .priceTicks(order.priceTicks())
            .quantityLots(order.quantityLots())
            .quoteQuantity(order.quoteQuantity())
            .cumLots(order.cumLots())
            .cumQuoteAmount(order.cumQuoteAmount())
            .createTimeNs(order.createTimeNs())
            .fingerprint(order.fingerprint())
            .requestTimeNs(order.requestTimeNs())
            .stopPriceTicks(order.stopPriceTicks())
            .instrumentId(order.instrumentId())
            .side(Side.get((short)order.side().code()))
            .orderType(OrderType.get((short)order.orderType().code()))
            .timeInForce(TimeInForce.get((short)order.timeInForce().code()))
            .orderStatus(OrderStatus.get((short)order.status().code()))
            .closeReason(CloseReason.get((short)order.closeReason().code()));
        AsciiFields.put(
            buffer(), body() + ClosedOrderRecordEncoder.clientOrderIdEncodingOffset(), order.clientOrderId());
        messageHeader.blockLength(blockLength);
        ClosedOrderTrailer.write(buffer(), body() + ClosedOrderRecordEncoder.BLOCK_LENGTH, order);
        claim.commit();
    }

    @Override
    public void onTradedIds(final long evictedSecond, final long[] keys, final int count)
    {
        claim(TradedIdsRecordEncoder.BLOCK_LENGTH + KeysEncoder.sbeHeaderSize() + count * KeysEncoder.sbeBlockLength());
        final KeysEncoder entries = tradedIdsRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .evictedSecond(evictedSecond)
            .keysCount(count);
        for (int i = 0; i < count; i++)
        {
            entries.next().key(keys[i]);
        }
        claim.commit();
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
        claim(TransferRecordEncoder.BLOCK_LENGTH);
        transferRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .accountId(accountId)
            .appliedTimeNs(appliedTimeNs)
            .fingerprint(fingerprint)
            .available(available)
            .held(held)
            .kind((short)kind);
        AsciiFields.put(buffer(), body() + TransferRecordEncoder.transferIdEncodingOffset(), transferId);
        claim.commit();
    }

    @Override
    public void onPendingWithdrawal(
        final long accountId, final RequestId transferId, final int assetId, final long amount)
    {
        claim(PendingWithdrawalRecordEncoder.BLOCK_LENGTH);
        pendingWithdrawalRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .accountId(accountId)
            .amount(amount)
            .assetId(assetId);
        AsciiFields.put(buffer(), body() + PendingWithdrawalRecordEncoder.transferIdEncodingOffset(), transferId);
        claim.commit();
    }

    @Override
    public void onFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        claim(FeeRecordEncoder.BLOCK_LENGTH);
        feeRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .feeGroupId(feeGroupId)
            .instrumentId(FeeTable.EVERYWHERE == instrumentId ? FeeRecordEncoder.instrumentIdNullValue() : instrumentId)
            .makerFeePpm(makerFeePpm)
            .takerFeePpm(takerFeePpm);
        claim.commit();
    }

    @Override
    public void onOrderList(
        final long listId,
        final long accountId,
        final io.lockstep.core.types.ContingencyType contingencyType,
        final RequestId clientListId)
    {
        claim(OrderListRecordEncoder.BLOCK_LENGTH);
        orderListRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .orderListId(listId)
            .accountId(accountId)
            .contingencyType(ContingencyType.get((short)contingencyType.code()));
        AsciiFields.put(buffer(), body() + OrderListRecordEncoder.clientListIdEncodingOffset(), clientListId);
        claim.commit();
    }

    @Override
    public void onCountdown(final long accountId, final int instrumentId, final long deadlineNs)
    {
        claim(CountdownRecordEncoder.BLOCK_LENGTH);
        countdownRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .accountId(accountId)
            .deadlineNs(deadlineNs)
            .instrumentId(0 == instrumentId ? CountdownRecordEncoder.instrumentIdNullValue() : instrumentId);
        claim.commit();
    }

    @Override
    public void onApiKey(final ApiKeyState key)
    {
        final int sealedOffset = ApiKeyRecordEncoder.BLOCK_LENGTH + ApiKeyRecordEncoder.sealedKeyHeaderLength();
        claim(sealedOffset + key.sealedLength);
        apiKeyRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .digestHigh(key.digestHigh)
            .digestLow(key.digestLow)
            .accountId(key.accountId)
            .keyVersion(key.version)
            .issuedTimeNs(key.issuedTimeNs)
            .listenOpenedTimeNs(key.listenOpenedTimeNs)
            .listenExpireTimeNs(key.listenExpireTimeNs)
            .permissions(key.permissions);
        AsciiFields.put(buffer(), body() + ApiKeyRecordEncoder.nameEncodingOffset(), key.name);
        AsciiFields.put(buffer(), body() + ApiKeyRecordEncoder.issuedByEncodingOffset(), key.issuedBy);
        sealedHeader.wrap(buffer(), body() + ApiKeyRecordEncoder.BLOCK_LENGTH).length(key.sealedLength);
        SealedFields.put(buffer(), body() + sealedOffset, key.sealedLength, key);
        claim.commit();
    }

    @Override
    public void onControl(final ClosureReason closure, final long lastApprovalId)
    {
        claim(ControlRecordEncoder.BLOCK_LENGTH);
        new ControlRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .lastApprovalId(lastApprovalId)
            .closure(io.lockstep.sbe.common.ClosureReason.get((short)closure.code()));
        claim.commit();
    }

    @Override
    public void onApprovalRule(final int assetId, final ApprovalRule rule)
    {
        claim(ApprovalRuleRecordEncoder.BLOCK_LENGTH);
        new ApprovalRuleRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .adjustmentsAbove(rule.adjustmentsAbove)
            .withdrawalsAbove(rule.withdrawalsAbove)
            .assetId(assetId);
        claim.commit();
        if (rule.hasTransferRule())
        {
            claim(TransferRuleRecordEncoder.BLOCK_LENGTH);
            new TransferRuleRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .depositsAbove(rule.depositsAbove)
                .transfersAbove(rule.transfersAbove)
                .assetId(assetId);
            claim.commit();
        }
    }

    @Override
    public void onUnconfirmedHold(final long accountId, final RequestId transferId)
    {
        claim(UnconfirmedHoldRecordEncoder.BLOCK_LENGTH);
        new UnconfirmedHoldRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .accountId(accountId);
        AsciiFields.put(buffer(), body() + UnconfirmedHoldRecordEncoder.transferIdEncodingOffset(), transferId);
        claim.commit();
    }

    @Override
    public void onLimit(final LimitKind kind, final long value)
    {
        claim(LimitRecordEncoder.BLOCK_LENGTH);
        new LimitRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .limitValue(value).limitCode(kind.code());
        claim.commit();
    }

    @Override
    public void onDiskFull()
    {
        claim(DiskGuardRecordEncoder.BLOCK_LENGTH);
        new DiskGuardRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader).diskFull(Bool.TRUE);
        claim.commit();
    }

    @Override
    public void onUnsettled(final long eventSeq, final long timeNs)
    {
        claim(UnsettledRecordEncoder.BLOCK_LENGTH);
        new UnsettledRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .eventSeq(eventSeq)
            .timeNs(timeNs);
        claim.commit();
    }

    @Override
    public void onLeap(final long lagNs, final long endTimeNs)
    {
        claim(LeapRecordEncoder.BLOCK_LENGTH);
        new LeapRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .lagNs(lagNs)
            .endTimeNs(endTimeNs);
        claim.commit();
    }

    @Override
    public void onSite(final SiteState site)
    {
        claim(SiteRecordEncoder.BLOCK_LENGTH);
        new SiteRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .siteEpoch(site.epoch)
            .requestFloorNs(site.requestFloorNs)
            .inheritedUntilNs(site.inheritedUntilNs)
            .tokenDigest(site.tokenDigest)
            .correctorSessionId(site.correctorSessionId)
            .fenced(site.isFenced ? Bool.TRUE : Bool.FALSE)
            .keysLocked(site.areKeysLocked ? Bool.TRUE : Bool.FALSE);
        claim.commit();
    }

    @Override
    public void onApproval(final Approval approval)
    {
        claim(ApprovalRecordEncoder.BLOCK_LENGTH);
        final ApprovalRecordEncoder record = new ApprovalRecordEncoder()
            .wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .personId(approval.personId)
            .keyPersonId(approval.keyPersonId);
        ApprovalCodec.put(record.approval(), approval);
        claim.commit();
        if (approval.isExtended() || 0 != approval.approverId)
        {
            claim(ApprovalExtrasRecordEncoder.BLOCK_LENGTH);
            new ApprovalExtrasRecordEncoder().wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
                .approverId(approval.approverId)
                .toAccountId(approval.toAccountId)
                .depositsAbove(approval.depositsAbove)
                .transfersAbove(approval.transfersAbove);
            claim.commit();
        }
    }

    @Override
    public void onMakerProtection(final MakerProtection protection)
    {
        claim(MakerProtectionRecordEncoder.BLOCK_LENGTH);
        protectionRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .accountId(protection.accountId)
            .maxQuantity(protection.maxQuantity)
            .intervalNs(protection.intervalNs)
            .intervalEndNs(protection.intervalEndNs)
            .leftQuantity(protection.leftQuantity)
            .instrumentId(protection.instrumentId);
        claim.commit();
    }

    @Override
    public void onFillLimit(final int instrumentId, final int maxFills)
    {
        claim(FillLimitRecordEncoder.BLOCK_LENGTH);
        fillLimitRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .instrumentId(0 == instrumentId ? FillLimitRecordEncoder.instrumentIdNullValue() : instrumentId)
            .maxFills(maxFills);
        claim.commit();
    }

    @Override
    public void onOrderLimits(final int instrumentId, final OrderLimits limits)
    {
        claim(OrderLimitsRecordEncoder.BLOCK_LENGTH);
        orderLimitsRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .instrumentId(0 == instrumentId ? OrderLimitsRecordEncoder.instrumentIdNullValue() : instrumentId)
            .maxOrders(limits.maxOrders())
            .maxAlgoOrders(limits.maxAlgoOrders())
            .maxIcebergOrders(limits.maxIcebergOrders())
            .maxOrderLists(limits.maxOrderLists())
            .maxAmendments(limits.maxAmendments());
        claim.commit();
    }

    @Override
    public void onOrderRates(
        final long accountId, final int perTenSeconds, final int perDay, final int inTenSeconds, final int inDay)
    {
        claim(OrderRateRecordEncoder.BLOCK_LENGTH);
        orderRateRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .accountId(accountId)
            .ordersPer10Seconds(perTenSeconds)
            .ordersPerDay(perDay)
            .ordersIn10Seconds(inTenSeconds)
            .ordersToday(inDay);
        claim.commit();
    }

    @Override
    public void onPendingOrder(final boolean isDue)
    {
        claim(PendingOrderRecordEncoder.BLOCK_LENGTH);
        pendingOrderRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .due(isDue ? Bool.TRUE : Bool.FALSE);
        claim.commit();
    }

    @Override
    public void onTrailingStop(
        final int trailingBps, final boolean isFollowing, final long bestTicks, final long bestRemainder)
    {
        claim(TrailingStopRecordEncoder.BLOCK_LENGTH);
        trailingStopRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader)
            .bestTicks(bestTicks)
            .trailingDelta(trailingBps)
            .following(isFollowing ? Bool.TRUE : Bool.FALSE);
        claim.commit();

        if (0 != bestRemainder)
        {
            claim(TrailingRemainderRecordEncoder.BLOCK_LENGTH);
            remainderRecord.wrapAndApplyHeader(buffer(), claim.offset(), messageHeader).bestRemainder(bestRemainder);
            claim.commit();
        }
    }
}
