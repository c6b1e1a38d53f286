package io.lockstep.gateway.model;

import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderLimits;
import io.lockstep.projection.OrderProgress;
import io.lockstep.projection.OrderTerms;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.projection.feed.FeedTranslator;
import io.lockstep.projection.feed.PacketSink;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import io.lockstep.sbe.snapshot.AccountRecordDecoder;
import io.lockstep.sbe.snapshot.ApiKeyRecordDecoder;
import io.lockstep.sbe.snapshot.ApprovalExtrasRecordDecoder;
import io.lockstep.sbe.snapshot.ApprovalRecordDecoder;
import io.lockstep.sbe.snapshot.ApprovalRuleRecordDecoder;
import io.lockstep.sbe.snapshot.AssetRecordDecoder;
import io.lockstep.sbe.snapshot.BalanceRecordDecoder;
import io.lockstep.sbe.snapshot.ControlRecordDecoder;
import io.lockstep.sbe.snapshot.FeeRecordDecoder;
import io.lockstep.sbe.snapshot.FillLimitRecordDecoder;
import io.lockstep.sbe.snapshot.InstrumentRecordDecoder;
import io.lockstep.sbe.snapshot.LastPriceRecordDecoder;
import io.lockstep.sbe.snapshot.OrderExtrasRecordDecoder;
import io.lockstep.sbe.snapshot.OrderFieldsRecordDecoder;
import io.lockstep.sbe.snapshot.OrderLimitsRecordDecoder;
import io.lockstep.sbe.snapshot.OrderListRecordDecoder;
import io.lockstep.sbe.snapshot.OrderRateRecordDecoder;
import io.lockstep.sbe.snapshot.OrderRecordDecoder;
import io.lockstep.sbe.snapshot.PendingOrderRecordDecoder;
import io.lockstep.sbe.snapshot.PendingWithdrawalRecordDecoder;
import io.lockstep.sbe.snapshot.SiteRecordDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.sbe.snapshot.SnapshotEndDecoder;
import io.lockstep.sbe.snapshot.TrailingStopRecordDecoder;
import io.lockstep.sbe.snapshot.TransferRuleRecordDecoder;
import io.lockstep.sbe.snapshot.UnconfirmedHoldRecordDecoder;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * Builds a read model from the records of a node snapshot: accounts, balances, open orders, instruments and fees. A
 * snapshot has no closed orders or trades, so the model treats those as evicted. Not thread-safe.
 */
public final class SnapshotModelBuilder
{
    /** Fixed at genesis for every exchange, so a snapshot does not store it. */
    private static final long REVENUE_ACCOUNT_ID = 1;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SnapshotBeginDecoder begin = new SnapshotBeginDecoder();
    private final AssetRecordDecoder asset = new AssetRecordDecoder();
    private final InstrumentRecordDecoder instrument = new InstrumentRecordDecoder();
    private final AccountRecordDecoder account = new AccountRecordDecoder();
    private final BalanceRecordDecoder balance = new BalanceRecordDecoder();
    private final TrailingStopRecordDecoder trailingStop = new TrailingStopRecordDecoder();
    private final OrderExtrasRecordDecoder orderExtras = new OrderExtrasRecordDecoder();
    private final OrderRecordDecoder order = new OrderRecordDecoder();
    private final OrderListRecordDecoder orderList = new OrderListRecordDecoder();
    private final OrderRateRecordDecoder orderRates = new OrderRateRecordDecoder();
    private final OrderLimitsRecordDecoder limits = new OrderLimitsRecordDecoder();
    private final ApiKeyRecordDecoder apiKey = new ApiKeyRecordDecoder();
    private final FeeRecordDecoder fees = new FeeRecordDecoder();
    private final PendingWithdrawalRecordDecoder withdrawal = new PendingWithdrawalRecordDecoder();
    private final SnapshotEndDecoder end = new SnapshotEndDecoder();
    private final ReadModel model = new ReadModel();
    private final ModelState state = model.state();
    /** In the order of the records, which is queue order. The model does not keep that. */
    private final List<OrderView> orders = new ArrayList<>();
    private HistoryGap missing;
    private long eventPosition;
    private long chainHash;
    private long recordCount;
    /** Set by the records that precede an order record, and applied to that order. */
    private int trailingDelta;
    private boolean isPending;
    private final OrderFieldValues fields = new OrderFieldValues();
    private long decrementedLots;
    private boolean isWhole;
    private boolean hasOnlyKeys;

    /** A builder whose model has only the API keys, and so needs little memory. */
    public static SnapshotModelBuilder ofApiKeys()
    {
        final SnapshotModelBuilder builder = new SnapshotModelBuilder();
        builder.hasOnlyKeys = true;
        return builder;
    }

    /**
     * Applies the record whose SBE message header is at {@code offset}.
     *
     * @throws IllegalArgumentException if no model can be built from this snapshot.
     */
    public void onRecord(final DirectBuffer buffer, final int offset)
    {
        header.wrap(buffer, offset);
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        final int length = header.blockLength();
        final int version = header.version();
        final int templateId = header.templateId();
        if (hasBegun() == (SnapshotBeginDecoder.TEMPLATE_ID == templateId) || isWhole)
        {
            throw new IllegalArgumentException("snapshot record is out of order: templateId=" + templateId);
        }
        recordCount++;
        if (hasOnlyKeys && hasBegun() &&
            ApiKeyRecordDecoder.TEMPLATE_ID != templateId && SnapshotEndDecoder.TEMPLATE_ID != templateId)
        {
            return;
        }
        switch (templateId)
        {
            case SnapshotBeginDecoder.TEMPLATE_ID -> onBegin(begin.wrap(buffer, body, length, version));
            case AssetRecordDecoder.TEMPLATE_ID -> onAsset(asset.wrap(buffer, body, length, version));
            case InstrumentRecordDecoder.TEMPLATE_ID -> onInstrument(instrument.wrap(buffer, body, length, version));
            case LastPriceRecordDecoder.TEMPLATE_ID ->
                onLastPrice(new LastPriceRecordDecoder().wrap(buffer, body, length, version));
            case AccountRecordDecoder.TEMPLATE_ID -> onAccount(account.wrap(buffer, body, length, version));
            case BalanceRecordDecoder.TEMPLATE_ID -> onBalance(balance.wrap(buffer, body, length, version));
            case PendingOrderRecordDecoder.TEMPLATE_ID -> isPending = true;
            case TrailingStopRecordDecoder.TEMPLATE_ID ->
                trailingDelta = trailingStop.wrap(buffer, body, length, version).trailingDelta();
            case OrderExtrasRecordDecoder.TEMPLATE_ID -> onExtras(orderExtras.wrap(buffer, body, length, version));
            case OrderFieldsRecordDecoder.TEMPLATE_ID -> OrderFieldsCodec.get(buffer, body, length, fields);
            case OrderRecordDecoder.TEMPLATE_ID -> onOrder(order.wrap(buffer, body, length, version));
            case OrderListRecordDecoder.TEMPLATE_ID -> onOrderList(orderList.wrap(buffer, body, length, version));
            case ControlRecordDecoder.TEMPLATE_ID -> state.referenceData =
                state.referenceData.with(new ControlRecordDecoder().wrap(buffer, body, length, version).closure());
            case ApprovalRuleRecordDecoder.TEMPLATE_ID ->
                onApprovalRule(new ApprovalRuleRecordDecoder().wrap(buffer, body, length, version));
            case ApprovalRecordDecoder.TEMPLATE_ID -> state.approvals.put(
                ApprovalView.of(new ApprovalRecordDecoder().wrap(buffer, body, length, version).approval()));
            case ApprovalExtrasRecordDecoder.TEMPLATE_ID ->
                state.approvals.restore(new ApprovalExtrasRecordDecoder().wrap(buffer, body, length, version));
            case TransferRuleRecordDecoder.TEMPLATE_ID ->
                state.approvals.restore(new TransferRuleRecordDecoder().wrap(buffer, body, length, version));
            case UnconfirmedHoldRecordDecoder.TEMPLATE_ID ->
                onUnconfirmedHold(new UnconfirmedHoldRecordDecoder().wrap(buffer, body, length, version));
            case SiteRecordDecoder.TEMPLATE_ID -> onSite(new SiteRecordDecoder().wrap(buffer, body, length, version));
            case OrderRateRecordDecoder.TEMPLATE_ID -> onOrderRates(orderRates.wrap(buffer, body, length, version));
            case OrderLimitsRecordDecoder.TEMPLATE_ID -> onOrderLimits(limits.wrap(buffer, body, length, version));
            case FillLimitRecordDecoder.TEMPLATE_ID ->
                onFillLimit(new FillLimitRecordDecoder().wrap(buffer, body, length, version));
            case ApiKeyRecordDecoder.TEMPLATE_ID -> state.apiKeys.restore(apiKey.wrap(buffer, body, length, version));
            case FeeRecordDecoder.TEMPLATE_ID -> onFees(fees.wrap(buffer, body, length, version));
            case PendingWithdrawalRecordDecoder.TEMPLATE_ID ->
                state.withdrawals.restore(withdrawal.wrap(buffer, body, length, version));
            case SnapshotEndDecoder.TEMPLATE_ID ->
            {
                // The end record's count excludes the begin and end records.
                isWhole = end.wrap(buffer, body, length, version).recordCount() == recordCount - 2;
                if (!isWhole)
                {
                    throw new IllegalArgumentException(
                        "snapshot declares " + end.recordCount() + " records, but has " + (recordCount - 2));
                }
                state.referenceData = state.referenceData.withoutContestedNames();
            }
            default ->
            {
                // Records that only the core needs, such as transfer ids for deduplication.
            }
        }
    }

    /** Whether the begin record has been applied; {@link #eventSeq()} is valid from then on. */
    public boolean hasBegun()
    {
        return null != missing;
    }

    /** Whether the end record has been applied. */
    public boolean isWhole()
    {
        return isWhole;
    }

    /** The sequence of the last event before the snapshot; 0 if there was none. */
    public long eventSeq()
    {
        return model.eventSeq();
    }

    /** The byte position in the event stream at which replay resumes. */
    public long eventPosition()
    {
        return eventPosition;
    }

    /** The unsigned chain hash of the last event before the snapshot. */
    public long chainHash()
    {
        return chainHash;
    }

    public ReadModel model()
    {
        return model;
    }

    /** A feed that begins a session at this snapshot. Call it before the model has applied an event. */
    public FeedTranslator feedTranslator(final PacketSink increments)
    {
        return FeedTranslator.startAfter(
            missing.eventSeq(), missing.timeNs(), model.referenceData(), orders, increments);
    }

    private void onBegin(final SnapshotBeginDecoder record)
    {
        eventPosition = record.eventPosition();
        chainHash = record.chainHash();
        missing = new HistoryGap(
            record.nextOrderId() - 1, record.nextTradeId() - 1, record.lastTimeNs(), record.eventSeq());
        state.chainId = record.chainId();
        state.revenueAccountId = REVENUE_ACCOUNT_ID;
        state.missing = missing;
        state.eventSeq = missing.eventSeq();
        state.clusterTimeNs = missing.timeNs();
    }

    private void onAsset(final AssetRecordDecoder record)
    {
        state.referenceData = state.referenceData.with(new Asset(record.assetId(), record.code(), record.scale()));
    }

    private void onInstrument(final InstrumentRecordDecoder record)
    {
        final ReferenceData known = model.referenceData();
        final Instrument restored = new Instrument(
            record.instrumentId(), record.symbol(), known.asset(record.baseAssetId()),
            known.asset(record.quoteAssetId()), record.priceScale(), record.quantityScale(), record.tickSize(),
            record.minPrice(), record.maxPrice(), record.lotSize(), record.minQuantity(), record.maxQuantity(),
            record.minNotional(), record.maxNotional(), record.maxOpenOrders(), record.ownMakerFeePpm(),
            record.ownTakerFeePpm(), record.priceBandBps(), record.instrumentStatus(), null);
        final long lastTicks = record.lastTradePriceTicks();
        state.referenceData = known.with(restored);
        final BookView book = state.bookOf(restored.instrumentId());
        book.openingPrice(record.referencePrice());
        if (InstrumentRecordDecoder.lastTradePriceTicksNullValue() != lastTicks)
        {
            book.markMissing(
                new TradeView(missing.tradeId(), lastTicks * record.tickSize(), 0, 0, missing.timeNs(), false));
        }
    }

    private void onLastPrice(final LastPriceRecordDecoder record)
    {
        final BookView book = state.bookOf(record.instrumentId());
        if (LastPriceRecordDecoder.lastTradePriceNullValue() != record.lastTradePrice())
        {
            book.markMissing(new TradeView(missing.tradeId(), record.lastTradePrice(), 0, 0, missing.timeNs(), false));
        }
        if (LastPriceRecordDecoder.operatorPriceNullValue() != record.operatorPrice())
        {
            book.setReferencePrice(record.operatorPrice());
        }
    }

    private void onAccount(final AccountRecordDecoder record)
    {
        final AccountView restored = state.accountOf(record.accountId());
        restored.change(record.accountStatus(), record.feeGroupId());
        restored.money().markMissing(missing);
        model.orderLists().markMissing(record.accountId(), missing);
    }

    private void onBalance(final BalanceRecordDecoder record)
    {
        if (0 == record.version())
        {
            return; // A slot that the core allocated but never used.
        }
        state.balanceCount++;
        state.accountOf(record.accountId()).restore(
            new BalanceView(record.assetId(), record.available(), record.held(), record.version()),
            missing.timeNs());
    }

    private void onApprovalRule(final ApprovalRuleRecordDecoder record)
    {
        state.approvals.put(new ApprovalRegistry.Rule(
            record.assetId(), record.adjustmentsAbove(), record.withdrawalsAbove(), ApprovalRegistry.NO_THRESHOLD,
            ApprovalRegistry.NO_THRESHOLD));
    }

    private void onUnconfirmedHold(final UnconfirmedHoldRecordDecoder record)
    {
        state.withdrawals.mark(record.accountId(), record.transferId(), true);
    }

    private void onSite(final SiteRecordDecoder record)
    {
        state.siteEpoch = record.siteEpoch();
        state.isFenced = Bool.TRUE == record.fenced();
        state.apiKeys.areLocked(Bool.TRUE == record.keysLocked());
    }

    private void onOrderLimits(final OrderLimitsRecordDecoder record)
    {
        final boolean isEverywhere = OrderLimitsRecordDecoder.instrumentIdNullValue() == record.instrumentId();
        state.referenceData = state.referenceData.with(
            isEverywhere ? ModelState.EVERYWHERE : record.instrumentId(), new OrderLimits(
            record.maxOrders(), record.maxAlgoOrders(), record.maxIcebergOrders(), record.maxOrderLists(),
            record.maxAmendments()));
    }

    private void onFillLimit(final FillLimitRecordDecoder record)
    {
        final boolean isEverywhere = FillLimitRecordDecoder.instrumentIdNullValue() == record.instrumentId();
        state.referenceData = state.referenceData.withMaxFills(
            isEverywhere ? ModelState.EVERYWHERE : record.instrumentId(), record.maxFills());
    }

    private void onFees(final FeeRecordDecoder record)
    {
        state.changeFees(
            record.feeGroupId(),
            FeeRecordDecoder.instrumentIdNullValue() == record.instrumentId() ? 0 : record.instrumentId(),
            record.makerFeePpm(), record.takerFeePpm());
    }

    private void onOrderRates(final OrderRateRecordDecoder record)
    {
        final OrderRateTracker.Limits limits =
            new OrderRateTracker.Limits(record.ordersPer10Seconds(), record.ordersPerDay());
        if (OrderRateRecordDecoder.accountIdNullValue() == record.accountId())
        {
            model.orderRates().set(limits);
        }
        else
        {
            model.orderRates().restore(
                record.accountId(), limits, missing.timeNs(), record.ordersIn10Seconds(), record.ordersToday());
        }
    }

    private void onExtras(final OrderExtrasRecordDecoder record)
    {
        fields.setShortForm(record.strategyId(), record.strategyType(), record.pegPriceTypeRaw(), record.pegOffset());
        decrementedLots = record.decrementedLots();
    }

    private void onOrder(final OrderRecordDecoder record)
    {
        final Instrument where = model.referenceData().instrument(record.instrumentId());
        final long tick = where.tickSize();
        final long lot = where.lotSize();
        final OrderTerms terms = new OrderTerms(
            record.orderId(), record.accountId(), record.instrumentId(), record.clientOrderId(),
            times(record.priceTicks(), tick), times(record.quantityLots(), lot), record.quoteQuantity(),
            times(record.stopPriceTicks(), tick), times(record.displayLots(), lot), record.expireTimeNs(),
            record.side(), record.orderType(), record.timeInForce(), record.selfTradePrevention(),
            record.createTimeNs(), OrderView.NO_ORDER);
        final boolean isWaiting =
            isPending || (OrderInfo.isConditional(record.orderType()) && Bool.TRUE != record.triggered());
        final boolean hasFills = 0 != record.cumLots();
        final OrderStatus status = isPending ? OrderStatus.PENDING_NEW : isWaiting ? OrderStatus.PENDING_TRIGGER :
            hasFills ? OrderStatus.PARTIALLY_FILLED : OrderStatus.NEW;
        // A snapshot stores only an order's creation time, so the snapshot's time stands in for the time of the last
        // fill.
        final OrderView restored = new OrderView(terms, new OrderProgress(
            record.leavesLots() * lot, isWaiting ? 0 : record.shownLots() * lot, record.cumLots() * lot,
            record.cumQuoteAmount(), isWaiting ? OrderInfo.NONE : record.createTimeNs(),
            hasFills ? missing.timeNs() : record.createTimeNs(), missing.eventSeq(), status, CloseReason.NONE, true,
            OrderInfo.NO_LIST, trailingDelta, OrderInfo.NONE),
            new OrderExtras(fields, decrementedLots * lot, OrderInfo.NONE, false));
        fields.clear();
        decrementedLots = 0;
        trailingDelta = 0;
        isPending = false;
        orders.add(restored);
        state.orders.restore(restored);
        state.orders.amendments.markMissing(restored);
    }

    /** A list record follows the records of its orders, and at least one of them is open. */
    private void onOrderList(final OrderListRecordDecoder record)
    {
        final int orderCount = switch (record.contingencyType())
        {
            case OCO, OTO, OPO -> 2;
            case OTOCO, OPOCO -> 3;
            default -> throw new IllegalArgumentException(
                "an order list has an unknown type: " + record.contingencyType());
        };
        final long first = record.orderListId();
        OrderInfo open = model.order(first);
        for (int i = 1; null == open; i++)
        {
            open = model.order(first + i);
        }
        state.orders.restore(new OrderListView(
            first, record.accountId(), open.instrumentId(), record.contingencyType(), record.clientListId(),
            orderCount, open.createTimeNs()));
    }

    private static long times(final long count, final long step)
    {
        return OrderInfo.NONE == count ? OrderInfo.NONE : count * step;
    }
}
