package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeListener;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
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
 * What the cluster answers, put together to outcomes; and the probe that tells how far the cluster is. Lives on the
 * agent's thread.
 */
final class CommandAnswers implements ExchangeListener
{
    private static final Logger LOGGER = LoggerFactory.getLogger(CommandAnswers.class);
    private static final long NO_PROBE = -1;

    private final Long2ObjectHashMap<PendingRequest> pending = new Long2ObjectHashMap<>();
    private final Deque<PendingRequest> waitingForModel = new ArrayDeque<>();
    private final ReadModel model;
    private final BiConsumer<PendingRequest, Outcome> finisher;
    private long probeCorrelationId = NO_PROBE;
    private boolean isProbeDue = true;
    private volatile long seenEventSeq;
    private volatile boolean isProbed;

    CommandAnswers(final ReadModel model, final BiConsumer<PendingRequest, Outcome> finisher)
    {
        this.model = model;
        this.finisher = finisher;
    }

    /** A command was sent. */
    void await(final long correlationId, final PendingRequest request)
    {
        request.seenEventSeq = Math.max(seenEventSeq, model.eventSeq());
        pending.put(correlationId, request);
    }

    /** Ask how far the cluster is, when there is a reason to. */
    void probe(final ClusterLink link)
    {
        if (isProbeDue)
        {
            final long correlationId = link.probe();
            if (correlationId >= 0)
            {
                probeCorrelationId = correlationId;
                isProbeDue = false;
            }
        }
    }

    boolean isProbed()
    {
        return isProbed;
    }

    /** The highest event that any answer told of. Any thread may ask. */
    long seenEventSeq()
    {
        return seenEventSeq;
    }

    /** Finish what waited for the model, now that it is at an event. */
    int finishWaiting(final long modelEventSeq, final long nowNs, final long readTimeoutNs)
    {
        int finished = 0;
        while (!waitingForModel.isEmpty())
        {
            final PendingRequest request = waitingForModel.peekFirst();
            // The command is applied whether or not the model shows it in time, so that is what is answered.
            if (request.outcome.eventSeq() > modelEventSeq && nowNs - request.submittedNs < readTimeoutNs)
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
     * A cancel whose answer was lost is sent again by the client, and is then answered as a duplicate of itself. It is
     * not: the order was still open when it was first sent.
     */
    private boolean isOwnCancel(final PendingRequest request)
    {
        return request.command instanceof ClusterCommand.CancelOrder cancel &&
            null != model.account(cancel.accountId()) &&
            model.account(cancel.accountId()).hasChangedAfter(request.outcome.order().orderId(), request.seenEventSeq);
    }

    /** Nothing more will be answered. */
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
        if (null != request && request.command.isOfOrderList())
        {
            onListReport(request, report);
            return;
        }
        if (null == request || !request.command.isOfOneOrder())
        {
            return;
        }
        if (isItsOrder(request.command, report))
        {
            // The group of a command may also tell of another order of the account, one that it traded against.
            request.order = OrderReport.of(
                report, request.command.newOrder(),
                request.command instanceof ClusterCommand.NewOrder ? null : model.order(report.orderId()));
            if (ExecType.TRADE == report.execType())
            {
                request.fills.add(new FillReport(
                    report.tradeId(), report.lastPrice(), report.lastQuantity(), report.feeAmount(),
                    report.feeAssetId()));
            }
        }
        if (Bool.TRUE == report.lastOfCommand())
        {
            pending.remove(report.correlationId());
            request.outcome = Outcome.ofOrder(
                request.order, request.fills, report.eventSeq(), report.clusterTimeNs(),
                Bool.TRUE == report.duplicate());
            if (request.outcome.isDuplicate() && request.command instanceof ClusterCommand.CancelOrder)
            {
                waitingForModel.addLast(request);
            }
            else
            {
                finisher.accept(request, request.outcome);
            }
        }
    }

    /** The first order gives its list the id. The model has the others. */
    private void onListReport(final PendingRequest request, final ExecutionReportDecoder report)
    {
        if (null == request.order)
        {
            request.order = OrderReport.of(report, null, model.order(report.orderId()));
        }
        if (Bool.TRUE == report.lastOfCommand())
        {
            pending.remove(report.correlationId());
            finisher.accept(request, Outcome.ofOrder(
                request.order, List.of(), report.eventSeq(), report.clusterTimeNs(),
                Bool.TRUE == report.duplicate()));
        }
    }

    private static boolean isItsOrder(final ClusterCommand command, final ExecutionReportDecoder report)
    {
        return null == command.newOrder() || command.newOrder().requestId().equals(report.clientOrderId());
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
        if (null != request)
        {
            final RejectCode reject = result.code();
            final boolean isApplied = RejectCode.NONE == reject;
            request.outcome = new Outcome(
                isApplied ? Outcome.Kind.APPLIED : Outcome.Kind.REJECTED, reject, null, result.eventSeq(),
                result.clusterTimeNs(), null, List.of(), result.available(), result.held(),
                Bool.TRUE == result.duplicate(), 0, 0, result.affectedOrders());
            if (isApplied && request.command.awaitsModel())
            {
                waitingForModel.addLast(request);
            }
            else
            {
                finisher.accept(request, request.outcome);
            }
        }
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
                Outcome.Kind.APPLIED, RejectCode.NONE, null, report.eventSeq(), 0, null, List.of(), OrderState.NONE,
                OrderState.NONE, false, report.stateHash(), report.logPosition(), 0));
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
            LOGGER.warn("no answer to {}", request.command.name());
            finisher.accept(request, StreamOutcome.of(request.command, model));
        }
    }

    @Override
    public void onConnected(final int leaderMemberId)
    {
        LOGGER.info("session with the cluster, leader is node {}", leaderMemberId);
        isProbeDue = true;
    }

    @Override
    public void onDisconnected()
    {
        LOGGER.warn("session with the cluster lost, connecting again");
    }

    private void onProbed()
    {
        probeCorrelationId = NO_PROBE;
        isProbed = true;
    }

    private void see(final long eventSeq)
    {
        if (eventSeq > seenEventSeq)
        {
            seenEventSeq = eventSeq;
        }
    }
}
