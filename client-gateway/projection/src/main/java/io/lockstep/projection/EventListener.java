package io.lockstep.projection;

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

/**
 * Receives the events of the recorded stream from an {@link EventDispatcher}. A decoder is valid during the call only.
 * <p>
 * There are no default methods on purpose: a new event must fail to compile in every consumer.
 */
public interface EventListener
{
    void onGenesisRecorded(GenesisRecordedDecoder event);

    void onAssetCreated(AssetCreatedDecoder event);

    void onInstrumentCreated(InstrumentCreatedDecoder event);

    void onAccountCreated(AccountCreatedDecoder event);

    void onBalanceChanged(BalanceChangedDecoder event);

    void onOrderAccepted(OrderAcceptedDecoder event);

    void onOrderTriggered(OrderTriggeredDecoder event);

    void onOrderReduced(OrderReducedDecoder event);

    void onOrderClosed(OrderClosedDecoder event);

    void onTrade(TradeDecoder event);

    void onCommandRejected(CommandRejectedDecoder event);

    void onStateHashTaken(StateHashTakenDecoder event);

    void onOrderReplaced(OrderReplacedDecoder event);

    void onAccountChanged(AccountChangedDecoder event);

    void onInstrumentStatusChanged(InstrumentStatusChangedDecoder event);

    void onInstrumentUpdated(InstrumentUpdatedDecoder event);

    void onFeesChanged(FeesChangedDecoder event);

    void onOrderMoved(OrderMovedDecoder event);

    void onOrderListCreated(OrderListCreatedDecoder event);

    void onOrderHoldRaised(OrderHoldRaisedDecoder event);

    void onOrderPending(OrderPendingDecoder event);

    void onOrderRatesChanged(OrderRatesChangedDecoder event);

    void onOrderRenamed(OrderRenamedDecoder event);

    void onOrderFollowing(OrderFollowingDecoder event);

    void onCommandAttributed(CommandAttributedDecoder event);

    void onClosureChanged(ClosureChangedDecoder event);

    void onApprovalRuleChanged(ApprovalRuleChangedDecoder event);

    void onApprovalChanged(ApprovalChangedDecoder event);

    void onOrderOptionsSet(OrderOptionsSetDecoder event);

    void onOrderPegged(OrderPeggedDecoder event);

    void onSelfTradePrevented(SelfTradePreventedDecoder event);

    void onCancelRequested(CancelRequestedDecoder event);

    void onApiKeyChanged(ApiKeyChangedDecoder event);

    void onApiKeyRevoked(ApiKeyRevokedDecoder event);

    void onListenKeyChanged(ListenKeyChangedDecoder event);

    void onOrderLimitsChanged(OrderLimitsChangedDecoder event);
}
