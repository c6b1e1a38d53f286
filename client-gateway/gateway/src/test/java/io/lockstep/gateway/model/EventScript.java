package io.lockstep.gateway.model;

import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderLimits;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.BalanceLegEncoder;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.AccountChangedEncoder;
import io.lockstep.sbe.event.AccountCreatedEncoder;
import io.lockstep.sbe.event.AssetCreatedEncoder;
import io.lockstep.sbe.event.BalanceChangedEncoder;
import io.lockstep.sbe.event.CancelRequestedEncoder;
import io.lockstep.sbe.event.CommandAttributedEncoder;
import io.lockstep.sbe.event.CommandRejectedEncoder;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.sbe.event.FeesChangedEncoder;
import io.lockstep.sbe.event.GenesisRecordedEncoder;
import io.lockstep.sbe.event.InstrumentCreatedEncoder;
import io.lockstep.sbe.event.InstrumentStatusChangedEncoder;
import io.lockstep.sbe.event.OrderAcceptedEncoder;
import io.lockstep.sbe.event.OrderClosedEncoder;
import io.lockstep.sbe.event.OrderFollowingEncoder;
import io.lockstep.sbe.event.OrderHoldRaisedEncoder;
import io.lockstep.sbe.event.OrderLimitsChangedEncoder;
import io.lockstep.sbe.event.OrderListCreatedEncoder;
import io.lockstep.sbe.event.OrderMovedEncoder;
import io.lockstep.sbe.event.OrderOptionsSetEncoder;
import io.lockstep.sbe.event.OrderPendingEncoder;
import io.lockstep.sbe.event.OrderRatesChangedEncoder;
import io.lockstep.sbe.event.OrderReducedEncoder;
import io.lockstep.sbe.event.OrderRenamedEncoder;
import io.lockstep.sbe.event.OrderReplacedEncoder;
import io.lockstep.sbe.event.OrderTriggeredEncoder;
import io.lockstep.sbe.event.StateHashTakenEncoder;
import io.lockstep.sbe.event.TradeEncoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.Map;

/** Encodes events as the cluster would, and passes each to a consumer. */
public final class EventScript
{
    public static final int BTC = 1;
    public static final int USDT = 2;
    public static final int BTC_USDT = 1;
    public static final int NO_LEG = -1;

    /** Whether trades are those of feature level 6. */
    public boolean creditsOrderRates = true;
    /** Of the next events of orders. */
    public long accountSeq = 1;

    /** Receives each event's bytes. */
    public interface Consumer
    {
        void onEvent(UnsafeBuffer buffer, int offset);
    }

    private static final int OFFSET = 24;

    private final Consumer consumer;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Map<String, long[]> balances = new HashMap<>();
    private final Map<Long, Long> leaves = new HashMap<>();
    private final Map<Long, Long> quantities = new HashMap<>();
    private final Map<Long, long[]> quoteOrderFills = new HashMap<>();
    private long eventSeq;
    private long timeMs = 1_700_000_000_000L;
    private int indexInCommand;
    private Long nextBuyerLeaves;
    private boolean isLast = true;
    private int market = BTC_USDT;

    public EventScript(final Consumer consumer)
    {
        this.consumer = consumer;
    }

    /** The next event is not the last of its command. */
    public EventScript more()
    {
        isLast = false;
        return this;
    }

    /** The next trade leaves its buyer with this quantity, as for an order by quote quantity. */
    public EventScript buyerLeaves(final long quantity)
    {
        nextBuyerLeaves = quantity;
        return this;
    }

    /** All orders and trades that follow are in this instrument. */
    public EventScript in(final int instrumentId)
    {
        market = instrumentId;
        return this;
    }

    public long eventSeq()
    {
        return eventSeq;
    }

    public long timeMs()
    {
        return timeMs;
    }

    /** The next event happens then. */
    public EventScript at(final long eventTimeMs)
    {
        timeMs = eventTimeMs;
        return this;
    }

    /** BTC and USDT with 8 decimals, BTC_USDT with prices of 2 and quantities of 6 decimals. */
    public EventScript reference()
    {
        return genesis().asset(BTC, "BTC", 8).asset(USDT, "USDT", 8).instrument(BTC_USDT, "BTC_USDT");
    }

    public EventScript genesis()
    {
        header(new GenesisRecordedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .chainId(77).revenueAccountId(1).eventHeader());
        return emit();
    }

    public EventScript asset(final int assetId, final String code, final int scale)
    {
        header(new AssetCreatedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .assetId(assetId).scale(scale).code(code).eventHeader());
        return emit();
    }

    public EventScript instrument(final int instrumentId, final String symbol)
    {
        return instrument(instrumentId, symbol, 2, 6, InstrumentCreatedEncoder.referencePriceNullValue());
    }

    public EventScript instrument(
        final int instrumentId,
        final String symbol,
        final int priceScale,
        final int quantityScale,
        final long referencePrice)
    {
        header(new InstrumentCreatedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .tickSize(1).minPrice(1).maxPrice(100_000_000).lotSize(1).minQuantity(1).maxQuantity(1_000_000_000)
            .minNotional(1_000_000).maxNotional(Long.MAX_VALUE / 4)
            .referencePrice(referencePrice)
            .instrumentId(instrumentId).baseAssetId(BTC).quoteAssetId(USDT).maxOpenOrders(200)
            .makerFeePpm(1_000).takerFeePpm(2_000).priceBandBps(0)
            .priceScale((short)priceScale).quantityScale((short)quantityScale)
            .instrumentStatus(InstrumentStatus.TRADING).reserved((short)0).symbol(symbol).eventHeader());
        return emit();
    }

    /** Prices by 0.05 from 1, quantities by 0.001 from 0.002 to 100, 100 to 1,000,000 USDT, a band, two open orders. */
    public EventScript strictInstrument(final int instrumentId, final String symbol)
    {
        header(new InstrumentCreatedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .tickSize(5).minPrice(100).maxPrice(100_000_000).lotSize(1_000).minQuantity(2_000).maxQuantity(100_000_000)
            .minNotional(10_000_000_000L).maxNotional(100_000_000_000_000L)
            .referencePrice(InstrumentCreatedEncoder.referencePriceNullValue())
            .instrumentId(instrumentId).baseAssetId(BTC).quoteAssetId(USDT).maxOpenOrders(2)
            .makerFeePpm(1_050).takerFeePpm(3_000).priceBandBps(1_000).priceScale((short)2).quantityScale((short)6)
            .instrumentStatus(InstrumentStatus.TRADING).reserved((short)0).symbol(symbol).eventHeader());
        return emit();
    }

    public EventScript account(final long accountId)
    {
        header(new AccountCreatedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .accountId(accountId).feeGroupId(0).accountStatus(AccountStatus.ACTIVE).eventHeader());
        return emit();
    }

    public EventScript deposit(final long accountId, final int assetId, final long amount)
    {
        return money(BalanceReason.DEPOSIT, accountId, assetId, amount, 0, "t" + eventSeq);
    }

    public EventScript money(
        final BalanceReason reason,
        final long accountId,
        final int assetId,
        final long availableDelta,
        final long heldDelta,
        final String transferId)
    {
        final BalanceChangedEncoder event = new BalanceChangedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .accountId(accountId).availableDelta(availableDelta).heldDelta(heldDelta).assetId(assetId)
            .reason(reason).transferId(transferId).siteEpoch(BalanceChangedEncoder.siteEpochNullValue());
        leg(event.balance(), accountId, assetId, availableDelta, heldDelta);
        header(event.eventHeader());
        return emit();
    }

    /** A limit order: what it holds is computed as the cluster does. */
    public EventScript limit(
        final long orderId,
        final long accountId,
        final Side side,
        final TimeInForce timeInForce,
        final long price,
        final long quantity,
        final String clientOrderId)
    {
        return accepted(
            orderId, accountId, side, OrderType.LIMIT, timeInForce, price, quantity, OrderInfo.NONE,
            hold(side, price, quantity), clientOrderId);
    }

    public EventScript accepted(
        final long orderId,
        final long accountId,
        final Side side,
        final OrderType orderType,
        final TimeInForce timeInForce,
        final long price,
        final long quantity,
        final long quoteQuantity,
        final long hold,
        final String clientOrderId)
    {
        return accepted(new long[]{orderId, accountId, price, quantity, quoteQuantity, hold, OrderInfo.NONE,
            OrderInfo.NONE, OrderInfo.NONE}, side, orderType, timeInForce, clientOrderId);
    }

    /** A limit order that shows a part, and expires. */
    public EventScript iceberg(
        final long orderId, final long accountId, final Side side, final long price, final long quantity,
        final long display)
    {
        return accepted(new long[]{orderId, accountId, price, quantity, OrderInfo.NONE, hold(side, price, quantity),
            OrderInfo.NONE, display, 1_900_000_000_000_000_000L}, side, OrderType.LIMIT, TimeInForce.GTD,
            "iceberg-" + orderId);
    }

    /** An order that waits; without a price it has none. */
    public EventScript waiting(
        final long orderId,
        final long accountId,
        final Side side,
        final OrderType orderType,
        final TimeInForce timeInForce,
        final long price,
        final long quantity,
        final long stopPrice)
    {
        return accepted(new long[]{orderId, accountId, price, quantity, OrderInfo.NONE,
            hold(side, OrderInfo.NONE == price ? stopPrice : price, quantity), stopPrice, OrderInfo.NONE,
            OrderInfo.NONE}, side, orderType, timeInForce, "waiting-" + orderId);
    }

    /** A LIMIT_MAKER order to sell at a price, and a STOP_LOSS order that holds nothing of its own. */
    public EventScript oco(
        final long listId, final long accountId, final long price, final long quantity, final long stopPrice)
    {
        return list(listId, accountId, ContingencyType.OCO)
            .more().accepted(listId, accountId, Side.SELL, OrderType.LIMIT_MAKER, TimeInForce.GTC, price, quantity,
                OrderInfo.NONE, hold(Side.SELL, price, quantity), "limit-" + listId)
            .accepted(new long[]{listId + 1, accountId, OrderInfo.NONE, quantity, OrderInfo.NONE, 0, stopPrice,
                OrderInfo.NONE, OrderInfo.NONE}, Side.SELL, OrderType.STOP_LOSS, TimeInForce.GTC, "stop-" + listId);
    }

    /** A LIMIT order to buy, and a LIMIT_MAKER order to sell that waits for it. */
    public EventScript oto(
        final long listId, final long accountId, final long price, final long quantity, final long pendingPrice)
    {
        list(listId, accountId, ContingencyType.OTO).more().accepted(
            listId, accountId, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, price, quantity, OrderInfo.NONE,
            hold(Side.BUY, price, quantity), "working-" + listId);
        header(new OrderPendingEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(listId + 1).accountId(accountId).accountSeq(accountSeq).price(pendingPrice).quantity(quantity)
            .stopPrice(OrderInfo.NONE).displayQuantity(OrderInfo.NONE).instrumentId(market).trailingDelta(0)
            .side(Side.SELL).orderType(OrderType.LIMIT_MAKER).timeInForce(TimeInForce.GTC)
            .selfTradePrevention(SelfTradePrevention.EXPIRE_TAKER).clientOrderId("pending-" + listId).eventHeader());
        leaves.put(listId + 1, quantity);
        quantities.put(listId + 1, quantity);
        return emit();
    }

    /** A pending order of {@link #oto} has its turn. */
    public EventScript placed(final long orderId, final long accountId, final long price, final long quantity)
    {
        return accepted(orderId, accountId, Side.SELL, OrderType.LIMIT_MAKER, TimeInForce.GTC, price, quantity,
            OrderInfo.NONE, hold(Side.SELL, price, quantity), "pending-" + (orderId - 1));
    }

    private EventScript list(final long listId, final long accountId, final ContingencyType type)
    {
        more().header(new OrderListCreatedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderListId(listId).accountId(accountId).instrumentId(market).contingencyType(type)
            .orderCount((short)2).reserved(0).clientListId("list-" + listId).eventHeader());
        return emit();
    }

    /** An order follows the price from here on. */
    public EventScript following(
        final long orderId, final long accountId, final int trailingDelta, final long price)
    {
        header(new OrderFollowingEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(orderId).accountId(accountId).price(price).trailingDelta(trailingDelta).instrumentId(market)
            .eventHeader());
        return emit();
    }

    /** An order to sell takes the hold that it shared. */
    public EventScript holdRaised(final long orderId, final long accountId, final long amount)
    {
        final OrderHoldRaisedEncoder event = new OrderHoldRaisedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(orderId).accountId(accountId).addedAmount(amount).holdAssetId(BTC).instrumentId(market);
        leg(event.balance(), accountId, BTC, -amount, amount);
        header(event.eventHeader());
        return emit();
    }

    private static long hold(final Side side, final long price, final long quantity)
    {
        return Side.BUY == side ? price * quantity : quantity * 100;
    }

    /** Terms: order, account, price, quantity, quote quantity, hold, stop price, display quantity, expiry. */
    private EventScript accepted(
        final long[] terms,
        final Side side,
        final OrderType orderType,
        final TimeInForce timeInForce,
        final String clientOrderId)
    {
        final int holdAsset = Side.BUY == side ? USDT : BTC;
        final OrderAcceptedEncoder event = new OrderAcceptedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(terms[0]).accountId(terms[1]).accountSeq(accountSeq).price(terms[2]).quantity(terms[3])
            .quoteQuantity(terms[4]).stopPrice(terms[6]).displayQuantity(terms[7]).expireTimeNs(terms[8])
            .holdAmount(terms[5]).holdAssetId(holdAsset).instrumentId(market).side(side).orderType(orderType)
            .timeInForce(timeInForce).selfTradePrevention(SelfTradePrevention.EXPIRE_TAKER)
            .clientOrderId(clientOrderId);
        leg(event.balance(), terms[1], holdAsset, -terms[5], terms[5]);
        header(event.eventHeader());
        leaves.put(terms[0], OrderInfo.NONE == terms[3] ? 0 : terms[3]);
        quantities.put(terms[0], terms[3]);
        return emit();
    }

    public EventScript triggered(final long orderId, final long accountId, final Side side, final OrderType orderType)
    {
        header(new OrderTriggeredEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(orderId).accountId(accountId).accountSeq(accountSeq).stopPrice(1).lastPrice(1).instrumentId(market)
            .side(side).orderType(orderType).reserved(0).clientOrderId("unused").eventHeader());
        return emit();
    }

    public EventScript moved(final long orderId, final long accountId, final Side side, final long price)
    {
        final int holdAsset = Side.BUY == side ? USDT : BTC;
        final OrderMovedEncoder event = new OrderMovedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(orderId).accountId(accountId).accountSeq(accountSeq).price(price).addedAmount(-5)
            .holdAssetId(holdAsset).instrumentId(market);
        leg(event.balance(), accountId, holdAsset, 5, -5);
        header(event.eventHeader());
        return emit();
    }

    public EventScript reduced(
        final long orderId, final long accountId, final Side side, final long reducedQuantity, final CloseReason reason)
    {
        final int holdAsset = Side.BUY == side ? USDT : BTC;
        final long left = leaves.merge(orderId, -reducedQuantity, Long::sum);
        final long quantity = quantities.merge(orderId, -reducedQuantity, Long::sum);
        final OrderReducedEncoder event = new OrderReducedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(orderId).accountId(accountId).accountSeq(accountSeq).price(1).reducedQuantity(reducedQuantity)
            .quantity(quantity).leavesQuantity(left).releasedAmount(5).holdAssetId(holdAsset)
            .instrumentId(market).side(side).closeReason(reason).reserved(0);
        leg(event.balance(), accountId, holdAsset, 5, -5);
        header(event.eventHeader());
        return emit();
    }

    /** The order shrinks by the next event. */
    public EventScript renamed(
        final long orderId, final long accountId, final String oldClientOrderId, final String clientOrderId)
    {
        header(new OrderRenamedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(orderId).accountId(accountId).instrumentId(market).oldClientOrderId(oldClientOrderId)
            .clientOrderId(clientOrderId).eventHeader());
        return emit();
    }

    /** Makes the order that is accepted next a later one of a chain. */
    public EventScript chained(final long orderId, final long accountId, final long chainOrderId, final long filled)
    {
        final OrderFieldValues fields = new OrderFieldValues()
            .set(OrderField.CHAIN_ORDER_ID, chainOrderId).set(OrderField.CHAIN_FILLED_QUANTITY, filled);
        final OrderOptionsSetEncoder event = new OrderOptionsSetEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(orderId).accountId(accountId).strategyId(fields.shortFormStrategyId()).instrumentId(market)
            .strategyType(fields.shortFormStrategyType()).pegPriceType(PegPriceType.NONE).pegOffset((short)0);
        OrderFieldsCodec.put(event.fields(), fields);
        header.blockLength(event.encodedLength() + Long.BYTES);
        more().header(event.eventHeader());
        return emit();
    }

    public EventScript replaced(
        final long orderId,
        final long replacedOrderId,
        final long accountId,
        final Side side,
        final TimeInForce timeInForce,
        final long price,
        final long quantity)
    {
        final int holdAsset = Side.BUY == side ? USDT : BTC;
        final OrderReplacedEncoder event = new OrderReplacedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(orderId).replacedOrderId(replacedOrderId).accountId(accountId).accountSeq(accountSeq).price(price)
            .quantity(quantity).replacedPrice(1).replacedLeavesQuantity(leaves.get(replacedOrderId))
            .releasedAmount(5).holdAmount(7).holdAssetId(holdAsset).instrumentId(market).side(side)
            .orderType(OrderType.LIMIT).timeInForce(timeInForce).selfTradePrevention(SelfTradePrevention.NONE)
            .clientOrderId("replacement-" + orderId);
        leg(event.balance(), accountId, holdAsset, -2, 2);
        header(event.eventHeader());
        leaves.put(orderId, quantity);
        quantities.put(orderId, quantity);
        return emit();
    }

    public EventScript accountChanged(final long accountId, final int feeGroupId, final AccountStatus status)
    {
        header(new AccountChangedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .accountId(accountId).feeGroupId(feeGroupId).accountStatus(status).eventHeader());
        return emit();
    }

    public EventScript status(final InstrumentStatus before, final InstrumentStatus after)
    {
        header(new InstrumentStatusChangedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .auctionPrice(OrderInfo.NONE).auctionQuantity(OrderInfo.NONE).instrumentId(market)
            .oldStatus(before).instrumentStatus(after).eventHeader());
        return emit();
    }

    /** Instrument 0 is everywhere. */
    public EventScript fees(final int feeGroupId, final int instrumentId, final int makerPpm, final int takerPpm)
    {
        header(new FeesChangedEncoder().wrapAndApplyHeader(buffer, OFFSET, header).feeGroupId(feeGroupId)
            .instrumentId(0 == instrumentId ? FeesChangedEncoder.instrumentIdNullValue() : instrumentId)
            .makerFeePpm(makerPpm).takerFeePpm(takerPpm).eventHeader());
        return emit();
    }

    /** Account 0 is all that have no limits of their own. */
    public EventScript orderRates(final long accountId, final int perTenSeconds, final int perDay)
    {
        header(new OrderRatesChangedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .accountId(0 == accountId ? OrderRatesChangedEncoder.accountIdNullValue() : accountId)
            .ordersPer10Seconds(perTenSeconds).ordersPerDay(perDay).eventHeader());
        return emit();
    }

    /** {@code instrumentId} is 0 for the whole exchange. */
    public EventScript orderLimits(final int instrumentId, final OrderLimits limits)
    {
        header(new OrderLimitsChangedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .maxFills(OrderLimitsChangedEncoder.maxFillsNullValue())
            .instrumentId(0 == instrumentId ? OrderLimitsChangedEncoder.instrumentIdNullValue() : instrumentId)
            .maxOrders(limits.maxOrders()).maxAlgoOrders(limits.maxAlgoOrders())
            .maxIcebergOrders(limits.maxIcebergOrders()).maxOrderLists(limits.maxOrderLists())
            .maxAmendments(limits.maxAmendments()).eventHeader());
        return emit();
    }

    public EventScript closed(
        final long orderId,
        final long accountId,
        final Side side,
        final OrderStatus status,
        final CloseReason reason,
        final long cumQuantity,
        final long cumQuoteAmount,
        final long released)
    {
        final int holdAsset = Side.BUY == side ? USDT : BTC;
        final OrderClosedEncoder event = new OrderClosedEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .orderId(orderId).accountId(accountId).accountSeq(accountSeq).price(OrderInfo.NONE)
            .cumQuantity(cumQuantity).cumQuoteAmount(cumQuoteAmount).leavesQuantity(leaves.get(orderId))
            .releasedAmount(released).holdAssetId(holdAsset).instrumentId(market).side(side).orderStatus(status)
            .closeReason(reason).reserved((short)0).clientOrderId("unused");
        leg(event.balance(), accountId, holdAsset, released, -released);
        header(event.eventHeader());
        return emit();
    }

    /** A fill, with fees of 10 units each. Only a buy by quote quantity has true cumulative amounts. */
    public EventScript trade(
        final long tradeId,
        final long buyerOrderId,
        final long buyer,
        final long sellerOrderId,
        final long seller,
        final long price,
        final long quantity,
        final Side takerSide)
    {
        return trade(new long[]{tradeId, buyerOrderId, buyer, sellerOrderId, seller}, price, quantity, takerSide,
            false);
    }

    /** As {@link #trade}, of an auction. */
    public EventScript auctionTrade(
        final long tradeId,
        final long buyerOrderId,
        final long buyer,
        final long sellerOrderId,
        final long seller,
        final long price,
        final long quantity)
    {
        return trade(new long[]{tradeId, buyerOrderId, buyer, sellerOrderId, seller}, price, quantity, Side.BUY, true);
    }

    private EventScript trade(
        final long[] ids, final long price, final long quantity, final Side takerSide, final boolean isAuction)
    {
        final long buyerOrderId = ids[1];
        final long buyer = ids[2];
        final long sellerOrderId = ids[3];
        final long seller = ids[4];
        final long quote = price * quantity;
        final long base = quantity * 100;
        final long fee = 10;
        final long buyerLeaves = leaves.merge(buyerOrderId, 0L, (left, none) -> Math.max(0, left - quantity));
        final long sellerLeaves = leaves.merge(sellerOrderId, 0L, (left, none) -> Math.max(0, left - quantity));
        final long[] bought = OrderInfo.NONE == quantities.getOrDefault(buyerOrderId, 0L) ?
            quoteOrderFills.computeIfAbsent(buyerOrderId, (id) -> new long[2]) : new long[2];
        bought[0] += quantity;
        bought[1] += quote;
        final TradeEncoder event = new TradeEncoder().wrapAndApplyHeader(buffer, OFFSET, header)
            .tradeId(ids[0]).price(price).quantity(quantity).quoteAmount(quote)
            .buyerOrderId(buyerOrderId).sellerOrderId(sellerOrderId)
            .buyerAccountId(buyer).sellerAccountId(seller)
            .buyerAccountSeq(accountSeq).sellerAccountSeq(accountSeq)
            .buyerLeavesQuantity(null == nextBuyerLeaves ? buyerLeaves : nextBuyerLeaves)
            .sellerLeavesQuantity(sellerLeaves)
            .buyerCumQuantity(bought[0]).sellerCumQuantity(quantity)
            .buyerCumQuoteAmount(bought[1]).sellerCumQuoteAmount(quote)
            .buyerFee(fee).sellerFee(fee).buyerRefund(0).baseAmount(base)
            .instrumentId(market).baseAssetId(BTC).quoteAssetId(USDT).takerSide(takerSide)
            .auction(isAuction ? Bool.TRUE : Bool.FALSE).reserved2(creditsOrderRates ? 1 : 0);
        nextBuyerLeaves = null;
        leg(event.buyerQuote(), buyer, USDT, 0, -quote);
        leg(event.buyerBase(), buyer, BTC, base - fee, 0);
        leg(event.sellerBase(), seller, BTC, 0, -base);
        leg(event.sellerQuote(), seller, USDT, quote - fee, 0);
        leg(event.revenueBase(), 1, BTC, fee, 0);
        leg(event.revenueQuote(), 1, USDT, fee, 0);
        header(event.eventHeader());
        return emit();
    }

    /** Begins a command; its own event must follow. */
    public EventScript attributed(
        final long accountId, final int templateId, final String requestedBy, final String reason)
    {
        more().header(new CommandAttributedEncoder().wrapAndApplyHeader(buffer, OFFSET, header).accountId(accountId)
            .refTemplateId(templateId).principalId("gateway").requestedBy(requestedBy).reason(reason).eventHeader());
        header.version(0).blockLength(CommandAttributedEncoder.maxQuantityEncodingOffset());
        return emit();
    }

    /** The order's closing must follow. */
    public EventScript cancelRequested(final long orderId, final long accountId)
    {
        more().header(new CancelRequestedEncoder().wrapAndApplyHeader(buffer, OFFSET, header).orderId(orderId)
            .accountId(accountId).instrumentId(market).cancelClientOrderId("cancel").eventHeader());
        return emit();
    }

    public EventScript rejected(
        final long accountId, final int templateId, final RejectCode code, final String requestId)
    {
        header(new CommandRejectedEncoder().wrapAndApplyHeader(buffer, OFFSET, header).accountId(accountId)
            .orderId(CommandRejectedEncoder.orderIdNullValue()).instrumentId(market)
            .assetId(CommandRejectedEncoder.assetIdNullValue()).refTemplateId(templateId).code(code)
            .amount(Long.MIN_VALUE).price(Long.MIN_VALUE).stopPrice(Long.MIN_VALUE).quantity(Long.MIN_VALUE)
            .quoteQuantity(Long.MIN_VALUE).side(Side.NULL_VAL).orderType(OrderType.NULL_VAL)
            .requestId(requestId).eventHeader());
        return emit();
    }

    public EventScript stateHash()
    {
        header(new StateHashTakenEncoder().wrapAndApplyHeader(buffer, OFFSET, header).stateHash(5).eventHeader());
        return emit();
    }

    /** An event that a reader of this version does not know, with a template id of the future. */
    public EventScript fromTheFuture()
    {
        header(new StateHashTakenEncoder().wrapAndApplyHeader(buffer, OFFSET, header).stateHash(5).eventHeader());
        header.wrap(buffer, OFFSET).templateId(9_999);
        return emit();
    }

    /** An event of a later release that is marked as skippable. */
    public EventScript skippable()
    {
        final StateHashTakenEncoder event = new StateHashTakenEncoder().wrapAndApplyHeader(buffer, OFFSET, header);
        header(event.eventHeader());
        event.eventHeader().reserved1((short)1);
        header.wrap(buffer, OFFSET).templateId(9_999);
        return emit();
    }

    /** Skip a balance change, as a stream with a hole would. */
    public EventScript loseALeg(final long accountId, final int assetId)
    {
        balances.computeIfAbsent(accountId + "/" + assetId, (key) -> new long[3])[2]++;
        return this;
    }

    private void leg(
        final BalanceLegEncoder leg, final long accountId, final int assetId, final long available, final long held)
    {
        final long[] balance = balances.computeIfAbsent(accountId + "/" + assetId, (key) -> new long[3]);
        balance[0] += available;
        balance[1] += held;
        // An order whose list holds enough changes nothing.
        balance[2] += 0 == available && 0 == held ? 0 : 1;
        leg.available(balance[0]).held(balance[1]).version(balance[2]);
    }

    private void header(final EventHeaderEncoder event)
    {
        event.eventSeq(++eventSeq).logPosition(eventSeq * 64).clusterTimeNs(timeMs++ * 1_000_000).leadershipTermId(0)
            .indexInCommand(indexInCommand).lastOfCommand((short)(isLast ? 1 : 0)).reserved1((short)0).reserved2(0);
        indexInCommand = isLast ? 0 : indexInCommand + 1;
        isLast = true;
    }

    private EventScript emit()
    {
        consumer.onEvent(buffer, OFFSET);
        return this;
    }
}
