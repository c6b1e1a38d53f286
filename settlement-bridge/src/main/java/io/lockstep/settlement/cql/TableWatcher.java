package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.util.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Detects a table that was dropped or truncated, even while the bridge was down. Stores have no common way to report
 * either. So the watcher remembers the key of one row of each table, its {@link Witness}, and looks that row up when
 * the sink opens and every few seconds. A table that an upgrade adds has no witness until it has a row.
 * <p>
 * The sink's thread calls it, except for {@link #onRows}. The periodic queries run on a thread of their own.
 */
final class TableWatcher
{
    private static final Logger LOG = LoggerFactory.getLogger(TableWatcher.class);
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CLOSE_TIMEOUT_S = 3;
    /** A row that expires sooner than this is not chosen as a witness. */
    private static final long MIN_LIFE_SECONDS = TimeUnit.HOURS.toSeconds(1);
    private static final long NEVER = Long.MAX_VALUE;

    private final WitnessStore store;
    private final ExecutorService executor =
        Executors.newSingleThreadExecutor((task) -> Threads.daemon("table-watcher", task));
    /** For each table, the time from which its next row becomes a witness, in epoch milliseconds. */
    private final AtomicLongArray dueMs = new AtomicLongArray(Table.values().length);
    private final Queue<Witness> unsaved = new ConcurrentLinkedQueue<>();
    /** The stored witnesses, and the times at which they expire. */
    private final Map<Witness, Long> expiryMs = new ConcurrentHashMap<>();
    private volatile long sentSeq;
    private CompletableFuture<Finding> round;
    private long roundChangeCount;
    private long checkedNs = System.nanoTime();

    /** @param missing the witnesses whose rows are gone. */
    private record Finding(List<Witness> missing, boolean hasSchema)
    {
    }

    TableWatcher(final WitnessStore store)
    {
        this.store = store;
    }

    /** Returns the halt for a table that has lost its rows. */
    static SinkHaltedException lossOf(final String table)
    {
        return new SinkHaltedException(
            "table " + table + " has lost its rows: it was dropped or truncated; refill it: settlement rebuild-db");
    }

    /**
     * Checks the stored witnesses, and chooses one for each other table that has rows.
     *
     * @param heldSeq the event from which the sink resumes.
     * @param furthestSeq the last event of which the store has anything.
     * @throws SinkHaltedException if a table has lost its rows.
     */
    void open(final long heldSeq, final long furthestSeq)
    {
        sentSeq = heldSeq;
        store.load().forEach((witness, ttlSeconds) ->
        {
            // Drop a witness beyond the resume position: a store crash may have lost its row, which is about to be
            // rewritten.
            if (witness.eventSeq() > heldSeq || !store.tables().contains(witness.table()) ||
                witness.retentionSeconds() != store.retentionSeconds(witness.table()))
            {
                store.delete(witness);
            }
            else if (WitnessStore.MISSING == store.lifeSeconds(witness))
            {
                store.save(witness, WitnessStore.FOR_EVER);
                throw lossOf(witness.table());
            }
            else
            {
                watch(witness, ttlSeconds);
            }
        });
        if (0 != heldSeq)
        {
            store.tables().stream()
                .filter((table) -> expiryMs.keySet().stream().noneMatch((witness) -> witness.table().equals(table)))
                .forEach((table) -> adopt(table, furthestSeq));
        }
    }

    private void adopt(final String table, final long eventSeq)
    {
        try
        {
            final Witness witness = store.choose(table, eventSeq);
            final long lifeSeconds = null == witness ? WitnessStore.MISSING : store.lifeSeconds(witness);
            if (WitnessStore.FOR_EVER == lifeSeconds || lifeSeconds >= MIN_LIFE_SECONDS)
            {
                save(witness, lifeSeconds);
            }
        }
        catch (final DriverException ex)
        {
            // A scan can fail among many expired rows.
            LOG.info("table {} is watched from its next row on: {}", table, ex.toString());
        }
    }

    /** Stores a witness with three quarters of its row's remaining TTL, so that it expires first despite clock skew. */
    private void save(final Witness witness, final long lifeSeconds)
    {
        final long ttlSeconds = lifeSeconds - lifeSeconds / 4;
        store.save(witness, ttlSeconds);
        watch(witness, ttlSeconds);
    }

    /** Watches a witness. Its successor is chosen after half of its TTL, so that the two overlap. */
    private void watch(final Witness witness, final long ttlSeconds)
    {
        final long nowMs = System.currentTimeMillis();
        final long ttlMs = TimeUnit.SECONDS.toMillis(ttlSeconds);
        expiryMs.put(witness, 0 == ttlMs ? NEVER : nowMs + ttlMs);
        for (final Table table : Table.values())
        {
            if (table.cqlName().equals(witness.table()))
            {
                dueMs.set(table.ordinal(), 0 == ttlMs ? NEVER : nowMs + ttlMs / 2);
            }
        }
    }

    /** Call this before any row of the events up to {@code eventSeq} is sent. */
    void onSending(final long eventSeq)
    {
        sentSeq = eventSeq;
    }

    /**
     * Takes the rows that are about to be sent, on any thread.
     *
     * @param ageSeconds of their events, which shortens their TTL.
     */
    void onRows(final Collection<Row> rows, final long ageSeconds)
    {
        final long nowMs = System.currentTimeMillis();
        for (final Row row : rows)
        {
            if (dueMs.get(row.table().ordinal()) <= nowMs)
            {
                final long retentionSeconds = store.retentionSeconds(row.table());
                if ((0 == retentionSeconds || retentionSeconds - ageSeconds >= MIN_LIFE_SECONDS) &&
                    NEVER != dueMs.getAndSet(row.table().ordinal(), NEVER) &&
                    store.tables().contains(row.table().cqlName()))
                {
                    final List<ByteBuffer> key =
                        IntStream.range(0, row.table().primaryKeyColumns()).mapToObj(row::encode).toList();
                    unsaved.add(new Witness(row.table().cqlName(), key, sentSeq, retentionSeconds));
                }
            }
        }
    }

    void onSkipped(final long eventSeq)
    {
        unsaved.add(new Witness(WitnessStore.SKIPPED_EVENTS, List.of(
            TypeCodecs.TEXT.encode(CqlSink.MAIN, ProtocolVersion.DEFAULT),
            TypeCodecs.BIGINT.encodePrimitive(eventSeq, ProtocolVersion.DEFAULT)), eventSeq, 0));
    }

    /**
     * Takes the result of the last round of queries, and starts the next. Call it only while no rewrite is under way.
     *
     * @param heldSeq the last acknowledged event.
     * @param changeCount of the store's nodes. Rows may be missing for a while after a change.
     * @throws IllegalStateException if the sink must be reopened, which refills the store or halts.
     */
    void poll(final long heldSeq, final long changeCount)
    {
        if (null != round && round.isDone())
        {
            final Finding finding = round.join();
            round = null;
            if (changeCount == roundChangeCount && (!finding.missing.isEmpty() || !finding.hasSchema))
            {
                keep(finding);
                throw new IllegalStateException("a table was dropped or truncated");
            }
        }
        final boolean isDue = System.nanoTime() - checkedNs > CHECK_INTERVAL_NS;
        if (null == round && (isDue || hasUnsaved(heldSeq)))
        {
            checkedNs = isDue ? System.nanoTime() : checkedNs;
            roundChangeCount = changeCount;
            round = CompletableFuture.supplyAsync(() -> inspect(heldSeq, isDue), executor);
        }
    }

    private boolean hasUnsaved(final long heldSeq)
    {
        return unsaved.stream().anyMatch((witness) -> witness.eventSeq() <= heldSeq);
    }

    private Finding inspect(final long heldSeq, final boolean checksAll)
    {
        try
        {
            final Predicate<Witness> isStored = (witness) -> witness.eventSeq() <= heldSeq;
            expiryMs.values().removeIf((timeMs) -> timeMs < System.currentTimeMillis());
            final List<Witness> missing = Stream.concat(
                unsaved.stream().filter(isStored).filter((witness) -> !confirm(witness)),
                expiryMs.keySet().stream().filter(isStored)
                .filter((witness) -> checksAll && WitnessStore.MISSING == store.lifeSeconds(witness))).toList();
            return new Finding(missing, !checksAll || store.hasSchema(0 != heldSeq));
        }
        catch (final DriverException ex)
        {
            // An outage proves nothing about the tables, and the writers handle it.
            return new Finding(List.of(), !(ex instanceof InvalidQueryException));
        }
    }

    private boolean confirm(final Witness witness)
    {
        final long lifeSeconds = store.lifeSeconds(witness);
        if (WitnessStore.MISSING != lifeSeconds)
        {
            save(witness, lifeSeconds);
            unsaved.remove(witness);
        }
        return WitnessStore.MISSING != lifeSeconds;
    }

    /**
     * Stores the missing rows' witnesses again, because the next session checks only stored witnesses, and
     * schema_version may have been truncated too.
     */
    private void keep(final Finding finding)
    {
        try
        {
            finding.missing.forEach((witness) -> store.save(witness, WitnessStore.FOR_EVER));
        }
        catch (final InvalidQueryException ex)
        {
            LOG.info("the keyspace or its schema_version was dropped: {}", ex.toString());
        }
    }

    /**
     * Stores the witnesses that no round has reached yet, so that the next session has them.
     *
     * @param requireWriter throws if missing rows prove nothing. It runs on the watcher's thread.
     */
    void close(final long heldSeq, final Runnable requireWriter)
    {
        if (hasUnsaved(heldSeq))
        {
            CompletableFuture.runAsync(() ->
            {
                requireWriter.run();
                keep(inspect(heldSeq, false));
            }, executor);
            executor.shutdown();
            Threads.awaitTermination(executor, CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
        }
        executor.shutdownNow();
    }
}
