package io.lockstep.projection;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.UnknownEventException;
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

/** Calls the {@link EventListener} method for the template of an event. */
public final class EventDispatcher
{
    private EventDispatcher()
    {
    }

    /**
     * Dispatches the event that the view wraps, unless it is {@linkplain EventView#isSkippable() skippable}.
     *
     * @throws UnknownEventException for any other unknown event. It may move money, so the consumer must stop.
     */
    public static void dispatch(final EventView view, final EventListener listener)
    {
        if (view.isSkippable())
        {
            return;
        }
        switch (view.requireKnown().templateId())
        {
            case GenesisRecordedDecoder.TEMPLATE_ID -> listener.onGenesisRecorded(view.genesis());
            case AssetCreatedDecoder.TEMPLATE_ID -> listener.onAssetCreated(view.asset());
            case InstrumentCreatedDecoder.TEMPLATE_ID -> listener.onInstrumentCreated(view.instrument());
            case AccountCreatedDecoder.TEMPLATE_ID -> listener.onAccountCreated(view.account());
            case BalanceChangedDecoder.TEMPLATE_ID -> listener.onBalanceChanged(view.balance());
            case OrderAcceptedDecoder.TEMPLATE_ID -> listener.onOrderAccepted(view.accepted());
            case OrderTriggeredDecoder.TEMPLATE_ID -> listener.onOrderTriggered(view.triggered());
            case OrderReducedDecoder.TEMPLATE_ID -> listener.onOrderReduced(view.reduced());
            case OrderClosedDecoder.TEMPLATE_ID -> listener.onOrderClosed(view.closed());
            case TradeDecoder.TEMPLATE_ID -> listener.onTrade(view.trade());
            case CommandRejectedDecoder.TEMPLATE_ID -> listener.onCommandRejected(view.rejected());
            case StateHashTakenDecoder.TEMPLATE_ID -> listener.onStateHashTaken(view.stateHash());
            case OrderReplacedDecoder.TEMPLATE_ID -> listener.onOrderReplaced(view.replaced());
            case AccountChangedDecoder.TEMPLATE_ID -> listener.onAccountChanged(view.accountChanged());
            case InstrumentUpdatedDecoder.TEMPLATE_ID -> listener.onInstrumentUpdated(view.instrumentUpdated());
            case InstrumentStatusChangedDecoder.TEMPLATE_ID ->
                listener.onInstrumentStatusChanged(view.instrumentStatus());
            case FeesChangedDecoder.TEMPLATE_ID -> listener.onFeesChanged(view.fees());
            case OrderMovedDecoder.TEMPLATE_ID -> listener.onOrderMoved(view.moved());
            case OrderListCreatedDecoder.TEMPLATE_ID -> listener.onOrderListCreated(view.orderList());
            case OrderHoldRaisedDecoder.TEMPLATE_ID -> listener.onOrderHoldRaised(view.holdRaised());
            case OrderPendingDecoder.TEMPLATE_ID -> listener.onOrderPending(view.pending());
            case OrderRatesChangedDecoder.TEMPLATE_ID -> listener.onOrderRatesChanged(view.orderRates());
            case OrderRenamedDecoder.TEMPLATE_ID -> listener.onOrderRenamed(view.renamed());
            case OrderFollowingDecoder.TEMPLATE_ID -> listener.onOrderFollowing(view.following());
            case CommandAttributedDecoder.TEMPLATE_ID -> listener.onCommandAttributed(view.attribution());
            case ApiKeyChangedDecoder.TEMPLATE_ID -> listener.onApiKeyChanged(view.apiKeyChanged());
            case ApiKeyRevokedDecoder.TEMPLATE_ID -> listener.onApiKeyRevoked(view.apiKeyRevoked());
            case ListenKeyChangedDecoder.TEMPLATE_ID -> listener.onListenKeyChanged(view.listenKeyChanged());
            case ClosureChangedDecoder.TEMPLATE_ID -> listener.onClosureChanged(view.closure());
            case ApprovalRuleChangedDecoder.TEMPLATE_ID -> listener.onApprovalRuleChanged(view.approvalRule());
            case ApprovalChangedDecoder.TEMPLATE_ID -> listener.onApprovalChanged(view.approval());
            case OrderOptionsSetDecoder.TEMPLATE_ID -> listener.onOrderOptionsSet(view.options());
            case OrderPeggedDecoder.TEMPLATE_ID -> listener.onOrderPegged(view.pegged());
            case SelfTradePreventedDecoder.TEMPLATE_ID -> listener.onSelfTradePrevented(view.prevented());
            case CancelRequestedDecoder.TEMPLATE_ID -> listener.onCancelRequested(view.cancelRequested());
            case OrderLimitsChangedDecoder.TEMPLATE_ID -> listener.onOrderLimitsChanged(view.orderLimits());
            default -> throw new IllegalStateException("no listener method for event template " + view.templateId());
        }
    }
}
