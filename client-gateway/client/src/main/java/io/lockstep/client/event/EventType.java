package io.lockstep.client.event;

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
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The kinds of events. A switch expression over them without a default stops compiling when one is added, so that its
 * author must decide what the event means there.
 */
public enum EventType
{
    GENESIS_RECORDED(GenesisRecordedDecoder.TEMPLATE_ID),
    ASSET_CREATED(AssetCreatedDecoder.TEMPLATE_ID),
    INSTRUMENT_CREATED(InstrumentCreatedDecoder.TEMPLATE_ID),
    ACCOUNT_CREATED(AccountCreatedDecoder.TEMPLATE_ID),
    BALANCE_CHANGED(BalanceChangedDecoder.TEMPLATE_ID),
    ORDER_ACCEPTED(OrderAcceptedDecoder.TEMPLATE_ID),
    ORDER_TRIGGERED(OrderTriggeredDecoder.TEMPLATE_ID),
    ORDER_REDUCED(OrderReducedDecoder.TEMPLATE_ID),
    ORDER_CLOSED(OrderClosedDecoder.TEMPLATE_ID),
    TRADE(TradeDecoder.TEMPLATE_ID),
    COMMAND_REJECTED(CommandRejectedDecoder.TEMPLATE_ID),
    STATE_HASH_TAKEN(StateHashTakenDecoder.TEMPLATE_ID),
    ORDER_REPLACED(OrderReplacedDecoder.TEMPLATE_ID),
    ACCOUNT_CHANGED(AccountChangedDecoder.TEMPLATE_ID),
    INSTRUMENT_STATUS_CHANGED(InstrumentStatusChangedDecoder.TEMPLATE_ID),
    INSTRUMENT_UPDATED(InstrumentUpdatedDecoder.TEMPLATE_ID),
    FEES_CHANGED(FeesChangedDecoder.TEMPLATE_ID),
    ORDER_MOVED(OrderMovedDecoder.TEMPLATE_ID),
    ORDER_LIST_CREATED(OrderListCreatedDecoder.TEMPLATE_ID),
    ORDER_HOLD_RAISED(OrderHoldRaisedDecoder.TEMPLATE_ID),
    ORDER_PENDING(OrderPendingDecoder.TEMPLATE_ID),
    ORDER_RATES_CHANGED(OrderRatesChangedDecoder.TEMPLATE_ID),
    ORDER_RENAMED(OrderRenamedDecoder.TEMPLATE_ID),
    ORDER_FOLLOWING(OrderFollowingDecoder.TEMPLATE_ID),
    COMMAND_ATTRIBUTED(CommandAttributedDecoder.TEMPLATE_ID),
    CLOSURE_CHANGED(ClosureChangedDecoder.TEMPLATE_ID),
    APPROVAL_RULE_CHANGED(ApprovalRuleChangedDecoder.TEMPLATE_ID),
    APPROVAL_CHANGED(ApprovalChangedDecoder.TEMPLATE_ID),
    ORDER_OPTIONS_SET(OrderOptionsSetDecoder.TEMPLATE_ID),
    ORDER_PEGGED(OrderPeggedDecoder.TEMPLATE_ID),
    SELF_TRADE_PREVENTED(SelfTradePreventedDecoder.TEMPLATE_ID),
    CANCEL_REQUESTED(CancelRequestedDecoder.TEMPLATE_ID),
    ORDER_LIMITS_CHANGED(OrderLimitsChangedDecoder.TEMPLATE_ID),
    API_KEY_CHANGED(ApiKeyChangedDecoder.TEMPLATE_ID),
    API_KEY_REVOKED(ApiKeyRevokedDecoder.TEMPLATE_ID),
    LISTEN_KEY_CHANGED(ListenKeyChangedDecoder.TEMPLATE_ID),
    /** An event of a later release, which its header marks as safe to ignore. */
    SKIPPABLE(-1);

    /** Lookups do not modify this map, so threads may share it. */
    private static final Int2ObjectHashMap<EventType> BY_TEMPLATE_ID = new Int2ObjectHashMap<>();

    private final int templateId;

    static
    {
        for (final EventType type : values())
        {
            BY_TEMPLATE_ID.put(type.templateId, type);
        }
    }

    EventType(final int templateId)
    {
        this.templateId = templateId;
    }

    /** Returns null for a template that this version does not know. */
    static EventType of(final int templateId)
    {
        return BY_TEMPLATE_ID.get(templateId);
    }
}
