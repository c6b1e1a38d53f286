package io.lockstep.gateway.model;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.history.AggregateTrades;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.projection.EventDispatcher;
import io.lockstep.projection.EventListener;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.BalanceLegDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import io.lockstep.sbe.event.ApprovalChangedDecoder;
import io.lockstep.sbe.event.ApprovalRuleChangedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CancelRequestedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.sbe.event.ListenKeyChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderHoldRaisedDecoder;
import io.lockstep.sbe.event.OrderLimitsChangedDecoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderOptionsSetDecoder;
import io.lockstep.sbe.event.OrderPeggedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderRatesChangedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.SelfTradePreventedDecoder;
import io.lockstep.sbe.event.StateHashTakenDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.DirectBuffer;

/**
 * Applies events to a {@link ModelState}. After a start from a saved model, each account skips the events that were
 * applied before it was saved. Not thread-safe.
 */
final class EventApplier implements EventListener
{
    /** Set on trades from feature level 6 on, when fills are credited against the order rate limits. */
    private static final int CREDITS_ORDER_RATES = 1;

    private final EventView view = new EventView();
    private final ModelState state;
    private final OrderStore orders;

    EventApplier(final ModelState state)
    {
        this.state = state;
        this.orders = state.orders;
    }

    void apply(final DirectBuffer buffer, final int offset)
    {
        // Cleared first, so that an exception leaves the model marked as unreadable.
        state.isAtCommandBoundary = false;
        final EventHeaderDecoder header = view.wrap(buffer, offset).requireKnownOrSkippable().header();
        state.eventSeq = header.eventSeq();
        state.clusterTimeNs = header.clusterTimeNs();
        state.templateId = view.templateId();
        if (state.hasOnlyTrades)
        {
            collect(view);
        }
        else if (!state.hasOnlyOrders)
        {
            EventDispatcher.dispatch(view, this);
            state.recentEvents.onEvent(view, buffer, offset);
        }
        else if (OrderFork.concerns(view.type()))
        {
            EventDispatcher.dispatch(view, this);
        }
        if (0 != header.lastOfCommand())
        {
            state.isAtCommandBoundary = true;
            state.listener.onCommandEnd();
        }
    }

    /** Whether the current event has yet to be applied to the account. */
    private boolean isNewTo(final long accountId)
    {
        return state.eventSeq > state.restoredEventSeq ||
            state.eventSeq > state.accountOf(accountId).restoredEventSeq();
    }

    private boolean isNewTo(final BookView book)
    {
        return state.eventSeq > state.restoredEventSeq || state.eventSeq > book.restoredEventSeq();
    }

    /** Lets a save or a fork copy the order before it changes. Returns whether the event is new to the account. */
    private boolean beginChange(final long accountId, final long orderId)
    {
        if (null != state.cursor)
        {
            state.cursor.beforeChange(accountId, orderId);
        }
        if (null != state.fork)
        {
            state.fork.beforeChange(orders.projection.order(orderId));
        }
        return isNewTo(accountId);
    }

    private void leg(final long accountId, final int assetId, final BalanceLegDecoder balance)
    {
        if (isNewTo(accountId))
        {
            final AccountView account = state.accountOf(accountId);
            FundingHistory.beforeChange(state.moneyPools, account, state.clusterTimeNs);
            state.balanceCount -= account.balanceCount();
            state.versionGapCount += account.leg(
                assetId, balance.available(), balance.held(), balance.version(), state.clusterTimeNs);
            state.balanceCount += account.balanceCount();
            state.listener.onBalance(accountId, assetId);
        }
    }

    @Override
    public void onGenesisRecorded(final GenesisRecordedDecoder event)
    {
        state.chainId = event.chainId();
        state.revenueAccountId = event.revenueAccountId();
        state.accountOf(state.revenueAccountId);
    }

    @Override
    public void onAssetCreated(final AssetCreatedDecoder event)
    {
        state.referenceData = state.referenceData.with(event);
    }

    @Override
    public void onInstrumentCreated(final InstrumentCreatedDecoder event)
    {
        state.referenceData = state.referenceData.with(event);
        state.bookOf(event.instrumentId()).openingPrice(event.referencePrice());
        state.enablePast();
    }

    @Override
    public void onInstrumentUpdated(final InstrumentUpdatedDecoder event)
    {
        state.referenceData = state.referenceData.with(event);
        final BookView book = state.bookOf(event.instrumentId());
        book.openingPrice(event.referencePrice());
        if (isNewTo(book))
        {
            book.effectiveLastPrice(InstrumentUpdatedDecoder.exactLastPriceNullValue() == event.exactLastPrice() ?
                event.lastPrice() : event.exactLastPrice());
            if (InstrumentUpdatedDecoder.newReferencePriceNullValue() != event.newReferencePrice())
            {
                book.setReferencePrice(event.newReferencePrice());
            }
        }
    }

    @Override
    public void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder event)
    {
        state.referenceData = state.referenceData.with(event);
    }

    @Override
    public void onFeesChanged(final FeesChangedDecoder event)
    {
        state.referenceData = state.referenceData.with(event);
        if (ReadModel.INSTRUMENTS_OWN_GROUP != event.feeGroupId())
        {
            final boolean isEverywhere = FeesChangedDecoder.instrumentIdNullValue() == event.instrumentId();
            state.changeFees(
                event.feeGroupId(), isEverywhere ? ModelState.EVERYWHERE : event.instrumentId(), event.makerFeePpm(),
                event.takerFeePpm());
        }
    }

    @Override
    public void onClosureChanged(final ClosureChangedDecoder event)
    {
        state.apiKeys.apply(event);
        switch (event.siteChange())
        {
            case EPOCH_BEGUN ->
            {
                state.siteEpoch = event.siteEpoch();
                state.withdrawals.markAll(this::isNewTo, true);
            }
            case KEYS_UNLOCKED ->
            {
                // The exchange stays closed.
            }
            case FENCE_SET -> state.isFenced = true;
            case FENCE_LIFTED -> state.isFenced = false;
            case HOLDS_CONFIRMED -> onHoldsConfirmed(event);
            default -> state.referenceData = state.referenceData.with(event.reason());
        }
    }

    private void onHoldsConfirmed(final ClosureChangedDecoder event)
    {
        if (ClosureChangedDecoder.accountIdNullValue() == event.accountId())
        {
            state.withdrawals.markAll(this::isNewTo, false);
        }
        else if (isNewTo(event.accountId()))
        {
            state.withdrawals.mark(event.accountId(), event.transferId(), false);
        }
    }

    @Override
    public void onApprovalRuleChanged(final ApprovalRuleChangedDecoder event)
    {
        state.approvals.put(new ApprovalRegistry.Rule(
            event.assetId(), event.adjustmentsAbove(), event.withdrawalsAbove(), event.depositsAbove(),
            event.transfersAbove()));
    }

    @Override
    public void onApprovalChanged(final ApprovalChangedDecoder event)
    {
        state.approvals.put(
            ApprovalView.of(event.approval()).with(event.toAccountId(), event.depositsAbove(), event.transfersAbove()));
    }

    @Override
    public void onOrderRatesChanged(final OrderRatesChangedDecoder event)
    {
        final OrderRateTracker.Limits limits =
            new OrderRateTracker.Limits(event.ordersPer10Seconds(), event.ordersPerDay());
        if (OrderRatesChangedDecoder.accountIdNullValue() == event.accountId())
        {
            state.orderRates.set(limits);
        }
        else if (isNewTo(event.accountId()))
        {
            state.orderRates.set(event.accountId(), limits);
        }
        else
        {
            state.orderRates.count();
        }
    }

    @Override
    public void onAccountCreated(final AccountCreatedDecoder event)
    {
        if (isNewTo(event.accountId()))
        {
            state.accountOf(event.accountId()).change(event.accountStatus(), event.feeGroupId());
        }
    }

    @Override
    public void onAccountChanged(final AccountChangedDecoder event)
    {
        if (isNewTo(event.accountId()))
        {
            state.accountOf(event.accountId()).change(event.accountStatus(), event.feeGroupId());
        }
    }

    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event)
    {
        if (isNewTo(event.accountId()))
        {
            leg(event.accountId(), event.assetId(), event.balance());
            state.accountOf(event.accountId()).money()
                .changed(state.moneyPools, event, state.eventSeq, state.clusterTimeNs);
            // During a restore only a correction can hold money. It re-creates a hold from the lost history, so the
            // withdrawal is marked as unconfirmed.
            state.withdrawals.changed(event, state.eventSeq, state.clusterTimeNs,
                0 != state.siteEpoch && ClosureReason.RESTORE == state.referenceData.closure());
            if (0 != event.availableDelta())
            {
                state.listener.onMoney(event.accountId(), event.assetId(), event.availableDelta());
            }
        }
    }

    @Override
    public void onOrderListCreated(final OrderListCreatedDecoder event)
    {
        if (isNewTo(event.accountId()))
        {
            orders.lists.created(event, state.clusterTimeNs);
            orders.projection.onOrderListCreated(event);
        }
    }

    @Override
    public void onOrderPending(final OrderPendingDecoder event)
    {
        state.listener.onAccountSeq(event.accountId(), event.accountSeq());
        if (isNewTo(event.accountId()))
        {
            state.orderRates.placed(event.accountId(), state.clusterTimeNs);
            orders.projection.onOrderPending(event);
        }
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event)
    {
        state.listener.onAccountSeq(event.accountId(), event.accountSeq());
        if (beginChange(event.accountId(), event.orderId()))
        {
            // A pending order of a list was already counted at its OrderPending event.
            if (null == orders.projection.order(event.orderId()))
            {
                state.orderRates.placed(event.accountId(), state.clusterTimeNs);
            }
            leg(event.accountId(), event.holdAssetId(), event.balance());
            orders.projection.onOrderAccepted(event);
        }
    }

    @Override
    public void onOrderFollowing(final OrderFollowingDecoder event)
    {
        if (beginChange(event.accountId(), event.orderId()))
        {
            orders.projection.onOrderFollowing(event);
        }
    }

    @Override
    public void onOrderOptionsSet(final OrderOptionsSetDecoder event)
    {
        orders.projection.onOrderOptionsSet(event);
    }

    @Override
    public void onOrderPegged(final OrderPeggedDecoder event)
    {
        if (beginChange(event.accountId(), event.orderId()))
        {
            orders.projection.onOrderPegged(event);
        }
    }

    @Override
    public void onCancelRequested(final CancelRequestedDecoder event)
    {
        orders.projection.onCancelRequested(event);
    }

    @Override
    public void onSelfTradePrevented(final SelfTradePreventedDecoder event)
    {
        if (beginChange(event.accountId(), event.takerOrderId()) &&
            beginChange(event.accountId(), event.makerOrderId()))
        {
            orders.preventedMatches.onPrevented(event);
            orders.projection.onSelfTradePrevented(event);
        }
    }

    @Override
    public void onOrderLimitsChanged(final OrderLimitsChangedDecoder event)
    {
        state.referenceData = state.referenceData.with(event);
    }

    @Override
    public void onApiKeyChanged(final ApiKeyChangedDecoder event)
    {
        state.apiKeys.apply(event);
    }

    @Override
    public void onApiKeyRevoked(final ApiKeyRevokedDecoder event)
    {
        state.apiKeys.apply(event);
    }

    @Override
    public void onListenKeyChanged(final ListenKeyChangedDecoder event)
    {
        state.apiKeys.apply(event);
    }

    @Override
    public void onOrderTriggered(final OrderTriggeredDecoder event)
    {
        state.listener.onAccountSeq(event.accountId(), event.accountSeq());
        if (beginChange(event.accountId(), event.orderId()))
        {
            orders.projection.onOrderTriggered(event);
        }
    }

    @Override
    public void onOrderHoldRaised(final OrderHoldRaisedDecoder event)
    {
        leg(event.accountId(), event.holdAssetId(), event.balance());
    }

    @Override
    public void onOrderMoved(final OrderMovedDecoder event)
    {
        state.listener.onAccountSeq(event.accountId(), event.accountSeq());
        if (beginChange(event.accountId(), event.orderId()))
        {
            if (0 != event.addedAmount())
            {
                leg(event.accountId(), event.holdAssetId(), event.balance());
            }
            orders.projection.onOrderMoved(event);
        }
    }

    @Override
    public void onOrderRenamed(final OrderRenamedDecoder event)
    {
        final OrderView order = orders.projection.order(event.orderId());
        if (beginChange(event.accountId(), event.orderId()) && null != order)
        {
            orders.rename(order, event);
        }
    }

    @Override
    public void onOrderReduced(final OrderReducedDecoder event)
    {
        state.listener.onAccountSeq(event.accountId(), event.accountSeq());
        leg(event.accountId(), event.holdAssetId(), event.balance());
        final OrderView order = orders.projection.order(event.orderId());
        if (beginChange(event.accountId(), event.orderId()) && null != order)
        {
            orders.reduce(order, event);
        }
    }

    @Override
    public void onOrderReplaced(final OrderReplacedDecoder event)
    {
        state.listener.onAccountSeq(event.accountId(), event.accountSeq());
        if (beginChange(event.accountId(), event.replacedOrderId()))
        {
            state.orderRates.placed(event.accountId(), state.clusterTimeNs);
            leg(event.accountId(), event.holdAssetId(), event.balance());
            orders.projection.onOrderReplaced(event);
        }
    }

    @Override
    public void onOrderClosed(final OrderClosedDecoder event)
    {
        state.listener.onAccountSeq(event.accountId(), event.accountSeq());
        if (beginChange(event.accountId(), event.orderId()))
        {
            leg(event.accountId(), event.holdAssetId(), event.balance());
            orders.projection.onOrderClosed(event);
        }
    }

    @Override
    public void onTrade(final TradeDecoder event)
    {
        state.listener.onAccountSeq(event.buyerAccountId(), event.buyerAccountSeq());
        state.listener.onAccountSeq(event.sellerAccountId(), event.sellerAccountSeq());
        final int base = event.baseAssetId();
        final int quote = event.quoteAssetId();
        leg(event.buyerAccountId(), quote, event.buyerQuote());
        leg(event.buyerAccountId(), base, event.buyerBase());
        leg(event.sellerAccountId(), base, event.sellerBase());
        leg(event.sellerAccountId(), quote, event.sellerQuote());
        if (0 != event.buyerFee())
        {
            leg(state.revenueAccountId, base, event.revenueBase());
        }
        if (0 != event.sellerFee())
        {
            leg(state.revenueAccountId, quote, event.revenueQuote());
        }

        final TradeView trade = publicTradeOf(event);
        final BookView book = state.bookOf(event.instrumentId());
        if (isNewTo(book))
        {
            add(book, trade, event);
            state.listener.onTrade(event.instrumentId(), trade);
        }
        if (beginChange(event.buyerAccountId(), event.buyerOrderId()))
        {
            countFill(event, event.buyerOrderId());
            orders.fill(event, Side.BUY, trade);
        }
        if (beginChange(event.sellerAccountId(), event.sellerOrderId()))
        {
            countFill(event, event.sellerOrderId());
            orders.fill(event, Side.SELL, trade);
        }
    }

    private TradeView publicTradeOf(final TradeDecoder event)
    {
        return new TradeView(
            event.tradeId(), event.price(), event.quantity(), event.quoteAmount(), state.clusterTimeNs,
            Side.SELL == event.takerSide());
    }

    private static void add(final BookView book, final TradeView trade, final TradeDecoder event)
    {
        final long takerOrderId = trade.buyerIsMaker() ? event.sellerOrderId() : event.buyerOrderId();
        book.add(trade);
        book.aggregateTrades().add(trade, Bool.TRUE == event.auction() ? AggregateTrades.NO_TAKER : takerOrderId);
    }

    /**
     * Applies an event to a model that collects only public trades. A market whose first trade comes after the history
     * gap is skipped, because the gateway's model has more of its history. The price before a market's first collected
     * trade stays unknown.
     */
    private void collect(final EventView event)
    {
        if (!state.hasBooks())
        {
            final TradeView begin = new TradeView(0, 0, 0, 0, state.clusterTimeNs, false);
            state.referenceData.instruments().forEach((it) -> state.bookOf(it.instrumentId()).markMissing(begin));
        }
        if (InstrumentCreatedDecoder.TEMPLATE_ID == event.templateId())
        {
            // The market is created during the backfill, so none of its history is missing.
            state.renewBook(event.instrument().instrumentId());
        }
        else if (TradeDecoder.TEMPLATE_ID == event.templateId())
        {
            final BookView book = state.bookOf(event.trade().instrumentId());
            if (book.hasTrades() || state.eventSeq <= state.missing.eventSeq())
            {
                book.onCollected(event.trade().tradeId());
                add(book, publicTradeOf(event.trade()), event.trade());
            }
        }
    }

    private void countFill(final TradeDecoder trade, final long orderId)
    {
        final OrderView order = orders.projection.order(orderId);
        if (null != order && 0 == order.cumQuantity())
        {
            state.orderRates.firstFill(order.accountId());
            if (CREDITS_ORDER_RATES == trade.reserved2())
            {
                state.orderRates.credit(order.accountId(), state.clusterTimeNs);
            }
        }
    }

    // The other events change nothing in the model, other than its recent events.

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event)
    {
    }

    @Override
    public void onStateHashTaken(final StateHashTakenDecoder event)
    {
    }

    @Override
    public void onCommandAttributed(final CommandAttributedDecoder event)
    {
        orders.projection.onCommandAttributed(event);
    }
}
