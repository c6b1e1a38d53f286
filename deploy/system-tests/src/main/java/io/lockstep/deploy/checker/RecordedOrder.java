package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.OrderStatus;

import java.util.List;
import java.util.Objects;

/** An order's history, rebuilt from the events: one expected execution report per event. */
final class RecordedOrder
{
    static final long NEVER = Long.MAX_VALUE;

    final long orderId;
    final long accountId;
    final int instrumentId;
    final Timeline<StreamRecording.Report> reports = new Timeline<>();
    OrderTerms terms;
    /** The client id of the order's list, or else the client order id with which it was placed. */
    String firstId;
    /** 0 if the order is not in a list. */
    long listId;
    boolean isQuote;
    /**
     * The eventSeq at which the owner cancelled, replaced or renamed the order. After that event, both client order id
     * rules allow reuse of the id.
     */
    long idFreedSeq = NEVER;
    /** Whether one command closed this order and placed its successor. */
    boolean isReplaced;
    boolean isReplacement;

    RecordedOrder(final long orderId, final long accountId, final int instrumentId, final OrderTerms terms)
    {
        this.orderId = orderId;
        this.accountId = accountId;
        this.instrumentId = instrumentId;
        this.terms = terms;
        this.firstId = terms.clientOrderId();
    }

    OrderSnapshot facts()
    {
        return reports.last().facts();
    }

    /**
     * Corrects the last report's status. This is needed for an order placed by quote quantity: only the event after its
     * last trade shows that it is filled.
     */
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
        return facts().isFinal() ? reports.entries.getLast().command().firstSeq : NEVER;
    }

    List<Fill> fills()
    {
        return reports.entries.stream().map((entry) -> entry.value().fill()).filter(Objects::nonNull).toList();
    }

    boolean heldSince(final long commandSeq, final OrderSnapshot received)
    {
        return reports.heldSince(commandSeq, (report) -> report.facts().matches(received));
    }

    boolean heldAt(final long eventSeq, final OrderSnapshot received)
    {
        return reports.entries.stream().map(Timeline.Entry::value)
            .anyMatch((report) -> eventSeq == report.eventSeq() && report.facts().matches(received));
    }

    List<String> describe()
    {
        return reports.entries.stream().map((entry) -> "event " + entry.value()).toList();
    }
}
