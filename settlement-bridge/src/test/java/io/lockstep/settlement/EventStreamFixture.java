package io.lockstep.settlement;

import io.lockstep.client.Checkpoint;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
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
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.AccountChangedEncoder;
import io.lockstep.sbe.event.AccountCreatedEncoder;
import io.lockstep.sbe.event.AssetCreatedEncoder;
import io.lockstep.sbe.event.BalanceChangedEncoder;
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
import io.lockstep.sbe.event.OrderListCreatedEncoder;
import io.lockstep.sbe.event.OrderMovedEncoder;
import io.lockstep.sbe.event.OrderReducedEncoder;
import io.lockstep.sbe.event.OrderReplacedEncoder;
import io.lockstep.sbe.event.OrderTriggeredEncoder;
import io.lockstep.sbe.event.TradeEncoder;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Generates valid event streams: real codecs, hash chain and positions, and consistent balances. The assets BTC (1) and
 * USDT (2) have 8 decimals; BTC_USDT (1) has price scale 2 and quantity scale 6.
 */
public final class EventStreamFixture
{
    /** Chain of the streams, unless another is asked for. */
    public static final long CHAIN_ID = 0xC0FFEE_0000_0001L;
    /** Asset id. */
    public static final int BTC = 1;
    /** Asset id. */
    public static final int USDT = 2;
    /** Not given. */
    public static final long NONE = OrderAcceptedEncoder.priceNullValue();
    private static final long BASE_UNITS_PER_QUANTITY = 100;
    private static final long PPM = 1_000_000;
    private static final long MARGIN_DIVISOR = 20;
    private static final long START_TIME_NS = 1_765_315_724_848_000_000L;

    private final long chainId;
    private final List<SettlementEvent> events = new ArrayList<>();
    private final Map<List<Long>, long[]> balances = new HashMap<>();
    final Map<Long, Order> orders = new HashMap<>();
    private final Map<Long, Long> accountSeqs = new HashMap<>();
    private final Map<Long, Integer> feeGroups = new HashMap<>();
    private final Map<List<Integer>, int[]> fees = new HashMap<>(Map.of(List.of(0, 1), new int[]{1_000, 2_000}));
    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[EventStream.MAX_EVENT_LENGTH]);
    final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private InstrumentStatus instrumentStatus = InstrumentStatus.TRADING;
    private long chainHash;
    private long position;
    long timeNs = START_TIME_NS;
    private long logPosition;
    long nextOrderId = 1;
    long nextTradeId = 1;
    private long sharedHold;
    private int indexInCommand;
    private boolean isLast = true;

    static final class Order
    {
        long accountId;
        Side side;
        long price;
        private long stopPrice = NONE;
        long quantity;
        private long leaves;
        private long cumQuantity;
        private long cumQuoteAmount;
        long hold;

        private int holdAsset()
        {
            return Side.BUY == side ? USDT : BTC;
        }

        private long cost(final long lots)
        {
            return Side.BUY == side ? price * lots : lots * BASE_UNITS_PER_QUANTITY;
        }
    }

    /** A stream of the usual chain. */
    public EventStreamFixture()
    {
        this(CHAIN_ID);
    }

    /** @param chainId of the stream. */
    public EventStreamFixture(final long chainId)
    {
        this.chainId = chainId;
        this.chainHash = chainId;
    }

    /**
     * @return all events so far.
     */
    public List<SettlementEvent> events()
    {
        return events;
    }

    /**
     * @return checkpoint after the last event.
     */
    public Checkpoint checkpoint()
    {
        return new Checkpoint(events.size(), position, chainHash);
    }

    /**
     * The next event is not the last of its command.
     *
     * @return this.
     */
    public EventStreamFixture more()
    {
        isLast = false;
        return this;
    }

    /**
     * Genesis, two assets, one instrument.
     *
     * @return this.
     */
    public EventStreamFixture begin()
    {
        final GenesisRecordedEncoder genesis = new GenesisRecordedEncoder();
        genesis.wrapAndApplyHeader(buffer, 0, header).chainId(chainId).revenueAccountId(1);
        end(genesis.encodedLength(), genesis.eventHeader());
        asset(BTC, "BTC", 8);
        asset(USDT, "USDT", 8);
        final InstrumentCreatedEncoder instrument = new InstrumentCreatedEncoder();
        instrument.wrapAndApplyHeader(buffer, 0, header)
            .tickSize(1).minPrice(1).maxPrice(100_000_000).lotSize(1).minQuantity(1).maxQuantity(1_000_000_000)
            .minNotional(1).maxNotional(Long.MAX_VALUE)
            .referencePrice(InstrumentCreatedEncoder.referencePriceNullValue())
            .instrumentId(1).baseAssetId(BTC).quoteAssetId(USDT).maxOpenOrders(100)
            .makerFeePpm(1_000).takerFeePpm(2_000).priceBandBps(0)
            .priceScale((short)2).quantityScale((short)6).instrumentStatus(InstrumentStatus.TRADING).symbol("BTC_USDT");
        end(instrument.encodedLength(), instrument.eventHeader());
        return this;
    }

    private void asset(final int assetId, final String code, final int scale)
    {
        final AssetCreatedEncoder asset = new AssetCreatedEncoder();
        asset.wrapAndApplyHeader(buffer, 0, header).assetId(assetId).scale(scale).code(code);
        end(asset.encodedLength(), asset.eventHeader());
    }

    /**
     * @param accountId new.
     * @return this.
     */
    public EventStreamFixture account(final long accountId)
    {
        final AccountCreatedEncoder account = new AccountCreatedEncoder();
        account.wrapAndApplyHeader(buffer, 0, header)
            .accountId(accountId).feeGroupId(0).accountStatus(AccountStatus.ACTIVE);
        end(account.encodedLength(), account.eventHeader());
        feeGroups.put(accountId, 0);
        return this;
    }

    /**
     * @param accountId  that exists.
     * @param feeGroupId from now on.
     * @param status     from now on.
     * @return this.
     */
    public EventStreamFixture changeAccount(final long accountId, final int feeGroupId, final AccountStatus status)
    {
        final AccountChangedEncoder account = new AccountChangedEncoder();
        account.wrapAndApplyHeader(buffer, 0, header)
            .accountId(accountId).feeGroupId(feeGroupId).accountStatus(status);
        end(account.encodedLength(), account.eventHeader());
        feeGroups.put(accountId, feeGroupId);
        return this;
    }

    /**
     * @param feeGroupId   0 for the instrument's own.
     * @param instrumentId 0 for everywhere.
     * @param makerPpm     millionths.
     * @param takerPpm     millionths.
     * @return this.
     */
    public EventStreamFixture fees(
        final int feeGroupId, final int instrumentId, final int makerPpm, final int takerPpm)
    {
        final FeesChangedEncoder change = new FeesChangedEncoder();
        change.wrapAndApplyHeader(buffer, 0, header).feeGroupId(feeGroupId)
            .instrumentId(0 == instrumentId ? FeesChangedEncoder.instrumentIdNullValue() : instrumentId)
            .makerFeePpm(makerPpm).takerFeePpm(takerPpm);
        end(change.encodedLength(), change.eventHeader());
        fees.put(List.of(feeGroupId, instrumentId), new int[]{makerPpm, takerPpm});
        return this;
    }

    /**
     * @param status          from now on.
     * @param auctionPrice    of the trades that follow; 0 for none.
     * @param auctionQuantity of all of them.
     * @return this.
     */
    public EventStreamFixture status(
        final InstrumentStatus status, final long auctionPrice, final long auctionQuantity)
    {
        final InstrumentStatusChangedEncoder change = new InstrumentStatusChangedEncoder();
        change.wrapAndApplyHeader(buffer, 0, header)
            .auctionPrice(0 == auctionPrice ? InstrumentStatusChangedEncoder.auctionPriceNullValue() : auctionPrice)
            .auctionQuantity(0 == auctionPrice ?
                InstrumentStatusChangedEncoder.auctionQuantityNullValue() : auctionQuantity)
            .instrumentId(1).oldStatus(instrumentStatus).instrumentStatus(status);
        end(change.encodedLength(), change.eventHeader());
        instrumentStatus = status;
        return this;
    }

    /**
     * Money in or out.
     *
     * @param accountId  whose money.
     * @param assetId    of what.
     * @param amount     minor units; negative is a withdrawal.
     * @param transferId of the request.
     * @return this.
     */
    public EventStreamFixture transfer(
        final long accountId, final int assetId, final long amount, final String transferId)
    {
        return money(accountId, assetId, amount, 0, amount > 0 ? BalanceReason.DEPOSIT : BalanceReason.WITHDRAWAL,
            transferId, NONE, "");
    }

    /**
     * From one account to another: two events, one command.
     *
     * @param payer      of it.
     * @param payee      of it.
     * @param assetId    of what.
     * @param amount     minor units.
     * @param transferId of the request.
     * @return this.
     */
    public EventStreamFixture transferBetween(
        final long payer, final long payee, final int assetId, final long amount, final String transferId)
    {
        return more().money(payer, assetId, -amount, 0, BalanceReason.TRANSFER_OUT, transferId, payee, "")
            .money(payee, assetId, amount, 0, BalanceReason.TRANSFER_IN, transferId, payer, "");
    }

    /**
     * @param accountId  whose money.
     * @param assetId    of what.
     * @param amount     minor units.
     * @param transferId of the request.
     * @param reason     WITHDRAWAL_HOLD, WITHDRAWAL_SETTLE or WITHDRAWAL_RELEASE.
     * @return this.
     */
    public EventStreamFixture withdrawal(
        final long accountId, final int assetId, final long amount, final String transferId, final BalanceReason reason)
    {
        return switch (reason)
        {
            case WITHDRAWAL_HOLD -> money(accountId, assetId, -amount, amount, reason, transferId, NONE, "");
            case WITHDRAWAL_SETTLE -> money(accountId, assetId, 0, -amount, reason, transferId, NONE, "");
            default -> money(accountId, assetId, amount, -amount, reason, transferId, NONE, "");
        };
    }

    /**
     * @param accountId  whose money.
     * @param assetId    of what.
     * @param amount     minor units, either way.
     * @param transferId of the request.
     * @param note       why.
     * @return this.
     */
    public EventStreamFixture adjust(
        final long accountId, final int assetId, final long amount, final String transferId, final String note)
    {
        return money(accountId, assetId, amount, 0, BalanceReason.ADJUSTMENT, transferId, NONE, note);
    }

    private EventStreamFixture money(
        final long accountId,
        final int assetId,
        final long available,
        final long held,
        final BalanceReason reason,
        final String transferId,
        final long counterparty,
        final String note)
    {
        final BalanceChangedEncoder change = new BalanceChangedEncoder();
        change.wrapAndApplyHeader(buffer, 0, header)
            .accountId(accountId).availableDelta(available).heldDelta(held).counterpartyAccountId(counterparty)
            .assetId(assetId).reason(reason).transferId(transferId).note(note);
        change(change.balance(), accountId, assetId, available, held);
        header.version(0).blockLength(BalanceChangedEncoder.siteEpochEncodingOffset());
        end(BalanceChangedEncoder.siteEpochEncodingOffset(), change.eventHeader());
        return this;
    }

    /**
     * Accept a limit order.
     *
     * @param accountId whose.
     * @param side      of it.
     * @param price     mantissa.
     * @param quantity  mantissa.
     * @return order id.
     */
    public long order(final long accountId, final Side side, final long price, final long quantity)
    {
        return accept(accountId, side, OrderType.LIMIT, price, quantity, NONE, NONE);
    }

    /**
     * Accept a limit order that shows a part.
     *
     * @param accountId whose.
     * @param side      of it.
     * @param price     mantissa.
     * @param quantity  mantissa.
     * @param display   mantissa.
     * @return order id.
     */
    public long iceberg(
        final long accountId, final Side side, final long price, final long quantity, final long display)
    {
        return accept(accountId, side, OrderType.LIMIT, price, quantity, NONE, display);
    }

    /**
     * Accept an order that waits for its stop price.
     *
     * @param accountId whose.
     * @param side      of it.
     * @param type      a conditional one.
     * @param price     mantissa; 0 for a type without one.
     * @param quantity  mantissa.
     * @param stopPrice mantissa.
     * @return order id.
     */
    public long conditional(
        final long accountId,
        final Side side,
        final OrderType type,
        final long price,
        final long quantity,
        final long stopPrice)
    {
        return accept(accountId, side, type, 0 == price ? NONE : price, quantity, stopPrice, NONE);
    }

    /**
     * A LIMIT_MAKER order and a STOP_LOSS_LIMIT order to sell, of which only one is to be filled.
     *
     * @param accountId whose.
     * @param quantity  mantissa.
     * @param price     of the first; mantissa.
     * @param stopPrice of the second; mantissa.
     * @return id of the list and of its first order.
     */
    public long oco(final long accountId, final long quantity, final long price, final long stopPrice)
    {
        final long listId = nextOrderId;
        final OrderListCreatedEncoder list = new OrderListCreatedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .orderListId(listId).accountId(accountId).instrumentId(1).contingencyType(ContingencyType.OCO)
            .orderCount((short)2).reserved(0).clientListId("list-" + listId);
        more().end(list.encodedLength(), list.eventHeader());
        more().accept(accountId, Side.SELL, OrderType.LIMIT_MAKER, price, quantity, NONE, NONE);
        sharedHold = orders.get(listId).hold;
        accept(accountId, Side.SELL, OrderType.STOP_LOSS_LIMIT, stopPrice - 1, quantity, stopPrice, NONE);
        sharedHold = 0;
        return listId;
    }

    /**
     * @param orderId       that waits.
     * @param trailingDelta basis points at which it follows the price.
     * @param price         from which it follows, or NONE.
     * @return this.
     */
    public EventStreamFixture follow(final long orderId, final int trailingDelta, final long price)
    {
        final OrderFollowingEncoder following = new OrderFollowingEncoder().wrapAndApplyHeader(buffer, 0, header)
            .orderId(orderId).accountId(orders.get(orderId).accountId).instrumentId(1)
            .trailingDelta(trailingDelta).price(price);
        end(following.encodedLength(), following.eventHeader());
        return this;
    }

    /**
     * @param orderId that has no hold and is about to be triggered.
     * @return this.
     */
    public EventStreamFixture raiseHold(final long orderId)
    {
        final Order order = orders.get(orderId);
        order.hold = order.cost(order.leaves);
        final OrderHoldRaisedEncoder raised = new OrderHoldRaisedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .orderId(orderId).accountId(order.accountId).addedAmount(order.hold).holdAssetId(order.holdAsset())
            .instrumentId(1);
        change(raised.balance(), order.accountId, order.holdAsset(), -order.hold, order.hold);
        end(raised.encodedLength(), raised.eventHeader());
        return this;
    }

    long accept(
        final long accountId,
        final Side side,
        final OrderType type,
        final long price,
        final long quantity,
        final long stopPrice,
        final long display)
    {
        final long orderId = nextOrderId++;
        final Order order = newOrder(accountId, side, price, quantity);
        order.stopPrice = stopPrice;
        if (NONE == price && Side.BUY == side)
        {
            final long amount = stopPrice * quantity;
            order.hold = amount + (amount + MARGIN_DIVISOR - 1) / MARGIN_DIVISOR;
        }
        order.hold = Math.max(0, order.hold - sharedHold);
        final OrderAcceptedEncoder accepted = new OrderAcceptedEncoder();
        accepted.wrapAndApplyHeader(buffer, 0, header)
            .orderId(orderId).accountId(accountId).accountSeq(nextAccountSeq(accountId)).price(price)
            .quantity(quantity).quoteQuantity(NONE).stopPrice(stopPrice).displayQuantity(display)
            .expireTimeNs(NONE == display ? NONE : timeNs + 60_000_000_000L)
            .holdAmount(order.hold).holdAssetId(order.holdAsset()).instrumentId(1).side(side).orderType(type)
            .timeInForce(NONE == display ? TimeInForce.GTC : TimeInForce.GTD)
            .selfTradePrevention(SelfTradePrevention.EXPIRE_TAKER).clientOrderId("order-" + orderId);
        if (0 == order.hold)
        {
            final long[] balance = balances.get(List.of(accountId, (long)order.holdAsset()));
            accepted.balance().available(balance[0]).held(balance[1]).version(balance[2]);
        }
        else
        {
            change(accepted.balance(), accountId, order.holdAsset(), -order.hold, order.hold);
        }
        end(accepted.encodedLength(), accepted.eventHeader());
        orders.put(orderId, order);
        return orderId;
    }

    static Order newOrder(final long accountId, final Side side, final long price, final long quantity)
    {
        final Order order = new Order();
        order.accountId = accountId;
        order.side = side;
        order.price = price;
        order.quantity = quantity;
        order.leaves = quantity;
        order.hold = order.cost(quantity);
        return order;
    }

    /**
     * @param orderId   that waits.
     * @param lastPrice of the last trade.
     * @return this.
     */
    public EventStreamFixture trigger(final long orderId, final long lastPrice)
    {
        final Order order = orders.get(orderId);
        final OrderTriggeredEncoder triggered = new OrderTriggeredEncoder();
        triggered.wrapAndApplyHeader(buffer, 0, header)
            .orderId(orderId).accountId(order.accountId).accountSeq(nextAccountSeq(order.accountId))
            .stopPrice(order.stopPrice).lastPrice(lastPrice).instrumentId(1).side(order.side)
            .orderType(NONE == order.price ? OrderType.STOP_LOSS : OrderType.STOP_LOSS_LIMIT)
            .reserved(0).clientOrderId("order-" + orderId);
        end(triggered.encodedLength(), triggered.eventHeader());
        return this;
    }

    /**
     * @param orderId  open, with a limit price.
     * @param quantity to take off.
     * @param reason   USER_REQUEST or SELF_TRADE.
     * @return this.
     */
    public EventStreamFixture reduce(final long orderId, final long quantity, final CloseReason reason)
    {
        final Order order = orders.get(orderId);
        final long released = order.cost(quantity);
        order.quantity -= quantity;
        order.leaves -= quantity;
        order.hold -= released;
        final OrderReducedEncoder reduced = new OrderReducedEncoder();
        reduced.wrapAndApplyHeader(buffer, 0, header)
            .orderId(orderId).accountId(order.accountId).accountSeq(nextAccountSeq(order.accountId))
            .price(order.price).reducedQuantity(quantity).quantity(order.quantity).leavesQuantity(order.leaves)
            .releasedAmount(released).holdAssetId(order.holdAsset()).instrumentId(1).side(order.side)
            .closeReason(reason).reserved(0);
        change(reduced.balance(), order.accountId, order.holdAsset(), released, -released);
        end(reduced.encodedLength(), reduced.eventHeader());
        return this;
    }

    /**
     * @param orderId open, with a limit price.
     * @param price   that it has from here on, another than before.
     * @return this.
     */
    public EventStreamFixture move(final long orderId, final long price)
    {
        final Order order = orders.get(orderId);
        final long added = Side.BUY == order.side ? newOrder(order.accountId, order.side, price, order.leaves).hold -
            order.hold : 0;
        order.price = price;
        order.hold += added;
        final OrderMovedEncoder moved = new OrderMovedEncoder();
        moved.wrapAndApplyHeader(buffer, 0, header)
            .orderId(orderId).accountId(order.accountId).accountSeq(nextAccountSeq(order.accountId)).price(price)
            .addedAmount(added).holdAssetId(order.holdAsset()).instrumentId(1);
        if (0 == added)
        {
            moved.balance().available(0).held(0).version(0);
        }
        else
        {
            change(moved.balance(), order.accountId, order.holdAsset(), -added, added);
        }
        end(moved.encodedLength(), moved.eventHeader());
        return this;
    }

    /**
     * @param orderId  open, with a limit price.
     * @param price    of the new order.
     * @param quantity of the new order.
     * @return id of the new order.
     */
    public long replace(final long orderId, final long price, final long quantity)
    {
        final long newOrderId = nextOrderId++;
        final Order old = orders.get(orderId);
        final Order order = newOrder(old.accountId, old.side, price, quantity);
        final OrderReplacedEncoder replaced = new OrderReplacedEncoder();
        replaced.wrapAndApplyHeader(buffer, 0, header)
            .orderId(newOrderId).replacedOrderId(orderId).accountId(old.accountId)
            .accountSeq(nextAccountSeq(old.accountId)).price(price).quantity(quantity).replacedPrice(old.price)
            .replacedLeavesQuantity(old.leaves).releasedAmount(old.hold).holdAmount(order.hold)
            .holdAssetId(order.holdAsset()).instrumentId(1).side(order.side).orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC).selfTradePrevention(SelfTradePrevention.EXPIRE_TAKER)
            .clientOrderId("order-" + newOrderId);
        change(replaced.balance(), old.accountId, order.holdAsset(), old.hold - order.hold, order.hold - old.hold);
        end(replaced.encodedLength(), replaced.eventHeader());
        orders.put(newOrderId, order);
        return newOrderId;
    }

    /**
     * Fill two orders at a price.
     *
     * @param buyOrderId  open.
     * @param sellOrderId open.
     * @param price       the maker's, at most the buyer's.
     * @param quantity    at most what both have left.
     * @param takerSide   which one came later.
     * @return trade id.
     */
    public long trade(
        final long buyOrderId, final long sellOrderId, final long price, final long quantity, final Side takerSide)
    {
        return trade(buyOrderId, sellOrderId, price, quantity, takerSide, false);
    }

    /**
     * Fill two orders at a price.
     *
     * @param buyOrderId  open.
     * @param sellOrderId open.
     * @param price       the maker's, or the auction's; at most the buyer's.
     * @param quantity    at most what both have left.
     * @param takerSide   which one came later.
     * @param isAuction   whether both pay the maker rate.
     * @return trade id.
     */
    public long trade(
        final long buyOrderId,
        final long sellOrderId,
        final long price,
        final long quantity,
        final Side takerSide,
        final boolean isAuction)
    {
        final long tradeId = nextTradeId++;
        final Order buy = orders.get(buyOrderId);
        final Order sell = orders.get(sellOrderId);
        final long base = quantity * BASE_UNITS_PER_QUANTITY;
        final long quote = price * quantity;
        final long refund = NONE == buy.price ? quantity == buy.leaves ? buy.hold - quote : 0 :
            (buy.price - price) * quantity;
        final long buyerFee = fee(buy.accountId, base, BTC, isAuction || Side.SELL == takerSide);
        final long sellerFee = fee(sell.accountId, quote, USDT, isAuction || Side.BUY == takerSide);
        fill(buy, quantity, quote, quote + refund);
        fill(sell, quantity, quote, base);
        final TradeEncoder trade = new TradeEncoder();
        trade.wrapAndApplyHeader(buffer, 0, header)
            .tradeId(tradeId).price(price).quantity(quantity).quoteAmount(quote)
            .buyerOrderId(buyOrderId).sellerOrderId(sellOrderId)
            .buyerAccountId(buy.accountId).sellerAccountId(sell.accountId)
            .buyerAccountSeq(nextAccountSeq(buy.accountId)).sellerAccountSeq(nextAccountSeq(sell.accountId))
            .buyerLeavesQuantity(buy.leaves).sellerLeavesQuantity(sell.leaves)
            .buyerCumQuantity(buy.cumQuantity).sellerCumQuantity(sell.cumQuantity)
            .buyerCumQuoteAmount(buy.cumQuoteAmount).sellerCumQuoteAmount(sell.cumQuoteAmount)
            .buyerFee(buyerFee).sellerFee(sellerFee).buyerRefund(refund).baseAmount(base)
            .instrumentId(1).baseAssetId(BTC).quoteAssetId(USDT).takerSide(takerSide)
            .auction(isAuction ? Bool.TRUE : Bool.FALSE).reserved2(0);
        change(trade.buyerQuote(), buy.accountId, USDT, refund, -(quote + refund));
        change(trade.buyerBase(), buy.accountId, BTC, base - buyerFee, 0);
        change(trade.sellerBase(), sell.accountId, BTC, 0, -base);
        change(trade.sellerQuote(), sell.accountId, USDT, quote - sellerFee, 0);
        fee(trade.revenueBase(), BTC, buyerFee);
        fee(trade.revenueQuote(), USDT, sellerFee);
        end(trade.encodedLength(), trade.eventHeader());
        return tradeId;
    }

    private static void fill(final Order order, final long quantity, final long quote, final long paid)
    {
        order.leaves -= quantity;
        order.cumQuantity += quantity;
        order.cumQuoteAmount += quote;
        order.hold -= paid;
    }

    private long fee(final long accountId, final long amount, final int assetId, final boolean isMaker)
    {
        final int group = feeGroups.get(accountId);
        final int[] rates = fees.getOrDefault(List.of(group, 1), fees.getOrDefault(List.of(group, 0),
            fees.get(List.of(0, 1))));
        final long ppm = rates[isMaker ? 0 : 1];
        return ppm >= 0 ? (amount * ppm + PPM - 1) / PPM :
            -Math.min(amount * -ppm / PPM, balances.getOrDefault(List.of(1L, (long)assetId), new long[3])[0]);
    }

    private void fee(final BalanceLegEncoder leg, final int assetId, final long fee)
    {
        if (0 != fee)
        {
            change(leg, 1, assetId, fee, 0);
        }
        else
        {
            leg.available(0).held(0).version(0);
        }
    }

    /**
     * @param orderId open.
     * @return this.
     */
    public EventStreamFixture cancel(final long orderId)
    {
        final Order order = orders.get(orderId);
        final OrderClosedEncoder closed = new OrderClosedEncoder();
        closed.wrapAndApplyHeader(buffer, 0, header)
            .orderId(orderId).accountId(order.accountId).accountSeq(nextAccountSeq(order.accountId))
            .price(order.price).cumQuantity(order.cumQuantity).cumQuoteAmount(order.cumQuoteAmount)
            .leavesQuantity(order.leaves).releasedAmount(order.hold)
            .holdAssetId(order.holdAsset()).instrumentId(1).side(order.side).orderStatus(OrderStatus.CANCELED)
            .closeReason(CloseReason.USER_REQUEST).clientOrderId("order-" + orderId);
        if (0 == order.hold)
        {
            closed.balance().available(0).held(0).version(0);
        }
        else
        {
            change(closed.balance(), order.accountId, order.holdAsset(), order.hold, -order.hold);
        }
        end(closed.encodedLength(), closed.eventHeader());
        order.leaves = 0;
        order.hold = 0;
        return this;
    }

    public EventStreamFixture reject(final long accountId)
    {
        final CommandRejectedEncoder rejected = new CommandRejectedEncoder();
        rejected.wrapAndApplyHeader(buffer, 0, header)
            .accountId(accountId).orderId(CommandRejectedEncoder.orderIdNullValue()).instrumentId(1)
            .assetId(CommandRejectedEncoder.assetIdNullValue()).refTemplateId(1)
            .code(RejectCode.INSUFFICIENT_BALANCE).requestId("refused");
        header.version(0).blockLength(CommandRejectedEncoder.amountEncodingOffset());
        end(CommandRejectedEncoder.amountEncodingOffset(), rejected.eventHeader());
        return this;
    }

    /**
     * An event as a later version might write.
     *
     * @param templateId of it.
     * @return this.
     */
    public EventStreamFixture fromTheFuture(final int templateId)
    {
        final AccountChangedEncoder event = new AccountChangedEncoder();
        event.wrapAndApplyHeader(buffer, 0, header).accountId(1).feeGroupId(0).accountStatus(AccountStatus.ACTIVE);
        header.wrap(buffer, 0).templateId(templateId);
        end(event.encodedLength(), event.eventHeader());
        return this;
    }

    /**
     * Genesis, accounts and then random but valid traffic with every event there is.
     *
     * @param seed  of the traffic.
     * @param count of events, at least.
     * @return a stream.
     */
    public static EventStreamFixture random(final long seed, final int count)
    {
        return new RandomTraffic(new EventStreamFixture().begin(), seed).run(count);
    }

    long nextAccountSeq(final long accountId)
    {
        return accountSeqs.merge(accountId, 1L, Long::sum);
    }

    private void change(
        final BalanceLegEncoder leg, final long accountId, final int assetId, final long available, final long held)
    {
        final long[] balance = balances.computeIfAbsent(List.of(accountId, (long)assetId), (key) -> new long[3]);
        balance[0] += available;
        balance[1] += held;
        leg.available(balance[0]).held(balance[1]).version(++balance[2]);
    }

    void end(final int bodyLength, final EventHeaderEncoder eventHeader)
    {
        // All events of a command have its time and its place in the log.
        timeNs += 0 == indexInCommand ? 1_000_000 : 0;
        logPosition += 0 == indexInCommand ? 128 : 0;
        eventHeader.eventSeq(events.size() + 1).logPosition(logPosition).clusterTimeNs(timeNs)
            .leadershipTermId(1).indexInCommand(indexInCommand).lastOfCommand((short)(isLast ? 1 : 0));
        indexInCommand = isLast ? 0 : indexInCommand + 1;
        isLast = true;
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + bodyLength;
        final byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        append(bytes);
    }

    /**
     * Chain an event whose other bytes are ready.
     *
     * @param bytes of the event.
     */
    public void append(final byte[] bytes)
    {
        final UnsafeBuffer view = new UnsafeBuffer(bytes);
        chainHash = EventChain.next(chainHash, view, 0, bytes.length);
        view.putLong(bytes.length - EventChain.HASH_LENGTH, chainHash, ByteOrder.LITTLE_ENDIAN);
        position = EventStream.positionAfter(position, bytes.length);
        events.add(new SettlementEvent(events.size() + 1, position, chainHash, chainId, bytes));
    }
}
