package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Markets;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Checks a user data stream: between its start and end it must deliver every report exactly once, in order, and as the
 * events record it.
 */
final class StreamChecker
{
    private final StreamRecording stream;
    private final EventLedger ledger;
    private final Consumer<Violation> findings;
    /** The range of event sequence numbers that the stream must cover. */
    private long fromSeq = Long.MAX_VALUE;
    private long toSeq;

    StreamChecker(final StreamRecording stream, final EventLedger ledger, final Consumer<Violation> findings)
    {
        this.stream = stream;
        this.ledger = ledger;
        this.findings = findings;
    }

    /** @param applied the account's successful claims. */
    void judge(final List<ClaimedResult> applied)
    {
        findSpan(applied);
        final Map<Long, List<StreamRecording.Report>> received = new HashMap<>();
        long lastSeq = 0;
        for (final StreamRecording.Report report : stream.reports)
        {
            received.computeIfAbsent(report.facts().orderId(), (id) -> new ArrayList<>()).add(report);
            if (report.eventSeq() < lastSeq)
            {
                add(Violation.Rule.WRONG_MESSAGE, report + " follows event " + lastSeq);
            }
            lastSeq = report.eventSeq();
        }
        for (final RecordedOrder order : ledger.orders(stream.accountId))
        {
            judgeOrder(order, Objects.requireNonNullElse(received.remove(order.orderId), List.of()));
        }
        received.values().forEach((reports) -> add(Violation.Rule.WRONG_MESSAGE,
            "no order of the account: " + reports));
        if (!stream.isFix)
        {
            judgePositions();
            judgeUpdates();
            judgeLists();
        }
    }

    private void findSpan(final List<ClaimedResult> applied)
    {
        if (!stream.reports.isEmpty())
        {
            // Exclude the last event: the connection may have broken between two of its reports.
            fromSeq = stream.reports.get(0).eventSeq();
            toSeq = stream.reports.getLast().eventSeq() - 1;
        }
        for (final ClaimedResult claim : applied)
        {
            if (claim.firstAskedNs > stream.subscribedNs)
            {
                fromSeq = Math.min(fromSeq, claim.effect.command().firstSeq);
                toSeq = stream.isUnbroken ? Math.max(toSeq, claim.effect.command().lastSeq) : toSeq;
            }
        }
    }

    private boolean covers(final RecordedCommand command)
    {
        return fromSeq <= command.firstSeq && command.lastSeq <= toSeq;
    }

    private void judgeOrder(final RecordedOrder order, final List<StreamRecording.Report> received)
    {
        final Set<Violation.Rule> broken = EnumSet.noneOf(Violation.Rule.class);
        int next = 0;
        final List<StreamRecording.Report> all = order.reports.entries.stream().map(Timeline.Entry::value).toList();
        for (final StreamRecording.Report due : stream.isFix ? FixMapper.expected(order, all) : all)
        {
            if (next < received.size() && received.get(next).eventSeq() == due.eventSeq())
            {
                final StreamRecording.Report report = received.get(next++);
                if (due.facts().isFinal() && !report.facts().isFinal())
                {
                    broken.add(Violation.Rule.NOT_FINAL);
                }
                else if (!due.facts().matches(report.facts()) || !Objects.equals(due.fill(), report.fill()) ||
                    !due.executionType().equals(report.executionType()))
                {
                    broken.add(Violation.Rule.WRONG_MESSAGE);
                }
            }
            else if (fromSeq <= due.eventSeq() && due.eventSeq() <= toSeq)
            {
                broken.add(Violation.Rule.MISSING_REPORT);
            }
        }
        if (next < received.size())
        {
            broken.add(Violation.Rule.WRONG_MESSAGE);
        }
        // Only for orders by quote quantity. Other orders' quantities were compared with the events above.
        if (0 == order.terms.quantity() &&
            received.stream().map((report) -> report.facts().quantity()).distinct().count() > 1)
        {
            broken.add(Violation.Rule.QUANTITY_CHANGES);
        }
        for (final Violation.Rule rule : broken)
        {
            final List<String> evidence = new ArrayList<>(order.describe());
            received.forEach((report) -> evidence.add("received " + report));
            findings.accept(new Violation(rule, "account " + stream.accountId + ", " + order.terms, evidence));
        }
    }

    private void judgePositions()
    {
        for (final int assetId : List.of(Markets.BASE, Markets.QUOTE, Markets.SCARCE))
        {
            final List<Timeline.Entry<Balance>> entries = ledger.balances(stream.accountId, assetId).entries;
            // The stream reports only a command's final balance, and may omit it if it is unchanged.
            final List<Timeline.Entry<Balance>> changes = new ArrayList<>();
            for (int i = 0; i < entries.size(); i++)
            {
                if (i + 1 == entries.size() || entries.get(i + 1).command() != entries.get(i).command())
                {
                    addIfOther(changes, entries.get(i), Timeline.Entry::value);
                }
            }
            final List<Balance> receivedChanges = new ArrayList<>();
            stream.positions.stream().filter((balance) -> assetId == balance.assetId())
                .forEach((balance) -> addIfOther(receivedChanges, balance, Function.identity()));
            judgeSeries("outboundAccountPosition", changes, receivedChanges);
        }
    }

    private static <T> void addIfOther(final List<T> list, final T element, final Function<T, Balance> value)
    {
        if (list.isEmpty() || !value.apply(list.getLast()).equals(value.apply(element)))
        {
            list.add(element);
        }
    }

    private void judgeUpdates()
    {
        judgeSeries("balanceUpdate", ledger.updates(stream.accountId).entries, stream.updates);
    }

    /**
     * Checks messages that have no sequence number. They must be a contiguous run of the recorded values, and include
     * every value in the required range.
     */
    private <T> void judgeSeries(final String name, final List<Timeline.Entry<T>> entries, final List<T> received)
    {
        final List<T> due = entries.stream().filter((entry) -> covers(entry.command()))
            .map(Timeline.Entry::value).toList();
        if (Collections.indexOfSubList(received, due) < 0)
        {
            add(Violation.Rule.MISSING_REPORT, name + ": the " + received.size() + " messages do not have the " +
                due.size() + " changes from event " + fromSeq + " to " + toSeq);
        }
        else if (Collections.indexOfSubList(entries.stream().map(Timeline.Entry::value).toList(), received) < 0)
        {
            add(Violation.Rule.WRONG_MESSAGE, name + ": the events have no such series as the " + received.size() +
                " messages from " + received.get(0));
        }
    }

    private void judgeLists()
    {
        final Set<StreamRecording.ListStatus> received = new HashSet<>();
        for (final StreamRecording.ListStatus status : stream.lists)
        {
            final List<RecordedOrder> orders = ledger.list(status.listId());
            if (!received.add(status) || orders.isEmpty() || orders.get(0).accountId != stream.accountId ||
                status.isDone() && !orders.stream().allMatch((order) -> order.facts().isFinal()))
            {
                add(Violation.Rule.WRONG_MESSAGE, status.toString());
            }
        }
        for (final RecordedOrder first : ledger.orders(stream.accountId))
        {
            if (first.listId == first.orderId)
            {
                final RecordedOrder last =
                    Collections.max(ledger.list(first.listId), Comparator.comparingLong(RecordedOrder::closedSeq));
                final List<Timeline.Entry<StreamRecording.Report>> reports = last.reports.entries;
                if (covers(first.reports.entries.get(0).command()) &&
                    !received.contains(new StreamRecording.ListStatus(first.listId, false)) ||
                    last.facts().isFinal() && covers(reports.getLast().command()) &&
                    !received.contains(new StreamRecording.ListStatus(first.listId, true)))
                {
                    add(Violation.Rule.MISSING_REPORT, "listStatus of list " + first.listId);
                }
            }
        }
    }

    private void add(final Violation.Rule rule, final String evidence)
    {
        findings.accept(new Violation(rule, "account " + stream.accountId, List.of(evidence)));
    }
}
