package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.OrderStatus;
import java.util.List;
import java.util.Objects;

/** An order as the events tell it: one report for each of its events. */
final class RecordedOrder
{
    static final long NEVER = Long.MAX_VALUE;

    final long orderId;
    final long accountId;
    final int instrumentId;
    final Timeline<StreamRecording.Report> reports = new Timeline<>();
    OrderTerms terms;
    /** The client's id of its list, else the one that it was placed with. */
    String firstId;
    /** 0 outside a list. */
    long listId;
    /** Event by which its owner cancelled, replaced or renamed it. Then both rules let a new order have its id. */
    long idFreedSeq = NEVER;

    RecordedOrder(final long orderId, final long accountId, final int instrumentId, final OrderTerms terms)
    {
        this.orderId = orderId;
        this.accountId = accountId;
        this.instrumentId = instrumentId;
        this.terms = terms;
        this.firstId = terms.clientOrderId();
    }

    OrderFacts facts()
    {
        return reports.last().facts();
    }

    /** Correct the status of the last report: an order by quote quantity learns of its end after its last trade. */
    void restate(final OrderStatus status)
    {
        final Timeline.Entry<StreamRecording.Report> last = reports.entries.remove(reports.entries.size() - 1);
        final StreamRecording.Report report = last.value();
        reports.add(last.command(), new StreamRecording.Report(
            report.eventSeq(), report.executionType(), report.facts().with(status), report.fill()));
    }

    long placedSeq()
    {
        return reports.entries.get(0).command().firstSeq;
    }

    long closedSeq()
    {
        return facts().isFinal() ? reports.entries.get(reports.entries.size() - 1).command().firstSeq : NEVER;
    }

    List<Fill> fills()
    {
        return reports.entries.stream().map((entry) -> entry.value().fill()).filter(Objects::nonNull).toList();
    }

    boolean heldSince(final long commandSeq, final OrderFacts told)
    {
        return reports.heldSince(commandSeq, (report) -> report.facts().isToldBy(told));
    }

    List<String> describe()
    {
        return reports.entries.stream().map((entry) -> "event " + entry.value()).toList();
    }
}
