package io.lockstep.client;

import io.lockstep.sbe.client.AssetReportDecoder;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CopyReportDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.IdempotentCommandEncoder;
import io.lockstep.sbe.client.InstrumentReportDecoder;
import io.lockstep.sbe.client.MessageLimitReportDecoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.NewOrderListDecoder;
import io.lockstep.sbe.client.NewTrailingStopDecoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.client.QuoteReportDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.client.ReportQueryEncoder;
import io.lockstep.sbe.client.SiteReportDecoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;

/**
 * Tracks commands in flight: it sends them, resends them after a reconnect or a delay, correlates the responses, and
 * times out commands without one. It does not depend on Aeron. Not thread-safe; allocation-free after warm-up.
 */
final class Conversation implements ClusterTransport.Receiver
{
    /** The pseudo account id for administrative commands, which are sent one at a time. */
    static final long ADMINISTRATION = -1;

    private static final int RESEND_BATCH = 512;
    private static final int REMEMBERED_ANSWERS = 8192;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ExchangeClient.Context context;
    private final ExchangeListener listener;
    private final long resendIntervalNs;
    private final boolean cancelsOnDisconnect;
    private final PendingCommands pending;
    private final OrderPacer pacer = new OrderPacer();
    private final MessagePacer messagePacer;
    private final AttributionEncoder attribution = new AttributionEncoder();
    private final RequestKeyEncoder requestKey = new RequestKeyEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder executionReport = new ExecutionReportDecoder();
    private final CommandResultDecoder commandResult = new CommandResultDecoder();
    private final CopyReportDecoder copyReport = new CopyReportDecoder();
    private final SiteReportDecoder siteReport = new SiteReportDecoder();
    private final QuoteReportDecoder quoteReport = new QuoteReportDecoder();
    private final BalanceReportDecoder balanceReport = new BalanceReportDecoder();
    private final StateHashReportDecoder stateHashReport = new StateHashReportDecoder();
    private final MessageLimitReportDecoder limitReport = new MessageLimitReportDecoder();
    private final LongHashSet answered = new LongHashSet(2 * REMEMBERED_ANSWERS);
    private final long[] answeredRing = new long[REMEMBERED_ANSWERS];
    private int answeredCount;
    private ClusterTransport transport;
    private ReplyRouter router;
    private long nextCorrelationId;
    /**
     * The first correlation id used with the current leader and session. Replies to commands with lower ids may have
     * been lost.
     */
    private long firstIdOfLeader;
    private long lastOrderTimeNs;
    private long resendCount;
    private long polledNs;
    private long lastAnswerNs;
    private long highestAnsweredId;
    private boolean continuesResends;
    private boolean isRevoked;

    Conversation(final ExchangeClient.Context context)
    {
        this.context = context;
        this.listener = context.listener();
        this.resendIntervalNs = context.resendIntervalNs();
        this.nextCorrelationId = context.firstCorrelationId();
        this.cancelsOnDisconnect = context.cancelOnDisconnect();
        this.pending = new PendingCommands(context.maxInFlight(), context.orderWindow());
        polledNs = context.nanoClock().nanoTime();
        lastAnswerNs = polledNs;
        messagePacer = new MessagePacer(pending.slotCount(), polledNs);
    }

    MessagePacer messagePacer()
    {
        return messagePacer;
    }

    void attach(final ClusterTransport clusterTransport, final ReplyRouter replyRouter)
    {
        this.transport = clusterTransport;
        this.router = replyRouter;
    }

    boolean cancelsOnDisconnect()
    {
        return cancelsOnDisconnect;
    }

    /** The buffer into which the next command is encoded. */
    MutableDirectBuffer buffer()
    {
        return pending.buffer();
    }

    /** The offset at which the next command is encoded, after its envelopes. */
    int offset()
    {
        return pending.offset(pending.freeSlot()) + envelopeLength();
    }

    private int envelopeLength()
    {
        return requestKey.length() + attribution.length();
    }

    /** The idempotency key envelope for the next commands. */
    RequestKeyEncoder requestKey()
    {
        return requestKey;
    }

    /** The audit envelope for the next commands. */
    AttributionEncoder attribution()
    {
        return attribution;
    }

    /** The correlation id to encode into the next command. */
    long correlationId()
    {
        return nextCorrelationId;
    }

    /** The request time for the next order: the client's clock, made strictly increasing. */
    long nextOrderTimeNs()
    {
        lastOrderTimeNs = Math.max(context.epochNanoClock().nanoTime(), lastOrderTimeNs + 1);
        return lastOrderTimeNs;
    }

    /** Returns a request's own time if it has one. */
    long orderTimeNs(final long requestTimeNs)
    {
        return ExchangeCommands.NOW == requestTimeNs ? nextOrderTimeNs() : requestTimeNs;
    }

    /** The pseudo account id for an account's dead man's switch commands, so that they do not block its orders. */
    static long countdownsOf(final long accountId)
    {
        return ADMINISTRATION - accountId;
    }

    /**
     * Starts a message in the next slot. The caller must write every field but the correlation id, because slots are
     * reused.
     */
    <E extends MessageEncoderFlyweight> E begin(final E message)
    {
        messageHeader.wrap(buffer(), offset()).blockLength(message.sbeBlockLength())
            .templateId(message.sbeTemplateId()).schemaId(message.sbeSchemaId()).version(message.sbeSchemaVersion());
        message.wrap(buffer(), offset() + MessageHeaderEncoder.ENCODED_LENGTH);
        return message;
    }

    long send(final MessageEncoderFlyweight message)
    {
        return send(message.sbeTemplateId(), correlate(message));
    }

    long sendExclusive(final MessageEncoderFlyweight message, final long accountId)
    {
        return sendExclusive(message.sbeTemplateId(), correlate(message), accountId);
    }

    /** Writes the correlation id, with which every command begins. Returns the length with the header. */
    private int correlate(final MessageEncoderFlyweight message)
    {
        buffer().putLong(message.offset(), correlationId(), ByteOrder.LITTLE_ENDIAN);
        return MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
    }

    /** Sends the encoded command and tracks it until its response arrives. */
    long send(final int templateId, final int length)
    {
        return send(templateId, length, 0, false, 0);
    }

    /** Sends an encoded command that may close an order, subject to the account's order window. */
    long sendOrder(final int templateId, final int length, final long accountId)
    {
        return sendInWindow(templateId, length, accountId, false, 0);
    }

    /** As {@link #sendOrder}, for quotes. Each quote level counts against the key's message limit. */
    long sendQuotes(final int length, final long accountId, final int levelCount)
    {
        return sendInWindow(ReplaceQuotesDecoder.TEMPLATE_ID, length, accountId, false, levelCount);
    }

    /**
     * Sends an encoded last-writer-wins command. A resend could undo a later command, so later commands with the same
     * account id are back pressured until the response arrives.
     */
    long sendExclusive(final int templateId, final int length, final long accountId)
    {
        return sendInWindow(templateId, length, accountId, true, 0);
    }

    private long sendInWindow(
        final int templateId, final int length, final long accountId, final boolean isExclusive, final int levelCount)
    {
        if (pending.isOrderWindowFull(accountId) || isPaced(templateId))
        {
            return notSent();
        }
        return send(templateId, length, accountId, isExclusive, levelCount);
    }

    private long notSent()
    {
        return transport.isConnected() ? ExchangeClient.BACK_PRESSURED : ExchangeClient.NOT_CONNECTED;
    }

    private boolean isPaced(final int templateId)
    {
        return pending.size() >= OrderPacer.MIN_WINDOW && placesOrder(templateId) &&
            !pacer.admits(pending.size(), pending.firstSentNs(pending.head()), polledNs);
    }

    private long send(
        final int templateId,
        final int length,
        final long orderAccountId,
        final boolean isExclusive,
        final int levelCount)
    {
        final long result = messagePacer.admits(templateId, levelCount) ? offerNext(length) : notSent();
        if (ClusterTransport.OFFERED != result)
        {
            return result;
        }
        messagePacer.onSent(pending.freeSlot(), levelCount);
        pending.add(nextCorrelationId, templateId, orderAccountId, isExclusive, envelopeLength() + length,
            context.nanoClock().nanoTime(), resendIntervalNs);
        return nextCorrelationId++;
    }

    /** Sends an encoded message that has no response. */
    long sendUnanswered(final MessageEncoderFlyweight message)
    {
        if (0 != envelopeLength())
        {
            throw new IllegalArgumentException(
                "a message without a response cannot be attributed or have an idempotency key");
        }
        final long result = offerNext(MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
        return ClusterTransport.OFFERED == result ? 0 : result;
    }

    private long offerNext(final int length)
    {
        // Resends go first: a new command must not overtake them.
        if (pending.isFull() || PendingCommands.NULL_SLOT != pending.resendCursor())
        {
            return notSent();
        }
        final int start = pending.offset(pending.freeSlot());
        requestKey.encode(pending.buffer(), start, nextCorrelationId);
        attribution.encode(pending.buffer(), start + requestKey.length(), nextCorrelationId);
        return transport.offer(pending.buffer(), start, envelopeLength() + length);
    }

    int poll()
    {
        final long nowNs = context.nanoClock().nanoTime();
        polledNs = nowNs;
        messagePacer.onPoll(nowNs);
        int workCount = transport.poll(nowNs) + router.poll(nowNs);
        if (PendingCommands.NULL_SLOT != pending.head())
        {
            workCount += resendAfterConnect(nowNs);
            workCount += resendOverdue(nowNs);
            workCount += expire(nowNs);
        }
        return workCount;
    }

    public int inFlight()
    {
        return pending.size();
    }

    long resendCount()
    {
        return resendCount;
    }

    /** Reports the outcome of every pending command as unknown. Called on close. */
    void abandon()
    {
        for (int slot = pending.head(); PendingCommands.NULL_SLOT != slot; slot = pending.head())
        {
            onOutcomeUnknown(slot);
        }
    }

    public void onConnected(final int leaderMemberId)
    {
        firstIdOfLeader = nextCorrelationId;
        pending.resendAll();
        messagePacer.onConnected();
        router.onConnected();
        router.dispatcher.call((target) -> target.onConnected(leaderMemberId));
    }

    public void onHandOver()
    {
        router.onConnected();
    }

    public void onDisconnected()
    {
        messagePacer.onDisconnected();
        router.onDisconnected();
        router.dispatcher.call(ExchangeListener::onDisconnected);
    }

    public void onSessionEnded(final SessionEndReason reason)
    {
        isRevoked = SessionEndReason.KEY_REVOKED == reason;
        router.dispatcher.call((target) -> target.onSessionEnded(reason));
    }

    boolean isRevoked()
    {
        return isRevoked;
    }

    public void onMessage(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH)
        {
            return;
        }
        header.wrap(buffer, offset);
        if (ExecutionReportDecoder.SCHEMA_ID != header.schemaId())
        {
            return;
        }
        final int templateId = header.templateId();
        try
        {
            // An unknown template comes from a newer exchange, and the router ignores it.
            final boolean isDelivered = switch (templateId)
            {
                case ExecutionReportDecoder.TEMPLATE_ID -> onExecutionReport(buffer, offset);
                case CommandResultDecoder.TEMPLATE_ID -> onCommandResult(buffer, offset, length);
                case CopyReportDecoder.TEMPLATE_ID ->
                    onAnswer(copyReport.wrapAndApplyHeader(buffer, offset, header).correlationId(), false);
                case SiteReportDecoder.TEMPLATE_ID -> onSiteReport(buffer, offset);
                case QuoteReportDecoder.TEMPLATE_ID ->
                    onAnswer(quoteReport.wrapAndApplyHeader(buffer, offset, header).correlationId(), true);
                case BalanceReportDecoder.TEMPLATE_ID -> onAnswer(
                    balanceReport.wrapAndApplyHeader(buffer, offset, header).correlationId(),
                    Bool.TRUE == balanceReport.lastOfCommand());
                case StateHashReportDecoder.TEMPLATE_ID ->
                    onAnswer(stateHashReport.wrapAndApplyHeader(buffer, offset, header).correlationId(), true);
                case InstrumentReportDecoder.TEMPLATE_ID, AssetReportDecoder.TEMPLATE_ID -> onAnswer(
                    buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN), true);
                case MessageLimitReportDecoder.TEMPLATE_ID ->
                {
                    messagePacer.onReport(limitReport.wrapAndApplyHeader(buffer, offset, header));
                    yield false;
                }
                default ->
                {
                    router.onOther(templateId, buffer, offset, length);
                    yield false;
                }
            };
            if (isDelivered)
            {
                router.onReply(buffer, offset, length);
            }
        }
        catch (final Exception ex)
        {
            context.errorHandler().onError(ex);
        }
    }

    private boolean onExecutionReport(final DirectBuffer buffer, final int offset)
    {
        final long correlationId = executionReport.wrapAndApplyHeader(buffer, offset, header).correlationId();
        if (ExecType.STATUS != executionReport.execType())
        {
            markReply(executionReport.eventSeq(), executionReport.clusterTimeNs());
        }
        return ExecutionReportDecoder.correlationIdNullValue() == correlationId ||
            onAnswer(correlationId, Bool.TRUE == executionReport.lastOfCommand());
    }

    /** Records a reply in the guard's history mark. This must happen before the listener can pass the reply on. */
    private void markReply(final long eventSeq, final long clusterTimeNs)
    {
        if (null != context.leaderGuard())
        {
            context.leaderGuard().mark().onReply(eventSeq, clusterTimeNs);
        }
    }

    /** Passes the report to the listener directly, so that it precedes any unknown outcome that this method reports. */
    private boolean onSiteReport(final DirectBuffer buffer, final int offset)
    {
        final long correlationId = siteReport.wrapAndApplyHeader(buffer, offset, header).correlationId();
        final PayoutState state = siteReport.payoutState();
        if (onAnswer(correlationId, false))
        {
            listener.onSiteReport(siteReport);
        }
        final int slot = pending.find(correlationId);
        if (PendingCommands.NULL_SLOT != slot && (PayoutState.UNCONFIRMED == state || PayoutState.NO_STANDBY == state))
        {
            remember(correlationId);
            onOutcomeUnknown(slot);
        }
        return false;
    }

    private boolean onCommandResult(final DirectBuffer buffer, final int offset, final int length)
    {
        final long correlationId = commandResult.wrapAndApplyHeader(buffer, offset, header).correlationId();
        if (RejectCode.NONE == commandResult.code())
        {
            // A duplicate's result may carry the cluster time of the first copy, so its time is not used as a bound.
            markReply(commandResult.eventSeq(),
                Bool.TRUE == commandResult.duplicate() ? Long.MAX_VALUE : commandResult.clusterTimeNs());
        }
        if (ReportQueryEncoder.TEMPLATE_ID == commandResult.refTemplateId())
        {
            router.onOther(CommandResultDecoder.TEMPLATE_ID, buffer, offset, length);
            return false;
        }
        final int slot = pending.find(correlationId);
        if (isUnknownEnvelope())
        {
            onUnknownEnvelope(slot);
            return false;
        }
        if (isEvictedVerdict() || isUnauthorisedResend(correlationId) ||
            (isStaleOrder() && (PendingCommands.NULL_SLOT == slot || pending.sendCount(slot) > 1)))
        {
            if (PendingCommands.NULL_SLOT != slot)
            {
                remember(correlationId);
                onOutcomeUnknown(slot);
            }
            return false;
        }
        return onAnswer(correlationId, true);
    }

    /**
     * Whether the cluster rejected the envelope because its feature level is too low. In that case the cluster has not
     * processed the command inside the envelope.
     */
    private boolean isUnknownEnvelope()
    {
        return RejectCode.UNKNOWN_MESSAGE == commandResult.code() &&
            (AttributedCommandEncoder.TEMPLATE_ID == commandResult.refTemplateId() ||
            IdempotentCommandEncoder.TEMPLATE_ID == commandResult.refTemplateId());
    }

    /**
     * Resends a command without the envelope that the cluster rejected. If several copies were in flight, each gets a
     * reject, but only the first reject causes a resend.
     */
    private void onUnknownEnvelope(final int slot)
    {
        final int templateId = commandResult.refTemplateId();
        if (PendingCommands.NULL_SLOT != slot && pending.removeEnvelope(slot, templateId))
        {
            resend(slot, context.nanoClock().nanoTime());
            if (IdempotentCommandEncoder.TEMPLATE_ID == templateId)
            {
                listener.onRequestKeyIgnored(commandResult.correlationId());
            }
        }
    }

    /**
     * Whether a command from before the last reconnect was rejected as unauthorised. Its first copy may still have been
     * applied: the key may have lost its right since, and authorisation is checked before deduplication.
     */
    private boolean isUnauthorisedResend(final long correlationId)
    {
        return RejectCode.UNAUTHORISED == commandResult.code() && correlationId < firstIdOfLeader;
    }

    /** Whether the cluster has evicted the idempotency key's record, so that an earlier copy may have been applied. */
    private boolean isEvictedVerdict()
    {
        return RejectCode.STALE_REQUEST == commandResult.code() &&
            IdempotentCommandEncoder.TEMPLATE_ID == commandResult.refTemplateId();
    }

    /**
     * Whether an order, move or quote was rejected as too old. After a resend, an earlier copy may have been applied.
     */
    private boolean isStaleOrder()
    {
        return RejectCode.STALE_REQUEST == commandResult.code() && placesOrder(commandResult.refTemplateId());
    }

    private static boolean placesOrder(final int templateId)
    {
        return NewOrderDecoder.TEMPLATE_ID == templateId || NewOrderAgainDecoder.TEMPLATE_ID == templateId ||
            NewOrderListDecoder.TEMPLATE_ID == templateId || NewLinkedOrdersDecoder.TEMPLATE_ID == templateId ||
            NewTrailingStopDecoder.TEMPLATE_ID == templateId || ReplaceQuotesDecoder.TEMPLATE_ID == templateId ||
            ReplaceOrderDecoder.TEMPLATE_ID == templateId || MoveOrderDecoder.TEMPLATE_ID == templateId;
    }

    /**
     * Records a response, or a part of one. Returns whether to deliver it: a command sent twice gets two responses, and
     * the duplicate is suppressed.
     */
    private boolean onAnswer(final long correlationId, final boolean isLast)
    {
        final int slot = pending.find(correlationId);
        if (PendingCommands.NULL_SLOT == slot)
        {
            if (answered.contains(correlationId))
            {
                return false;
            }
            // A late response, after the outcome was reported as unknown. Deliver it, but only once.
            if (isLast)
            {
                remember(correlationId);
            }
            return true;
        }
        if (isLast)
        {
            if (pending.sendCount(slot) > 1)
            {
                remember(correlationId);
            }
            pacer.onAnswer(pending.firstSentNs(slot), polledNs);
            lastAnswerNs = polledNs;
            highestAnsweredId = Math.max(highestAnsweredId, correlationId);
            remove(slot);
        }
        return true;
    }

    private void remove(final int slot)
    {
        messagePacer.onEnded(slot);
        pending.remove(slot);
    }

    private void remember(final long correlationId)
    {
        final int index = answeredCount++ & (REMEMBERED_ANSWERS - 1);
        answered.remove(answeredRing[index]);
        answeredRing[index] = correlationId;
        answered.add(correlationId);
    }

    /**
     * Resends the pending commands after a connect, without pacing by the message limit. New commands, including
     * cancels, must wait behind these resends. Also, a command beyond the limit gets a verdict from the exchange,
     * whereas one held back here could only time out.
     */
    private int resendAfterConnect(final long nowNs)
    {
        int count = 0;
        for (int slot = pending.resendCursor();
            PendingCommands.NULL_SLOT != slot && count < RESEND_BATCH && resend(slot, nowNs);
            slot = pending.resendCursor())
        {
            pending.advanceResendCursor();
            count++;
        }
        return count;
    }

    private int resendOverdue(final long nowNs)
    {
        int count = 0;
        if (PendingCommands.NULL_SLOT == pending.resendCursor() && transport.isConnected())
        {
            // The list is ordered by first send, so the scan stops at the first command that is too recent.
            for (int slot = pending.head();
                PendingCommands.NULL_SLOT != slot && mayBeLost(slot, nowNs);
                slot = pending.next(slot))
            {
                if (nowNs - pending.resendAtNs(slot) >= 0)
                {
                    // The oldest command is never paced, because the pacer's bucket drains only when commands are
                    // answered.
                    final boolean isPaced =
                        slot != pending.head() && !messagePacer.admitsOverdueResend(slot, lastAnswerNs);
                    if (count == RESEND_BATCH || isPaced || !resend(slot, nowNs))
                    {
                        break;
                    }
                    count++;
                }
            }
        }
        // After a full batch of resends, keep resending even if answers arrive. Otherwise a backlog of lost commands
        // would time out.
        continuesResends = RESEND_BATCH == count;
        return count;
    }

    /**
     * Whether a command is worth resending. The exchange answers in order, so while it is still answering earlier
     * commands, a resend would only lengthen its queue.
     */
    private boolean mayBeLost(final int slot, final long nowNs)
    {
        return nowNs - pending.firstSentNs(slot) >= resendIntervalNs && (continuesResends ||
            pending.correlationId(slot) < highestAnsweredId || nowNs - lastAnswerNs >= resendIntervalNs);
    }

    private boolean resend(final int slot, final long nowNs)
    {
        if (ClusterTransport.OFFERED != transport.offer(pending.buffer(), pending.offset(slot), pending.length(slot)))
        {
            return false;
        }
        pending.onResent(slot, nowNs, resendIntervalNs);
        messagePacer.onResent(slot);
        resendCount++;
        return true;
    }

    private int expire(final long nowNs)
    {
        int count = 0;
        for (int slot = pending.head();
            PendingCommands.NULL_SLOT != slot && nowNs - pending.firstSentNs(slot) >= context.replyTimeoutNs();
            slot = pending.head())
        {
            onOutcomeUnknown(slot);
            count++;
        }
        return count;
    }

    private void onOutcomeUnknown(final int slot)
    {
        final long correlationId = pending.correlationId(slot);
        final int templateId = pending.templateId(slot);
        remove(slot);
        try
        {
            listener.onOutcomeUnknown(correlationId, templateId);
        }
        catch (final Exception ex)
        {
            context.errorHandler().onError(ex);
        }
    }
}
