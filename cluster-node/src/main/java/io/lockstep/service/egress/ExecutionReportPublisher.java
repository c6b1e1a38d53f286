package io.lockstep.service.egress;

import io.lockstep.core.Approval;
import io.lockstep.core.ApprovalRule;
import io.lockstep.core.BalanceChange;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.Trade;
import io.lockstep.core.book.Order;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.SiteChange;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.sbe.ReplacementTrailer;
import io.lockstep.sbe.ReplyOptions;
import io.lockstep.sbe.client.AmendAndRenameOrderDecoder;
import io.lockstep.sbe.client.AmendOrderQuantityDecoder;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.CancelOrderListDecoder;
import io.lockstep.sbe.client.ExecutionReportEncoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewLinkedOrdersDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.NewOrderListDecoder;
import io.lockstep.sbe.client.NewTrailingStopDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.codec.WireValues;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.verdict.Verdict;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;
import static org.agrona.UnsafeApi.putByte;
import static org.agrona.UnsafeApi.putInt;
import static org.agrona.UnsafeApi.putLong;

/**
 * Turns events into execution reports and sends them.
 * <p>
 * The command's sender gets the reports for the command's order, and for other orders of accounts that it may trade
 * for. These reports carry the command's correlation id. Each is held back until the next report or the end of the
 * command, because the last report must be flagged as the last.
 * <p>
 * The account's other trader sessions get the reports without a correlation id, so that no session misses an account
 * sequence number. The sender also gets them without a correlation id if the passing of time caused them, or if its
 * command is answered by a CommandResult.
 * <p>
 * An order may close as FILLED with part of its hold unused. Its report has the execution type EXPIRED and the status
 * FILLED, because there is no execution type for "done".
 */
public final class ExecutionReportPublisher implements ExchangeEvents
{
    private static final int LAST_OF_COMMAND_OFFSET =
        MessageHeaderEncoder.ENCODED_LENGTH + ExecutionReportEncoder.lastOfCommandEncodingOffset();
    private static final int CLOSE_REASON_OFFSET =
        MessageHeaderEncoder.ENCODED_LENGTH + ExecutionReportEncoder.closeReasonEncodingOffset();
    private static final int REPORT_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + ExecutionReportEncoder.BLOCK_LENGTH;
    private static final long NO_ORDER = 0;
    /** A follower encodes and drops the reports of one command in this many, so that it is warm when it leads. */
    private static final int FOLLOWER_SAMPLE_INTERVAL = 17;

    private final CommandContext command;
    private final ConnectedSessions sessions;
    private final EventPublisher eventPublisher;
    private final Egress egress;
    /** The report that is being encoded, and the one that is held back. They swap, which saves a copy. */
    private UnsafeBuffer buffer = newReport();
    private UnsafeBuffer keptBack = newReport();
    private ConnectedSession commander;
    private long commandOrderId;
    private long lastCommandOrderId;
    private long keptBackOrderId;
    /** The order that has just closed, if the next accepted order replaces it. */
    private long replacedOrderId;
    private long clusterTimeNs;
    private int commandCount;
    private int takerFillCount;
    private boolean isSending;
    private boolean isEncoding;
    private boolean isKeptBack;
    private boolean isKeptBackTakerFill;

    public ExecutionReportPublisher(
        final CommandContext command,
        final ConnectedSessions sessions,
        final EventPublisher eventPublisher,
        final Egress egress)
    {
        this.command = command;
        this.sessions = sessions;
        this.eventPublisher = eventPublisher;
        this.egress = egress;
    }

    /** Off-heap, because C1 checks the array type on each copy from the heap. */
    private static UnsafeBuffer newReport()
    {
        final UnsafeBuffer report =
            new UnsafeBuffer(ByteBuffer.allocateDirect(REPORT_LENGTH + ReplacementTrailer.LENGTH));
        new ExecutionReportEncoder().wrapAndApplyHeader(report, 0, new MessageHeaderEncoder()).duplicate(Bool.FALSE);
        return report;
    }

    /** Creates the router for queries about the reports of this publisher's sessions. */
    public ReportQueryRouter newQueryRouter()
    {
        return new ReportQueryRouter(command, sessions, egress);
    }

    public ReferenceQueryHandler newReferenceQueries(final ExchangeStateMachine core)
    {
        return new ReferenceQueryHandler(command, egress, core);
    }

    public PayoutFence newPayoutFence(final ExchangeStateMachine core)
    {
        return new PayoutFence(command, sessions, egress, core);
    }

    public void beginCommand(final long clusterTimeNs)
    {
        this.clusterTimeNs = clusterTimeNs;
        commander = null;
        commandOrderId = NO_ORDER;
        lastCommandOrderId = NO_ORDER;
        isKeptBack = false;
        takerFillCount = 0;
        isSending = egress.isSending();
        isEncoding = isSending || 0 == ++commandCount % FOLLOWER_SAMPLE_INTERVAL;
    }

    /** Call this after the events caused by advancing the time. Later reports are replies to the command. */
    public void beginAnswer()
    {
        commandOrderId = NO_ORDER;
        lastCommandOrderId = NO_ORDER;
        commander = isAnsweredByReports(command.templateId) ? command.session : null;
    }

    /** Adds the orders that the command has placed or changed to its verdict. */
    public void describeOrders(final Verdict verdict)
    {
        if (NO_ORDER != commandOrderId && isAnsweredByReports(command.templateId))
        {
            verdict.value = commandOrderId;
            verdict.orderCount = NO_ORDER == lastCommandOrderId ? 1 : (int)(lastCommandOrderId - commandOrderId) + 1;
        }
    }

    private boolean isOfCommand(final long orderId)
    {
        return orderId == commandOrderId || (orderId > commandOrderId && orderId <= lastCommandOrderId);
    }

    private static boolean isAnsweredByReports(final int templateId)
    {
        return isNewOrder(templateId) || CancelOrderDecoder.TEMPLATE_ID == templateId ||
            ReplaceOrderDecoder.TEMPLATE_ID == templateId || isAmendment(templateId) ||
            MoveOrderDecoder.TEMPLATE_ID == templateId || NewOrderListDecoder.TEMPLATE_ID == templateId ||
            NewLinkedOrdersDecoder.TEMPLATE_ID == templateId || CancelOrderListDecoder.TEMPLATE_ID == templateId;
    }

    private static boolean isNewOrder(final int templateId)
    {
        return NewOrderDecoder.TEMPLATE_ID == templateId || NewOrderAgainDecoder.TEMPLATE_ID == templateId ||
            NewTrailingStopDecoder.TEMPLATE_ID == templateId;
    }

    private static boolean isAmendment(final int templateId)
    {
        return AmendOrderQuantityDecoder.TEMPLATE_ID == templateId ||
            AmendAndRenameOrderDecoder.TEMPLATE_ID == templateId;
    }

    public void endCommand()
    {
        sendKeptBack(Bool.TRUE);
    }

    private void sendKeptBack(final Bool lastOfCommand)
    {
        if (isKeptBack)
        {
            isKeptBack = false;
            keptBack.putByte(LAST_OF_COMMAND_OFFSET, (byte)lastOfCommand.value());
            send(commander, keptBack);
        }
    }

    private void send(final ConnectedSession session, final UnsafeBuffer encoded)
    {
        if (isSending)
        {
            egress.send(session, encoded,
                MessageHeaderEncoder.ENCODED_LENGTH + encoded.getShort(0, ByteOrder.LITTLE_ENDIAN));
        }
    }

    @Override
    public void onOrderListCreated(final long listId, final PlaceOrderList list)
    {
        commandOrderId = listId;
        lastCommandOrderId = listId + list.contingencyType.orderCount() - 1;
    }

    @Override
    public void onOrderHoldRaised(
        final Order order, final int holdAsset, final long addedAmount, final BalanceLeg after)
    {
        // No report here: the trigger's report follows.
    }

    @Override
    public void onOrderPending(final Order order, final long accountSeq)
    {
        if (isEncoding)
        {
            encode(order, accountSeq, ExecType.NEW, order.status());
            route(order);
        }
    }

    @Override
    public void onOrderFollowing(final Order order, final long price)
    {
        // No report: the owner still sees an untriggered stop.
    }

    @Override
    public void onOrderAccepted(
        final Order order, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
        // Only the first accepted order is the one that the command placed. Later ones are pending orders that its
        // trades have activated.
        if (NO_ORDER != replacedOrderId)
        {
            onReplacement(order, replacedOrderId, accountSeq, order.status());
            replacedOrderId = NO_ORDER;
            return;
        }
        if (NO_ORDER == commandOrderId && isNewOrder(command.templateId))
        {
            commandOrderId = order.orderId();
        }
        if (isEncoding)
        {
            encode(order, accountSeq, ExecType.NEW, order.status());
            route(order);
        }
    }

    @Override
    public void onOrderClosed(
        final Order order,
        final long accountSeq,
        final OrderStatus status,
        final CloseReason reason,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
        replacedOrderId = CloseReason.REPLACED == reason ? order.orderId() : NO_ORDER;
        if (CancelOrderListDecoder.TEMPLATE_ID == command.templateId || CloseReason.REDUCED_TO_FILLED == reason ||
            (CancelOrderDecoder.TEMPLATE_ID == command.templateId && NO_ORDER == commandOrderId))
        {
            commandOrderId = order.orderId();
        }
        if (isEncoding)
        {
            final ExecType execType = OrderStatus.CANCELED == status ? ExecType.CANCELED : ExecType.EXPIRED;
            encode(order, accountSeq, execType, status);
            putLong(body() + ExecutionReportEncoder.leavesQuantityEncodingOffset(), 0);
            buffer.putByte(CLOSE_REASON_OFFSET, (byte)reason.reported().code());
            route(order);
            if (isKeptBack && keptBackOrderId == order.orderId())
            {
                keptBack.putByte(CLOSE_REASON_OFFSET, (byte)command.shown(reason).code());
            }
        }
    }

    @Override
    public void onOrderReduced(
        final Order order,
        final long accountSeq,
        final CloseReason reason,
        final long reducedLots,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
        if (isAmendment(command.templateId))
        {
            commandOrderId = order.orderId();
        }
        if (isEncoding)
        {
            encode(order, accountSeq, ExecType.REPLACED, order.status());
            if (CloseReason.SELF_TRADE == reason)
            {
                buffer.putByte(CLOSE_REASON_OFFSET, (byte)reason.code());
            }
            route(order);
        }
    }

    @Override
    public void onOrderReplaced(
        final Order order, final Order replaced, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
        onReplacement(order, replaced.orderId(), accountSeq, OrderStatus.NEW);
    }

    private void onReplacement(
        final Order order, final long closedOrderId, final long accountSeq, final OrderStatus status)
    {
        commandOrderId = order.orderId();
        if (isEncoding)
        {
            encode(order, accountSeq, ExecType.REPLACED, status);
            buffer.putShort(
                0, (short)(ExecutionReportEncoder.BLOCK_LENGTH + ReplacementTrailer.LENGTH), ByteOrder.LITTLE_ENDIAN);
            ReplacementTrailer.write(buffer, REPORT_LENGTH, closedOrderId);
            route(order);
        }
    }

    @Override
    public void onOrderMoved(
        final Order order, final long accountSeq, final int holdAsset, final long addedAmount, final BalanceLeg after)
    {
        commandOrderId = order.orderId();
        if (isEncoding)
        {
            encode(order, accountSeq, ExecType.REPLACED, order.status());
            route(order);
        }
    }

    @Override
    public void onOrderTriggered(final Order order, final long accountSeq, final long lastPrice)
    {
        if (isEncoding)
        {
            encode(order, accountSeq, ExecType.TRIGGERED, order.status());
            route(order);
        }
    }

    @Override
    public void onTrade(final Trade trade)
    {
        if (isEncoding)
        {
            encodeFill(trade, trade.buyer());
            route(trade.buyer(), Side.BUY == trade.takerSide());
            encodeFill(trade, trade.seller());
            route(trade.seller(), Side.SELL == trade.takerSide());
        }
    }

    private void encodeFill(final Trade trade, final Order order)
    {
        final Instrument instrument = order.instrument();
        final boolean isBuyer = Side.BUY == order.side();
        encode(
            order,
            isBuyer ? trade.buyerAccountSeq() : trade.sellerAccountSeq(),
            ExecType.TRADE,
            0 == order.leavesLots() ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED);
        final long body = body();
        putLong(body + ExecutionReportEncoder.tradeIdEncodingOffset(), trade.tradeId());
        putLong(body + ExecutionReportEncoder.lastPriceEncodingOffset(), instrument.price(trade.priceTicks()));
        putLong(body + ExecutionReportEncoder.lastQuantityEncodingOffset(), instrument.quantity(trade.lots()));
        putLong(body + ExecutionReportEncoder.lastQuoteAmountEncodingOffset(), trade.quoteAmount());
        putLong(body + ExecutionReportEncoder.feeAmountEncodingOffset(),
            isBuyer ? trade.buyerFee() : trade.sellerFee());
        putInt(body + ExecutionReportEncoder.feeAssetIdEncodingOffset(), instrument.receiveAssetId(order.side()));
        final Bool isMaker = order.side() == trade.takerSide() ? Bool.FALSE : Bool.TRUE;
        putByte(body + ExecutionReportEncoder.isMakerEncodingOffset(), (byte)isMaker.value());
    }

    /** The address of the first field of the report that is being encoded. */
    private long body()
    {
        return buffer.addressOffset() + MessageHeaderEncoder.ENCODED_LENGTH;
    }

    /** Writes the fields directly, because the generated setters would check the bounds of each. */
    private void encode(
        final Order order, final long accountSeq, final ExecType execType, final OrderStatus status)
    {
        final Instrument instrument = order.instrument();
        final long body = body();
        // The buffer's last report may have had a trailer.
        buffer.putShort(0, (short)ExecutionReportEncoder.BLOCK_LENGTH, ByteOrder.LITTLE_ENDIAN);
        putLong(body + ExecutionReportEncoder.correlationIdEncodingOffset(), NULL_VALUE);
        putLong(body + ExecutionReportEncoder.eventSeqEncodingOffset(), eventPublisher.eventSeq());
        putLong(body + ExecutionReportEncoder.accountSeqEncodingOffset(), accountSeq);
        putLong(body + ExecutionReportEncoder.accountIdEncodingOffset(), order.accountId());
        putLong(body + ExecutionReportEncoder.orderIdEncodingOffset(), order.orderId());
        putLong(body + ExecutionReportEncoder.tradeIdEncodingOffset(), NULL_VALUE);
        putLong(body + ExecutionReportEncoder.clusterTimeNsEncodingOffset(), clusterTimeNs);
        putLong(body + ExecutionReportEncoder.createTimeNsEncodingOffset(), order.createTimeNs());
        putLong(body + ExecutionReportEncoder.priceEncodingOffset(), WireValues.price(instrument, order.priceTicks()));
        putLong(body + ExecutionReportEncoder.quantityEncodingOffset(),
            WireValues.quantity(instrument, order.quantityLots()));
        putLong(body + ExecutionReportEncoder.quoteQuantityEncodingOffset(), order.quoteQuantity());
        putLong(body + ExecutionReportEncoder.lastPriceEncodingOffset(), NULL_VALUE);
        putLong(body + ExecutionReportEncoder.lastQuantityEncodingOffset(), NULL_VALUE);
        putLong(body + ExecutionReportEncoder.lastQuoteAmountEncodingOffset(), NULL_VALUE);
        putLong(body + ExecutionReportEncoder.cumQuantityEncodingOffset(), instrument.quantity(order.cumLots()));
        putLong(body + ExecutionReportEncoder.cumQuoteAmountEncodingOffset(), order.cumQuoteAmount());
        putLong(body + ExecutionReportEncoder.leavesQuantityEncodingOffset(), instrument.quantity(order.leavesLots()));
        putLong(body + ExecutionReportEncoder.feeAmountEncodingOffset(), NULL_VALUE);
        putInt(body + ExecutionReportEncoder.instrumentIdEncodingOffset(), instrument.instrumentId());
        putInt(body + ExecutionReportEncoder.feeAssetIdEncodingOffset(), ExecutionReportEncoder.feeAssetIdNullValue());
        // One word has the eight fields from side to lastOfCommand. The last three are NONE and FALSE, which are 0.
        putLong(body + ExecutionReportEncoder.sideEncodingOffset(), order.side().code() |
            order.orderType().code() << 8 | order.timeInForce().code() << 16 | (long)execType.value() << 24 |
            (long)status.code() << 32);
        AsciiFields.put(body + ExecutionReportEncoder.clientOrderIdEncodingOffset(), order.clientOrderId());
    }

    private void route(final Order order)
    {
        route(order, false);
    }

    /** Holds the report back for the command's sender, and sends it to the account's other trader sessions. */
    private void route(final Order order, final boolean isTakerFill)
    {
        final boolean isReply = null != commander &&
            (isOfCommand(order.orderId()) || commander.principal().tradesFor(order.accountId()));
        if (isReply && !isKeptBackDispensable(order, isTakerFill))
        {
            sendKeptBack(Bool.FALSE);
        }
        final List<ConnectedSession> traders = sessions.traders();
        for (int i = 0, size = traders.size(); i < size; i++)
        {
            final ConnectedSession trader = traders.get(i);
            if (trader != commander && trader.principal().tradesFor(order.accountId()))
            {
                send(trader, buffer);
            }
        }
        if (isReply)
        {
            keepBack(order, isTakerFill);
        }
    }

    private void keepBack(final Order order, final boolean isTakerFill)
    {
        putLong(body() + ExecutionReportEncoder.correlationIdEncodingOffset(), command.correlationId);
        final UnsafeBuffer free = keptBack;
        keptBack = buffer;
        buffer = free;
        keptBackOrderId = order.orderId();
        isKeptBackTakerFill = isTakerFill;
        takerFillCount += isTakerFill ? 1 : 0;
        isKeptBack = true;
    }

    /**
     * Whether a gateway can do without the held-back report, because the next one is for the same order and has the
     * cumulative quantity. The event stream has every fill. All of the gateway's users wait behind these reports, so it
     * may ask to omit fills. Reports are also dropped if they could overflow its backlog and close its session.
     */
    private boolean isKeptBackDispensable(final Order next, final boolean isTakerFill)
    {
        if (!command.isForwarded || keptBackOrderId != next.orderId())
        {
            return false;
        }
        final boolean isOmittedFill = takerFillCount > ReplyOptions.REPORTED_FILLS && isTakerFill &&
            isKeptBackTakerFill && 0 != (command.replyOptions & ReplyOptions.OMIT_FILLS);
        return isOmittedFill || egress.isNearlyFull(commander);
    }

    @Override
    public void onGenesis(final long chainId)
    {
        // This event and those below have no execution report: a CommandResult answers their commands.
    }

    @Override
    public void onAssetCreated(final Asset asset)
    {
    }

    @Override
    public void onInstrumentUpdated(
        final InstrumentDefinition definition, final long lastPrice, final boolean isPriceSet)
    {
    }

    @Override
    public void onFillLimitChanged(final int instrumentId, final int maxFills, final OrderLimits others)
    {
    }

    @Override
    public void onOrderLimitsChanged(final int instrumentId, final OrderLimits limits)
    {
    }

    @Override
    public void onApiKeyChanged(final ApiKeyState key, final ApiKeyAction action)
    {
    }

    @Override
    public void onApiKeyRevoked(final ApiKeyState key)
    {
    }

    @Override
    public void onListenKeyChanged(final ApiKeyState key)
    {
    }

    @Override
    public void onClosureChanged(final ClosureReason reason, final long idFloor, final long lastTradeId)
    {
    }

    @Override
    public void onApprovalRuleChanged(final int assetId, final ApprovalRule rule)
    {
    }

    @Override
    public void onSiteChanged(
        final SiteChange change, final long epoch, final long accountId, final RequestId transferId,
        final ClosureReason closure, final long lastTradeId)
    {
    }

    @Override
    public void onApprovalChanged(final Approval approval)
    {
    }

    @Override
    public void onOrderOptionsSet(final Order order)
    {
    }

    @Override
    public void onOrderPegged(final Order order)
    {
    }

    @Override
    public void onCancelRequested(final Order order, final RequestId cancelId)
    {
    }

    @Override
    public void onSelfTradePrevented(final Order taker, final Order maker, final long takerLots, final long makerLots)
    {
    }

    @Override
    public void onOrderRenamed(final Order order, final RequestId before)
    {
    }

    @Override
    public void onInstrumentCreated(final Instrument instrument)
    {
    }

    @Override
    public void onAccountCreated(final Account account)
    {
    }

    @Override
    public void onAccountChanged(final Account account)
    {
    }

    @Override
    public void onInstrumentStatusChanged(
        final Instrument instrument,
        final InstrumentStatus oldStatus,
        final long auctionPriceTicks,
        final long auctionLots)
    {
    }

    @Override
    public void onFeesChanged(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
    }

    @Override
    public void onOrderRatesChanged(final long accountId, final int perTenSeconds, final int perDay)
    {
    }

    @Override
    public void onBalanceChanged(final BalanceChange change)
    {
    }

    @Override
    public void onCommandRejected(
        final RejectCode code,
        final long accountId,
        final long orderId,
        final int instrumentId,
        final int assetId,
        final RequestId requestId)
    {
    }

    @Override
    public void onCommandRejected(
        final RejectCode code, final long orderId, final RequestId requestId, final PlaceOrder terms)
    {
    }

    @Override
    public void onStateHashTaken(final long stateHash)
    {
    }
}
