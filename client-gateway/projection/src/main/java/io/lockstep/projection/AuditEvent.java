package io.lockstep.projection;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.client.CancelAllAfterDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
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
     * Whether an event belongs to the audit trail. This depends on the event alone, so that a store can resume at any
     * event. A reject or a cancel that is not the first event of its command is included, because it may belong to an
     * attributed command. The trail's reader drops those that do not.
     */
    public static boolean isAudited(final EventView view)
    {
        return switch (view.type())
        {
            case ORDER_ACCEPTED, ORDER_TRIGGERED, ORDER_REDUCED, ORDER_CLOSED, TRADE, ORDER_REPLACED, ORDER_MOVED,
                ORDER_LIST_CREATED, ORDER_HOLD_RAISED, ORDER_FOLLOWING, ORDER_PENDING, ORDER_RENAMED, ORDER_OPTIONS_SET,
                ORDER_PEGGED, SELF_TRADE_PREVENTED, GENESIS_RECORDED, STATE_HASH_TAKEN, LISTEN_KEY_CHANGED,
                SKIPPABLE -> false;
            case COMMAND_REJECTED, CANCEL_REQUESTED -> view.header().indexInCommand() > 0;
            case ASSET_CREATED, INSTRUMENT_CREATED, ACCOUNT_CREATED, BALANCE_CHANGED, ACCOUNT_CHANGED,
                INSTRUMENT_STATUS_CHANGED, INSTRUMENT_UPDATED, FEES_CHANGED, ORDER_RATES_CHANGED, CLOSURE_CHANGED,
                APPROVAL_RULE_CHANGED, APPROVAL_CHANGED, ORDER_LIMITS_CHANGED, API_KEY_CHANGED, API_KEY_REVOKED -> true;
            // Skip a trader's renewals of the dead man's switch. They come every few seconds, and would flood the
            // trail.
            case COMMAND_ATTRIBUTED -> CancelAllAfterDecoder.TEMPLATE_ID != view.attribution().refTemplateId() ||
                0 != view.attribution().requestedBy(0);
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
        // An absent optional id has a negative SBE null value, which is mapped to NO_ACCOUNT.
        return Math.max(NO_ACCOUNT, switch (view.type())
        {
            case COMMAND_ATTRIBUTED -> view.attribution().accountId();
            case BALANCE_CHANGED -> view.balance().accountId();
            case ACCOUNT_CREATED -> view.account().accountId();
            case ACCOUNT_CHANGED -> view.accountChanged().accountId();
            case ORDER_RATES_CHANGED -> view.orderRates().accountId();
            case API_KEY_CHANGED -> view.apiKeyChanged().accountId();
            case API_KEY_REVOKED -> view.apiKeyRevoked().accountId();
            case CLOSURE_CHANGED -> view.closure().accountId();
            case APPROVAL_CHANGED -> view.approval().approval().accountId();
            case GENESIS_RECORDED, ASSET_CREATED, INSTRUMENT_CREATED, ORDER_ACCEPTED, ORDER_TRIGGERED, ORDER_REDUCED,
                ORDER_CLOSED, TRADE, COMMAND_REJECTED, STATE_HASH_TAKEN, ORDER_REPLACED, INSTRUMENT_STATUS_CHANGED,
                INSTRUMENT_UPDATED, FEES_CHANGED, ORDER_MOVED, ORDER_LIST_CREATED, ORDER_HOLD_RAISED, ORDER_PENDING,
                ORDER_RENAMED, ORDER_FOLLOWING, APPROVAL_RULE_CHANGED, ORDER_OPTIONS_SET, ORDER_PEGGED,
                SELF_TRADE_PREVENTED, CANCEL_REQUESTED, ORDER_LIMITS_CHANGED, LISTEN_KEY_CHANGED,
                SKIPPABLE -> NO_ACCOUNT;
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
