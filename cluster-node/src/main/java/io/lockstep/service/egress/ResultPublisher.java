package io.lockstep.service.egress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.instrument.Steps;
import io.lockstep.core.order.OrderState;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.sbe.StatusTrailer;
import io.lockstep.sbe.client.BalanceReportEncoder;
import io.lockstep.sbe.client.CommandResultEncoder;
import io.lockstep.sbe.client.CopyReportEncoder;
import io.lockstep.sbe.client.ExecutionReportEncoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.client.QuoteReportEncoder;
import io.lockstep.sbe.client.StateHashReportEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Role;
import io.lockstep.service.verdict.Verdict;
import org.agrona.ExpandableArrayBuffer;

/**
 * Sends the replies that are not derived from events: results, order status, quotes, balances and state hashes.
 * Followers send nothing.
 */
public final class ResultPublisher
{
    /** The most balances that fit in one datagram of the default MTU, including all headers. */
    private static final int MAX_BALANCES_PER_REPORT = 40;
    private static final int STATUS_REPORT_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + ExecutionReportEncoder.BLOCK_LENGTH;
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CommandResultEncoder commandResult = new CommandResultEncoder();
    private final CopyReportEncoder copyReport = new CopyReportEncoder();
    private final ExecutionReportEncoder report = new ExecutionReportEncoder();
    private final QuoteReportEncoder quoteReport = new QuoteReportEncoder();
    private final BalanceReportEncoder balanceReport = new BalanceReportEncoder();
    private final StateHashReportEncoder stateHashReport = new StateHashReportEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(2048);
    private final int[] assetIds = new int[ExchangeLimits.MAX_ASSETS];
    private final CommandContext command;
    private final EventPublisher eventPublisher;
    private final Egress egress;
    private PayoutFence fence;

    public ResultPublisher(final CommandContext command, final EventPublisher eventPublisher, final Egress egress)
    {
        this.command = command;
        this.eventPublisher = eventPublisher;
        this.egress = egress;
    }

    /** Sets the fence that the results of money commands pass. */
    public void fence(final PayoutFence payoutFence)
    {
        fence = payoutFence;
    }

    public PayoutFence fence()
    {
        return fence;
    }

    /** Marks the current command's last event, and publishes it. The command must emit no further one. */
    public void endCommand()
    {
        eventPublisher.endCommand();
    }

    /** A reply follows its command's last event, on every node. Returns whether this node sends it. */
    private boolean beginReply()
    {
        endCommand();
        return egress.isSending();
    }

    /** Answers an empty batch. */
    public void emptyBatch(final ConnectedSession session)
    {
        egress.sendEmptyBatch(session);
    }

    /** Sends all replies and reports that the log entry has caused. */
    public void flush()
    {
        egress.flush();
    }

    /** Rejects a money command that has not reached the core, unless the state hides the result. */
    public void rejectMoney(
        final RejectCode code, final long accountId, final RequestId transferId, final PayoutState payoutState,
        final long clusterTimeNs)
    {
        eventPublisher.countReject(code);
        if (beginReply())
        {
            encodeResult(code, accountId, clusterTimeNs, transferId);
            fence.onResult(buffer, payoutState);
        }
    }

    /** Rejects a command that has not reached the core. */
    public void reject(final RejectCode code, final long accountId, final long clusterTimeNs)
    {
        eventPublisher.countReject(code);
        if (beginReply())
        {
            encodeResult(code, accountId, clusterTimeNs, NO_REQUEST_ID);
            sendResult();
        }
    }

    /** Replies with the core's outcome, and stores it as the command's verdict. */
    public void result(
        final CommandOutcome outcome,
        final long accountId,
        final long orderId,
        final RequestId requestId,
        final long clusterTimeNs)
    {
        final Verdict verdict = decide(outcome, orderId);
        if (beginReply())
        {
            encodeVerdict(verdict, accountId, clusterTimeNs, requestId).orderId(verdict.value);
            sendResult();
        }
    }

    /** Replies with a result that the core has not decided, and stores it as the command's verdict. */
    public void result(
        final RejectCode code,
        final boolean isDuplicate,
        final long accountId,
        final RequestId requestId,
        final long clusterTimeNs)
    {
        eventPublisher.countReject(code);
        command.verdict.code = code;
        command.verdict.isDuplicate = isDuplicate;
        if (beginReply())
        {
            encodeVerdict(command.verdict, accountId, clusterTimeNs, requestId);
            sendResult();
        }
    }

    /** Replies with the outcome of a money command. The status is that of a held withdrawal, or NULL_VAL. */
    public void moneyResult(
        final CommandOutcome outcome,
        final long accountId,
        final RequestId transferId,
        final long available,
        final long held,
        final OrderStatus withdrawalStatus,
        final PayoutState payoutState,
        final long clusterTimeNs)
    {
        final Verdict verdict = decide(outcome, available);
        if (beginReply())
        {
            encodeVerdict(verdict, accountId, clusterTimeNs, transferId)
                .available(available).held(held).orderStatus(withdrawalStatus);
            fence.onResult(buffer, payoutState);
        }
    }

    private Verdict decide(final CommandOutcome outcome, final long value)
    {
        eventPublisher.countReject(outcome.code());
        final Verdict verdict = command.verdict;
        verdict.code = outcome.code();
        verdict.isDuplicate = outcome.isDuplicate();
        verdict.affectedOrders = outcome.affectedOrders();
        verdict.value = outcome.hasOrderState() ? outcome.orderState().orderId() : value;
        verdict.orderStatus = outcome.hasOrderState() ? outcome.orderState().status() : null;
        return verdict;
    }

    /** Replies to a duplicate command with the current state of its orders. */
    public void duplicateOrders(final CommandOutcome outcome, final ExchangeStateMachine core)
    {
        final Verdict verdict = command.verdict;
        verdict.isDuplicate = true;
        verdict.value = outcome.orderState().orderId();
        verdict.orderCount = outcome.orderStateCount();
        for (int last = outcome.orderStateCount() - 1, i = 0; i <= last; i++)
        {
            orderStatus(outcome.orderState(i), true, i == last, core);
        }
    }

    /** Sends a CopyReport, which marks the command as a duplicate. The actual reply must follow. */
    public void copy(final Verdict first)
    {
        if (egress.isSending())
        {
            copyReport.wrapAndApplyHeader(buffer, 0, messageHeader)
                .correlationId(command.correlationId)
                .firstCorrelationId(first.correlationId)
                .firstEventSeq(first.eventSeq)
                .firstClusterTimeNs(first.clusterTimeNs)
                .firstDuplicate(first.isDuplicate ? Bool.TRUE : Bool.FALSE);
            egress.send(command.session, buffer, MessageHeaderEncoder.ENCODED_LENGTH + CopyReportEncoder.BLOCK_LENGTH);
        }
    }

    /** Replies to a duplicate with the original command's result. */
    public void firstResult(final Verdict first, final boolean isMoney, final long accountId, final RequestId requestId)
    {
        if (beginReply())
        {
            encodeVerdict(first, accountId, first.clusterTimeNs, requestId)
                .eventSeq(first.eventSeq)
                .orderId(isMoney ? Quantities.NULL_VALUE : first.value)
                .available(isMoney ? first.value : Quantities.NULL_VALUE)
                .duplicate(Bool.TRUE);
            if (isMoney)
            {
                fence.onResult(buffer, PayoutState.NONE);
            }
            else
            {
                sendResult();
            }
        }
    }

    private CommandResultEncoder encodeVerdict(
        final Verdict verdict, final long accountId, final long clusterTimeNs, final RequestId requestId)
    {
        encodeResult(verdict.code, accountId, clusterTimeNs, null == requestId ? NO_REQUEST_ID : requestId);
        return commandResult
            .affectedOrders(verdict.affectedOrders)
            .duplicate(verdict.isDuplicate ? Bool.TRUE : Bool.FALSE)
            .orderStatus(null == verdict.orderStatus ?
                OrderStatus.NULL_VAL : OrderStatus.get((short)verdict.orderStatus.code()));
    }

    private void encodeResult(
        final RejectCode code, final long accountId, final long clusterTimeNs, final RequestId requestId)
    {
        commandResult.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(command.correlationId)
            .eventSeq(eventPublisher.eventSeq())
            .accountId(accountId)
            .orderId(Quantities.NULL_VALUE)
            .clusterTimeNs(clusterTimeNs)
            .available(CommandResultEncoder.availableNullValue())
            .held(CommandResultEncoder.heldNullValue())
            .affectedOrders(0)
            .refTemplateId(command.templateId)
            .code(io.lockstep.sbe.common.RejectCode.get(code.code()))
            .orderStatus(OrderStatus.NULL_VAL)
            .duplicate(Bool.FALSE);
        AsciiFields.put(
            buffer,
            MessageHeaderEncoder.ENCODED_LENGTH + CommandResultEncoder.requestIdEncodingOffset(),
            requestId);
    }

    private void sendResult()
    {
        egress.send(command.session, buffer, MessageHeaderEncoder.ENCODED_LENGTH + CommandResultEncoder.BLOCK_LENGTH);
    }

    public void orderStatus(
        final OrderState order, final boolean isDuplicate, final boolean isLast, final ExchangeStateMachine core)
    {
        if (!beginReply())
        {
            return;
        }
        final Steps steps = order.steps();
        report.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(command.correlationId)
            .eventSeq(eventPublisher.eventSeq())
            .accountSeq(core.balances().account(order.accountId()).accountSeq())
            .accountId(order.accountId())
            .orderId(order.orderId())
            .tradeId(ExecutionReportEncoder.tradeIdNullValue())
            .clusterTimeNs(core.nowNs())
            .createTimeNs(order.createTimeNs())
            .price(steps.price(order.priceTicks()))
            .quantity(steps.quantity(order.quantityLots()))
            .quoteQuantity(order.quoteQuantity())
            .lastPrice(ExecutionReportEncoder.lastPriceNullValue())
            .lastQuantity(ExecutionReportEncoder.lastQuantityNullValue())
            .lastQuoteAmount(ExecutionReportEncoder.lastQuoteAmountNullValue())
            .cumQuantity(steps.quantity(order.cumLots()))
            .cumQuoteAmount(order.cumQuoteAmount())
            .leavesQuantity(steps.quantity(order.leavesLots()))
            .feeAmount(ExecutionReportEncoder.feeAmountNullValue())
            .instrumentId(order.instrumentId())
            .feeAssetId(ExecutionReportEncoder.feeAssetIdNullValue())
            .side(Side.get((short)order.side().code()))
            .orderType(OrderType.get((short)order.orderType().code()))
            .timeInForce(TimeInForce.get((short)order.timeInForce().code()))
            .execType(ExecType.STATUS)
            .orderStatus(OrderStatus.get((short)order.status().code()))
            .closeReason(CloseReason.get((short)command.shown(order.closeReason()).code()))
            .isMaker(Bool.FALSE)
            .lastOfCommand(isLast ? Bool.TRUE : Bool.FALSE)
            .duplicate(isDuplicate ? Bool.TRUE : Bool.FALSE);
        AsciiFields.put(
            buffer,
            MessageHeaderEncoder.ENCODED_LENGTH + ExecutionReportEncoder.clientOrderIdEncodingOffset(),
            order.clientOrderId());
        egress.send(command.session, buffer, STATUS_REPORT_LENGTH + addTrailer(order));
    }

    /** Returns the trailer's length. Only a gateway follows chains, so other clients get the released length. */
    private int addTrailer(final OrderState order)
    {
        final boolean isReasonExact = order.closeReason() == command.shown(order.closeReason());
        if (isReasonExact && ChainRole.UNKNOWN == order.chainRole() || !command.session.principal().has(Role.GATEWAY))
        {
            return 0;
        }
        StatusTrailer.write(buffer, STATUS_REPORT_LENGTH, order.chainRole(), order.closeReason().code());
        int length = StatusTrailer.LENGTH;
        if (order.hasRareTerms())
        {
            final int place = order.placeInList();
            StatusTrailer.writeTerms(buffer, STATUS_REPORT_LENGTH, order.steps().quantity(order.displayLots()),
                0 == place ? Quantities.NULL_VALUE : order.orderId() - place + 1);
            length = StatusTrailer.LENGTH_WITH_TERMS;
        }
        messageHeader.blockLength(ExecutionReportEncoder.BLOCK_LENGTH + length);
        return length;
    }

    /** Reports the open quote at each level of a command. */
    public void quotes(
        final ReplaceQuotes quotes, final CommandOutcome outcome, final boolean isDuplicate, final long clusterTimeNs)
    {
        if (!beginReply())
        {
            return;
        }
        final QuoteReportEncoder.LevelsEncoder levels = quoteReport.wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(command.correlationId)
            .eventSeq(eventPublisher.eventSeq())
            .accountId(quotes.accountId)
            .clusterTimeNs(clusterTimeNs)
            .instrumentId(quotes.instrumentId)
            .duplicate(isDuplicate ? Bool.TRUE : Bool.FALSE)
            .levelsCount(quotes.storedCount());
        for (int i = 0; i < quotes.storedCount(); i++)
        {
            // A copy by idempotency key is not validated, so its side may be unknown.
            final ReplaceQuotes.Level level = quotes.levels[i];
            levels.next()
                .orderId(outcome.quoteOrderId(i))
                .price(level.price)
                .leavesQuantity(outcome.quoteLeavesQuantity(i))
                .side(null == level.side ? Side.NULL_VAL : Side.get((short)level.side.code()));
        }
        egress.send(command.session, buffer, MessageHeaderEncoder.ENCODED_LENGTH + quoteReport.encodedLength());
    }

    public void balances(final Account account, final UBSCore ubs)
    {
        if (!beginReply())
        {
            return;
        }
        final int opened = ubs.copyAssetIds(account.accountIndex(), assetIds);
        int count = 0;
        for (int i = 0; i < opened; i++)
        {
            if (ubs.version(ubs.balance(account.accountIndex(), assetIds[i])) > 0)
            {
                if (MAX_BALANCES_PER_REPORT == count)
                {
                    sendBalances(account, ubs, count, Bool.FALSE);
                    count = 0;
                }
                // The count never exceeds i, so this overwrites only ids that were read already.
                assetIds[count++] = assetIds[i];
            }
        }
        sendBalances(account, ubs, count, Bool.TRUE);
    }

    private void sendBalances(final Account account, final UBSCore ubs, final int count, final Bool lastOfCommand)
    {
        final BalanceReportEncoder.BalancesEncoder balances = balanceReport
            .wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(command.correlationId)
            .accountId(account.accountId())
            .asOfEventSeq(eventPublisher.eventSeq())
            .accountStatus(AccountStatus.get((short)account.status().code()))
            .lastOfCommand(lastOfCommand)
            .balancesCount(count);
        for (int i = 0; i < count; i++)
        {
            final int balance = ubs.balance(account.accountIndex(), assetIds[i]);
            balances.next()
                .available(ubs.available(balance))
                .held(ubs.held(balance))
                .version(ubs.version(balance))
                .assetId(assetIds[i]);
        }
        egress.send(command.session, buffer, MessageHeaderEncoder.ENCODED_LENGTH + balanceReport.encodedLength());
    }

    public void stateHash(final long stateHash)
    {
        if (beginReply())
        {
            stateHashReport.wrapAndApplyHeader(buffer, 0, messageHeader)
                .correlationId(command.correlationId)
                .eventSeq(eventPublisher.eventSeq())
                .logPosition(command.logPosition)
                .stateHash(stateHash);
            egress.send(
                command.session, buffer, MessageHeaderEncoder.ENCODED_LENGTH + StateHashReportEncoder.BLOCK_LENGTH);
        }
    }
}
