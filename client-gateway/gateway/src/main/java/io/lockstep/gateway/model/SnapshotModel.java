package io.lockstep.gateway.model;

import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderProgress;
import io.lockstep.projection.OrderState;
import io.lockstep.projection.OrderTerms;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.snapshot.AccountRecordDecoder;
import io.lockstep.sbe.snapshot.AssetRecordDecoder;
import io.lockstep.sbe.snapshot.BalanceRecordDecoder;
import io.lockstep.sbe.snapshot.FeeRecordDecoder;
import io.lockstep.sbe.snapshot.InstrumentRecordDecoder;
import io.lockstep.sbe.snapshot.OrderListRecordDecoder;
import io.lockstep.sbe.snapshot.OrderRateRecordDecoder;
import io.lockstep.sbe.snapshot.OrderRecordDecoder;
import io.lockstep.sbe.snapshot.PendingOrderRecordDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.sbe.snapshot.SnapshotEndDecoder;
import io.lockstep.sbe.snapshot.TrailingStopRecordDecoder;
import org.agrona.DirectBuffer;

/**
 * Makes a model of the records of a node's snapshot: accounts, balances, open orders, instruments and fees. What a
 * snapshot does not have counts as no longer kept: orders that had ended, and trades. Single-threaded.
 */
public final class SnapshotModel
{
    /** Every exchange has it from its genesis on, so a snapshot does not name it. */
    private static final long REVENUE_ACCOUNT_ID = 1;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SnapshotBeginDecoder begin = new SnapshotBeginDecoder();
    private final AssetRecordDecoder asset = new AssetRecordDecoder();
    private final InstrumentRecordDecoder instrument = new InstrumentRecordDecoder();
    private final AccountRecordDecoder account = new AccountRecordDecoder();
    private final BalanceRecordDecoder balance = new BalanceRecordDecoder();
    private final TrailingStopRecordDecoder trailingStop = new TrailingStopRecordDecoder();
    private final OrderRecordDecoder order = new OrderRecordDecoder();
    private final OrderListRecordDecoder orderList = new OrderListRecordDecoder();
    private final OrderRateRecordDecoder orderRates = new OrderRateRecordDecoder();
    private final FeeRecordDecoder fees = new FeeRecordDecoder();
    private final SnapshotEndDecoder end = new SnapshotEndDecoder();
    private final ReadModel model = new ReadModel();
    private final ModelState state = model.state();
    private MissingHistory missing;
    private long eventPosition;
    private long chainHash;
    private long recordCount;
    /** Of the order whose record comes next. */
    private int trailingDelta;
    private boolean isPending;
    private boolean isWhole;

    /**
     * Take the next record.
     *
     * @param buffer that holds the record.
     * @param offset of its SBE message header.
     * @throws IllegalArgumentException when no model can be made of it.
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
            throw new IllegalArgumentException("record " + templateId + " is at the wrong place");
        }
        recordCount++;
        switch (templateId)
        {
            case SnapshotBeginDecoder.TEMPLATE_ID -> onBegin(begin.wrap(buffer, body, length, version));
            case AssetRecordDecoder.TEMPLATE_ID -> onAsset(asset.wrap(buffer, body, length, version));
            case InstrumentRecordDecoder.TEMPLATE_ID -> onInstrument(instrument.wrap(buffer, body, length, version));
            case AccountRecordDecoder.TEMPLATE_ID -> onAccount(account.wrap(buffer, body, length, version));
            case BalanceRecordDecoder.TEMPLATE_ID -> onBalance(balance.wrap(buffer, body, length, version));
            case PendingOrderRecordDecoder.TEMPLATE_ID -> isPending = true;
            case TrailingStopRecordDecoder.TEMPLATE_ID ->
                trailingDelta = trailingStop.wrap(buffer, body, length, version).trailingDelta();
            case OrderRecordDecoder.TEMPLATE_ID -> onOrder(order.wrap(buffer, body, length, version));
            case OrderListRecordDecoder.TEMPLATE_ID -> onOrderList(orderList.wrap(buffer, body, length, version));
            case OrderRateRecordDecoder.TEMPLATE_ID -> onOrderRates(orderRates.wrap(buffer, body, length, version));
            case FeeRecordDecoder.TEMPLATE_ID -> onFees(fees.wrap(buffer, body, length, version));
            case SnapshotEndDecoder.TEMPLATE_ID ->
            {
                // It counts itself, but not the record of the beginning.
                isWhole = end.wrap(buffer, body, length, version).recordCount() == recordCount - 2;
                if (!isWhole)
                {
                    throw new IllegalArgumentException(end.recordCount() + " records expected, " + recordCount);
                }
            }
            default ->
            {
                // What the core alone needs, such as the transfers that it remembers.
            }
        }
    }

    /**
     * Whether the first record was taken; {@link #eventSeq()} is known from then on.
     *
     * @return true if so.
     */
    public boolean hasBegun()
    {
        return null != missing;
    }

    /**
     * Whether the last record was taken.
     *
     * @return true if so.
     */
    public boolean isWhole()
    {
        return isWhole;
    }

    /**
     * The last event before the snapshot.
     *
     * @return its sequence; 0 when there was none.
     */
    public long eventSeq()
    {
        return model.eventSeq();
    }

    /**
     * Where the event stream goes on after the snapshot.
     *
     * @return position, bytes.
     */
    public long eventPosition()
    {
        return eventPosition;
    }

    /**
     * Of the last event before the snapshot.
     *
     * @return unsigned.
     */
    public long chainHash()
    {
        return chainHash;
    }

    /**
     * What was made of the records.
     *
     * @return the model.
     */
    public ReadModel model()
    {
        return model;
    }

    private void onBegin(final SnapshotBeginDecoder record)
    {
        eventPosition = record.eventPosition();
        chainHash = record.chainHash();
        missing = new MissingHistory(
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
        if (null != known.instrument(restored.symbol()) || restored.compactSymbol().isEmpty())
        {
            // The one that was created first has the short name, and a snapshot does not tell which it was.
            throw new IllegalArgumentException("the name of " + restored.symbol() + " depends on older events");
        }
        final long lastTicks = record.lastTradePriceTicks();
        state.referenceData = known.with(restored);
        final BookView book = state.bookOf(restored.instrumentId());
        if (InstrumentRecordDecoder.lastTradePriceTicksNullValue() != lastTicks)
        {
            book.miss(new TradeView(missing.tradeId(), lastTicks * record.tickSize(), 0, 0, missing.timeNs(), false));
        }
    }

    private void onAccount(final AccountRecordDecoder record)
    {
        final AccountView restored = state.accountOf(record.accountId());
        restored.change(record.accountStatus(), record.feeGroupId());
        restored.money().miss(missing);
        model.orderLists().miss(record.accountId(), missing);
    }

    private void onBalance(final BalanceRecordDecoder record)
    {
        if (0 == record.version())
        {
            return; // the core has room for it, and it never changed
        }
        state.balanceCount++;
        state.accountOf(record.accountId()).restore(
            new BalanceView(record.assetId(), record.available(), record.held(), record.version()),
            missing.timeNs());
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
        final OrderRates.Limits limits = new OrderRates.Limits(record.ordersPer10Seconds(), record.ordersPerDay());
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
            isPending || (OrderState.isConditional(record.orderType()) && Bool.TRUE != record.triggered());
        final boolean hasFills = 0 != record.cumLots();
        final OrderStatus status = isPending ? OrderStatus.PENDING_NEW : isWaiting ? OrderStatus.PENDING_TRIGGER :
            hasFills ? OrderStatus.PARTIALLY_FILLED : OrderStatus.NEW;
        // A snapshot has only the time of creation. Its own time stands for later changes.
        final OrderView restored = new OrderView(terms, new OrderProgress(
            record.leavesLots() * lot, isWaiting ? 0 : record.shownLots() * lot, record.cumLots() * lot,
            record.cumQuoteAmount(), isWaiting ? OrderState.NONE : record.createTimeNs(),
            hasFills ? missing.timeNs() : record.createTimeNs(), missing.eventSeq(), status, CloseReason.NONE, true,
            OrderState.NO_LIST, trailingDelta, OrderState.NONE));
        trailingDelta = 0;
        isPending = false;
        state.orders.restore(restored);
        state.orders.amendments.miss(restored);
    }

    /** It comes after its orders, of which one is open. */
    private void onOrderList(final OrderListRecordDecoder record)
    {
        final int orderCount = switch (record.contingencyType())
        {
            case OCO, OTO -> 2;
            case OTOCO -> 3;
            default -> throw new IllegalArgumentException(
                "an order list has an unknown type: " + record.contingencyType());
        };
        final long first = record.orderListId();
        OrderState open = model.order(first);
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
        return OrderState.NONE == count ? OrderState.NONE : count * step;
    }
}
