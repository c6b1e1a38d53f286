package io.lockstep.gateway.model;

import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderState;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.BalanceLegDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderHoldRaisedDecoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderRatesChangedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything that the gateway can read: reference data, accounts with balances, orders and trades, price levels. A pure
 * function of the event stream up to {@link #eventSeq()}. Between the events of one command it is in between states;
 * read only {@link #isAtCommandBoundary()}. One thread applies and reads.
 */
public final class ReadModel
{
    /** Ended orders kept of one account in one instrument. */
    public static final int DEFAULT_MAX_CLOSED_ORDERS = 2_000;
    /** Trades kept of one account in one instrument, and of one instrument. */
    public static final int DEFAULT_MAX_TRADES = 1_000;

    private static final int INSTRUMENTS_OWN_GROUP = 0;
    private static final int EVERYWHERE = 0;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventHeaderDecoder eventHeader = new EventHeaderDecoder();
    private final GenesisRecordedDecoder genesis = new GenesisRecordedDecoder();
    private final AssetCreatedDecoder assetCreated = new AssetCreatedDecoder();
    private final InstrumentCreatedDecoder instrumentCreated = new InstrumentCreatedDecoder();
    private final AccountCreatedDecoder accountCreated = new AccountCreatedDecoder();
    private final AccountChangedDecoder accountChanged = new AccountChangedDecoder();
    private final InstrumentStatusChangedDecoder instrumentStatusChanged = new InstrumentStatusChangedDecoder();
    private final OrderRatesChangedDecoder orderRatesChanged = new OrderRatesChangedDecoder();
    private final FeesChangedDecoder feesChanged = new FeesChangedDecoder();
    private final BalanceChangedDecoder balanceChanged = new BalanceChangedDecoder();
    private final OrderAcceptedDecoder orderAccepted = new OrderAcceptedDecoder();
    private final OrderTriggeredDecoder orderTriggered = new OrderTriggeredDecoder();
    private final OrderListCreatedDecoder orderListCreated = new OrderListCreatedDecoder();
    private final OrderFollowingDecoder orderFollowing = new OrderFollowingDecoder();
    private final OrderPendingDecoder orderPending = new OrderPendingDecoder();
    private final OrderHoldRaisedDecoder orderHoldRaised = new OrderHoldRaisedDecoder();
    private final OrderMovedDecoder orderMoved = new OrderMovedDecoder();
    private final OrderReducedDecoder orderReduced = new OrderReducedDecoder();
    private final OrderRenamedDecoder orderRenamed = new OrderRenamedDecoder();
    private final OrderReplacedDecoder orderReplaced = new OrderReplacedDecoder();
    private final OrderClosedDecoder orderClosed = new OrderClosedDecoder();
    private final TradeDecoder trade = new TradeDecoder();

    private Long2ObjectHashMap<AccountView> accounts = new Long2ObjectHashMap<>();
    private Map<FeeKey, FeeRates> fees = new HashMap<>();
    private volatile OrderRates orderRates = new OrderRates();
    private AccountMoney.Pools moneyPools = new AccountMoney.Pools();
    private OrderTracker orders;
    private ModelListener listener = ModelListener.NONE;
    private ReferenceData referenceData = ReferenceData.EMPTY;
    private MissingHistory missing;
    private long revenueAccountId;
    private long chainId;
    private long eventSeq;
    private long clusterTimeNs;
    private long versionGapCount;
    private boolean atCommandBoundary = true;

    /** Instrument 0 stands for wherever the group has no rates of its own. */
    private record FeeKey(int feeGroupId, int instrumentId) implements Comparable<FeeKey>
    {
        @Override
        public int compareTo(final FeeKey other)
        {
            return feeGroupId == other.feeGroupId ? Integer.compare(instrumentId, other.instrumentId) :
                Integer.compare(feeGroupId, other.feeGroupId);
        }
    }

    /** A model that keeps the default number of closed orders and trades. */
    public ReadModel()
    {
        this(DEFAULT_MAX_CLOSED_ORDERS, DEFAULT_MAX_TRADES);
    }

    /**
     * An empty model.
     *
     * @param maxClosedOrders kept of one account in one instrument.
     * @param maxTrades       kept of one account in one instrument, and of one instrument.
     */
    public ReadModel(final int maxClosedOrders, final int maxTrades)
    {
        this.orders = new OrderTracker(this::accountOf, maxClosedOrders, maxTrades);
    }

    /**
     * Tell somebody of all that changes from here on.
     *
     * @param modelListener to call on this thread.
     */
    public void listen(final ModelListener modelListener)
    {
        listener = modelListener;
        orders.listen(modelListener);
    }

    /**
     * Apply one event. Events of templates that this version does not know only move the sequence.
     *
     * @param buffer that holds the event.
     * @param offset of its SBE message header.
     */
    public void apply(final DirectBuffer buffer, final int offset)
    {
        header.wrap(buffer, offset);
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        final int blockLength = header.blockLength();
        final int version = header.version();
        eventHeader.wrap(buffer, body);
        eventSeq = eventHeader.eventSeq();
        clusterTimeNs = eventHeader.clusterTimeNs();
        orders.begin(eventSeq, clusterTimeNs, atCommandBoundary);
        atCommandBoundary = 0 != eventHeader.lastOfCommand();

        switch (header.templateId())
        {
            case GenesisRecordedDecoder.TEMPLATE_ID -> onGenesis(genesis.wrap(buffer, body, blockLength, version));
            case AssetCreatedDecoder.TEMPLATE_ID -> onAsset(assetCreated.wrap(buffer, body, blockLength, version));
            case InstrumentCreatedDecoder.TEMPLATE_ID ->
                onInstrument(instrumentCreated.wrap(buffer, body, blockLength, version));
            case AccountCreatedDecoder.TEMPLATE_ID ->
                onAccount(accountCreated.wrap(buffer, body, blockLength, version));
            case BalanceChangedDecoder.TEMPLATE_ID ->
                onBalance(balanceChanged.wrap(buffer, body, blockLength, version));
            case AccountChangedDecoder.TEMPLATE_ID ->
                onAccountChanged(accountChanged.wrap(buffer, body, blockLength, version));
            case InstrumentStatusChangedDecoder.TEMPLATE_ID ->
                onInstrumentStatus(instrumentStatusChanged.wrap(buffer, body, blockLength, version));
            case FeesChangedDecoder.TEMPLATE_ID -> onFees(feesChanged.wrap(buffer, body, blockLength, version));
            case OrderRatesChangedDecoder.TEMPLATE_ID ->
                onOrderRates(orderRatesChanged.wrap(buffer, body, blockLength, version));
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                orders.triggered(orderTriggered.wrap(buffer, body, blockLength, version));
            case OrderListCreatedDecoder.TEMPLATE_ID ->
                orders.listCreated(orderListCreated.wrap(buffer, body, blockLength, version));
            case OrderPendingDecoder.TEMPLATE_ID ->
                onOrderPending(orderPending.wrap(buffer, body, blockLength, version));
            case OrderFollowingDecoder.TEMPLATE_ID ->
                orders.following(orderFollowing.wrap(buffer, body, blockLength, version));
            case OrderHoldRaisedDecoder.TEMPLATE_ID ->
                onOrderHoldRaised(orderHoldRaised.wrap(buffer, body, blockLength, version));
            case OrderMovedDecoder.TEMPLATE_ID ->
                onOrderMoved(orderMoved.wrap(buffer, body, blockLength, version));
            case OrderRenamedDecoder.TEMPLATE_ID ->
                orders.renamed(orderRenamed.wrap(buffer, body, blockLength, version));
            case OrderReducedDecoder.TEMPLATE_ID ->
                onOrderReduced(orderReduced.wrap(buffer, body, blockLength, version));
            case OrderReplacedDecoder.TEMPLATE_ID ->
                onOrderReplaced(orderReplaced.wrap(buffer, body, blockLength, version));
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                onOrderAccepted(orderAccepted.wrap(buffer, body, blockLength, version));
            case OrderClosedDecoder.TEMPLATE_ID -> onOrderClosed(orderClosed.wrap(buffer, body, blockLength, version));
            case TradeDecoder.TEMPLATE_ID -> onTrade(trade.wrap(buffer, body, blockLength, version));
            default ->
            {
                // Refusals, state hashes and what later versions add change nothing that is read here.
            }
        }
        if (atCommandBoundary)
        {
            listener.onCommandEnd();
        }
    }

    /**
     * The last event applied.
     *
     * @return its sequence, 0 for none.
     */
    public long eventSeq()
    {
        return eventSeq;
    }

    /**
     * Whether the last event was the last of its command, so that what is read is one consistent state.
     *
     * @return true if so.
     */
    public boolean isAtCommandBoundary()
    {
        return atCommandBoundary && orders.isWhole();
    }

    /**
     * Cluster time of the last event.
     *
     * @return nanoseconds since the epoch.
     */
    public long clusterTimeNs()
    {
        return clusterTimeNs;
    }

    /**
     * Name of the chain of events.
     *
     * @return unsigned; 0 before genesis.
     */
    public long chainId()
    {
        return chainId;
    }

    /**
     * Balance changes that should have been seen and were not; anything but 0 is a fault of the stream or of this.
     *
     * @return their number.
     */
    public long versionGapCount()
    {
        return versionGapCount;
    }

    /**
     * Assets and instruments now.
     *
     * @return immutable, safe to hand to another thread.
     */
    public ReferenceData referenceData()
    {
        return referenceData;
    }

    /**
     * Limits on new orders, and what counts towards them.
     *
     * @return them, safe to hand to another thread.
     */
    public OrderRates orderRates()
    {
        return orderRates;
    }

    /**
     * Find an account.
     *
     * @param accountId of it.
     * @return the account, or null.
     */
    public AccountView account(final long accountId)
    {
        return accounts.get(accountId);
    }

    /**
     * Find an order of any account, open or closed lately.
     *
     * @param orderId of it.
     * @return the order, or null.
     */
    public OrderState order(final long orderId)
    {
        return orders.order(orderId);
    }

    /**
     * Order lists of all accounts.
     *
     * @return them, to be read at once.
     */
    public OrderLists orderLists()
    {
        return orders.lists();
    }

    /**
     * What owners changed of the quantity of their orders.
     *
     * @return amendments of all orders that are here, to be read at once.
     */
    public OrderAmendments amendments()
    {
        return orders.amendments();
    }

    /**
     * Price levels and trades of an instrument.
     *
     * @param instrumentId of it.
     * @return the book, or null when there is no such instrument.
     */
    public BookView book(final int instrumentId)
    {
        return orders.book(instrumentId);
    }

    /**
     * What fills of an account cost now in an instrument.
     *
     * @param account    that trades.
     * @param instrument in which.
     * @return rates of its group here, else of its group everywhere, else the instrument's own.
     */
    public FeeRates fees(final AccountView account, final Instrument instrument)
    {
        final int group = account.feeGroupId();
        FeeRates rates = null;
        if (INSTRUMENTS_OWN_GROUP != group)
        {
            rates = fees.get(new FeeKey(group, instrument.instrumentId()));
            rates = null == rates ? fees.get(new FeeKey(group, EVERYWHERE)) : rates;
        }
        return null == rates ? new FeeRates(instrument.makerFeePpm(), instrument.takerFeePpm()) : rates;
    }

    private void onGenesis(final GenesisRecordedDecoder event)
    {
        chainId = event.chainId();
        revenueAccountId = event.revenueAccountId();
        accountOf(revenueAccountId);
    }

    private void onAsset(final AssetCreatedDecoder event)
    {
        referenceData = referenceData.with(new Asset(event.assetId(), event.code(), event.scale()));
    }

    private void onInstrument(final InstrumentCreatedDecoder event)
    {
        referenceData = referenceData.with(new Instrument(
            event.instrumentId(),
            event.symbol(),
            referenceData.asset(event.baseAssetId()),
            referenceData.asset(event.quoteAssetId()),
            event.priceScale(),
            event.quantityScale(),
            event.tickSize(),
            event.minPrice(),
            event.maxPrice(),
            event.lotSize(),
            event.minQuantity(),
            event.maxQuantity(),
            event.minNotional(),
            event.maxNotional(),
            event.maxOpenOrders(),
            event.makerFeePpm(),
            event.takerFeePpm(),
            event.priceBandBps(),
            event.instrumentStatus(),
            null));
        orders.open(event.instrumentId());
    }

    private void onInstrumentStatus(final InstrumentStatusChangedDecoder event)
    {
        referenceData = referenceData.with(
            referenceData.instrument(event.instrumentId()).with(event.instrumentStatus()));
    }

    private void onOrderRates(final OrderRatesChangedDecoder event)
    {
        final OrderRates.Limits limits = new OrderRates.Limits(event.ordersPer10Seconds(), event.ordersPerDay());
        if (OrderRatesChangedDecoder.accountIdNullValue() == event.accountId())
        {
            orderRates.set(limits);
        }
        else if (orders.isKnown(event.accountId()))
        {
            orderRates.count();
        }
        else
        {
            orderRates.set(event.accountId(), limits);
        }
    }

    private void onFees(final FeesChangedDecoder event)
    {
        final boolean isEverywhere = FeesChangedDecoder.instrumentIdNullValue() == event.instrumentId();
        final int instrumentId = isEverywhere ? EVERYWHERE : event.instrumentId();
        if (INSTRUMENTS_OWN_GROUP == event.feeGroupId())
        {
            referenceData = referenceData.with(
                referenceData.instrument(instrumentId).with(event.makerFeePpm(), event.takerFeePpm()));
        }
        else
        {
            changeFees(event.feeGroupId(), instrumentId, event.makerFeePpm(), event.takerFeePpm());
        }
    }

    /** Rates of a group in an instrument, or everywhere. */
    void changeFees(final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        fees.put(new FeeKey(feeGroupId, instrumentId), new FeeRates(makerFeePpm, takerFeePpm));
    }

    private void onAccount(final AccountCreatedDecoder event)
    {
        if (!orders.isKnown(event.accountId()))
        {
            accountOf(event.accountId()).change(event.accountStatus(), event.feeGroupId());
        }
    }

    private void onAccountChanged(final AccountChangedDecoder event)
    {
        if (!orders.isKnown(event.accountId()))
        {
            accountOf(event.accountId()).change(event.accountStatus(), event.feeGroupId());
        }
    }

    private void onBalance(final BalanceChangedDecoder event)
    {
        if (orders.isKnown(event.accountId()))
        {
            return;
        }
        leg(event.accountId(), event.assetId(), event.balance());
        accountOf(event.accountId()).money().changed(moneyPools, event, eventSeq, clusterTimeNs);
        if (0 != event.availableDelta())
        {
            listener.onMoney(event.accountId(), event.assetId(), event.availableDelta());
        }
    }

    private void onOrderPending(final OrderPendingDecoder event)
    {
        placed(event.accountId());
        orders.pending(event);
    }

    private void onOrderAccepted(final OrderAcceptedDecoder event)
    {
        // One that was pending has counted already.
        if (null == order(event.orderId()))
        {
            placed(event.accountId());
        }
        leg(event.accountId(), event.holdAssetId(), event.balance());
        orders.accepted(event);
    }

    private void placed(final long accountId)
    {
        if (!orders.isKnown(accountId))
        {
            orderRates.placed(accountId, clusterTimeNs);
        }
    }

    private void onOrderHoldRaised(final OrderHoldRaisedDecoder event)
    {
        leg(event.accountId(), event.holdAssetId(), event.balance());
    }

    private void onOrderMoved(final OrderMovedDecoder event)
    {
        if (0 != event.addedAmount())
        {
            leg(event.accountId(), event.holdAssetId(), event.balance());
        }
        orders.moved(event);
    }

    private void onOrderReduced(final OrderReducedDecoder event)
    {
        leg(event.accountId(), event.holdAssetId(), event.balance());
        orders.reduced(event);
    }

    private void onOrderReplaced(final OrderReplacedDecoder event)
    {
        placed(event.accountId());
        leg(event.accountId(), event.holdAssetId(), event.balance());
        orders.replaced(event);
    }

    private void onOrderClosed(final OrderClosedDecoder event)
    {
        leg(event.accountId(), event.holdAssetId(), event.balance());
        orders.closed(event);
    }

    private void onTrade(final TradeDecoder event)
    {
        final int instrumentId = event.instrumentId();
        final long buyer = event.buyerAccountId();
        final long seller = event.sellerAccountId();
        final int base = event.baseAssetId();
        final int quote = event.quoteAssetId();
        leg(buyer, quote, event.buyerQuote());
        leg(buyer, base, event.buyerBase());
        leg(seller, base, event.sellerBase());
        leg(seller, quote, event.sellerQuote());
        if (0 != event.buyerFee())
        {
            leg(revenueAccountId, base, event.revenueBase());
        }
        if (0 != event.sellerFee())
        {
            leg(revenueAccountId, quote, event.revenueQuote());
        }

        final boolean buyerIsMaker = Side.SELL == event.takerSide();
        final TradeView view = new TradeView(
            event.tradeId(), event.price(), event.quantity(), event.quoteAmount(), clusterTimeNs, buyerIsMaker);
        final AccountTrade bought = new AccountTrade(
            view, instrumentId, event.buyerOrderId(), orders.listOf(event.buyerOrderId()), event.buyerFee(), base,
            true, buyerIsMaker, eventSeq);
        final AccountTrade sold = new AccountTrade(
            view, instrumentId, event.sellerOrderId(), orders.listOf(event.sellerOrderId()), event.sellerFee(), quote,
            false, !buyerIsMaker, eventSeq);
        orders.traded(buyer, bought);
        orders.traded(seller, sold);
        orders.trade(event, view);
        listener.onTrade(instrumentId, view);
        orders.tellFill(bought);
        orders.tellFill(sold);
    }

    private void leg(final long accountId, final int assetId, final BalanceLegDecoder balance)
    {
        if (orders.isKnown(accountId))
        {
            return;
        }
        final AccountView account = accountOf(accountId);
        account.money().beforeChange(moneyPools, account.balances(), account.updateTimeNs(), clusterTimeNs);
        versionGapCount += account.leg(
            assetId, balance.available(), balance.held(), balance.version(), clusterTimeNs);
        listener.onBalance(accountId, assetId);
    }

    private AccountView accountOf(final long accountId)
    {
        return accounts.computeIfAbsent(accountId, AccountView::new);
    }

    /** What belongs to no account and to no book. */
    void image(final ModelImage image)
    {
        eventSeq = image.value(eventSeq);
        clusterTimeNs = image.value(clusterTimeNs);
        versionGapCount = image.value(versionGapCount);
        chainId = image.value(chainId);
        revenueAccountId = image.value(revenueAccountId);
        missing = MissingHistory.image(image, missing);
        referenceData = ReferenceDataCodec.image(image, referenceData);
        orderRates.image(image);
        final List<Map.Entry<FeeKey, FeeRates>> known = new ArrayList<>(fees.entrySet());
        known.sort(Map.Entry.comparingByKey());
        image.each(known, Map.entry(new FeeKey(0, 0), new FeeRates(0, 0)), (fee) -> Map.entry(
            new FeeKey(image.value(fee.getKey().feeGroupId()), image.value(fee.getKey().instrumentId())),
            new FeeRates(image.value(fee.getValue().makerPpm()), image.value(fee.getValue().takerPpm()))));
        known.forEach((fee) -> fees.put(fee.getKey(), fee.getValue()));
        orders.amendments().image(image);
    }

    void imageOfAccount(final ModelImage image, final long accountId)
    {
        final AccountView account = accountOf(image.value(accountId));
        account.image(image, moneyPools, eventSeq);
        orderRates.image(image, account.accountId());
        orders.image(image, account, clusterTimeNs);
    }

    void imageOfBook(final ModelImage image, final int instrumentId)
    {
        orders.open(image.value(instrumentId)).image(image, eventSeq);
    }

    long[] accountIds()
    {
        final long[] accountIds = new long[accounts.size()];
        int count = 0;
        for (final Long2ObjectHashMap<AccountView>.KeyIterator ids = accounts.keySet().iterator(); ids.hasNext();)
        {
            accountIds[count++] = ids.nextLong();
        }
        return accountIds;
    }

    /**
     * Become another model. The books of this one stay the same objects for those who hold them.
     *
     * @param other that is not to be used any more.
     */
    public void take(final ReadModel other)
    {
        accounts = other.accounts;
        fees = other.fees;
        orderRates = other.orderRates;
        moneyPools = other.moneyPools;
        other.orders.keepBooks(orders);
        orders = other.orders;
        orders.listen(listener);
        missing = other.missing;
        referenceData = other.referenceData;
        revenueAccountId = other.revenueAccountId;
        chainId = other.chainId;
        eventSeq = other.eventSeq;
        clusterTimeNs = other.clusterTimeNs;
        versionGapCount = other.versionGapCount;
        atCommandBoundary = other.atCommandBoundary;
    }

    /**
     * When it was written while events came in, the last event that any part of it had. All of it has that event when
     * it was read up to there.
     *
     * @return the event's sequence; 0 for a model that was not written.
     */
    public long restoredEventSeq()
    {
        return orders.restoredEventSeq();
    }

    /** Accounts and books have all events up to different ones, the last of which is this. */
    void restoredUntil(final long lastEventSeq)
    {
        orders.begin(eventSeq, clusterTimeNs, true);
        orders.restoredUntil(lastEventSeq);
    }

    /** Begin with what a snapshot has, and take the rest of it before the next event. */
    void restore(final long knownChainId, final long knownRevenueAccountId, final MissingHistory history)
    {
        chainId = knownChainId;
        revenueAccountId = knownRevenueAccountId;
        missing = history;
        eventSeq = history.eventSeq();
        clusterTimeNs = history.timeNs();
        orders.begin(eventSeq, clusterTimeNs, true);
    }

    void restore(final Asset asset)
    {
        referenceData = referenceData.with(asset);
    }

    /** An instrument with the price of its last trade, if there was one. */
    void restore(final Instrument instrument, final long lastPrice)
    {
        referenceData = referenceData.with(instrument);
        final BookView book = orders.open(instrument.instrumentId());
        if (OrderState.NONE != lastPrice)
        {
            book.miss(new TradeView(missing.tradeId(), lastPrice, 0, 0, missing.timeNs(), false));
        }
    }

    AccountView restore(final long accountId)
    {
        return accountOf(accountId);
    }

    void restore(final OrderListView list)
    {
        orders.restore(list);
    }

    void restore(final OrderView order)
    {
        orders.restore(accountOf(order.accountId()), order);
        orders.amendments().miss(order);
    }

    /**
     * Whether it was made of a snapshot, and knows nothing of the time before.
     *
     * @return true if so.
     */
    public boolean isHistoryMissing()
    {
        return null != missing;
    }
}
