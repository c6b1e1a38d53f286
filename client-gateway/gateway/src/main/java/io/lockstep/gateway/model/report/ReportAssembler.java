package io.lockstep.gateway.model.report;

import io.lockstep.gateway.model.ModelListener;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Turns the read model's order changes into {@link ChangeReport}s, in the order of their events.
 * <p>
 * Later events of a command complete two kinds of reports: those of an open order by quote quantity, and the
 * acceptance of a stop. Such a report and all that follow it wait for the end of the command. Confined to the model's
 * thread.
 */
public final class ReportAssembler implements ModelListener
{
    private final List<Held> held = new ArrayList<>();
    /** The numbers of the current event's reports. A trade has the buyer's first. */
    private final long[] accountSeqs = new long[2];
    private final ReadModel model;
    private final LongPredicate isAccountWanted;
    private final Consumer<ChangeReport> sink;
    private long numberedEventSeq;
    private OrderInfo replaced;

    /** @param live the model's own order, which the rest of the command changes. */
    private record Held(ChangeReport report, OrderInfo live)
    {
    }

    /** @param sink must {@linkplain ChangeReport#copy copy} a report that it keeps beyond the call. */
    public ReportAssembler(
        final ReadModel model, final LongPredicate isAccountWanted, final Consumer<ChangeReport> sink)
    {
        this.model = model;
        this.isAccountWanted = isAccountWanted;
        this.sink = sink;
    }

    @Override
    public void onAccountSeq(final long accountId, final long accountSeq)
    {
        accountSeqs[numberedEventSeq == model.eventSeq() ? 1 : 0] = accountSeq;
        numberedEventSeq = model.eventSeq();
    }

    @Override
    public void onOrder(final OrderInfo order, final OrderChange change)
    {
        // The next change after a replaced order's close is the acceptance of its replacement.
        final OrderInfo old = OrderChange.ACCEPTED == change ? replaced : null;
        replaced = CloseReason.REPLACED == order.closeReason() ? order : null;
        if (!isAccountWanted.test(order.accountId()))
        {
            return;
        }
        if (OrderChange.COMPLETED == change)
        {
            completeLastFill(order);
        }

        final boolean isPrevention = OrderChange.DECREMENTED == change || CloseReason.SELF_TRADE == order.closeReason();
        final boolean sharesEvent = null != replaced && model.isAtReplacement();
        add(new ChangeReport(
            sharesEvent ? ChangeReport.UNNUMBERED : accountSeqs[0], model.eventSeq(), model.clusterTimeNs(), order,
            change, null, isPrevention ? model.preventedMatchOf(order) : null, null == old ? "" : old.clientOrderId(),
            null == old ? OrderInfo.NONE : old.orderId(), OrderInfo.NONE));
    }

    private void completeLastFill(final OrderInfo order)
    {
        for (int i = held.size() - 1; i >= 0; i--)
        {
            final ChangeReport report = held.get(i).report();
            if (null != report.fill() && report.order().orderId() == order.orderId())
            {
                held.set(i, new Held(report.with(report.order(), OrderChange.COMPLETED, OrderInfo.NONE), order));
                return;
            }
        }
    }

    @Override
    public void onFill(final OrderInfo order, final AccountTrade fill)
    {
        if (isAccountWanted.test(order.accountId()))
        {
            add(new ChangeReport(accountSeqs[fill.isBuyer() ? 0 : 1], model.eventSeq(), model.clusterTimeNs(), order,
                null, fill, null, "", OrderInfo.NONE, OrderInfo.NONE));
        }
    }

    private void add(final ChangeReport report)
    {
        final boolean isOpen = ((OrderView)report.order()).isOpen();
        final boolean isFinal = !isOpen || !isByQuote(report) && !isAcceptedStop(report);
        if (isFinal && held.isEmpty())
        {
            sink.accept(isByQuote(report) ? finish(report, report.order()) : report);
        }
        else
        {
            held.add(new Held(report.copy(), report.order()));
        }
    }

    private static boolean isByQuote(final ChangeReport report)
    {
        return OrderInfo.NONE == report.order().quantity();
    }

    private static boolean isAcceptedStop(final ChangeReport report)
    {
        return OrderChange.ACCEPTED == report.change() && report.order().isConditional();
    }

    @Override
    public void onCommandEnd()
    {
        replaced = null;
        try
        {
            for (int i = 0; i < held.size(); i++)
            {
                sink.accept(finish(held.get(i).report(), held.get(i).live()));
            }
        }
        finally
        {
            held.clear();
        }
    }

    private static ChangeReport finish(final ChangeReport report, final OrderInfo live)
    {
        return report.with(
            isAcceptedStop(report) ? ((OrderView)report.order()).withTrailOf(live) : report.order(), report.change(),
            isByQuote(report) ? live.cumQuantity() : OrderInfo.NONE);
    }
}
