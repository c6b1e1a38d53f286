package io.lockstep.deploy.checker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks that reads are not stale: a read must show a state at or after the latest command that was acknowledged before
 * the read was sent.
 */
final class ReadChecker
{
    private final EventLedger ledger;
    private final Consumer<Violation> findings;

    ReadChecker(final EventLedger ledger, final Consumer<Violation> findings)
    {
        this.ledger = ledger;
        this.findings = findings;
    }

    /** @param sinceSeq first event of the latest command that the read must reflect. */
    void judge(final Attempt attempt, final long sinceSeq)
    {
        final Request request = attempt.request();
        final ActionResult verdict = attempt.verdicts().get(0);
        final List<String> faults = new ArrayList<>();
        // A read must not be rejected: clients only read their own account and recently acknowledged orders.
        if (ActionResult.Outcome.REJECT == verdict.outcome())
        {
            faults.add("it was rejected");
        }
        for (final OrderSnapshot received : verdict.orders())
        {
            final RecordedOrder order = ledger.order(received.orderId());
            if (null == order || order.accountId != request.accountId() ||
                RequestKind.READ_ORDER == request.kind() && received.orderId() != request.target().orderId())
            {
                faults.add("order " + received.orderId() + " was not asked for");
            }
            else if (!order.heldSince(sinceSeq, received))
            {
                faults.addAll(order.describe());
            }
        }
        for (final Balance received : verdict.balances())
        {
            final Timeline<Balance> balances = ledger.balances(request.accountId(), received.assetId());
            if (!balances.heldSince(sinceSeq, received::equals))
            {
                faults.add("the events had " + balances.entries.get(balances.indexAt(sinceSeq)));
            }
        }
        if (faults.isEmpty() && verdict.isSuccess() && RequestKind.READ_OPEN_ORDERS == request.kind() &&
            !wereTheOpenOrders((Action.Read)request.actions().get(0), verdict.orders(), sinceSeq))
        {
            faults.add("these were never the open orders since then");
        }
        if (!faults.isEmpty())
        {
            faults.add(0, new ClaimedResult(attempt, verdict).toString());
            findings.accept(new Violation(
                Violation.Rule.WRONG_READ, "account " + request.accountId() + ", after event " + sinceSeq, faults));
        }
    }

    private boolean wereTheOpenOrders(final Action.Read read, final List<OrderSnapshot> received, final long sinceSeq)
    {
        final Set<RecordedOrder> listed = new HashSet<>();
        long earliestSeq = sinceSeq;
        long endSeq = RecordedOrder.NEVER;
        for (final OrderSnapshot facts : received)
        {
            final RecordedOrder order = ledger.order(facts.orderId());
            listed.add(order);
            earliestSeq = Math.max(earliestSeq, order.placedSeq());
            endSeq = Math.min(endSeq, order.closedSeq());
        }
        // An order that is missing from the response must have closed before the read took effect.
        for (final RecordedOrder order : ledger.orders(read.accountId()))
        {
            if (order.instrumentId == read.instrumentId() && order.placedSeq() <= earliestSeq &&
                !listed.contains(order))
            {
                earliestSeq = Math.max(earliestSeq, order.closedSeq());
            }
        }
        return listed.size() == received.size() && earliestSeq < endSeq;
    }
}
