package io.lockstep.client.event;

import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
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
import io.lockstep.sbe.event.StateHashTakenDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.DirectBuffer;

/**
 * The decoders of the event protocol over one event at a time. Single-threaded; what a getter returns is good until the
 * next {@link #wrap}.
 */
public final class EventView
{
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
    private DirectBuffer buffer;
    private int offset;

    /**
     * @param source      that holds the event.
     * @param eventOffset of its SBE message header.
     * @return this.
     */
    public EventView wrap(final DirectBuffer source, final int eventOffset)
    {
        buffer = source;
        offset = eventOffset;
        messageHeader.wrap(source, eventOffset);
        eventHeader.wrap(source, eventOffset + MessageHeaderDecoder.ENCODED_LENGTH);
        return this;
    }

    /**
     * @return which message it is.
     */
    public int templateId()
    {
        return messageHeader.templateId();
    }

    /**
     * @return whether this version knows what the event says; if not, nothing may be concluded from it.
     */
    public boolean isKnown()
    {
        return GenesisRecordedDecoder.SCHEMA_ID == messageHeader.schemaId() && switch (messageHeader.templateId())
        {
            case GenesisRecordedDecoder.TEMPLATE_ID, AssetCreatedDecoder.TEMPLATE_ID,
                InstrumentCreatedDecoder.TEMPLATE_ID, AccountCreatedDecoder.TEMPLATE_ID,
                BalanceChangedDecoder.TEMPLATE_ID, OrderAcceptedDecoder.TEMPLATE_ID,
                OrderTriggeredDecoder.TEMPLATE_ID, OrderReducedDecoder.TEMPLATE_ID, OrderClosedDecoder.TEMPLATE_ID,
                TradeDecoder.TEMPLATE_ID, CommandRejectedDecoder.TEMPLATE_ID, StateHashTakenDecoder.TEMPLATE_ID,
                OrderListCreatedDecoder.TEMPLATE_ID, OrderHoldRaisedDecoder.TEMPLATE_ID,
                OrderFollowingDecoder.TEMPLATE_ID, OrderPendingDecoder.TEMPLATE_ID,
                OrderReplacedDecoder.TEMPLATE_ID, OrderMovedDecoder.TEMPLATE_ID, AccountChangedDecoder.TEMPLATE_ID,
                InstrumentStatusChangedDecoder.TEMPLATE_ID, FeesChangedDecoder.TEMPLATE_ID,
                OrderRatesChangedDecoder.TEMPLATE_ID, OrderRenamedDecoder.TEMPLATE_ID,
                CommandAttributedDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /**
     * What is not known cannot be skipped: it may move money.
     *
     * @return this.
     * @throws UnknownEventException when the event is not known to this version.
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

    /**
     * @return the part that every event has.
     */
    public EventHeaderDecoder header()
    {
        return eventHeader;
    }

    /**
     * @return the event as GenesisRecorded.
     */
    public GenesisRecordedDecoder genesis()
    {
        return genesis.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as AssetCreated.
     */
    public AssetCreatedDecoder asset()
    {
        return asset.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as InstrumentCreated.
     */
    public InstrumentCreatedDecoder instrument()
    {
        return instrument.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as AccountCreated.
     */
    public AccountCreatedDecoder account()
    {
        return account.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as AccountChanged.
     */
    public AccountChangedDecoder accountChanged()
    {
        return accountChanged.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as InstrumentStatusChanged.
     */
    public InstrumentStatusChangedDecoder instrumentStatus()
    {
        return instrumentStatus.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as FeesChanged.
     */
    public FeesChangedDecoder fees()
    {
        return fees.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as BalanceChanged.
     */
    public BalanceChangedDecoder balance()
    {
        return balance.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderAccepted.
     */
    public OrderAcceptedDecoder accepted()
    {
        return accepted.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderTriggered.
     */
    public OrderTriggeredDecoder triggered()
    {
        return triggered.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderListCreated.
     */
    public OrderListCreatedDecoder orderList()
    {
        return orderList.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderPending.
     */
    public OrderPendingDecoder pending()
    {
        return pending.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderFollowing.
     */
    public OrderFollowingDecoder following()
    {
        return following.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderHoldRaised.
     */
    public OrderHoldRaisedDecoder holdRaised()
    {
        return holdRaised.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderMoved.
     */
    public OrderMovedDecoder moved()
    {
        return moved.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderReduced.
     */
    public OrderReducedDecoder reduced()
    {
        return reduced.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderRenamed.
     */
    public OrderRenamedDecoder renamed()
    {
        return renamed.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderReplaced.
     */
    public OrderReplacedDecoder replaced()
    {
        return replaced.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderClosed.
     */
    public OrderClosedDecoder closed()
    {
        return closed.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as Trade.
     */
    public TradeDecoder trade()
    {
        return trade.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as CommandRejected.
     */
    public CommandRejectedDecoder rejected()
    {
        return rejected.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as CommandAttributed.
     */
    public CommandAttributedDecoder attribution()
    {
        return attribution.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as OrderRatesChanged.
     */
    public OrderRatesChangedDecoder orderRates()
    {
        return orderRates.wrapAndApplyHeader(buffer, offset, messageHeader);
    }

    /**
     * @return the event as StateHashTaken.
     */
    public StateHashTakenDecoder stateHash()
    {
        return stateHash.wrapAndApplyHeader(buffer, offset, messageHeader);
    }
}
