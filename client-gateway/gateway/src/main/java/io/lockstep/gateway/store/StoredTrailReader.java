package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.gateway.model.history.TrailCoverage;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.OrderInfo;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads the audit trail and the rejected commands from the store, newest first. An instance serves one query. */
final class StoredTrailReader
{
    private static final BucketedTable AUDIT = new BucketedTable(
        "audit_events", "user_id", "event_seq", "event_seq, command_seq, event, created_at");
    private static final String REJECT_COLUMNS = "event_seq, command, code, instrument_id, asset_id, order_id, " +
        "request_id, created_at, WRITETIME(code) AS written_at";
    private static final String TERM_COLUMNS = ", side, order_type, price, stop_price, quantity, quote_quantity";

    private final StoreSession store;
    private final EventView view = new EventView();

    StoredTrailReader(final StoreSession store)
    {
        this.store = store;
    }

    TrailCoverage coverage()
    {
        final Row row = store.select("since_seq, event_seq FROM KS.history_progress WHERE id = ?", "audit").one();

        return null == row ? new TrailCoverage(1, 0) : new TrailCoverage(row.getLong(0), row.getLong(1));
    }

    Iterator<RejectedCommand> rejects(final long accountId, final long lastSeq)
    {
        // Probe for the columns, because the gateway may be upgraded before the bridge adds them. Account id 0 does not
        // exist, so the probe reads no rows.
        final boolean hasTerms =
            store.select("* FROM KS.rejected_commands WHERE user_id = ? AND bucket = ?", 0L, 0L).hasColumn("side");
        final BucketedTable rejects = new BucketedTable(
            "rejected_commands", "user_id", "event_seq", REJECT_COLUMNS + (hasTerms ? TERM_COLUMNS : ""));

        return Iterators.map(rejects.rows(store, accountId, 1, lastSeq, false), (row) ->
            new RejectedCommand(
                row.getLong("event_seq"),
                AccountEventScanner.timeNs(row.getInstant("created_at"), row.getLong("written_at")), accountId,
                row.getString("command"), row.getString("code"), row.getInt("instrument_id"), row.getInt("asset_id"),
                row.getLong("order_id"), row.isNull("request_id") ? "" : row.getString("request_id"),
                hasTerms ? row.getString("side") : null, hasTerms ? row.getString("order_type") : null,
                term(row, "price"), term(row, "stop_price"), term(row, "quantity"), term(row, "quote_quantity")));
    }

    private static long term(final Row row, final String column)
    {
        return OrderRowDecoder.has(row, column) ? row.getLong(column) : OrderInfo.NONE;
    }

    Iterator<AuditEvent> auditEvents(final long accountId, final long lastSeq, final long endNs)
    {
        final long endSeq = Long.MAX_VALUE == endNs ? lastSeq : lastSeqAt(accountId, lastSeq, endNs);
        final Iterator<Row> rows = AUDIT.rows(store, accountId, 1, endSeq, false);
        if (AuditEvent.NO_ACCOUNT == accountId)
        {
            return Iterators.map(rows, this::eventOf);
        }
        // An account's rows only point to commands, and several rows may point to the same command.
        final MutableLong readFromSeq = new MutableLong(Long.MAX_VALUE);

        return Iterators.flatMap(rows, (row) ->
        {
            final long commandSeq = row.getLong("command_seq");
            final boolean isRead = readFromSeq.get() == commandSeq;
            readFromSeq.set(commandSeq);
            return isRead ? Collections.emptyIterator() : eventsOf(commandSeq, row.getLong("event_seq"), lastSeq);
        });
    }

    /**
     * Reads a command's events, newest first. The read can be bounded, because only a few events follow the command's
     * last event that names an account.
     */
    private Iterator<AuditEvent> eventsOf(final long commandSeq, final long namingSeq, final long lastSeq)
    {
        final long maxEventsAfter = 8;
        final List<AuditEvent> events = new ArrayList<>();
        AUDIT.rows(store, AuditEvent.NO_ACCOUNT, commandSeq, Math.min(lastSeq, namingSeq + maxEventsAfter), false)
            .forEachRemaining((row) -> events.add(eventOf(row)));
        events.removeIf((event) -> event.commandSeq() != commandSeq);

        return events.iterator();
    }

    /** Binary search for an event after which all rows are later than a time. */
    private long lastSeqAt(final long accountId, final long lastSeq, final long endNs)
    {
        final long nearEnough = 1_000;
        long low = 0;
        long high = lastSeq;
        while (high - low > nearEnough)
        {
            final long middle = low + (high - low) / 2;
            final Iterator<Row> later = AUDIT.rows(store, accountId, middle + 1, high, true);
            final Row next = later.hasNext() ? later.next() : null;
            if (null == next || next.getInstant("created_at").toEpochMilli() > TimeUnit.NANOSECONDS.toMillis(endNs))
            {
                high = middle;
            }
            else
            {
                low = next.getLong("event_seq");
            }
        }
        return high;
    }

    private AuditEvent eventOf(final Row row)
    {
        final ByteBuffer bytes = row.getByteBuffer("event");
        final UnsafeBuffer event = new UnsafeBuffer(bytes, bytes.position(), bytes.remaining());

        return AuditEvent.copyOf(view.wrap(event, 0), event, 0);
    }
}
