package io.lockstep.client.event;

import io.lockstep.sbe.common.MessageHeaderDecoder;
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
 * A flyweight over one event, with an accessor for each event type's SBE decoder. Call the accessor that matches {@link
 * #templateId()}. A decoder is valid until the next {@link #wrap}. Not thread-safe.
 */
public final class EventView
{
    /** In the header's field reserved1. Earlier releases write zero there, so their events must not be skipped. */
    private static final int SKIPPABLE_FLAG = 1;

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final EventHeaderDecoder eventHeader = new EventHeaderDecoder();
    private final GenesisRecordedDecoder genesis = new GenesisRecordedDecoder();
    private final AssetCreatedDecoder asset = new AssetCreatedDecoder();
    private final InstrumentCreatedDecoder instrument = new InstrumentCreatedDecoder();
    private final AccountCreatedDecoder account = new AccountCreatedDecoder();
    private final AccountChangedDecoder accountChanged = new AccountChangedDecoder();
    private final InstrumentStatusChangedDecoder instrumentStatus = new InstrumentStatusChangedDecoder();
    private final FeesChangedDecoder fees = new FeesChangedDecoder();
    private final BalanceChangedDecoder balance = new BalanceChangedDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final OrderTriggeredDecoder triggered = new OrderTriggeredDecoder();
    private final OrderPendingDecoder pending = new OrderPendingDecoder();
    private final OrderFollowingDecoder following = new OrderFollowingDecoder();
    private final OrderListCreatedDecoder orderList = new OrderListCreatedDecoder();
    private final OrderHoldRaisedDecoder holdRaised = new OrderHoldRaisedDecoder();
    private final OrderMovedDecoder moved = new OrderMovedDecoder();
    private final OrderReducedDecoder reduced = new OrderReducedDecoder();
    private final OrderRenamedDecoder renamed = new OrderRenamedDecoder();
    private final OrderReplacedDecoder replaced = new OrderReplacedDecoder();
    private final OrderClosedDecoder closed = new OrderClosedDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final CommandRejectedDecoder rejected = new CommandRejectedDecoder();
    private final OrderRatesChangedDecoder orderRates = new OrderRatesChangedDecoder();
    private final CommandAttributedDecoder attribution = new CommandAttributedDecoder();
    private final StateHashTakenDecoder stateHash = new StateHashTakenDecoder();
    private final ApiKeyChangedDecoder apiKeyChanged = new ApiKeyChangedDecoder();
    private final ApiKeyRevokedDecoder apiKeyRevoked = new ApiKeyRevokedDecoder();
    private final ListenKeyChangedDecoder listenKeyChanged = new ListenKeyChangedDecoder();
    private final ClosureChangedDecoder closure = new ClosureChangedDecoder();
    private final ApprovalRuleChangedDecoder approvalRule = new ApprovalRuleChangedDecoder();
    private final ApprovalChangedDecoder approval = new ApprovalChangedDecoder();
    private final OrderOptionsSetDecoder options = new OrderOptionsSetDecoder();
    private final OrderPeggedDecoder pegged = new OrderPeggedDecoder();
    private final SelfTradePreventedDecoder prevented = new SelfTradePreventedDecoder();
    private final CancelRequestedDecoder cancelRequested = new CancelRequestedDecoder();
    private final InstrumentUpdatedDecoder instrumentUpdated = new InstrumentUpdatedDecoder();
    private final OrderLimitsChangedDecoder orderLimits = new OrderLimitsChangedDecoder();
    private DirectBuffer buffer;
    private int offset;

    /** Wraps the event whose SBE message header is at {@code eventOffset}, and returns this view. */
    public EventView wrap(final DirectBuffer source, final int eventOffset)
    {
        buffer = source;
        offset = eventOffset;
        messageHeader.wrap(source, eventOffset);
        eventHeader.wrap(source, eventOffset + MessageHeaderDecoder.ENCODED_LENGTH);
        return this;
    }

    /** Returns the SBE template id, which identifies the event's type. */
    public int templateId()
    {
        return messageHeader.templateId();
    }

    /** Returns true if this version knows the event's schema and template. */
    public boolean isKnown()
    {
        return isOfEventSchema() && null != EventType.of(templateId());
    }

    /** Returns true if this version does not know the event, and the event's header allows a reader to ignore it. */
    public boolean isSkippable()
    {
        return 0 != (eventHeader.reserved1() & SKIPPABLE_FLAG) && isOfEventSchema() && !isKnown();
    }

    /**
     * Returns the event's type, which is {@link EventType#SKIPPABLE} for an event that {@link #isSkippable()}.
     *
     * @throws UnknownEventException for any other unknown event, because it may move money.
     */
    public EventType type()
    {
        return isSkippable() ? EventType.SKIPPABLE : EventType.of(requireKnown().templateId());
    }

    /**
     * Returns this view if the event is known or {@link #isSkippable()}.
     *
     * @throws UnknownEventException for any other event, because it may move money.
     */
    public EventView requireKnownOrSkippable()
    {
        return isSkippable() ? this : requireKnown();
    }

    private boolean isOfEventSchema()
    {
        return GenesisRecordedDecoder.SCHEMA_ID == messageHeader.schemaId();
    }

    /**
     * Returns this view if the event is known. Prefer {@link #requireKnownOrSkippable()}, which lets a consumer go on
     * past the harmless events of later releases.
     *
     * @throws UnknownEventException if this version does not know the event.
     */
    public EventView requireKnown()
    {
        if (!isKnown())
        {
            throw new UnknownEventException("event " + eventHeader.eventSeq() + " is of schema " +
                messageHeader.schemaId() + ", template " + messageHeader.templateId() +
                ", which this version does not know: it must be upgraded to go on");
        }
        return this;
    }

    /** Returns the header that all events share. */
    public EventHeaderDecoder header()
    {
        return eventHeader;
    }

    public GenesisRecordedDecoder genesis()
    {
        return genesis.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public AssetCreatedDecoder asset()
    {
        return asset.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public InstrumentCreatedDecoder instrument()
    {
        return instrument.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public AccountCreatedDecoder account()
    {
        return account.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public AccountChangedDecoder accountChanged()
    {
        return accountChanged.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public InstrumentStatusChangedDecoder instrumentStatus()
    {
        return instrumentStatus.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public FeesChangedDecoder fees()
    {
        return fees.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public BalanceChangedDecoder balance()
    {
        return balance.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderAcceptedDecoder accepted()
    {
        return accepted.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderTriggeredDecoder triggered()
    {
        return triggered.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderListCreatedDecoder orderList()
    {
        return orderList.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderPendingDecoder pending()
    {
        return pending.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderFollowingDecoder following()
    {
        return following.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderHoldRaisedDecoder holdRaised()
    {
        return holdRaised.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderMovedDecoder moved()
    {
        return moved.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderReducedDecoder reduced()
    {
        return reduced.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderRenamedDecoder renamed()
    {
        return renamed.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderReplacedDecoder replaced()
    {
        return replaced.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderClosedDecoder closed()
    {
        return closed.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public TradeDecoder trade()
    {
        return trade.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public CommandRejectedDecoder rejected()
    {
        return rejected.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public CommandAttributedDecoder attribution()
    {
        return attribution.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderRatesChangedDecoder orderRates()
    {
        return orderRates.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public StateHashTakenDecoder stateHash()
    {
        return stateHash.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public ApiKeyChangedDecoder apiKeyChanged()
    {
        return apiKeyChanged.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public ApiKeyRevokedDecoder apiKeyRevoked()
    {
        return apiKeyRevoked.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public ListenKeyChangedDecoder listenKeyChanged()
    {
        return listenKeyChanged.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderOptionsSetDecoder options()
    {
        return options.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderPeggedDecoder pegged()
    {
        return pegged.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /** Decodes a ClosureChanged event. */
    public ClosureChangedDecoder closure()
    {
        return closure.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /** Decodes an ApprovalRuleChanged event. */
    public ApprovalRuleChangedDecoder approvalRule()
    {
        return approvalRule.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /** Decodes an ApprovalChanged event. */
    public ApprovalChangedDecoder approval()
    {
        return approval.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public SelfTradePreventedDecoder prevented()
    {
        return prevented.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public CancelRequestedDecoder cancelRequested()
    {
        return cancelRequested.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public InstrumentUpdatedDecoder instrumentUpdated()
    {
        return instrumentUpdated.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    public OrderLimitsChangedDecoder orderLimits()
    {
        return orderLimits.wrapAndApplyHeader(buffer, offset, messageHeader);
    }
}
