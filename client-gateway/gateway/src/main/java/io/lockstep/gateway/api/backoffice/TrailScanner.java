package io.lockstep.gateway.api.backoffice;

import io.lockstep.client.event.EventView;
import io.lockstep.gateway.api.StoreLookup;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.RecentEvents.Window;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.gateway.model.history.TrailCoverage;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.event.CommandAttributedDecoder;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Scans the audit trail or an account's rejects, newest first: the model's recent entries, and then the store's. A
 * filter may match little of a long trail, so a scan has a time limit and returns the position at which to resume. An
 * instance serves one request, on a thread that may block.
 */
final class TrailScanner
{
    private static final long BUDGET_NS = TimeUnit.SECONDS.toNanos(2);
    /** The time limit is checked only after this many rows, so that paging advances even with a very slow store. */
    private static final int ROWS_PER_CLOCK_CHECK = 200;

    private final StoreLookup lookup;

    /**
     * The result of a scan.
     *
     * @param nextBeforeSeq where the next scan goes on; 0 if nothing is left.
     */
    record Found<T>(List<T> entries, long nextBeforeSeq)
    {
        String next()
        {
            return 0 == nextBeforeSeq ? null : PageRequest.cursorOf(nextBeforeSeq);
        }
    }

    /**
     * Selects entries.
     *
     * @param beforeSeq only earlier events count; 0 for all.
     */
    record Selection<T>(long accountId, long beforeSeq, TimeRange range, Predicate<T> filter, int limit)
    {
        long lastSeq()
        {
            return 0 == beforeSeq ? Long.MAX_VALUE : beforeSeq - 1;
        }
    }

    TrailScanner(final StoreLookup lookup)
    {
        this.lookup = lookup;
    }

    Found<RejectedCommand> rejects(final Window<RejectedCommand> recent, final Selection<RejectedCommand> selection)
    {
        final EntryCollector<RejectedCommand> collector = new EntryCollector<>(selection);
        final boolean hasEnded = scan(
            "older rejects", recent, selection.lastSeq(), RejectedCommand::eventSeq,
            (store, lastSeq) -> store.rejects(selection.accountId(), lastSeq),
            (reject) -> collector.offer(
                selection.accountId() == reject.accountId() ? reject : null, reject.eventSeq(), reject.timeNs()));

        return collector.found(hasEnded);
    }

    Found<AuditEntry> audit(
        final Window<AuditEvent> recent, final ReferenceData names, final Selection<AuditEntry> selection)
    {
        final EntryCollector<AuditEntry> collector = new EntryCollector<>(selection);
        final CommandAssembler commands = new CommandAssembler(names, collector);
        final boolean hasEnded = scan(
            "older changes", recent, selection.lastSeq(), AuditEvent::eventSeq,
            (store, lastSeq) -> store.auditEvents(selection.accountId(), lastSeq, selection.range().endNs()),
            commands::add);

        return collector.found(hasEnded && commands.finish());
    }

    /** Passes entries to a reader until it returns false. Returns true if the reader has received all entries. */
    private <T> boolean scan(
        final String subject,
        final Window<T> recent,
        final long lastSeq,
        final ToLongFunction<T> seqOf,
        final BiFunction<HistoryStore, Long, Iterator<T>> stored,
        final Predicate<T> reader)
    {
        for (int i = recent.entries().size() - 1; i >= 0; i--)
        {
            final T entry = recent.entries().get(i);
            if (seqOf.applyAsLong(entry) <= lastSeq && !reader.test(entry))
            {
                return false;
            }
        }
        final long neededSeq = Math.min(lastSeq, recent.lastMissingSeq());

        return 0 == neededSeq ||
            lookup.ask(subject, (store) -> scanStore(subject, store, neededSeq, stored, reader), true);
    }

    private <T> boolean scanStore(
        final String subject,
        final HistoryStore store,
        final long neededSeq,
        final BiFunction<HistoryStore, Long, Iterator<T>> stored,
        final Predicate<T> reader)
    {
        final TrailCoverage coverage = store.trailCoverage(lookup.chainId());
        if (coverage.lastSeq() < neededSeq)
        {
            lookup.missing(
                subject, "the store has them up to event " + coverage.lastSeq() + ", this needs " + neededSeq);
        }
        final long deadlineNs = System.nanoTime() + BUDGET_NS;
        final Iterator<T> entries = stored.apply(store, Math.min(neededSeq, coverage.lastSeq()));
        for (int count = 1; entries.hasNext(); count++)
        {
            if (!reader.test(entries.next()) || 0 == count % ROWS_PER_CLOCK_CHECK && System.nanoTime() - deadlineNs > 0)
            {
                return false;
            }
        }
        if (coverage.firstSeq() > 1)
        {
            lookup.missing(subject, "the store has them from event " + coverage.firstSeq() +
                " on; an administrator can have it filled with the older ones");
        }
        return true;
    }

    private static final class EntryCollector<T>
    {
        private final Selection<T> selection;
        private final List<T> entries = new ArrayList<>();
        private long takenFromSeq;
        private boolean isBeforeStart;

        private EntryCollector(final Selection<T> selection)
        {
            this.selection = selection;
            this.takenFromSeq = 0 == selection.beforeSeq() ? Long.MAX_VALUE : selection.beforeSeq();
        }

        /** Accepts the next older entry, or null to skip its events. Returns whether the scan must continue. */
        private boolean offer(final T entry, final long eventSeq, final long timeNs)
        {
            isBeforeStart = timeNs < selection.range().startNs();
            if (null != entry && !isBeforeStart && timeNs <= selection.range().endNs() &&
                selection.filter().test(entry))
            {
                if (entries.size() == selection.limit())
                {
                    return false;
                }
                entries.add(entry);
            }
            takenFromSeq = eventSeq;

            return !isBeforeStart;
        }

        private Found<T> found(final boolean hasEnded)
        {
            return new Found<>(entries, hasEnded || isBeforeStart ? 0 : takenFromSeq);
        }
    }

    /**
     * Groups audit events by command. Events arrive newest first, so the attribution event is the last of its command
     * to arrive.
     */
    private static final class CommandAssembler
    {
        private final EventView view = new EventView();
        private final Deque<AuditEvent> events = new ArrayDeque<>();
        private final ReferenceData names;
        private final EntryCollector<AuditEntry> collector;

        private CommandAssembler(final ReferenceData names, final EntryCollector<AuditEntry> collector)
        {
            this.names = names;
            this.collector = collector;
        }

        private boolean add(final AuditEvent event)
        {
            if (!events.isEmpty() && events.getFirst().commandSeq() != event.commandSeq() && !finish())
            {
                return false;
            }
            events.addFirst(event);
            final boolean isFirst = event.eventSeq() == event.commandSeq() ||
                CommandAttributedDecoder.TEMPLATE_ID == event.wrappedIn(view).templateId();

            return !isFirst || finish();
        }

        private boolean finish()
        {
            if (events.isEmpty())
            {
                return true;
            }
            final AuditEvent first = events.getFirst();
            final AuditEntry entry = AuditEntry.of(events, view, names);
            final long accountId = collector.selection.accountId();
            final boolean isWanted = null != entry && (AuditEvent.NO_ACCOUNT == accountId || entry.concerns(accountId));
            events.clear();

            return collector.offer(isWanted ? entry : null, first.eventSeq(), first.timeNs());
        }
    }
}
