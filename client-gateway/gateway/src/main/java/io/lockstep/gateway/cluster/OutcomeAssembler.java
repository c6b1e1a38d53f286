package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeListener;
import io.lockstep.gateway.cluster.PendingRequest.FirstCopy;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.PayoutTexts;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CopyReportDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.HoldWithdrawalDecoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.client.SiteReportDecoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.collections.Long2ObjectHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Assembles the cluster's reply messages into one {@link Outcome} per command. It also runs the probe that learns the
 * cluster's current eventSeq. Confined to the agent's thread.
 */
final class OutcomeAssembler implements ExchangeListener
{
    private static final Logger LOGGER = LoggerFactory.getLogger(OutcomeAssembler.class);
    private static final long NO_PROBE = -1;

    private final Long2ObjectHashMap<PendingRequest> pending = new Long2ObjectHashMap<>();
    private final Deque<PendingRequest> waitingForModel = new ArrayDeque<>();
    private final CancelTimestampCache cancelTimes = new CancelTimestampCache();
    private final ConfirmationTracker keyConfirmations = new ConfirmationTracker();
    private final ConfirmationTracker modelConfirmations = new ConfirmationTracker();
    private final ReadModel model;
    private final OrderTermsCache terms;
    private final BiConsumer<PendingRequest, Outcome> finisher;
    private final AcceptanceListener acceptances;
    private long probeCorrelationId = NO_PROBE;
    private long probeSentNs;
    private long cycleNs;
    private long probeIntervalNs = Long.MAX_VALUE;
    private long progressEventSeq;
    private int leaderId = -1;
    private long progressNs;
    private boolean isProbeDue = true;
    private volatile long seenEventSeq;
    private volatile boolean isProbed;

    /** Gets a new working order at its first report, before the rest of the reply. */
    interface AcceptanceListener
    {
        void onAcceptance(OrderInfo order, long eventSeq, long accountSeq);
    }

    OutcomeAssembler(
        final ReadModel model, final BiConsumer<PendingRequest, Outcome> finisher, final AcceptanceListener acceptances)
    {
        this.model = model;
        this.terms = new OrderTermsCache(model);
        this.acceptances = acceptances;
        this.finisher = (request, outcome) ->
        {
            if (request.command instanceof ClusterCommand.MassCancel cancel)
            {
                model.detach(cancel.accountId(), cancel.collector());
            }
            finisher.accept(request, outcome);
        };
    }

    /** Registers a command that has been sent. */
    void await(final long correlationId, final PendingRequest request)
    {
        request.seenEventSeq = Math.max(seenEventSeq, model.eventSeq());
        pending.put(correlationId, request);
        if (request.command instanceof ClusterCommand.MassCancel cancel)
        {
            model.attach(cancel.accountId(), cancel.collector());
        }
    }

    void onCycle(final long nowNs)
    {
        cycleNs = nowNs;
    }

    void probeEvery(final long intervalNs)
    {
        probeIntervalNs = intervalNs;
    }

    ConfirmationTracker keyConfirmations()
    {
        return keyConfirmations;
    }

    ConfirmationTracker modelConfirmations()
    {
        return modelConfirmations;
    }

    /** Sends the probe if one is due: at start-up, after a reconnect or a lost probe, and at the interval. */
    void probe(final ClusterLink link, final long nowNs)
    {
        if (isProbeDue || NO_PROBE == probeCorrelationId && nowNs - probeSentNs >= probeIntervalNs)
        {
            final long correlationId = link.probe();
            if (correlationId >= 0)
            {
                probeCorrelationId = correlationId;
                probeSentNs = nowNs;
                isProbeDue = false;
            }
        }
    }

    CancelTimestampCache cancelTimes()
    {
        return cancelTimes;
    }

    boolean isProbed()
    {
        return isProbed;
    }

    /** The highest eventSeq in any reply so far. Thread-safe. */
    long seenEventSeq()
    {
        return seenEventSeq;
    }

    /**
     * Completes the commands that waited for the model to reach their eventSeq, or that have timed out. If the model is
     * far behind, only the command whose events it is currently applying keeps waiting.
     */
    int finishWaiting(final long modelEventSeq, final long nowNs, final long readTimeoutNs, final boolean isFarBehind)
    {
        if (waitingForModel.isEmpty() || model.eventSeq() != progressEventSeq)
        {
            progressEventSeq = model.eventSeq();
            progressNs = nowNs;
        }
        int finished = 0;
        while (!waitingForModel.isEmpty())
        {
            final PendingRequest request = waitingForModel.peekFirst();
            // The command is applied even if the model does not show it in time, so a timeout still reports success.
            // The model may need longer than the timeout for a large mass cancel, so the timeout of a mass cancel
            // restarts whenever the model advances.
            final long sinceNs =
                request.command instanceof ClusterCommand.MassCancel ? progressNs : request.submittedNs;
            final boolean isInReach =
                !isFarBehind || model.eventSeq() >= request.outcome.eventSeq() - request.outcome.affectedOrders();
            if (request.outcome.eventSeq() > modelEventSeq && isInReach && nowNs - sinceNs < readTimeoutNs)
            {
                break;
            }
            waitingForModel.removeFirst();
            final Outcome outcome = request.outcome;
            finisher.accept(request, isOwnCancel(request) ? Outcome.ofOrder(
                outcome.order(), List.of(), outcome.eventSeq(), outcome.clusterTimeNs(), false) : outcome);
            finished++;
        }
        return finished;
    }

    /**
     * Whether this request's own cancel closed the order. Without an idempotency key, a cancel that the SBE client
     * resends is reported as a duplicate of itself. It is not a real duplicate if the order was still open when the
     * cancel was first sent.
     */
    private boolean isOwnCancel(final PendingRequest request)
    {
        return request.command instanceof ClusterCommand.CancelOrder cancel &&
            null != model.account(cancel.accountId()) &&
            model.account(cancel.accountId()).hasChangedAfter(request.outcome.order().orderId(), request.seenEventSeq);
    }

    /** Completes all pending commands at shutdown. Those without a reply get an unknown outcome. */
    void abandon(final String detail)
    {
        final List<PendingRequest> open = new ArrayList<>(pending.values());
        pending.clear();
        open.forEach((request) -> finisher.accept(request, Outcome.of(Outcome.Kind.UNKNOWN, detail)));
        waitingForModel.forEach((request) -> finisher.accept(request, request.outcome));
        waitingForModel.clear();
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        see(report.eventSeq());
        final PendingRequest request = pending.get(report.correlationId());
        if (null == request || !(request.command.isOfOneOrder() || request.command.isOfOrderList()))
        {
            return;
        }
        if (request.command.isOfOneOrder())
        {
            onOrderReport(request, report);
        }
        else
        {
            onListReport(request, report);
        }
        if (Bool.TRUE == report.lastOfCommand())
        {
            pending.remove(report.correlationId());
            request.outcome = outcomeOf(request, report);
            onOutcome(request, request.outcome.isDuplicate() && null == request.key &&
                request.command instanceof ClusterCommand.CancelOrder);
        }
    }

    private void onOrderReport(final PendingRequest request, final ExecutionReportDecoder report)
    {
        final ClusterCommand.NewOrder placed = request.command.newOrder();
        final boolean isStatus = ExecType.STATUS == report.execType();
        // The command's other reports may be about its counterparties' orders, so match by client order id. A status
        // report, which answers a duplicate, is always taken, because its order may have been renamed since.
        if (null == placed || isStatus || placed.requestId().equals(report.clientOrderId()))
        {
            final boolean isNew = request.command instanceof ClusterCommand.NewOrder && !isStatus;
            final boolean isFirst = null == request.order;
            request.order = null == placed ? terms.complete(report) :
                OrderReport.of(report, placed, isNew ? null : model.order(report.orderId()));
            if (null != placed && isFirst && !isStatus && placed.terms().quantity() == report.quantity())
            {
                terms.onPlaced(placed, request.order, report);
            }
            if (isNew && isFirst && ExecType.NEW == report.execType() && OrderStatus.NEW == report.orderStatus())
            {
                acceptances.onAcceptance(request.order, report.eventSeq(), report.accountSeq());
            }
            else if (isStatus)
            {
                // Any fills collected so far came from an earlier reply that was interrupted, so discard them.
                request.fills.clear();
            }
            else if (ExecType.TRADE == report.execType())
            {
                addFill(request, report);
            }
        }
    }

    private void onListReport(final PendingRequest request, final ExecutionReportDecoder report)
    {
        if (null == request.order)
        {
            // The list has the id of its first order. The other orders are read from the model.
            request.order = OrderReport.of(report, null, model.order(report.orderId()));
        }
        if (ExecType.TRADE == report.execType() && Bool.FALSE == report.isMaker() &&
            request.command.accountId() == report.accountId())
        {
            addFill(request, report);
        }
    }

    /** A taker's trades have consecutive ids, so a gap after its previous fill is the fills that the reply omits. */
    private static void addFill(final PendingRequest request, final ExecutionReportDecoder report)
    {
        final boolean isTaker = Bool.FALSE == report.isMaker();
        final long omittedCount = isTaker && request.takerOrderId == report.orderId() && !request.fills.isEmpty() ?
            report.tradeId() - request.fills.getLast().tradeId() - 1 : 0;
        request.takerOrderId = isTaker ? report.orderId() : 0;
        request.fills.add(new FillReport(
            report.tradeId(), report.lastPrice(), report.lastQuantity(), report.feeAmount(), report.feeAssetId(),
            (int)Math.max(0, omittedCount)));
    }

    /**
     * Builds the outcome from the command's last report. A duplicate gets the time of the earlier command that had the
     * effect.
     */
    private static Outcome outcomeOf(final PendingRequest request, final ExecutionReportDecoder last)
    {
        final FirstCopy first = request.firstCopy;
        final boolean isRepeat = Bool.TRUE == last.duplicate();
        final long timeNs = isRepeat && request.command.isPlacement() ? request.order.createTimeNs() :
            null == first ? last.clusterTimeNs() : first.clusterTimeNs();
        return new Outcome(
            Outcome.Kind.APPLIED, RejectCode.NONE, null, null == first ? last.eventSeq() : first.eventSeq(), timeNs,
            request.order, request.fills, OrderInfo.NONE, OrderInfo.NONE, isDuplicate(first, isRepeat), 0, 0, 0,
            isReplay(first), null, 0, PayoutState.NONE);
    }

    /** A resend by this gateway is not a duplicate for the client, which sent its request once. */
    private static boolean isDuplicate(final FirstCopy first, final boolean isRepeat)
    {
        return null != first && first.isOwn() ? first.isDuplicate() : isRepeat;
    }

    private static boolean isReplay(final FirstCopy first)
    {
        return null != first && !first.isOwn() && !first.isDuplicate();
    }

    private void onOutcome(final PendingRequest request, final boolean awaitsModel)
    {
        final Outcome outcome = request.outcome;
        final ClusterCommand command = request.command;
        final boolean isCancel = command instanceof ClusterCommand.CancelOrder ||
            command instanceof ClusterCommand.CancelOrderList || command instanceof ClusterCommand.MassCancel ||
            command instanceof ClusterCommand.ReplaceOrder;
        if (isCancel && null != request.key && Outcome.Kind.APPLIED == outcome.kind() && !outcome.isRedundant())
        {
            cancelTimes.add(command.accountId(), outcome.clusterTimeNs(), request.key.requestTimeNs());
        }
        if (awaitsModel)
        {
            waitingForModel.addLast(request);
        }
        else
        {
            finisher.accept(request, outcome);
        }
    }

    @Override
    public void onCopyReport(final CopyReportDecoder report)
    {
        final PendingRequest request = pending.get(report.correlationId());
        if (null != request)
        {
            // Each start of a gateway has its own range of correlation ids.
            final boolean isOwn = report.firstCorrelationId() == report.correlationId();
            request.firstCopy = new FirstCopy(
                isOwn, Bool.TRUE == report.firstDuplicate(), report.firstEventSeq(), report.firstClusterTimeNs());
        }
    }

    @Override
    public void onSiteReport(final SiteReportDecoder report)
    {
        final PendingRequest request = pending.get(report.correlationId());
        if (null != request)
        {
            request.siteEpoch = report.siteEpoch();
            request.payoutState = report.payoutState();
            if (null != PayoutTexts.whyWithheld(request.payoutState))
            {
                pending.remove(report.correlationId());
                finisher.accept(request, Outcome.withheld(request.siteEpoch, request.payoutState));
            }
        }
    }

    @Override
    public void onRequestKeyIgnored(final long correlationId)
    {
        final PendingRequest request = pending.get(correlationId);
        if (null != request)
        {
            request.key = null;
        }
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        see(result.eventSeq());
        if (result.correlationId() == probeCorrelationId)
        {
            onProbed();
            return;
        }
        final PendingRequest request = pending.remove(result.correlationId());
        if (null == request)
        {
            return;
        }
        final boolean isApplied = RejectCode.NONE == result.code();
        final FirstCopy first = request.firstCopy;
        if (isApplied && (request.command.isOfOneOrder() || request.command.isOfOrderList()))
        {
            finisher.accept(request, Outcome.of(Outcome.Kind.UNKNOWN, "the cluster has evicted the order"));
            return;
        }
        request.outcome = new Outcome(
            isApplied ? Outcome.Kind.APPLIED : Outcome.Kind.REJECTED, result.code(), null,
            null == first ? result.eventSeq() : first.eventSeq(),
            null == first ? result.clusterTimeNs() : first.clusterTimeNs(), null, List.of(), result.available(),
            result.held(), isApplied && isDuplicate(first, Bool.TRUE == result.duplicate()), 0, 0,
            result.affectedOrders(), isApplied && isReplay(first), isApplied ? withdrawalStatus(result) : null,
            request.siteEpoch, request.payoutState);
        onOutcome(request, isApplied && request.command.awaitsModel());
    }

    private static Outcome.WithdrawalStatus withdrawalStatus(final CommandResultDecoder result)
    {
        return HoldWithdrawalDecoder.TEMPLATE_ID != result.refTemplateId() ? null : switch (result.orderStatus())
        {
            case NEW -> Outcome.WithdrawalStatus.HELD;
            case FILLED -> Outcome.WithdrawalStatus.SETTLED;
            case CANCELED -> Outcome.WithdrawalStatus.RELEASED;
            default -> null;
        };
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
        see(report.asOfEventSeq());
        if (report.correlationId() == probeCorrelationId)
        {
            onProbed();
        }
    }

    @Override
    public void onStateHashReport(final StateHashReportDecoder report)
    {
        see(report.eventSeq());
        final PendingRequest request = pending.remove(report.correlationId());
        if (null != request)
        {
            finisher.accept(request, new Outcome(
                Outcome.Kind.APPLIED, RejectCode.NONE, null, report.eventSeq(), 0, null, List.of(), OrderInfo.NONE,
                OrderInfo.NONE, false, report.stateHash(), report.logPosition(), 0, false, null, 0, PayoutState.NONE));
        }
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        if (correlationId == probeCorrelationId)
        {
            probeCorrelationId = NO_PROBE;
            isProbeDue = true;
            return;
        }
        final PendingRequest request = pending.remove(correlationId);
        if (null != request)
        {
            LOGGER.warn("no reply to {}; its outcome is unknown", request.command.name());
            finisher.accept(request, Outcome.of(Outcome.Kind.UNKNOWN, null));
        }
    }

    @Override
    public void onConnected(final int leaderMemberId)
    {
        LOGGER.info("connected to the cluster; the leader is node {}", leaderMemberId);
        leaderId = leaderMemberId;
        isProbeDue = true;
    }

    /** The last known leader; -1 before the first session. */
    int leaderId()
    {
        return leaderId;
    }

    @Override
    public void onDisconnected()
    {
        LOGGER.warn("cluster session lost; reconnecting");
    }

    private void onProbed()
    {
        probeCorrelationId = NO_PROBE;
        isProbed = true;
        keyConfirmations.onReply(probeSentNs, cycleNs, seenEventSeq);
        modelConfirmations.onReply(probeSentNs, cycleNs, seenEventSeq);
    }

    private void see(final long eventSeq)
    {
        if (eventSeq > seenEventSeq)
        {
            seenEventSeq = eventSeq;
        }
    }
}
