package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.DriverException;
import io.lockstep.settlement.cql.LeaseTable.Writer;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * Keeps other bridges out of the store while one undoes a lost history. A writer that opened meanwhile would write its
 * lost position back, with a timestamp that beats the undo's. The lock is a row beside the leases. It never expires,
 * because an interrupted undo must be repeated first; any bridge that repeats it takes the lock over. Single-threaded.
 */
final class UndoLock
{
    private static final String ID = "undo";

    private final LeaseTable rows;
    private final LongSupplier nanoClock;
    private final Map<String, CqlWriterLease> leases = new HashMap<>();
    private Writer known;

    UndoLock(final LeaseTable rows, final LongSupplier nanoClock)
    {
        this.rows = rows;
        this.nanoClock = nanoClock;
        known = rows.read(ID);
    }

    /** @throws IllegalStateException if another bridge has just changed the lock. */
    void acquire(final String owner)
    {
        final Writer next = new Writer(known.epoch() + 1, owner);
        if (!rows.renew(ID, known, next))
        {
            throw new IllegalStateException("undo postponed: another bridge has begun one");
        }
        known = next;
    }

    /** Returns another bridge that has neither released one of these leases nor let it expire, or null. */
    String findWriter(final Collection<String> leaseIds)
    {
        // Read every lease on each call, without stopping at the first holder, so that all expiry timers run
        // concurrently.
        return leaseIds.stream().filter((id) -> !ID.equals(id) && !id.endsWith(CqlWriterLease.ASKED))
            .map((id) -> leases.computeIfAbsent(id, (any) -> new CqlWriterLease(id, known.owner(), nanoClock))
            .liveHolder(rows.read(id)))
            .filter(Objects::nonNull).filter((holder) -> !holder.equals(known.owner()))
            .reduce((first, second) -> first).orElse(null);
    }

    void release()
    {
        rows.free(ID, known.epoch());
    }

    /**
     * A writer calls this after it has read its position.
     *
     * @throws IllegalStateException if an undo is running, or has run since this object was made.
     */
    void requireNoUndo()
    {
        requireNoUndo(rows.read(ID));
    }

    /** As {@link #requireNoUndo()}, but it may miss an undo until a later call. It tolerates an outage. */
    void poll()
    {
        final Writer current;
        try
        {
            current = rows.peek(ID);
        }
        catch (final DriverException ex)
        {
            return;
        }
        if (current.epoch() > known.epoch())
        {
            requireNoUndo(current);
        }
    }

    private void requireNoUndo(final Writer current)
    {
        if (!current.isFree())
        {
            throw new IllegalStateException("waiting for " + current.owner() + ", which undoes the lost events. If " +
                "that bridge is gone, run lockstep loss realign --again with its records");
        }
        if (!known.isFree() || current.epoch() != known.epoch())
        {
            throw new IllegalStateException("another bridge has undone the lost events");
        }
    }
}
