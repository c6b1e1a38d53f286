package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.follow.ModelObserver;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.gateway.model.report.ReportAssembler;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.LongHashSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Passes the reports of each complete command to the sessions of their accounts. Sessions may subscribe on any thread;
 * all else is confined to the model's thread.
 */
public final class ReportPublisher implements ModelObserver
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ReportPublisher.class);

    private final Map<Long, List<ReportQueue>> subscribers = new ConcurrentHashMap<>();
    private final Map<Long, List<Report>> reports = new HashMap<>();
    private final List<Report> listReports = new ArrayList<>();
    /** By account, the last accountSeq up to which nothing is left to report; 0 if none has been seen. */
    private final Long2LongCounterMap accountSeqs = new Long2LongCounterMap(0);
    /** The acceptances that have been reported ahead of the model. */
    private final LongHashSet earlyEventSeqs = new LongHashSet();
    private ReadModel model;
    private ReportAssembler assembler;
    private boolean isReportedEarly;

    void subscribe(final long accountId, final ReportQueue queue)
    {
        subscribers.merge(accountId, List.of(queue), (old, one) -> Stream.concat(old.stream(), one.stream()).toList());
    }

    void unsubscribe(final long accountId, final ReportQueue queue)
    {
        subscribers.computeIfPresent(accountId, (id, old) ->
        {
            final List<ReportQueue> others = old.stream().filter((other) -> other != queue).toList();
            return others.isEmpty() ? null : others;
        });
    }

    private boolean isWanted(final long accountId)
    {
        return !subscribers.isEmpty() && subscribers.containsKey(accountId);
    }

    /**
     * Reports an acceptance from the cluster's reply, which arrives before the event because the event passes through
     * the archive. If the acceptance has the account's next accountSeq, no earlier report can be missing. It is then
     * reported at once, and only the fills wait for their events.
     */
    @Override
    public void onEarlyAcceptance(
        final OrderInfo order, final long eventSeq, final long accountSeq, final ReferenceData data)
    {
        if (isWanted(order.accountId()) && accountSeqs.get(order.accountId()) + 1 == accountSeq)
        {
            accountSeqs.put(order.accountId(), accountSeq);
            earlyEventSeqs.add(eventSeq);
            publish(order.accountId(),
                List.of(new Report.OfOrder(ChangeReport.ofAcceptance(accountSeq, eventSeq, order), data)));
        }
    }

    @Override
    public void onAccountSeq(final long accountId, final long accountSeq)
    {
        accountSeqs.put(accountId, Math.max(accountSeq, accountSeqs.get(accountId)));
        assembler.onAccountSeq(accountId, accountSeq);
    }

    @Override
    public void onOrder(final OrderInfo order, final OrderChange change)
    {
        isReportedEarly = earlyEventSeqs.remove(model.eventSeq());
        assembler.onOrder(order, change);
        isReportedEarly = false;
        if (OrderChange.AMENDED == change && OrderInfo.NO_LIST != order.orderListId())
        {
            addList(model.orderLists().find(order.accountId(), order.orderListId()), true);
        }
    }

    @Override
    public void onFill(final OrderInfo order, final AccountTrade fill)
    {
        assembler.onFill(order, fill);
    }

    private void onReport(final ChangeReport report)
    {
        if (!report.isRelease())
        {
            add(new Report.OfOrder(report.copy(), model.referenceData()));
        }
    }

    @Override
    public void onOrderList(final OrderListView list)
    {
        addList(list, false);
    }

    private void addList(final OrderListView list, final boolean isUpdate)
    {
        if (null != list && isWanted(list.accountId()))
        {
            listReports.add(new Report.OfList(
                list.copy(OrderView::snapshotOf), isUpdate, model.clusterTimeNs(), model.referenceData()));
        }
    }

    private void add(final Report report)
    {
        reports.computeIfAbsent(report.accountId(), (id) -> new ArrayList<>()).add(report);
    }

    @Override
    public void onCommandEnd()
    {
        assembler.onCommandEnd();
        listReports.forEach(this::add);
        listReports.clear();
        if (!reports.isEmpty())
        {
            reports.forEach(this::publish);
            reports.clear();
        }
    }

    private void publish(final long accountId, final List<Report> ofCommand)
    {
        subscribers.getOrDefault(accountId, List.of()).forEach((queue) -> queue.addReports(ofCommand));
    }

    @Override
    public void onReady(final ReadModel readModel, final long nowNs)
    {
        model = readModel;
        assembler = new ReportAssembler(model, (accountId) -> !isReportedEarly && isWanted(accountId), this::onReport);
        logOutAll("the gateway has caught up with events that it has not reported");
    }

    /** Ends the sessions, because a client would mistake a silent session for an account without fills. */
    @Override
    public void onStopped(final long nowNs)
    {
        logOutAll("the gateway no longer follows the exchange");
    }

    private void logOutAll(final String reason)
    {
        for (final Long accountId : subscribers.keySet())
        {
            final List<ReportQueue> queues = subscribers.remove(accountId);
            if (null != queues)
            {
                LOGGER.warn("logging out the FIX sessions of account {}: {}", accountId, reason);
                queues.forEach((queue) -> queue.logOut(reason));
            }
        }
    }
}
