package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.lockstep.settlement.cql.LeaseTable.Writer;
import io.lockstep.settlement.sink.StoreUnfitException;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The writer lease of a CQL store or of one shard. The holder keeps incrementing the epoch of the lease row, and
 * another bridge takes over when the epoch stops advancing.
 * <p>
 * A bridge prefers the shards in {@code cql.ranges.own}. It takes any other shard only while that shard has no writer.
 * The preferred bridge requests such a shard by updating a separate row, and the holder then hands the shard back.
 * <p>
 * Late writes of a former holder are harmless, because every bridge writes identical rows. So the holder does not wait
 * for a renewal, which a slow replica can delay for seconds. It only reads the row. Thread-safe.
 */
final class CqlWriterLease
{
    private static final long EXPIRES_AFTER_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long RENEWED_EVERY_NS = TimeUnit.SECONDS.toNanos(2);
    /**
     * The renewal interval in a sharded store. It is shorter than a rebuild, in which another shard's writer drops and
     * recreates the tables, so a renewal detects every rebuild. A writer that missed one would record progress for rows
     * that are gone.
     */
    private static final long SHARED_RENEWED_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /**
     * A claim that loses a race sees the winner at its next read, so this many rejected claims indicate a faulty store.
     */
    private static final int MAX_CLAIMS = 10;
    private static final long REJECTED = -1;
    static final String NO_OWNER = "nobody";
    /** Key suffix of the row in which a shard's preferred bridge requests it back. */
    static final String ASKED = " asked";

    private final String id;
    private final String owner;
    private final boolean isShared;
    private final boolean isOwn;
    private final long renewedEveryNs;
    private final LongSupplier nanoClock;
    private LeaseTable rows;
    private long epoch;
    private boolean isHeld;
    private long renewedNs;
    private long seenEpoch = -1;
    private long seenSinceNs;
    private long askedAtTake;
    /** The latest renewal: the epoch that it has set, or {@link #REJECTED}, or 0 if its outcome is unknown. */
    private CompletableFuture<Long> renewal = CompletableFuture.completedFuture(0L);

    /**
     * @param owner this bridge's name; stable across restarts.
     * @param isOwn whether this bridge is the shard's preferred writer.
     */
    CqlWriterLease(final String owner, final KeyRange range, final boolean isOwn, final LongSupplier nanoClock)
    {
        this(range.rowId(CqlSink.MAIN), owner, !range.isAll(), isOwn,
            range.isAll() ? RENEWED_EVERY_NS : SHARED_RENEWED_EVERY_NS, nanoClock);
    }

    /** Creates the lease of one group of tables, which no bridge requests back. */
    CqlWriterLease(final String id, final String owner, final LongSupplier nanoClock)
    {
        this(id, owner, false, true, SHARED_RENEWED_EVERY_NS, nanoClock);
    }

    private CqlWriterLease(
        final String id,
        final String owner,
        final boolean isShared,
        final boolean isOwn,
        final long renewedEveryNs,
        final LongSupplier nanoClock)
    {
        this.id = id;
        this.owner = owner;
        this.isShared = isShared;
        this.renewedEveryNs = renewedEveryNs;
        this.isOwn = isOwn;
        this.nanoClock = nanoClock;
    }

    /**
     * Acquires the lease if it is free, expired or already this bridge's.
     *
     * @param newRows used for all later calls.
     * @return the other holder's name, or null if this bridge now holds the lease.
     * @throws StoreUnfitException if the store keeps rejecting the claim.
     */
    synchronized String take(final LeaseTable newRows)
    {
        endRenewal();
        rows = newRows;
        isHeld = false;
        askedAtTake = asked();
        for (int claims = 0; claims < MAX_CLAIMS; claims++)
        {
            final Writer current = rows.read(id);
            final boolean isFree = current.isFree();
            if (!owner.equals(current.owner()) && !(isFree && isOwn) && !hasExpired(current.epoch()))
            {
                ask();
                return isFree ? NO_OWNER : current.owner();
            }
            if (claim(current))
            {
                isHeld = true;
                return null;
            }
        }
        throw new StoreUnfitException("the store rejected " + MAX_CLAIMS + " claims of the writer lease in a row: " +
            "stop all bridges, truncate the table settlement_writer, and start them");
    }

    /** Returns a counter that increases whenever the preferred bridge requests this shard. */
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

    /** Returns the holder's name, or null if the lease is free or has expired. The lease stays as it is. */
    synchronized String liveHolder(final Writer current)
    {
        return current.isFree() || hasExpired(current.epoch()) ? null : current.owner();
    }

    private boolean hasExpired(final long currentEpoch)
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
        // A crashed store may have lost the latest epochs, so continue from the highest that this bridge has used.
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
     * Renews the lease when that is due. Call this before each batch, and about once a second.
     *
     * @throws IllegalStateException when the lease is lost or handed back, or the stored epoch went backwards.
     */
    synchronized void renew()
    {
        if (nanoClock.getAsLong() - renewedNs < renewedEveryNs)
        {
            return;
        }
        try
        {
            final boolean isRenewing = !renewal.isDone();
            final boolean wasRejected = !isRenewing && !endRenewal();
            Writer current = rows.peek(id);
            if (wasRejected || current.epoch() < epoch || !owner.equals(current.owner()))
            {
                current = rows.read(id);
            }
            if (current.epoch() < epoch)
            {
                throw new IllegalStateException("writer epoch went backwards: the CQL store lost acknowledged writes");
            }
            if (!owner.equals(current.owner()))
            {
                isHeld = false;
                throw new IllegalStateException("another bridge has become the writer");
            }
            epoch = current.epoch();
            renewedNs = nanoClock.getAsLong();
            if (!isRenewing)
            {
                final Writer next = new Writer(epoch + 1, owner);
                renewal = rows.renewAsync(id, current, next)
                    .handle((isApplied, failure) -> null != failure ? 0 : isApplied ? next.epoch() : REJECTED);
            }
            if (isShared && !isOwn && rows.peek(id + ASKED).epoch() > askedAtTake)
            {
                endRenewal();
                // Release here rather than on close: if the store does not respond, the next renewal retries.
                rows.free(id, epoch);
                isHeld = false;
                throw new IllegalStateException("shard handed back to its preferred bridge (cql.ranges.own)");
            }
        }
        catch (final QueryValidationException ex)
        {
            if (CqlSessions.isPermanent(ex))
            {
                throw new IllegalStateException("the keyspace was dropped; it will be rebuilt", ex);
            }
            // A transient authorization failure is an outage: the next renewal retries.
            renewedNs = nanoClock.getAsLong();
        }
        catch (final DriverException ex)
        {
            // The store is unavailable. Writes block until it returns, and the next renewal checks the lease.
            renewedNs = nanoClock.getAsLong();
        }
    }

    /**
     * Waits for the latest renewal, which could otherwise overwrite a release. Returns false if the store has rejected
     * it.
     */
    private boolean endRenewal()
    {
        final long outcome = renewal.join();
        renewal = CompletableFuture.completedFuture(0L);
        epoch = Math.max(epoch, outcome);
        return REJECTED != outcome;
    }

    /** Releases the lease, so that another bridge need not wait for it to expire. */
    synchronized void release()
    {
        if (isHeld)
        {
            isHeld = false;
            endRenewal();
            rows.free(id, epoch);
        }
    }
}
