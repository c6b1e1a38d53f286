package io.lockstep.service.events;

import io.lockstep.core.BalanceChange;
import io.lockstep.core.Trade;
import io.lockstep.core.book.Order;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.BalanceLegEncoder;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.AccountChangedEncoder;
import io.lockstep.sbe.event.AccountCreatedEncoder;
import io.lockstep.sbe.event.AssetCreatedEncoder;
import io.lockstep.sbe.event.BalanceChangedEncoder;
import io.lockstep.sbe.event.CancelRequestedEncoder;
import io.lockstep.sbe.event.CommandRejectedEncoder;
import io.lockstep.sbe.event.FeesChangedEncoder;
import io.lockstep.sbe.event.GenesisRecordedEncoder;
import io.lockstep.sbe.event.InstrumentCreatedEncoder;
import io.lockstep.sbe.event.InstrumentStatusChangedEncoder;
import io.lockstep.sbe.event.InstrumentUpdatedEncoder;
import io.lockstep.sbe.event.OrderAcceptedEncoder;
import io.lockstep.sbe.event.OrderClosedEncoder;
import io.lockstep.sbe.event.OrderFollowingEncoder;
import io.lockstep.sbe.event.OrderHoldRaisedEncoder;
import io.lockstep.sbe.event.OrderLimitsChangedEncoder;
import io.lockstep.sbe.event.OrderListCreatedEncoder;
import io.lockstep.sbe.event.OrderMovedEncoder;
import io.lockstep.sbe.event.OrderOptionsSetEncoder;
import io.lockstep.sbe.event.OrderPeggedEncoder;
import io.lockstep.sbe.event.OrderPendingEncoder;
import io.lockstep.sbe.event.OrderRatesChangedEncoder;
import io.lockstep.sbe.event.OrderReducedEncoder;
import io.lockstep.sbe.event.OrderRenamedEncoder;
import io.lockstep.sbe.event.OrderReplacedEncoder;
import io.lockstep.sbe.event.OrderTriggeredEncoder;
import io.lockstep.sbe.event.SelfTradePreventedEncoder;
import io.lockstep.sbe.event.StateHashTakenEncoder;
import io.lockstep.sbe.event.TradeEncoder;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.codec.EventLayoutCheck;
import io.lockstep.service.codec.EventWordPacker;
import io.lockstep.service.codec.WireValues;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.status.ServiceStatus;

import static io.lockstep.service.codec.EventWordPacker.join;
import static org.agrona.UnsafeApi.putLong;

/**
 * Encodes the changes of the core as events of the recorded stream.
 * <p>
 * Frequent events are written as 64-bit words at the offsets of their SBE encoders. The encoders themselves would check
 * bounds and reload their buffer for every field.
 */
public final class EventEncoder extends ControlEventEncoder
{
    private final GenesisRecordedEncoder genesisRecorded = new GenesisRecordedEncoder();
    private final AssetCreatedEncoder assetCreated = new AssetCreatedEncoder();
    private final InstrumentCreatedEncoder instrumentCreated = new InstrumentCreatedEncoder();
    private final InstrumentUpdatedEncoder instrumentUpdated = new InstrumentUpdatedEncoder();
    private final AccountCreatedEncoder accountCreated = new AccountCreatedEncoder();
    private final AccountChangedEncoder accountChanged = new AccountChangedEncoder();
    private final InstrumentStatusChangedEncoder instrumentStatusChanged = new InstrumentStatusChangedEncoder();
    private final FeesChangedEncoder feesChanged = new FeesChangedEncoder();
    private final OrderListCreatedEncoder orderListCreated = new OrderListCreatedEncoder();
    private final OrderHoldRaisedEncoder orderHoldRaised = new OrderHoldRaisedEncoder();
    private final OrderRatesChangedEncoder orderRatesChanged = new OrderRatesChangedEncoder();
    private final OrderFollowingEncoder orderFollowing = new OrderFollowingEncoder();
    private final OrderPendingEncoder orderPending = new OrderPendingEncoder();
    private final OrderTriggeredEncoder orderTriggered = new OrderTriggeredEncoder();
    private final BalanceChangedEncoder balanceChanged = new BalanceChangedEncoder();
    private final OrderReducedEncoder orderReduced = new OrderReducedEncoder();
    private final OrderRenamedEncoder orderRenamed = new OrderRenamedEncoder();
    private final OrderLimitsChangedEncoder orderLimitsChanged = new OrderLimitsChangedEncoder();
    private final OrderOptionsSetEncoder orderOptionsSet = new OrderOptionsSetEncoder();
    private final OrderPeggedEncoder orderPegged = new OrderPeggedEncoder();
    private final CancelRequestedEncoder cancelRequested = new CancelRequestedEncoder();
    private final SelfTradePreventedEncoder selfTradePrevented = new SelfTradePreventedEncoder();
    private final CommandRejectedEncoder commandRejected = new CommandRejectedEncoder();
    private final StateHashTakenEncoder stateHashTaken = new StateHashTakenEncoder();
    private final RequestId noRequestId = new RequestId();
    private final CommandContext command;
    private final ServiceStatus status;

    static
    {
        EventLayoutCheck.check();
    }

    public EventEncoder(final CommandContext command, final EventPublisher events, final ServiceStatus status)
    {
        super(events);
        this.command = command;
        this.status = status;
    }

    @Override
    public void onGenesis(final long chainId)
    {
        events.beginChain(chainId);
        final int body = openInBuffer(GenesisRecordedEncoder.TEMPLATE_ID, GenesisRecordedEncoder.BLOCK_LENGTH);
        genesisRecorded.wrap(events.buffer(), body)
            .chainId(chainId)
            .revenueAccountId(ExchangeLimits.REVENUE_ACCOUNT_ID);
    }

    @Override
    public void onAssetCreated(final Asset asset)
    {
        final int body = openInBuffer(AssetCreatedEncoder.TEMPLATE_ID, AssetCreatedEncoder.BLOCK_LENGTH);
        assetCreated.wrap(events.buffer(), body).assetId(asset.assetId()).scale(asset.scale());
        AsciiFields.put(events.buffer(), body + AssetCreatedEncoder.codeEncodingOffset(), asset.code());
    }

    @Override
    public void onInstrumentCreated(final Instrument instrument)
    {
        final InstrumentDefinition definition = instrument.definition();
        final int body = openInBuffer(InstrumentCreatedEncoder.TEMPLATE_ID, InstrumentCreatedEncoder.BLOCK_LENGTH);
        instrumentCreated.wrap(events.buffer(), body)
            .tickSize(definition.tickSize())
            .minPrice(definition.minPrice())
            .maxPrice(definition.maxPrice())
            .lotSize(definition.lotSize())
            .minQuantity(definition.minQuantity())
            .maxQuantity(definition.maxQuantity())
            .minNotional(definition.minNotional())
            .maxNotional(definition.maxNotional())
            .referencePrice(definition.referencePrice())
            .instrumentId(definition.instrumentId())
            .baseAssetId(definition.baseAssetId())
            .quoteAssetId(definition.quoteAssetId())
            .maxOpenOrders(definition.maxOpenOrders())
            .makerFeePpm(definition.makerFeePpm())
            .takerFeePpm(definition.takerFeePpm())
            .priceBandBps(definition.priceBandBps())
            .priceScale((short)definition.priceScale())
            .quantityScale((short)definition.quantityScale())
            .instrumentStatus(InstrumentStatus.get((short)instrument.status().code()))
            .reserved((short)0);
        AsciiFields.put(events.buffer(), body + InstrumentCreatedEncoder.symbolEncodingOffset(), definition.symbol());
    }

    @Override
    public void onInstrumentUpdated(
        final InstrumentDefinition definition, final long lastPrice, final boolean isPriceSet)
    {
        final long fittedPrice = definition.fit(lastPrice);
        final int hashOffset = InstrumentUpdatedEncoder.chainHashEncodingOffset();
        if (isPriceSet || fittedPrice != lastPrice)
        {
            events.openExtended(
                InstrumentUpdatedEncoder.TEMPLATE_ID, InstrumentUpdatedEncoder.newReferencePriceSinceVersion(),
                InstrumentUpdatedEncoder.newReferencePriceEncodingOffset() + Long.BYTES, hashOffset);
            instrumentUpdated.wrap(events.buffer(), EventPublisher.BODY_OFFSET)
                .exactLastPrice(lastPrice)
                .newReferencePrice(isPriceSet ? lastPrice : InstrumentUpdatedEncoder.newReferencePriceNullValue());
        }
        else
        {
            openInBuffer(InstrumentUpdatedEncoder.TEMPLATE_ID, hashOffset + EventChain.HASH_LENGTH);
        }
        instrumentUpdated.wrap(events.buffer(), EventPublisher.BODY_OFFSET)
            .instrumentId(definition.instrumentId())
            .lastPrice(fittedPrice)
            .referencePrice(definition.referencePrice())
            .maxOpenOrders(definition.maxOpenOrders())
            .priceBandBps(definition.priceBandBps())
            .tickSize(definition.tickSize())
            .minPrice(definition.minPrice())
            .maxPrice(definition.maxPrice())
            .lotSize(definition.lotSize())
            .minQuantity(definition.minQuantity())
            .maxQuantity(definition.maxQuantity())
            .minNotional(definition.minNotional())
            .maxNotional(definition.maxNotional());
    }

    @Override
    public void onAccountCreated(final Account account)
    {
        final int body = openInBuffer(AccountCreatedEncoder.TEMPLATE_ID, AccountCreatedEncoder.BLOCK_LENGTH);
        accountCreated.wrap(events.buffer(), body)
            .accountId(account.accountId())
            .feeGroupId(account.feeGroupId())
            .accountStatus(AccountStatus.get((short)account.status().code()));
    }

    @Override
    public void onAccountChanged(final Account account)
    {
        final int body = openInBuffer(AccountChangedEncoder.TEMPLATE_ID, AccountChangedEncoder.BLOCK_LENGTH);
        accountChanged.wrap(events.buffer(), body)
            .accountId(account.accountId())
            .feeGroupId(account.feeGroupId())
            .accountStatus(AccountStatus.get((short)account.status().code()));
    }

    @Override
    public void onInstrumentStatusChanged(
        final Instrument instrument,
        final io.lockstep.core.types.InstrumentStatus oldStatus,
        final long auctionPriceTicks,
        final long auctionLots)
    {
        final int body = openInBuffer(
            InstrumentStatusChangedEncoder.TEMPLATE_ID, InstrumentStatusChangedEncoder.BLOCK_LENGTH);
        instrumentStatusChanged.wrap(events.buffer(), body)
            .auctionPrice(WireValues.price(instrument, auctionPriceTicks))
            .auctionQuantity(WireValues.quantity(instrument, auctionLots))
            .instrumentId(instrument.instrumentId())
            .oldStatus(InstrumentStatus.get((short)oldStatus.code()))
            .instrumentStatus(InstrumentStatus.get((short)instrument.status().code()));
    }

    @Override
    public void onFeesChanged(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        final int body = openInBuffer(FeesChangedEncoder.TEMPLATE_ID, FeesChangedEncoder.BLOCK_LENGTH);
        feesChanged.wrap(events.buffer(), body)
            .feeGroupId(feeGroupId)
            .instrumentId(0 == instrumentId ? FeesChangedEncoder.instrumentIdNullValue() : instrumentId)
            .makerFeePpm(makerFeePpm)
            .takerFeePpm(takerFeePpm);
    }

    @Override
    public void onOrderListCreated(final long listId, final PlaceOrderList list)
    {
        final int body = openInBuffer(OrderListCreatedEncoder.TEMPLATE_ID, OrderListCreatedEncoder.BLOCK_LENGTH);
        orderListCreated.wrap(events.buffer(), body)
            .orderListId(listId)
            .accountId(list.accountId)
            .instrumentId(list.instrumentId)
            .contingencyType(ContingencyType.get((short)list.contingencyType.code()))
            .orderCount((short)list.contingencyType.orderCount())
            .reserved(0);
        AsciiFields.put(
            events.buffer(), body + OrderListCreatedEncoder.clientListIdEncodingOffset(), list.clientListId);
    }

    @Override
    public void onOrderHoldRaised(
        final Order order, final int holdAsset, final long addedAmount, final BalanceLeg after)
    {
        final int body = openInBuffer(OrderHoldRaisedEncoder.TEMPLATE_ID, OrderHoldRaisedEncoder.BLOCK_LENGTH);
        orderHoldRaised.wrap(events.buffer(), body)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .addedAmount(addedAmount)
            .holdAssetId(holdAsset)
            .instrumentId(order.instrumentId());
        put(orderHoldRaised.balance(), after);
    }

    @Override
    public void onOrderRatesChanged(final long accountId, final int perTenSeconds, final int perDay)
    {
        final int body = openInBuffer(OrderRatesChangedEncoder.TEMPLATE_ID, OrderRatesChangedEncoder.BLOCK_LENGTH);
        orderRatesChanged.wrap(events.buffer(), body)
            .accountId(accountId)
            .ordersPer10Seconds(perTenSeconds)
            .ordersPerDay(perDay);
    }

    @Override
    public void onOrderLimitsChanged(final int instrumentId, final OrderLimits limits)
    {
        openInBuffer(OrderLimitsChangedEncoder.TEMPLATE_ID,
            OrderLimitsChangedEncoder.chainHashEncodingOffset() + EventChain.HASH_LENGTH);
        putLimits(instrumentId, limits);
    }

    @Override
    public void onFillLimitChanged(final int instrumentId, final int maxFills, final OrderLimits others)
    {
        events.openExtended(OrderLimitsChangedEncoder.TEMPLATE_ID, OrderLimitsChangedEncoder.maxFillsSinceVersion(),
            OrderLimitsChangedEncoder.maxFillsEncodingOffset() + Integer.BYTES,
            OrderLimitsChangedEncoder.chainHashEncodingOffset());
        putLimits(instrumentId, others).maxFills(maxFills);
    }

    private OrderLimitsChangedEncoder putLimits(final int instrumentId, final OrderLimits limits)
    {
        return orderLimitsChanged.wrap(events.buffer(), EventPublisher.BODY_OFFSET)
            .instrumentId(0 == instrumentId ? OrderLimitsChangedEncoder.instrumentIdNullValue() : instrumentId)
            .maxOrders(limits.maxOrders())
            .maxAlgoOrders(limits.maxAlgoOrders())
            .maxIcebergOrders(limits.maxIcebergOrders())
            .maxOrderLists(limits.maxOrderLists())
            .maxAmendments(limits.maxAmendments());
    }

    @Override
    public void onOrderOptionsSet(final Order order)
    {
        final OrderFieldValues fields = order.fields();
        final int hashOffset = OrderOptionsSetEncoder.chainHashEncodingOffset();
        final int shortLength = hashOffset + EventChain.HASH_LENGTH;
        if (fields.isExtended())
        {
            // The event ends after its last present field, so that releases with longer composites write equal bytes.
            final int length = OrderFieldsCodec.presentLength(fields);
            events.openExtended(OrderOptionsSetEncoder.TEMPLATE_ID, OrderOptionsSetEncoder.fieldsSinceVersion(),
                shortLength + length, hashOffset);
            OrderFieldsCodec.putPresent(
                orderOptionsSet.wrap(events.buffer(), EventPublisher.BODY_OFFSET).fields(), fields);
        }
        else
        {
            openInBuffer(OrderOptionsSetEncoder.TEMPLATE_ID, shortLength);
        }
        orderOptionsSet.wrap(events.buffer(), EventPublisher.BODY_OFFSET)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .strategyId(fields.shortFormStrategyId())
            .instrumentId(order.instrumentId())
            .strategyType(fields.shortFormStrategyType())
            .pegPriceType(PegPriceType.get((short)order.pegPriceType().code()))
            .pegOffset((short)order.pegOffset());
    }

    @Override
    public void onOrderPegged(final Order order)
    {
        final int body = openInBuffer(OrderPeggedEncoder.TEMPLATE_ID, OrderPeggedEncoder.BLOCK_LENGTH);
        orderPegged.wrap(events.buffer(), body)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .price(order.instrument().price(order.priceTicks()))
            .instrumentId(order.instrumentId());
    }

    @Override
    public void onCancelRequested(final Order order, final RequestId cancelId)
    {
        final int body = openInBuffer(CancelRequestedEncoder.TEMPLATE_ID, CancelRequestedEncoder.BLOCK_LENGTH);
        cancelRequested.wrap(events.buffer(), body)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .instrumentId(order.instrumentId());
        AsciiFields.put(events.buffer(), body + CancelRequestedEncoder.cancelClientOrderIdEncodingOffset(), cancelId);
    }

    @Override
    public void onSelfTradePrevented(final Order taker, final Order maker, final long takerLots, final long makerLots)
    {
        final int body = openInBuffer(SelfTradePreventedEncoder.TEMPLATE_ID, SelfTradePreventedEncoder.BLOCK_LENGTH);
        final Instrument instrument = maker.instrument();
        selfTradePrevented.wrap(events.buffer(), body)
            .takerOrderId(taker.orderId())
            .makerOrderId(maker.orderId())
            .accountId(maker.accountId())
            .price(instrument.price(maker.priceTicks()))
            .takerPreventedQuantity(WireValues.quantity(instrument, takerLots))
            .makerPreventedQuantity(WireValues.quantity(instrument, makerLots))
            .instrumentId(instrument.instrumentId())
            .selfTradePrevention(SelfTradePrevention.get((short)taker.selfTradePrevention().code()));
    }

    @Override
    public void onOrderPending(final Order order, final long accountSeq)
    {
        final Instrument instrument = order.instrument();
        final int body = openInBuffer(OrderPendingEncoder.TEMPLATE_ID, OrderPendingEncoder.BLOCK_LENGTH);
        orderPending.wrap(events.buffer(), body)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .accountSeq(accountSeq)
            .price(WireValues.price(instrument, order.priceTicks()))
            .quantity(instrument.quantity(order.quantityLots()))
            .stopPrice(WireValues.price(instrument, order.stopPriceTicks()))
            .displayQuantity(WireValues.quantity(instrument, order.displayLots()))
            .instrumentId(order.instrumentId())
            .trailingDelta(order.trailingBps())
            .side(Side.get((short)order.side().code()))
            .orderType(OrderType.get((short)order.orderType().code()))
            .timeInForce(TimeInForce.get((short)order.timeInForce().code()))
            .selfTradePrevention(SelfTradePrevention.get((short)order.selfTradePrevention().code()));
        AsciiFields.put(
            events.buffer(), body + OrderPendingEncoder.clientOrderIdEncodingOffset(), order.clientOrderId());
    }

    @Override
    public void onOrderFollowing(final Order order, final long price)
    {
        final int body = openInBuffer(OrderFollowingEncoder.TEMPLATE_ID, OrderFollowingEncoder.BLOCK_LENGTH);
        orderFollowing.wrap(events.buffer(), body)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .price(price)
            .trailingDelta(order.trailingBps())
            .instrumentId(order.instrumentId());
    }

    @Override
    public void onOrderTriggered(final Order order, final long accountSeq, final long lastPrice)
    {
        final int body = openInBuffer(OrderTriggeredEncoder.TEMPLATE_ID, OrderTriggeredEncoder.BLOCK_LENGTH);
        orderTriggered.wrap(events.buffer(), body)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .accountSeq(accountSeq)
            .stopPrice(WireValues.price(order.instrument(), order.stopPriceTicks()))
            .lastPrice(lastPrice)
            .instrumentId(order.instrument().instrumentId())
            .side(Side.get((short)order.side().code()))
            .orderType(OrderType.get((short)order.orderType().code()))
            .reserved(0);
        AsciiFields.put(events.buffer(), body + OrderTriggeredEncoder.clientOrderIdEncodingOffset(),
            order.clientOrderId());
    }

    @Override
    public void onBalanceChanged(final BalanceChange change)
    {
        final int body = open(balanceChanged, BalanceChangedEncoder.chainHashEncodingOffset(), 0 != change.siteEpoch);
        balanceChanged.wrap(events.buffer(), body)
            .accountId(change.accountId)
            .availableDelta(change.availableDelta)
            .heldDelta(change.heldDelta)
            .counterpartyAccountId(change.counterpartyAccountId)
            .assetId(change.assetId)
            .reason(io.lockstep.sbe.common.BalanceReason.get((short)change.reason.code()));
        put(balanceChanged.balance(), change.after);
        AsciiFields.put(events.buffer(), body + BalanceChangedEncoder.transferIdEncodingOffset(), change.transferId);
        AsciiFields.put(events.buffer(), body + BalanceChangedEncoder.noteEncodingOffset(), change.note);
        if (0 != change.siteEpoch)
        {
            balanceChanged.siteEpoch(change.siteEpoch);
        }
    }

    @Override
    public void onOrderAccepted(
        final Order order, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
        final long body = events.open(OrderAcceptedEncoder.TEMPLATE_ID, OrderAcceptedEncoder.BLOCK_LENGTH);
        final Instrument instrument = order.instrument();
        putLong(body + OrderAcceptedEncoder.orderIdEncodingOffset(), order.orderId());
        putLong(body + OrderAcceptedEncoder.accountIdEncodingOffset(), order.accountId());
        putLong(body + OrderAcceptedEncoder.accountSeqEncodingOffset(), accountSeq);
        putLong(body + OrderAcceptedEncoder.priceEncodingOffset(),
            WireValues.price(instrument, order.priceTicks()));
        putLong(body + OrderAcceptedEncoder.quantityEncodingOffset(),
            WireValues.quantity(instrument, order.quantityLots()));
        putLong(body + OrderAcceptedEncoder.holdAmountEncodingOffset(), order.heldAmount());
        put(body + OrderAcceptedEncoder.balanceEncodingOffset(), after);
        putLong(body + OrderAcceptedEncoder.holdAssetIdEncodingOffset(),
            join(holdAsset, instrument.instrumentId()));
        if (order.isPlain())
        {
            putPlainTerms(body, order);
        }
        else
        {
            putAnyTerms(body, order, instrument);
        }
    }

    /** For a plain order, writes the same bytes as {@link #putAnyTerms}, without a check for each field. */
    private static void putPlainTerms(final long body, final Order order)
    {
        putLong(body + OrderAcceptedEncoder.quoteQuantityEncodingOffset(), Quantities.NULL_VALUE);
        putLong(body + OrderAcceptedEncoder.stopPriceEncodingOffset(), Quantities.NULL_VALUE);
        putLong(body + OrderAcceptedEncoder.displayQuantityEncodingOffset(), Quantities.NULL_VALUE);
        putLong(body + OrderAcceptedEncoder.expireTimeNsEncodingOffset(), Quantities.NULL_VALUE);
        EventWordPacker.put(
            body + OrderAcceptedEncoder.sideEncodingOffset(), order.wireCodes(), order.plainClientOrderId());
    }

    private static void putAnyTerms(final long body, final Order order, final Instrument instrument)
    {
        putLong(body + OrderAcceptedEncoder.quoteQuantityEncodingOffset(), order.quoteQuantity());
        putLong(body + OrderAcceptedEncoder.stopPriceEncodingOffset(),
            WireValues.price(instrument, order.stopPriceTicks()));
        putLong(body + OrderAcceptedEncoder.displayQuantityEncodingOffset(),
            WireValues.quantity(instrument, order.displayLots()));
        putLong(body + OrderAcceptedEncoder.expireTimeNsEncodingOffset(), order.expireTimeNs());
        EventWordPacker.put(body + OrderAcceptedEncoder.sideEncodingOffset(), order.wireCodes(), order.clientOrderId());
    }

    @Override
    public void onOrderClosed(
        final Order order,
        final long accountSeq,
        final OrderStatus status,
        final CloseReason reason,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
        final long body = events.open(OrderClosedEncoder.TEMPLATE_ID, OrderClosedEncoder.BLOCK_LENGTH);
        final Instrument instrument = order.instrument();
        putLong(body + OrderClosedEncoder.orderIdEncodingOffset(), order.orderId());
        putLong(body + OrderClosedEncoder.accountIdEncodingOffset(), order.accountId());
        putLong(body + OrderClosedEncoder.accountSeqEncodingOffset(), accountSeq);
        putLong(body + OrderClosedEncoder.priceEncodingOffset(),
            WireValues.price(instrument, order.priceTicks()));
        putLong(body + OrderClosedEncoder.cumQuantityEncodingOffset(), instrument.quantity(order.cumLots()));
        putLong(body + OrderClosedEncoder.cumQuoteAmountEncodingOffset(), order.cumQuoteAmount());
        putLong(body + OrderClosedEncoder.leavesQuantityEncodingOffset(),
            instrument.quantity(order.leavesLots()));
        putLong(body + OrderClosedEncoder.releasedAmountEncodingOffset(), releasedAmount);
        put(body + OrderClosedEncoder.balanceEncodingOffset(), after);
        putLong(body + OrderClosedEncoder.holdAssetIdEncodingOffset(),
            join(holdAsset, instrument.instrumentId()));
        final CloseReason released = reason.released();
        final int reasons = released == reason ? reason.code() : released.code() | reason.code() << 8;
        EventWordPacker.put(body + OrderClosedEncoder.sideEncodingOffset(),
            order.sideCode() | status.code() << 8 | reasons << 16, order.clientOrderId());
    }

    @Override
    public void onOrderRenamed(final Order order, final RequestId before)
    {
        final int body = openInBuffer(OrderRenamedEncoder.TEMPLATE_ID, OrderRenamedEncoder.BLOCK_LENGTH);
        orderRenamed.wrap(events.buffer(), body)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .instrumentId(order.instrumentId());
        AsciiFields.put(events.buffer(), body + OrderRenamedEncoder.oldClientOrderIdEncodingOffset(), before);
        AsciiFields.put(
            events.buffer(), body + OrderRenamedEncoder.clientOrderIdEncodingOffset(), order.clientOrderId());
    }

    @Override
    public void onOrderReduced(
        final Order order,
        final long accountSeq,
        final CloseReason reason,
        final long reducedLots,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
        final Instrument instrument = order.instrument();
        final int body = openInBuffer(OrderReducedEncoder.TEMPLATE_ID, OrderReducedEncoder.BLOCK_LENGTH);
        orderReduced.wrap(events.buffer(), body)
            .orderId(order.orderId())
            .accountId(order.accountId())
            .accountSeq(accountSeq)
            .price(WireValues.price(instrument, order.priceTicks()))
            .reducedQuantity(instrument.quantity(reducedLots))
            .quantity(instrument.quantity(order.quantityLots()))
            .leavesQuantity(instrument.quantity(order.leavesLots()))
            .releasedAmount(releasedAmount)
            .holdAssetId(holdAsset)
            .instrumentId(instrument.instrumentId())
            .side(Side.get((short)order.side().code()))
            .closeReason(io.lockstep.sbe.common.CloseReason.get((short)reason.code()))
            .reserved(order.isWaiting() ? order.status().code() : 0);
        put(orderReduced.balance(), after);
    }

    @Override
    public void onOrderReplaced(
        final Order order, final Order replaced, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
        final Instrument instrument = order.instrument();
        final long body = events.open(OrderReplacedEncoder.TEMPLATE_ID, OrderReplacedEncoder.BLOCK_LENGTH);
        putLong(body + OrderReplacedEncoder.orderIdEncodingOffset(), order.orderId());
        putLong(body + OrderReplacedEncoder.replacedOrderIdEncodingOffset(), replaced.orderId());
        putLong(body + OrderReplacedEncoder.accountIdEncodingOffset(), order.accountId());
        putLong(body + OrderReplacedEncoder.accountSeqEncodingOffset(), accountSeq);
        putLong(body + OrderReplacedEncoder.priceEncodingOffset(), instrument.price(order.priceTicks()));
        putLong(body + OrderReplacedEncoder.quantityEncodingOffset(), instrument.quantity(order.quantityLots()));
        putLong(body + OrderReplacedEncoder.replacedPriceEncodingOffset(), instrument.price(replaced.priceTicks()));
        putLong(body + OrderReplacedEncoder.replacedLeavesQuantityEncodingOffset(),
            instrument.quantity(replaced.leavesLots()));
        putLong(body + OrderReplacedEncoder.releasedAmountEncodingOffset(), replaced.heldAmount());
        putLong(body + OrderReplacedEncoder.holdAmountEncodingOffset(), order.heldAmount());
        put(body + OrderReplacedEncoder.balanceEncodingOffset(), after);
        putLong(body + OrderReplacedEncoder.holdAssetIdEncodingOffset(), join(holdAsset, instrument.instrumentId()));
        EventWordPacker.put(body + OrderReplacedEncoder.sideEncodingOffset(), order.wireCodes(), order.clientOrderId());
    }

    @Override
    public void onOrderMoved(
        final Order order, final long accountSeq, final int holdAsset, final long addedAmount, final BalanceLeg after)
    {
        final Instrument instrument = order.instrument();
        final long body = events.open(OrderMovedEncoder.TEMPLATE_ID, OrderMovedEncoder.BLOCK_LENGTH);
        putLong(body + OrderMovedEncoder.orderIdEncodingOffset(), order.orderId());
        putLong(body + OrderMovedEncoder.accountIdEncodingOffset(), order.accountId());
        putLong(body + OrderMovedEncoder.accountSeqEncodingOffset(), accountSeq);
        putLong(body + OrderMovedEncoder.priceEncodingOffset(), instrument.price(order.priceTicks()));
        putLong(body + OrderMovedEncoder.addedAmountEncodingOffset(), addedAmount);
        put(body + OrderMovedEncoder.balanceEncodingOffset(), after);
        putLong(body + OrderMovedEncoder.holdAssetIdEncodingOffset(), join(holdAsset, instrument.instrumentId()));
    }

    @Override
    public void onTrade(final Trade trade)
    {
        final long body = events.open(TradeEncoder.TEMPLATE_ID, TradeEncoder.BLOCK_LENGTH);
        final Order buyer = trade.buyer();
        final Order seller = trade.seller();
        final Instrument instrument = buyer.instrument();
        putLong(body + TradeEncoder.tradeIdEncodingOffset(), trade.tradeId());
        putLong(body + TradeEncoder.priceEncodingOffset(), instrument.price(trade.priceTicks()));
        putLong(body + TradeEncoder.quantityEncodingOffset(), instrument.quantity(trade.lots()));
        putLong(body + TradeEncoder.quoteAmountEncodingOffset(), trade.quoteAmount());
        putLong(body + TradeEncoder.buyerOrderIdEncodingOffset(), buyer.orderId());
        putLong(body + TradeEncoder.sellerOrderIdEncodingOffset(), seller.orderId());
        putLong(body + TradeEncoder.buyerAccountIdEncodingOffset(), trade.buyerAccountId());
        putLong(body + TradeEncoder.sellerAccountIdEncodingOffset(), trade.sellerAccountId());
        putLong(body + TradeEncoder.buyerAccountSeqEncodingOffset(), trade.buyerAccountSeq());
        putLong(body + TradeEncoder.sellerAccountSeqEncodingOffset(), trade.sellerAccountSeq());
        putLong(body + TradeEncoder.buyerLeavesQuantityEncodingOffset(), instrument.quantity(buyer.leavesLots()));
        putLong(body + TradeEncoder.sellerLeavesQuantityEncodingOffset(), instrument.quantity(seller.leavesLots()));
        putLong(body + TradeEncoder.buyerCumQuantityEncodingOffset(), instrument.quantity(buyer.cumLots()));
        putLong(body + TradeEncoder.sellerCumQuantityEncodingOffset(), instrument.quantity(seller.cumLots()));
        putLong(body + TradeEncoder.buyerCumQuoteAmountEncodingOffset(), buyer.cumQuoteAmount());
        putLong(body + TradeEncoder.sellerCumQuoteAmountEncodingOffset(), seller.cumQuoteAmount());
        putLong(body + TradeEncoder.buyerFeeEncodingOffset(), trade.buyerFee());
        putLong(body + TradeEncoder.sellerFeeEncodingOffset(), trade.sellerFee());
        putLong(body + TradeEncoder.buyerRefundEncodingOffset(), trade.buyerRefund());
        putLong(body + TradeEncoder.baseAmountEncodingOffset(), trade.baseAmount());
        putLong(body + TradeEncoder.instrumentIdEncodingOffset(),
            join(instrument.instrumentId(), instrument.baseAssetId()));
        putLong(body + TradeEncoder.quoteAssetIdEncodingOffset(),
            join(instrument.quoteAssetId(), trade.takerSide().code() | (trade.isAuction() ? 1 << 8 : 0) |
            (trade.isCreditingFirstFills() ? 1 << 16 : 0)));
        put(body + TradeEncoder.buyerQuoteEncodingOffset(), trade.buyerQuote());
        put(body + TradeEncoder.buyerBaseEncodingOffset(), trade.buyerBase());
        put(body + TradeEncoder.sellerBaseEncodingOffset(), trade.sellerBase());
        put(body + TradeEncoder.sellerQuoteEncodingOffset(), trade.sellerQuote());
        put(body + TradeEncoder.revenueBaseEncodingOffset(), trade.revenueBase());
        put(body + TradeEncoder.revenueQuoteEncodingOffset(), trade.revenueQuote());
    }

    @Override
    public void onCommandRejected(
        final RejectCode code,
        final long accountId,
        final long orderId,
        final int instrumentId,
        final int assetId,
        final RequestId requestId)
    {
        putReject(code, accountId, orderId, instrumentId, assetId, requestId, command.rejectAmount > 0);
        if (command.rejectAmount > 0)
        {
            commandRejected.amount(command.rejectAmount)
                .price(CommandRejectedEncoder.priceNullValue())
                .stopPrice(CommandRejectedEncoder.stopPriceNullValue())
                .quantity(CommandRejectedEncoder.quantityNullValue())
                .quoteQuantity(CommandRejectedEncoder.quoteQuantityNullValue())
                .side(Side.NULL_VAL).orderType(OrderType.NULL_VAL).reserved1(0).reserved2(0);
        }
    }

    @Override
    public void onCommandRejected(
        final RejectCode code, final long orderId, final RequestId requestId, final PlaceOrder terms)
    {
        putReject(code, terms.accountId, orderId, terms.instrumentId, 0, requestId, true);
        commandRejected.amount(CommandRejectedEncoder.amountNullValue())
            .price(terms.price)
            .stopPrice(terms.stopPrice)
            .quantity(terms.quantity)
            .quoteQuantity(terms.quoteQuantity)
            .side(null == terms.side ? Side.NULL_VAL : Side.get((short)terms.side.code()))
            .orderType(null == terms.orderType ? OrderType.NULL_VAL : OrderType.get((short)terms.orderType.code()))
            .reserved1(0).reserved2(0);
    }

    private void putReject(
        final RejectCode code,
        final long accountId,
        final long orderId,
        final int instrumentId,
        final int assetId,
        final RequestId requestId,
        final boolean isExtended)
    {
        final int body = open(commandRejected, CommandRejectedEncoder.chainHashEncodingOffset(), isExtended);
        commandRejected.wrap(events.buffer(), body)
            .accountId(accountId)
            .orderId(orderId)
            .instrumentId(0 == instrumentId ? CommandRejectedEncoder.instrumentIdNullValue() : instrumentId)
            .assetId(0 == assetId ? CommandRejectedEncoder.assetIdNullValue() : assetId)
            .refTemplateId(command.templateId)
            .code(io.lockstep.sbe.common.RejectCode.get(code.code()));
        AsciiFields.put(
            events.buffer(),
            body + CommandRejectedEncoder.requestIdEncodingOffset(),
            requestId.isValid() ? requestId : noRequestId);
    }

    @Override
    public void onStateHashTaken(final long stateHash)
    {
        final int body = openInBuffer(StateHashTakenEncoder.TEMPLATE_ID, StateHashTakenEncoder.BLOCK_LENGTH);
        stateHashTaken.wrap(events.buffer(), body).stateHash(stateHash);
        status.onStateHash(stateHash, command.logPosition);
    }

    private static void put(final long address, final BalanceLeg leg)
    {
        putLong(address, leg.available());
        putLong(address + 8, leg.held());
        putLong(address + 16, leg.version());
    }

    private static void put(final BalanceLegEncoder encoder, final BalanceLeg leg)
    {
        encoder.available(leg.available()).held(leg.held()).version(leg.version());
    }
}
