package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.settlement.cql.CoverageTracker;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.cql.GroupPhase;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.verify.EventRowReader;
import io.lockstep.settlement.verify.Fields;
import io.lockstep.settlement.verify.StoreCheck;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/**
 * The CQL store as a source. It has rows instead of events, so it is read only for the events that no other source
 * has. It scans the tables of the current state, and reads the history tables by key. It also scans the ledger for
 * events that precede the audit trail, and order_history if that table does not begin at the first event.
 */
final class TableStore
{
    private final EventRowReader tables;
    /** The groups that are omitted or still being filled. */
    private final Set<TableGroup> incomplete = EnumSet.noneOf(TableGroup.class);
    private final List<SinkPosition> positions = new ArrayList<>();
    private long completeSeq;
    private boolean hasBlocks;
    private final boolean hasOrders;
    /** By the id of a coverage: the first event from which its tables are complete. */
    private final Map<String, Long> sinceSeqs = new HashMap<>();
    /** The blocks have every event of the latest range up to this one. */
    private long blocksSeq;

    TableStore(final StoreCheck.RowSource source, final Set<TableGroup> omitted)
    {
        tables = new EventRowReader(source);
        hasOrders = !omitted.contains(TableGroup.ORDERS);
        final Set<TableGroup> filling = EnumSet.noneOf(TableGroup.class);
        incomplete.addAll(omitted);
        tables.scan("settlement_progress", (row) ->
        {
            positions.add(new SinkPosition(Long.parseUnsignedLong(row.text("chain_id")), new Checkpoint(
                row.number("event_seq"), row.number("position"), Long.parseUnsignedLong(row.text("chain_hash")))));
            completeSeq = CqlSink.MAIN.equals(row.text("id")) ? row.number("event_seq") : completeSeq;
            hasBlocks |= CompactLayout.PROGRESS_ID.equals(row.text("id"));
            GroupPhase.filledGroup(row.text("id"), row.text("nodes")).ifPresent(filling::add);
        });
        tables.scan("history_progress", (row) ->
        {
            // The phase row of a shard that no longer exists is never updated, so the coverage decides whether a group
            // is incomplete.
            filling.stream().filter((group) ->
                CoverageTracker.idsOf(group).contains(row.text("id")) && row.number("event_seq") < completeSeq)
                .forEach(incomplete::add);
            sinceSeqs.put(row.text("id"), row.number("since_seq"));
        });
    }

    /** The last event of which the store has rows. Trades are written ahead of the other tables. */
    SinkPosition last()
    {
        return positions.stream().max(Comparator.comparingLong(SinkPosition::eventSeq)).orElse(SinkPosition.EMPTY);
    }

    /** The event up to which the store has all that the corrections need. Call it after {@link #events}. */
    long completeSeq()
    {
        return Math.max(blocksSeq,
            incomplete.contains(TableGroup.ORDERS) || incomplete.contains(TableGroup.RECORDS) ? 0 : completeSeq);
    }

    /** Returns the events of a range that the store has skipped, and so has no rows of. */
    List<Long> skippedSeqs(final EventRange range)
    {
        final List<Long> eventSeqs = new ArrayList<>();
        scan("skipped_events", "event_seq", range, (row) -> eventSeqs.add(row.number("event_seq")));
        return eventSeqs;
    }

    /** Whether the ledger has the rows of every event from this one on. */
    boolean hasLedgerFrom(final long eventSeq)
    {
        return !incomplete.contains(TableGroup.LEDGER) &&
            sinceSeqs.getOrDefault(CoverageTracker.LEDGER, 1L) <= eventSeq;
    }

    /** Returns the events of a range that passed while the order tables were omitted, or null if there are none. */
    EventRange withoutOrders(final EventRange range)
    {
        final long firstSeq = Math.max(range.firstSeq(), blocksSeq + 1);
        final long lastSeq = Math.min(range.lastSeq(), ordersSinceSeq() - 1);
        return incomplete.contains(TableGroup.ORDERS) || firstSeq > lastSeq ? null : new EventRange(firstSeq, lastSeq);
    }

    private long ordersSinceSeq()
    {
        return sinceSeqs.getOrDefault(CoverageTracker.ORDERS, 1L);
    }

    /**
     * Returns the events of a range in order, as far as the corrections need them. Orders and trades are rebuilt from
     * their rows. The audit trail has all other events, byte for byte, unless an earlier release wrote the store.
     * The blocks of the compact layout have every event, and are read first.
     *
     * @param sharedTradeId no trade of the restored cluster has a higher id, up to the fork.
     * @param hasAccount whether the restored cluster has an account.
     * @param unaudited is told the events that precede the audit trail, if any.
     */
    List<byte[]> events(
        final EventRange range,
        final long sharedTradeId,
        final LongPredicate hasAccount,
        final Consumer<EventRange> unaudited)
    {
        final Map<Long, byte[]> exact = hasBlocks ? BlockReader.events(tables, range) : Map.of();
        final List<byte[]> events = new ArrayList<>();
        for (long eventSeq = range.firstSeq(); exact.containsKey(eventSeq); eventSeq++)
        {
            events.add(exact.get(eventSeq));
            blocksSeq = eventSeq;
        }
        final EventRange rest = new EventRange(range.firstSeq() + events.size(), range.lastSeq());
        if (rest.firstSeq() <= rest.lastSeq())
        {
            events.addAll(rebuilt(rest, sharedTradeId, hasAccount, unaudited, exact));
        }
        return events;
    }

    /** @param exact events that blocks have. They replace what the rows tell. */
    private List<byte[]> rebuilt(
        final EventRange range,
        final long sharedTradeId,
        final LongPredicate hasAccount,
        final Consumer<EventRange> unaudited,
        final Map<Long, byte[]> exact)
    {
        final List<byte[]> events = new ArrayList<>();
        final RowEventEncoder encoder = new RowEventEncoder(events::add);
        final long auditedFromSeq = sinceSeqs.getOrDefault(CoverageTracker.AUDIT, Long.MAX_VALUE);
        if (auditedFromSeq <= range.lastSeq())
        {
            // An interrupted trail has earlier rows too. Those events are rebuilt below, and must not count twice.
            readAuditTrail(new EventRange(Math.max(range.firstSeq(), auditedFromSeq), range.lastSeq()), events);
        }
        if (auditedFromSeq > range.firstSeq())
        {
            final EventRange before = new EventRange(range.firstSeq(), Math.min(range.lastSeq(), auditedFromSeq - 1));
            unaudited.accept(before);
            rebuildChanges(before, hasAccount, encoder);
        }
        rebuildOrders(range, encoder);
        tables.readTrades(sharedTradeId, range.firstSeq(), range.lastSeq(), encoder::trade);
        final EventView view = new EventView();
        final ToLongFunction<byte[]> seqOf = (event) -> view.wrap(new UnsafeBuffer(event), 0).header().eventSeq();
        events.removeIf((event) -> exact.containsKey(seqOf.applyAsLong(event)));
        exact.values().stream().filter((event) -> range.contains(seqOf.applyAsLong(event))).forEach(events::add);
        events.sort(Comparator.comparingLong(seqOf));
        return events;
    }

    private void rebuildOrders(final EventRange range, final RowEventEncoder encoder)
    {
        if (!hasOrders)
        {
            return;
        }
        if (ordersSinceSeq() > 1 || sinceSeqs.getOrDefault(CqlSink.MAIN, Long.MAX_VALUE) > 1)
        {
            // An account may have begun buckets while the tables were not written, and no key leads to those.
            scan("order_history", "event_seq", range, encoder::orderChanged);
            return;
        }
        // The two rows of a replacement have one event, and must keep their order through the stable sort.
        final Deque<Fields> oldestFirst = new ArrayDeque<>();
        tables.readOrderHistory(range.firstSeq(), range.lastSeq(), oldestFirst::addFirst);
        oldestFirst.forEach(encoder::orderChanged);
    }

    private void readAuditTrail(final EventRange range, final List<byte[]> events)
    {
        tables.readAuditTrail(range.firstSeq(), range.lastSeq(), (row) ->
        {
            if (row.get("event") instanceof ByteBuffer stored)
            {
                final byte[] event = new byte[stored.remaining()];
                stored.duplicate().get(event);
                events.add(event);
            }
        });
    }

    private void rebuildChanges(final EventRange range, final LongPredicate hasAccount, final RowEventEncoder encoder)
    {
        // A row shows only its last change. Its creation event is placed first, because other events refer to it.
        scanSince("assets", range, (row) -> encoder.assetCreated(range.firstSeq(), row));
        scanSince("instruments", range, (row) -> encoder.instrumentCreated(range.firstSeq(), row));
        scanSince("accounts", range, (row) ->
        {
            if (!hasAccount.test(row.number("user_id")))
            {
                encoder.accountCreated(range.firstSeq(), row);
            }
        });
        scan("instruments", "event_seq", range, encoder::instrumentChanged);
        scan("accounts", "event_seq", range, encoder::accountChanged);
        scan("fees", "event_seq", range, encoder::feesChanged);
        scan("balance_ledger", "event_seq", range, encoder::balanceChanged);
    }

    private void scanSince(final String table, final EventRange range, final Consumer<Fields> target)
    {
        scan(table, "event_seq", new EventRange(range.firstSeq(), Long.MAX_VALUE), target);
    }

    private void scan(final String table, final String column, final EventRange range, final Consumer<Fields> target)
    {
        tables.scan(table, EventRowReader.ofRange(column, range.firstSeq(), range.lastSeq(), target));
    }
}
