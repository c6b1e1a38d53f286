package io.lockstep.service.snapshot;

import io.aeron.Image;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.lockstep.core.Approval;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.SiteState;
import io.lockstep.core.StateRestorer;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.FeeTable;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.Steps;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import io.lockstep.sbe.snapshot.AccountRecordDecoder;
import io.lockstep.sbe.snapshot.ApiKeyRecordDecoder;
import io.lockstep.sbe.snapshot.ApprovalExtrasRecordDecoder;
import io.lockstep.sbe.snapshot.ApprovalRecordDecoder;
import io.lockstep.sbe.snapshot.ApprovalRuleRecordDecoder;
import io.lockstep.sbe.snapshot.AssetRecordDecoder;
import io.lockstep.sbe.snapshot.BalanceRecordDecoder;
import io.lockstep.sbe.snapshot.ClosedOrderRecordDecoder;
import io.lockstep.sbe.snapshot.ClosedOrderStepsRecordDecoder;
import io.lockstep.sbe.snapshot.CommandBarRecordDecoder;
import io.lockstep.sbe.snapshot.ControlRecordDecoder;
import io.lockstep.sbe.snapshot.CountdownRecordDecoder;
import io.lockstep.sbe.snapshot.DiskGuardRecordDecoder;
import io.lockstep.sbe.snapshot.FeatureLevelRecordDecoder;
import io.lockstep.sbe.snapshot.FeeRecordDecoder;
import io.lockstep.sbe.snapshot.FillLimitRecordDecoder;
import io.lockstep.sbe.snapshot.HaltedInstrumentRecordDecoder;
import io.lockstep.sbe.snapshot.InstrumentRecordDecoder;
import io.lockstep.sbe.snapshot.LastPriceRecordDecoder;
import io.lockstep.sbe.snapshot.LeapRecordDecoder;
import io.lockstep.sbe.snapshot.LimitRecordDecoder;
import io.lockstep.sbe.snapshot.MakerProtectionRecordDecoder;
import io.lockstep.sbe.snapshot.MessageBudgetRecordDecoder;
import io.lockstep.sbe.snapshot.OrderExtrasRecordDecoder;
import io.lockstep.sbe.snapshot.OrderFieldsRecordDecoder;
import io.lockstep.sbe.snapshot.OrderLimitsRecordDecoder;
import io.lockstep.sbe.snapshot.OrderListRecordDecoder;
import io.lockstep.sbe.snapshot.OrderRateRecordDecoder;
import io.lockstep.sbe.snapshot.OrderRecordDecoder;
import io.lockstep.sbe.snapshot.PendingOrderRecordDecoder;
import io.lockstep.sbe.snapshot.PendingWithdrawalRecordDecoder;
import io.lockstep.sbe.snapshot.ProofCounterRecordDecoder;
import io.lockstep.sbe.snapshot.SiteRecordDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.sbe.snapshot.SnapshotEndDecoder;
import io.lockstep.sbe.snapshot.TradedIdsRecordDecoder;
import io.lockstep.sbe.snapshot.TrailingRemainderRecordDecoder;
import io.lockstep.sbe.snapshot.TrailingStopRecordDecoder;
import io.lockstep.sbe.snapshot.TransferRecordDecoder;
import io.lockstep.sbe.snapshot.TransferRuleRecordDecoder;
import io.lockstep.sbe.snapshot.UnconfirmedHoldRecordDecoder;
import io.lockstep.sbe.snapshot.UnsettledRecordDecoder;
import io.lockstep.sbe.snapshot.VerdictLogRecordDecoder;
import io.lockstep.sbe.snapshot.VerdictRecordDecoder;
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
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

import java.util.List;

/**
 * Loads a snapshot into an empty core. It throws unless the snapshot is complete, its state hash matches, and its event
 * stream has this node's term length, MTU and initial term id. The node must then stop.
 */
public final class SnapshotLoader implements FragmentHandler
{
    private static final int FRAGMENT_LIMIT = 64;

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SnapshotBeginDecoder snapshotBegin = new SnapshotBeginDecoder();
    private final FeatureLevelRecordDecoder featureLevelRecord = new FeatureLevelRecordDecoder();
    private final AssetRecordDecoder assetRecord = new AssetRecordDecoder();
    private final InstrumentRecordDecoder instrumentRecord = new InstrumentRecordDecoder();
    private final LastPriceRecordDecoder lastPriceRecord = new LastPriceRecordDecoder();
    private final HaltedInstrumentRecordDecoder haltedInstrumentRecord = new HaltedInstrumentRecordDecoder();
    private final AccountRecordDecoder accountRecord = new AccountRecordDecoder();
    private final BalanceRecordDecoder balanceRecord = new BalanceRecordDecoder();
    private final OrderRecordDecoder orderRecord = new OrderRecordDecoder();
    private final ClosedOrderRecordDecoder closedOrderRecord = new ClosedOrderRecordDecoder();
    private final ClosedOrderStepsRecordDecoder closedOrderStepsRecord = new ClosedOrderStepsRecordDecoder();
    private final TradedIdsRecordDecoder tradedIdsRecord = new TradedIdsRecordDecoder();
    private final TransferRecordDecoder transferRecord = new TransferRecordDecoder();
    private final PendingWithdrawalRecordDecoder pendingWithdrawalRecord = new PendingWithdrawalRecordDecoder();
    private final FeeRecordDecoder feeRecord = new FeeRecordDecoder();
    private final OrderListRecordDecoder orderListRecord = new OrderListRecordDecoder();
    private final CountdownRecordDecoder countdownRecord = new CountdownRecordDecoder();
    private final OrderRateRecordDecoder orderRateRecord = new OrderRateRecordDecoder();
    private final TrailingStopRecordDecoder trailingStopRecord = new TrailingStopRecordDecoder();
    private final TrailingRemainderRecordDecoder remainderRecord = new TrailingRemainderRecordDecoder();
    private final PendingOrderRecordDecoder pendingOrderRecord = new PendingOrderRecordDecoder();
    private final OrderExtrasRecordDecoder orderExtrasRecord = new OrderExtrasRecordDecoder();
    private final OrderLimitsRecordDecoder orderLimitsRecord = new OrderLimitsRecordDecoder();
    private final FillLimitRecordDecoder fillLimitRecord = new FillLimitRecordDecoder();
    /** The options of the next order. The restorer reads them when that order's own record arrives. */
    private final OrderFieldValues options = new OrderFieldValues();
    private final MakerProtectionRecordDecoder protectionRecord = new MakerProtectionRecordDecoder();
    private final ApiKeyRecordDecoder apiKeyRecord = new ApiKeyRecordDecoder();
    private final ApiKeyState apiKey = new ApiKeyState();
    private final VerdictRecordDecoder verdictRecord = new VerdictRecordDecoder();
    private final VerdictLogRecordDecoder verdictLogRecord = new VerdictLogRecordDecoder();
    private final SnapshotEndDecoder snapshotEnd = new SnapshotEndDecoder();
    private final RequestId requestId = new RequestId();
    private final StateRestorer restore;
    private final EventStreamState events;
    private final Verdict verdict = new Verdict();
    private final List<VerdictLog> verdictLogs;
    private final ProofCounters proofCounters;
    private final CommandBars bars;
    private final MessageBudgets budgets;
    private int restoredLogCount;
    private long recordCount;
    private boolean hasBegun;
    private boolean hasEnded;

    public SnapshotLoader(final ExchangeStateMachine core, final EventStreamState events, final VerdictStore verdicts)
    {
        this.verdictLogs = verdicts.logs();
        this.proofCounters = verdicts.proofCounters;
        this.bars = verdicts.bars;
        this.budgets = verdicts.budgets;
        this.restore = core.restore();
        this.events = events;
    }

    public void load(final Image image, final IdleStrategy idleStrategy)
    {
        while (!hasEnded)
        {
            final int fragments = image.poll(this, FRAGMENT_LIMIT);
            Invariants.require(
                hasEnded || fragments > 0 || !(image.isClosed() || image.isEndOfStream()), "snapshot has an end");
            idleStrategy.idle(fragments);
        }
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        messageHeader.wrap(buffer, offset);
        Invariants.require(
            SnapshotBeginDecoder.SCHEMA_ID == messageHeader.schemaId() &&
            messageHeader.version() <= SnapshotBeginDecoder.SCHEMA_VERSION, "snapshot is of a known schema");
        Invariants.require(!hasEnded, "snapshot has nothing after its end");
        final int templateId = messageHeader.templateId();
        Invariants.require(
            hasBegun != (SnapshotBeginDecoder.TEMPLATE_ID == templateId), "snapshot has one begin record, first");
        onRecord(templateId, buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
    }

    private void onRecord(final int templateId, final DirectBuffer buffer, final int body)
    {
        recordCount++;
        switch (templateId)
        {
            case SnapshotBeginDecoder.TEMPLATE_ID -> onBegin(buffer, body);
            case FeatureLevelRecordDecoder.TEMPLATE_ID -> onFeatureLevel(buffer, body);
            case AssetRecordDecoder.TEMPLATE_ID -> onAsset(buffer, body);
            case InstrumentRecordDecoder.TEMPLATE_ID -> onInstrument(buffer, body);
            case LastPriceRecordDecoder.TEMPLATE_ID -> onLastPrice(buffer, body);
            case HaltedInstrumentRecordDecoder.TEMPLATE_ID -> onHaltedInstrument(buffer, body);
            case AccountRecordDecoder.TEMPLATE_ID -> onAccount(buffer, body);
            case BalanceRecordDecoder.TEMPLATE_ID -> onBalance(buffer, body);
            case OrderRecordDecoder.TEMPLATE_ID -> onOrder(buffer, body);
            case ClosedOrderRecordDecoder.TEMPLATE_ID -> onClosedOrder(buffer, body);
            case ClosedOrderStepsRecordDecoder.TEMPLATE_ID -> onClosedOrderSteps(buffer, body);
            case TradedIdsRecordDecoder.TEMPLATE_ID -> onTradedIds(buffer, body);
            case TransferRecordDecoder.TEMPLATE_ID -> onTransfer(buffer, body);
            case PendingWithdrawalRecordDecoder.TEMPLATE_ID -> onPendingWithdrawal(buffer, body);
            case FeeRecordDecoder.TEMPLATE_ID -> onFees(buffer, body);
            case OrderListRecordDecoder.TEMPLATE_ID -> onOrderList(buffer, body);
            case ApiKeyRecordDecoder.TEMPLATE_ID -> onApiKey(buffer, body);
            case CountdownRecordDecoder.TEMPLATE_ID -> onCountdown(buffer, body);
            case ControlRecordDecoder.TEMPLATE_ID -> onControl(buffer, body);
            case ApprovalRuleRecordDecoder.TEMPLATE_ID -> onApprovalRule(buffer, body);
            case ApprovalRecordDecoder.TEMPLATE_ID -> onApproval(buffer, body);
            case ApprovalExtrasRecordDecoder.TEMPLATE_ID -> onApprovalExtras(buffer, body);
            case TransferRuleRecordDecoder.TEMPLATE_ID -> onTransferRule(buffer, body);
            case UnconfirmedHoldRecordDecoder.TEMPLATE_ID -> onUnconfirmedHold(buffer, body);
            case SiteRecordDecoder.TEMPLATE_ID -> onSite(buffer, body);
            case LeapRecordDecoder.TEMPLATE_ID -> onLeap(buffer, body);
            case LimitRecordDecoder.TEMPLATE_ID -> onLimit(buffer, body);
            case DiskGuardRecordDecoder.TEMPLATE_ID -> onDiskGuard(buffer, body);
            case UnsettledRecordDecoder.TEMPLATE_ID -> onUnsettled(buffer, body);
            case OrderLimitsRecordDecoder.TEMPLATE_ID -> onOrderLimits(buffer, body);
            case FillLimitRecordDecoder.TEMPLATE_ID -> onFillLimit(buffer, body);
            case MakerProtectionRecordDecoder.TEMPLATE_ID -> onMakerProtection(buffer, body);
            case OrderRateRecordDecoder.TEMPLATE_ID -> onOrderRates(buffer, body);
            case OrderExtrasRecordDecoder.TEMPLATE_ID -> onOrderExtras(buffer, body);
            case OrderFieldsRecordDecoder.TEMPLATE_ID -> Invariants.require(
                OrderFieldsCodec.get(buffer, body, messageHeader.blockLength(), options), "order's fields are whole");
            case TrailingRemainderRecordDecoder.TEMPLATE_ID -> restore.trailingRemainder(remainderRecord
                .wrap(buffer, body, messageHeader.blockLength(), messageHeader.version()).bestRemainder());
            case TrailingStopRecordDecoder.TEMPLATE_ID, PendingOrderRecordDecoder.TEMPLATE_ID ->
                onBeforeOrder(buffer, body);
            case VerdictRecordDecoder.TEMPLATE_ID, VerdictLogRecordDecoder.TEMPLATE_ID ->
                onVerdict(buffer, body);
            case ProofCounterRecordDecoder.TEMPLATE_ID -> onProofCounter(buffer, body);
            case CommandBarRecordDecoder.TEMPLATE_ID -> onBar(buffer, body);
            case MessageBudgetRecordDecoder.TEMPLATE_ID -> onBudget(buffer, body);
            case SnapshotEndDecoder.TEMPLATE_ID -> onEnd(buffer, body);
            default -> throw new IllegalStateException("snapshot has an unknown record: " + templateId);
        }
    }

    private void onBegin(final DirectBuffer buffer, final int body)
    {
        hasBegun = true;
        recordCount = 0;
        snapshotBegin.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        Invariants.require(
            EventStream.TERM_LENGTH == snapshotBegin.streamTermLength() &&
            EventStream.MTU_LENGTH == snapshotBegin.streamMtuLength() &&
            EventStream.INITIAL_TERM_ID == snapshotBegin.streamInitialTermId(),
            "snapshot has the event stream's term length, MTU and initial term id");
        restore.counters(
            snapshotBegin.chainId(),
            snapshotBegin.lastTimeNs(),
            snapshotBegin.nextOrderId(),
            snapshotBegin.nextTradeId());
        events.restore(
            snapshotBegin.eventSeq(),
            snapshotBegin.eventPosition(),
            snapshotBegin.chainHash(),
            snapshotBegin.leadershipTermId());
        events.restoreAcknowledged(snapshotBegin.ackedEventSeq(), snapshotBegin.ackedPosition());
    }

    private void onFeatureLevel(final DirectBuffer buffer, final int body)
    {
        featureLevelRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        final int featureLevel = featureLevelRecord.featureLevel();
        Invariants.require(~featureLevel == featureLevelRecord.inverse(), "the feature level record is intact");
        Invariants.require(FeatureLevel.isKnown(featureLevel), "this release supports the feature level");
        restore.featureLevel(featureLevel);
    }

    private void onProofCounter(final DirectBuffer buffer, final int body)
    {
        final ProofCounterRecordDecoder record =
            new ProofCounterRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        Invariants.require(
            ~(record.sessionId() ^ record.counter()) == record.checksum() &&
            proofCounters.advance(record.sessionId(), record.counter()), "the proof counter record is intact");
    }

    private void onBar(final DirectBuffer buffer, final int body)
    {
        final CommandBarRecordDecoder record =
            new CommandBarRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        Invariants.require(
            ~(record.fingerprint() ^ record.sinceNs()) == record.checksum() &&
            bars.add(record.fingerprint(), record.sinceNs()), "the record of a barred command is intact");
    }

    private void onBudget(final DirectBuffer buffer, final int body)
    {
        final MessageBudgetRecordDecoder record =
            new MessageBudgetRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        final String keyName = record.keyName();
        final int limit = record.messagesPerSecond();
        Invariants.require(
            MessageBudget.checksum(keyName, limit, record.usedNs(), record.timestampNs()) == record.checksum() &&
            budgets.setLimit(keyName, limit), "the record of a message budget is intact");
        if (record.usedNs() > 0)
        {
            budgets.of(keyName).restore(record.usedNs(), record.timestampNs());
        }
    }

    private void onAsset(final DirectBuffer buffer, final int body)
    {
        assetRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.asset(
            new Asset(
                assetRecord.assetId(),
                assetRecord.scale(),
                AsciiFields.getCode(buffer, body + AssetRecordDecoder.codeEncodingOffset())),
            assetRecord.netDeposits());
    }

    private void onInstrument(final DirectBuffer buffer, final int body)
    {
        instrumentRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        final long lastTradePriceTicks = instrumentRecord.lastTradePriceTicks();
        restore.instrument(
            new InstrumentDefinition(
                instrumentRecord.instrumentId(),
                AsciiFields.getCode(buffer, body + InstrumentRecordDecoder.symbolEncodingOffset()),
                instrumentRecord.baseAssetId(),
                instrumentRecord.quoteAssetId(),
                instrumentRecord.priceScale(),
                instrumentRecord.quantityScale(),
                instrumentRecord.tickSize(),
                instrumentRecord.minPrice(),
                instrumentRecord.maxPrice(),
                instrumentRecord.lotSize(),
                instrumentRecord.minQuantity(),
                instrumentRecord.maxQuantity(),
                instrumentRecord.minNotional(),
                instrumentRecord.maxNotional(),
                instrumentRecord.referencePrice(),
                instrumentRecord.maxOpenOrders(),
                instrumentRecord.makerFeePpm(),
                instrumentRecord.takerFeePpm(),
                instrumentRecord.priceBandBps(),
                InstrumentStatus.of(instrumentRecord.initialStatusRaw())),
            InstrumentStatus.of(instrumentRecord.instrumentStatusRaw()),
            InstrumentRecordDecoder.lastTradePriceTicksNullValue() == lastTradePriceTicks ?
                Quantities.NULL_VALUE : lastTradePriceTicks);
        restore.fees(
            0,
            instrumentRecord.instrumentId(),
            instrumentRecord.ownMakerFeePpm(),
            instrumentRecord.ownTakerFeePpm());
    }

    private void onLastPrice(final DirectBuffer buffer, final int body)
    {
        lastPriceRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.lastPrice(
            lastPriceRecord.instrumentId(), lastPriceRecord.lastTradePrice(), lastPriceRecord.operatorPrice());
    }

    private void onHaltedInstrument(final DirectBuffer buffer, final int body)
    {
        haltedInstrumentRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.haltedInstrument(
            haltedInstrumentRecord.instrumentId(), InstrumentStatus.of(haltedInstrumentRecord.statusBeforeHaltRaw()));
    }

    private void onAccount(final DirectBuffer buffer, final int body)
    {
        accountRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.account(
            accountRecord.accountId(),
            accountRecord.feeGroupId(),
            AccountStatus.of(accountRecord.accountStatusRaw()),
            accountRecord.accountSeq(),
            accountRecord.forgottenRequestTimeNs());
    }

    private void onBalance(final DirectBuffer buffer, final int body)
    {
        balanceRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.balance(
            balanceRecord.accountId(),
            balanceRecord.assetId(),
            balanceRecord.available(),
            balanceRecord.held(),
            balanceRecord.version());
    }

    private void onOrder(final DirectBuffer buffer, final int body)
    {
        orderRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        AsciiFields.get(buffer, body + OrderRecordDecoder.clientOrderIdEncodingOffset(), requestId);
        final OrderDraft order = restore.order(orderRecord.accountId(), orderRecord.instrumentId(), requestId);
        order.orderId = orderRecord.orderId();
        order.fingerprint = orderRecord.fingerprint();
        order.createTimeNs = orderRecord.createTimeNs();
        order.requestTimeNs = orderRecord.requestTimeNs();
        order.side = Side.of(orderRecord.sideRaw());
        order.orderType = OrderType.of(orderRecord.orderTypeRaw());
        order.timeInForce = TimeInForce.of(orderRecord.timeInForceRaw());
        order.selfTradePrevention = SelfTradePrevention.of(orderRecord.selfTradePreventionRaw());
        order.priceTicks = orderRecord.priceTicks();
        order.stopTicks = orderRecord.stopPriceTicks();
        order.quantityLots = orderRecord.quantityLots();
        order.quoteQuantity = orderRecord.quoteQuantity();
        order.displayLots = orderRecord.displayLots();
        order.expireTimeNs = orderRecord.expireTimeNs();
        order.holdAmount = orderRecord.heldAmount();
        restore.openOrder(
            orderRecord.leavesLots(), orderRecord.cumLots(), orderRecord.cumQuoteAmount(), orderRecord.shownLots(),
            Bool.TRUE == orderRecord.triggered());
    }

    private void onClosedOrderSteps(final DirectBuffer buffer, final int body)
    {
        closedOrderStepsRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.closedOrderSteps(new Steps(closedOrderStepsRecord.tickSize(), closedOrderStepsRecord.lotSize()));
    }

    private void onClosedOrder(final DirectBuffer buffer, final int body)
    {
        closedOrderRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        AsciiFields.get(buffer, body + ClosedOrderRecordDecoder.clientOrderIdEncodingOffset(), requestId);
        final OrderDraft order =
            restore.order(closedOrderRecord.accountId(), closedOrderRecord.instrumentId(), requestId);
        order.orderId = closedOrderRecord.orderId();
        order.fingerprint = closedOrderRecord.fingerprint();
        order.createTimeNs = closedOrderRecord.createTimeNs();
        order.requestTimeNs = closedOrderRecord.requestTimeNs();
        order.side = Side.of(closedOrderRecord.sideRaw());
        order.orderType = OrderType.of(closedOrderRecord.orderTypeRaw());
        order.timeInForce = TimeInForce.of(closedOrderRecord.timeInForceRaw());
        order.selfTradePrevention = SelfTradePrevention.NONE;
        order.priceTicks = closedOrderRecord.priceTicks();
        order.stopTicks = closedOrderRecord.stopPriceTicks();
        order.quantityLots = closedOrderRecord.quantityLots();
        order.quoteQuantity = closedOrderRecord.quoteQuantity();
        final int trailer = body + ClosedOrderRecordDecoder.BLOCK_LENGTH;
        final int trailerLength = messageHeader.blockLength() - ClosedOrderRecordDecoder.BLOCK_LENGTH;
        order.displayLots = ClosedOrderTrailer.displayLots(buffer, trailer, trailerLength);
        order.expireTimeNs = Quantities.NULL_VALUE;
        order.holdAmount = 0;
        restore.closedOrder(
            closedOrderRecord.cumLots(), closedOrderRecord.cumQuoteAmount(),
            OrderStatus.of(closedOrderRecord.orderStatusRaw()),
            CloseReason.of(closedOrderRecord.closeReasonRaw()),
            ClosedOrderTrailer.chainRole(buffer, trailer, trailerLength),
            ClosedOrderTrailer.placeInList(buffer, trailer, trailerLength));
    }

    private void onTradedIds(final DirectBuffer buffer, final int body)
    {
        tradedIdsRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        for (final TradedIdsRecordDecoder.KeysDecoder entry : tradedIdsRecord.keys())
        {
            restore.tradedId(tradedIdsRecord.evictedSecond(), entry.key());
        }
    }

    private void onTransfer(final DirectBuffer buffer, final int body)
    {
        transferRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        AsciiFields.get(buffer, body + TransferRecordDecoder.transferIdEncodingOffset(), requestId);
        restore.transfer(
            transferRecord.accountId(),
            requestId,
            transferRecord.kind(),
            transferRecord.appliedTimeNs(),
            transferRecord.fingerprint(),
            transferRecord.available(),
            transferRecord.held());
    }

    private void onPendingWithdrawal(final DirectBuffer buffer, final int body)
    {
        pendingWithdrawalRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        AsciiFields.get(buffer, body + PendingWithdrawalRecordDecoder.transferIdEncodingOffset(), requestId);
        restore.pendingWithdrawal(
            pendingWithdrawalRecord.accountId(),
            requestId,
            pendingWithdrawalRecord.assetId(),
            pendingWithdrawalRecord.amount());
    }

    private void onFees(final DirectBuffer buffer, final int body)
    {
        feeRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        final int instrumentId = feeRecord.instrumentId();
        restore.fees(
            feeRecord.feeGroupId(),
            FeeRecordDecoder.instrumentIdNullValue() == instrumentId ? FeeTable.EVERYWHERE : instrumentId,
            feeRecord.makerFeePpm(),
            feeRecord.takerFeePpm());
    }

    private void onOrderList(final DirectBuffer buffer, final int body)
    {
        orderListRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        AsciiFields.get(buffer, body + OrderListRecordDecoder.clientListIdEncodingOffset(), requestId);
        restore.orderList(
            orderListRecord.orderListId(),
            orderListRecord.accountId(),
            ContingencyType.of(orderListRecord.contingencyTypeRaw()),
            requestId);
    }

    private void onOrderRates(final DirectBuffer buffer, final int body)
    {
        orderRateRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.orderRates(
            orderRateRecord.accountId(), orderRateRecord.ordersPer10Seconds(), orderRateRecord.ordersPerDay(),
            orderRateRecord.ordersIn10Seconds(), orderRateRecord.ordersToday());
    }

    private void onCountdown(final DirectBuffer buffer, final int body)
    {
        countdownRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        final int instrumentId = countdownRecord.instrumentId();
        restore.countdown(
            countdownRecord.accountId(),
            CountdownRecordDecoder.instrumentIdNullValue() == instrumentId ? 0 : instrumentId,
            countdownRecord.deadlineNs());
    }

    private void onApiKey(final DirectBuffer buffer, final int body)
    {
        apiKeyRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        apiKey.reset(apiKeyRecord.digestHigh(), apiKeyRecord.digestLow());
        apiKey.accountId = apiKeyRecord.accountId();
        apiKey.version = apiKeyRecord.keyVersion();
        apiKey.issuedTimeNs = apiKeyRecord.issuedTimeNs();
        apiKey.listenOpenedTimeNs = apiKeyRecord.listenOpenedTimeNs();
        apiKey.listenExpireTimeNs = apiKeyRecord.listenExpireTimeNs();
        apiKey.permissions = apiKeyRecord.permissions();
        AsciiFields.get(buffer, body + ApiKeyRecordDecoder.nameEncodingOffset(), apiKey.name);
        AsciiFields.get(buffer, body + ApiKeyRecordDecoder.issuedByEncodingOffset(), apiKey.issuedBy);
        SealedFields.get(
            buffer, apiKeyRecord.limit() + ApiKeyRecordDecoder.sealedKeyHeaderLength(), apiKeyRecord.sealedKeyLength(),
            apiKey);
        restore.apiKey(apiKey);
    }

    private void onControl(final DirectBuffer buffer, final int body)
    {
        final ControlRecordDecoder record =
            new ControlRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.control(ClosureReason.of(record.closureRaw()), record.lastApprovalId());
    }

    private void onApprovalRule(final DirectBuffer buffer, final int body)
    {
        final ApprovalRuleRecordDecoder record =
            new ApprovalRuleRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.approvalRule(ApprovalKind.RULE, record.assetId(), record.adjustmentsAbove(), record.withdrawalsAbove());
    }

    private void onApprovalExtras(final DirectBuffer buffer, final int body)
    {
        final ApprovalExtrasRecordDecoder record =
            new ApprovalExtrasRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.approvalExtras(
            record.approverId(), record.toAccountId(), record.depositsAbove(), record.transfersAbove());
    }

    private void onTransferRule(final DirectBuffer buffer, final int body)
    {
        final TransferRuleRecordDecoder record =
            new TransferRuleRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.approvalRule(
            ApprovalKind.TRANSFER_RULE, record.assetId(), record.depositsAbove(), record.transfersAbove());
    }

    private void onUnconfirmedHold(final DirectBuffer buffer, final int body)
    {
        final UnconfirmedHoldRecordDecoder record =
            new UnconfirmedHoldRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        AsciiFields.get(buffer, body + UnconfirmedHoldRecordDecoder.transferIdEncodingOffset(), requestId);
        restore.unconfirmedHold(record.accountId(), requestId);
    }

    private void onLimit(final DirectBuffer buffer, final int body)
    {
        final LimitRecordDecoder record =
            new LimitRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.limit(record.limitCode(), record.limitValue());
    }

    private void onDiskGuard(final DirectBuffer buffer, final int body)
    {
        final DiskGuardRecordDecoder record =
            new DiskGuardRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        if (Bool.TRUE == record.diskFull())
        {
            restore.diskFull();
        }
    }

    private void onUnsettled(final DirectBuffer buffer, final int body)
    {
        final UnsettledRecordDecoder record =
            new UnsettledRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.unsettled(record.eventSeq(), record.timeNs());
    }

    private void onLeap(final DirectBuffer buffer, final int body)
    {
        final LeapRecordDecoder record =
            new LeapRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.leap(record.lagNs(), record.endTimeNs());
    }

    private void onSite(final DirectBuffer buffer, final int body)
    {
        final SiteRecordDecoder record =
            new SiteRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        final SiteState site = new SiteState();
        site.epoch = record.siteEpoch();
        site.requestFloorNs = record.requestFloorNs();
        site.inheritedUntilNs = record.inheritedUntilNs();
        site.tokenDigest = record.tokenDigest();
        site.correctorSessionId = record.correctorSessionId();
        site.isFenced = Bool.TRUE == record.fenced();
        site.areKeysLocked = Bool.TRUE == record.keysLocked();
        restore.site(site);
    }

    private void onApproval(final DirectBuffer buffer, final int body)
    {
        final ApprovalRecordDecoder record =
            new ApprovalRecordDecoder().wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        final Approval approval = new Approval();
        approval.personId = record.personId();
        approval.keyPersonId = record.keyPersonId();
        ApprovalCodec.get(record.approval(), approval);
        restore.approval(approval);
    }

    private void onMakerProtection(final DirectBuffer buffer, final int body)
    {
        protectionRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.makerProtection(
            protectionRecord.accountId(), protectionRecord.instrumentId(), protectionRecord.maxQuantity(),
            protectionRecord.intervalNs(), protectionRecord.intervalEndNs(), protectionRecord.leftQuantity());
    }

    private void onFillLimit(final DirectBuffer buffer, final int body)
    {
        fillLimitRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        final int instrumentId = fillLimitRecord.instrumentId();
        restore.fillLimit(
            FillLimitRecordDecoder.instrumentIdNullValue() == instrumentId ? 0 : instrumentId,
            fillLimitRecord.maxFills());
    }

    private void onOrderLimits(final DirectBuffer buffer, final int body)
    {
        orderLimitsRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        final int instrumentId = orderLimitsRecord.instrumentId();
        restore.orderLimits(
            OrderLimitsRecordDecoder.instrumentIdNullValue() == instrumentId ? 0 : instrumentId,
            new OrderLimits(
                orderLimitsRecord.maxOrders(), orderLimitsRecord.maxAlgoOrders(), orderLimitsRecord.maxIcebergOrders(),
                orderLimitsRecord.maxOrderLists(), orderLimitsRecord.maxAmendments()));
    }

    private void onOrderExtras(final DirectBuffer buffer, final int body)
    {
        orderExtrasRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        options.setShortForm(
            orderExtrasRecord.strategyId(), orderExtrasRecord.strategyType(), orderExtrasRecord.pegPriceTypeRaw(),
            orderExtrasRecord.pegOffset());
        restore.orderExtras(options, orderExtrasRecord.decrementedLots(), orderExtrasRecord.amendmentCount());
    }

    /** Reads the trailing-stop or pending-order record that may precede an order's record. */
    private void onBeforeOrder(final DirectBuffer buffer, final int body)
    {
        if (PendingOrderRecordDecoder.TEMPLATE_ID == messageHeader.templateId())
        {
            pendingOrderRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
            restore.pendingOrder(Bool.TRUE == pendingOrderRecord.due());
            return;
        }
        trailingStopRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        restore.trailingStop(
            trailingStopRecord.trailingDelta(), Bool.TRUE == trailingStopRecord.following(),
            trailingStopRecord.bestTicks());
    }

    private void onVerdict(final DirectBuffer buffer, final int body)
    {
        Invariants.require(restoredLogCount < verdictLogs.size(), "snapshot has no verdicts after its last log");
        final VerdictLog log = verdictLogs.get(restoredLogCount);
        if (VerdictLogRecordDecoder.TEMPLATE_ID == messageHeader.templateId())
        {
            verdictLogRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
            log.restoreEvicted(verdictLogRecord.evictedRequestTimeNs(), verdictLogRecord.evictedClusterTimeNs());
            Invariants.require(log.checksum() == verdictLogRecord.checksum(), "verdicts match their checksum");
            restoredLogCount++;
            return;
        }
        verdictRecord.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        verdict.key = verdictRecord.key();
        verdict.digest = verdictRecord.digest();
        verdict.accountId = verdictRecord.accountId();
        verdict.requestTimeNs = verdictRecord.requestTimeNs();
        verdict.clusterTimeNs = verdictRecord.clusterTimeNs();
        verdict.eventSeq = verdictRecord.eventSeq();
        verdict.correlationId = verdictRecord.correlationId();
        verdict.value = verdictRecord.value();
        verdict.unpackResult(verdictRecord.result());
        Invariants.require(
            null != verdict.code && verdict.packResult() == verdictRecord.result(), "a verdict has known codes");
        log.add(verdict);
    }

    private void onEnd(final DirectBuffer buffer, final int body)
    {
        snapshotEnd.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        Invariants.require(recordCount - 1 == snapshotEnd.recordCount(), "snapshot has every record that it counts");
        restore.end(snapshotEnd.stateHash());
        hasEnded = true;
    }
}
