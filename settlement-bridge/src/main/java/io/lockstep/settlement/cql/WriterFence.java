package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.lockstep.settlement.cql.WriterRows.Writer;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Who writes to the store, or a part of its rows: the owner of a row, who raises its epoch now and then. Another bridge
 * takes the row when the epoch has stood still.
 * <p>
 * A bridge has parts of its own. It takes others only while nobody writes them, and gives them back when the bridge
 * whose own they are asks for them, in a second row.
 * <p>
 * What a former writer still sends is harmless: rows are the same whoever writes them. Thread-safe.
 */
final class WriterFence
{
    private static final long EXPIRES_AFTER_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long RENEWED_EVERY_NS = TimeUnit.SECONDS.toNanos(2);
    /**
     * The writer of another part may empty the store and make its tables again, which takes longer than this. Whoever
     * did not notice would say of the empty store that it has all rows up to now.
     */
    private static final long SHARED_RENEWED_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String NOBODY = "nobody";
    /** Ends the id of the row in which a bridge asks for what is its own. */
    private static final String ASKED = " asked";

    private final String id;
    private final String owner;
    private final boolean isShared;
    private final boolean isOwn;
    private final LongSupplier nanoClock;
    private WriterRows rows;
    private long epoch;
    private boolean isHeld;
    private long renewedNs;
    private long seenEpoch = -1;
    private long seenSinceNs;
    private long askedAtTake;

    /**
     * @param owner     name of this bridge, the same after it was started again.
     * @param range     of the rows that are written.
     * @param isOwn     whether this bridge is the one that should write them.
     * @param nanoClock as {@link System#nanoTime()}.
     */
    WriterFence(final String owner, final KeyRange range, final boolean isOwn, final LongSupplier nanoClock)
    {
        this.id = range.rowId(CqlSink.MAIN);
        this.owner = owner;
        this.isShared = !range.isAll();
        this.isOwn = isOwn;
        this.nanoClock = nanoClock;
    }

    /**
     * Become the writer if there is none, or go on being it.
     *
     * @param newRows to use from now on.
     * @return who writes instead, or null when this bridge does.
     */
    synchronized String take(final WriterRows newRows)
    {
        rows = newRows;
        isHeld = false;
        askedAtTake = asked();
        while (true)
        {
            final Writer current = rows.read(id);
            final boolean isFree = current.isNobody();
            if (!owner.equals(current.owner()) && !(isFree && isOwn) && !hasRunOut(current.epoch()))
            {
                ask();
                return isFree ? NOBODY : current.owner();
            }
            if (claim(current))
            {
                isHeld = true;
                return null;
            }
        }
    }

    /** Changes whenever the bridge whose own this is asks for it. */
    private long asked()
    {
        return isShared && !isOwn ? rows.read(id + ASKED).epoch() : 0;
    }

    private void ask()
    {
        if (isShared && isOwn)
        {
            final Writer before = rows.read(id + ASKED);
            rows.renew(id + ASKED, before, new Writer(before.epoch() + 1, owner));
        }
    }

    private boolean hasRunOut(final long currentEpoch)
    {
        final long nowNs = nanoClock.getAsLong();
        if (currentEpoch != seenEpoch)
        {
            seenEpoch = currentEpoch;
            seenSinceNs = nowNs;
        }
        return nowNs - seenSinceNs > EXPIRES_AFTER_NS;
    }

    private boolean claim(final Writer current)
    {
        // A store that crashed may have forgotten the last epochs: the highest ever taken counts.
        final Writer next = new Writer(Math.max(epoch, current.epoch()) + 1, owner);
        if (!rows.renew(id, current, next))
        {
            return false;
        }
        epoch = next.epoch();
        renewedNs = nanoClock.getAsLong();
        return true;
    }

    /**
     * Go on being the writer. Call this before each batch, and about once a second.
     *
     * @throws IllegalStateException when another bridge has become the writer or should, or the store has forgotten who
     *                               is.
     */
    synchronized void renew()
    {
        if (nanoClock.getAsLong() - renewedNs < (isShared ? SHARED_RENEWED_EVERY_NS : RENEWED_EVERY_NS))
        {
            return;
        }
        try
        {
            final Writer current = rows.read(id);
            if (current.epoch() < epoch)
            {
                throw new IllegalStateException("the store has forgotten who writes, so it has lost more");
            }
            if (!owner.equals(current.owner()) || !claim(current))
            {
                isHeld = false;
                throw new IllegalStateException("another bridge has become the writer");
            }
            if (asked() != askedAtTake)
            {
                // Here, not when the sink is closed: if the store doesn't answer, the next renewal tries again.
                rows.free(id, epoch);
                isHeld = false;
                throw new IllegalStateException("the bridge whose own these rows are is back");
            }
        }
        catch (final QueryValidationException ex)
        {
            if (CqlSessions.isPermanent(ex))
            {
                throw new IllegalStateException("the keyspace is gone, and will be filled again", ex);
            }
            // A transient authorization failure is an outage: the next renewal retries.
            renewedNs = nanoClock.getAsLong();
        }
        catch (final DriverException ex)
        {
            // The store is away: the writes will wait for it, and the next renewal will tell.
            renewedNs = nanoClock.getAsLong();
        }
    }

    /** Let another bridge write at once. */
    synchronized void release()
    {
        if (isHeld)
        {
            isHeld = false;
            rows.free(id, epoch);
        }
    }
}
