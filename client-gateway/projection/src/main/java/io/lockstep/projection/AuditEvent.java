package io.lockstep.projection;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import io.lockstep.sbe.event.ApprovalChangedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CancelRequestedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.sbe.event.ListenKeyChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderHoldRaisedDecoder;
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
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * A copy of an event that belongs to the audit trail. The bridge stores these, and the gateway retains the latest.
 *
 * @param commandSeq the first event of the same command.
 * @param timeNs epoch time.
 * @param accountId the account concerned, or {@link #NO_ACCOUNT}.
 * @param bytes the whole SBE message, with its chain hash. Do not modify them.
 */
public record AuditEvent(long eventSeq, long commandSeq, long timeNs, long accountId, byte[] bytes)
{
    public static final long NO_ACCOUNT = 0;

    /**
     * Whether an event belongs to the trail. It depends on that event alone, so that a store can resume anywhere. A
     * reject or a cancel that follows another event of its command may be an attributed one; the reader drops the rest.
     */
    public static boolean isAudited(final EventView view)
    {
        return switch (view.templateId())
        {
            case OrderAcceptedDecoder.TEMPLATE_ID, OrderTriggeredDecoder.TEMPLATE_ID, OrderReducedDecoder.TEMPLATE_ID,
                OrderClosedDecoder.TEMPLATE_ID, TradeDecoder.TEMPLATE_ID, OrderReplacedDecoder.TEMPLATE_ID,
                OrderMovedDecoder.TEMPLATE_ID, OrderListCreatedDecoder.TEMPLATE_ID, OrderHoldRaisedDecoder.TEMPLATE_ID,
                OrderFollowingDecoder.TEMPLATE_ID, OrderPendingDecoder.TEMPLATE_ID, OrderRenamedDecoder.TEMPLATE_ID,
                OrderOptionsSetDecoder.TEMPLATE_ID, OrderPeggedDecoder.TEMPLATE_ID,
                SelfTradePreventedDecoder.TEMPLATE_ID, GenesisRecordedDecoder.TEMPLATE_ID,
                StateHashTakenDecoder.TEMPLATE_ID, ListenKeyChangedDecoder.TEMPLATE_ID -> false;
            case CommandRejectedDecoder.TEMPLATE_ID, CancelRequestedDecoder.TEMPLATE_ID ->
                view.header().indexInCommand() > 0;
            default -> true;
        };
    }

    /** Copies the event whose SBE message header is at {@code offset}, and which the view wraps. */
    public static AuditEvent copyOf(final EventView view, final DirectBuffer buffer, final int offset)
    {
        final int blockLength = new MessageHeaderDecoder().wrap(buffer, offset).blockLength();
        final byte[] bytes = new byte[MessageHeaderDecoder.ENCODED_LENGTH + blockLength];
        buffer.getBytes(offset, bytes);
        final EventHeaderDecoder header = view.header();

        return new AuditEvent(
            header.eventSeq(), header.eventSeq() - header.indexInCommand(), header.clusterTimeNs(), accountOf(view),
            bytes);
    }

    /** The account that an audited event concerns, or {@link #NO_ACCOUNT}. */
    public static long accountOf(final EventView view)
    {
        // The null value of an optional id is negative.
        return Math.max(NO_ACCOUNT, switch (view.templateId())
        {
            case CommandAttributedDecoder.TEMPLATE_ID -> view.attribution().accountId();
            case BalanceChangedDecoder.TEMPLATE_ID -> view.balance().accountId();
            case AccountCreatedDecoder.TEMPLATE_ID -> view.account().accountId();
            case AccountChangedDecoder.TEMPLATE_ID -> view.accountChanged().accountId();
            case OrderRatesChangedDecoder.TEMPLATE_ID -> view.orderRates().accountId();
            case ApiKeyChangedDecoder.TEMPLATE_ID -> view.apiKeyChanged().accountId();
            case ApiKeyRevokedDecoder.TEMPLATE_ID -> view.apiKeyRevoked().accountId();
            case ApprovalChangedDecoder.TEMPLATE_ID -> view.approval().approval().accountId();
            default -> NO_ACCOUNT;
        });
    }

    /** Wraps this event in a view, and returns the view. */
    public EventView wrappedIn(final EventView view)
    {
        return view.wrap(new UnsafeBuffer(bytes), 0);
    }

    /** The unsigned hash that ties the event to all events before it. */
    public long chainHash()
    {
        return new UnsafeBuffer(bytes).getLong(bytes.length - Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }
}
