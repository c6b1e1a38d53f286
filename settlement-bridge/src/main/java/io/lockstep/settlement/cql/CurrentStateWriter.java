package io.lockstep.settlement.cql;

import io.lockstep.client.Checkpoint;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.AssetRecordDecoder;
import io.lockstep.sbe.snapshot.BalanceRecordDecoder;
import io.lockstep.sbe.snapshot.InstrumentRecordDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.ChainProbe;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.util.StoppableLoop;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Serves current balances and new trades while an empty store is filled from the first event. It writes the balances
 * of the nodes' newest snapshot, and then the trades and balances of the events after it, until the fill arrives.
 * <p>
 * The fill writes every row again, and the higher timestamp wins in each cell. So the store ends as it would have
 * without this writer, and no position depends on it. Its own progress row lets it resume, and tells a restore what the
 * store holds.
 */
final class CurrentStateWriter extends StoppableLoop
{
    static final String PROGRESS_ID = "current";

    private static final Logger LOG = LoggerFactory.getLogger(CurrentStateWriter.class);
    private static final String SEEDING = "(seeding)";
    private static final String WRITING = "(writing)";
    /**
     * The least lead over the fill, in batches, for which this writer is worth running. The fill covers that in
     * seconds.
     */
    private static final int MIN_GAIN_BATCHES = 20;
    private static final long BATCH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CLOSE_TIMEOUT_MS = 5_000;
    /** Below the timestamp of every event's row. */
    private static final long LOWEST_MICROS = 1;

    private final ShardStore store;
    private final RowStatementBinder binder;
    private final Runnable renewLease;
    private final LongSupplier filledSeq;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<Row> seed = new ArrayList<>();
    /** This writer's stored position at the start. It may belong to a history that a restore has lost. */
    private final SinkPosition inherited;
    private StatementRunner runner;
    private SinkPosition position;
    private boolean isSeeded;
    private boolean isProven;
    private boolean isOfUse = true;

    /** @param filledSeq supplies the last event whose trades the fill has written. */
    CurrentStateWriter(
        final ShardStore store, final StoreProgress progress, final Runnable renewLease, final LongSupplier filledSeq)
    {
        super("sink-" + store.name() + "-current");
        this.store = store;
        this.renewLease = renewLease;
        this.filledSeq = filledSeq;
        binder = store.statements().copy();
        inherited = StoreProgress.position(progress.row(PROGRESS_ID));
        position = inherited;
        isSeeded = 0 != inherited.eventSeq() && WRITING.equals(progress.row(PROGRESS_ID).getString("nodes"));
    }

    /** Whether this writer is needed: the store is empty, or the fill has not reached this writer's stored position. */
    boolean isDue()
    {
        return 0 == filledSeq.getAsLong() || filledSeq.getAsLong() < inherited.eventSeq();
    }

    /** Whether a progress row is this writer's, in any shard. */
    static boolean isOwnRow(final String id)
    {
        return PROGRESS_ID.equals(id.split(" ")[0]);
    }

    /** Call it with each batch of the fill, before that is written. */
    void requireSameHistory(final List<SettlementEvent> batch)
    {
        final long index = inherited.eventSeq() - batch.get(0).eventSeq();
        if (index >= 0 && index < batch.size() && !inherited.equals(SinkPosition.after(batch.get((int)index))))
        {
            throw new SinkHaltedException("the store's balances are of another history; after a restore, run " +
                "lockstep loss record and then lockstep loss realign");
        }
    }

    @Override
    public void run()
    {
        while (!isStopped() && isOfUse)
        {
            try
            {
                runner = new StatementRunner(
                    store.session(), new SinkStatus(), store.configuration().cqlMaxInFlight(), store.nodes()::poll);
                if (isSeeded || seed())
                {
                    follow();
                }
                isOfUse = false;
            }
            catch (final Exception ex)
            {
                if (!isStopped())
                {
                    LOG.warn("sink {} will retry the current balances and trades: {}", store.name(), ex.toString());
                    pause(RETRY_NS);
                }
                isOfUse = 0 == position.eventSeq() ?
                    filledSeq.getAsLong() < minGain() : filledSeq.getAsLong() < position.eventSeq();
            }
        }
        stop();
    }

    private long minGain()
    {
        return (long)MIN_GAIN_BATCHES * store.configuration().batchMaxEvents();
    }

    private boolean seed() throws InterruptedException
    {
        seed.clear();
        isProven = 0 == inherited.eventSeq() ||
            null == ChainProbe.mismatch(store.feed().recording(), inherited.checkpoint());
        if (!store.feed().recording().readSnapshot(this::onRecord) || !isOfUse)
        {
            return false;
        }
        write(seed, Instant.now());
        writeProgress(WRITING);
        isSeeded = true;
        LOG.info("sink {} has the balances of event {}, and writes new trades ahead of the history",
            store.name(), position.eventSeq());
        return true;
    }

    private void onRecord(final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        try
        {
            if (SnapshotBeginDecoder.TEMPLATE_ID == templateId)
            {
                onBegin(new SnapshotBeginDecoder().wrapAndApplyHeader(buffer, offset, header));
            }
            final Row row = isOfUse ? rowOf(templateId, buffer, offset) : null;
            if (null != row && store.range().contains(((Number)row.values()[0]).longValue()))
            {
                seed.add(row);
            }
            if (seed.size() >= store.configuration().batchMaxEvents())
            {
                write(seed, Instant.now());
                seed.clear();
            }
        }
        catch (final InterruptedException ex)
        {
            throw new IllegalStateException("the sink is closed", ex);
        }
    }

    private void onBegin(final SnapshotBeginDecoder it) throws InterruptedException
    {
        // Seed again only on the same history. A new seed would overwrite the stored position, which may belong to a
        // lost history.
        final boolean isSame = isProven || inherited.eventSeq() == it.eventSeq() &&
            inherited.checkpoint().chainHash() == it.chainHash();
        isOfUse = isSame && it.eventSeq() - filledSeq.getAsLong() >= minGain();
        if (isOfUse)
        {
            position =
                new SinkPosition(it.chainId(), new Checkpoint(it.eventSeq(), it.eventPosition(), it.chainHash()));
            writeProgress(SEEDING);
        }
    }

    /** A snapshot does not record which event wrote a row, so those columns are left for the fill to write. */
    private Row rowOf(final int templateId, final DirectBuffer buffer, final int offset)
    {
        if (BalanceRecordDecoder.TEMPLATE_ID == templateId)
        {
            final BalanceRecordDecoder it = new BalanceRecordDecoder().wrapAndApplyHeader(buffer, offset, header);
            return 0 == it.version() ? null :
                Row.of(Table.BALANCES, RowMapper.MUTABLE_BASE_MICROS + position.eventSeq())
                .set("user_id", it.accountId()).set("asset_id", it.assetId())
                .set("avail", it.available()).set("frozen", it.held()).set("version", it.version());
        }
        if (AssetRecordDecoder.TEMPLATE_ID == templateId)
        {
            final AssetRecordDecoder it = new AssetRecordDecoder().wrapAndApplyHeader(buffer, offset, header);
            return Row.of(Table.ASSETS, LOWEST_MICROS)
                .set("asset_id", it.assetId()).set("code", it.code()).set("scale", it.scale());
        }
        if (InstrumentRecordDecoder.TEMPLATE_ID == templateId)
        {
            final InstrumentRecordDecoder it = new InstrumentRecordDecoder().wrapAndApplyHeader(buffer, offset, header);
            return Row.of(Table.INSTRUMENTS, LOWEST_MICROS)
                .set("instrument_id", it.instrumentId()).set("symbol", it.symbol())
                .set("base_asset_id", it.baseAssetId()).set("quote_asset_id", it.quoteAssetId())
                .set("price_scale", (int)it.priceScale()).set("quantity_scale", (int)it.quantityScale());
        }
        return null;
    }

    /**
     * Writes the events after the snapshot. It reads them from the nodes, because the journal is also being filled from
     * the first event.
     */
    private void follow() throws Exception
    {
        final TradeRowBuilder trades = new TradeRowBuilder(System::currentTimeMillis, store.range());
        final List<SettlementEvent> batch = new ArrayList<>();
        long dueNs = System.nanoTime();
        try (EventFeed.Cursor cursor = store.feed().fromNodesAfter(position))
        {
            while (!isStopped() && filledSeq.getAsLong() < position.eventSeq())
            {
                final SettlementEvent event = cursor.next();
                if (null != event)
                {
                    batch.add(event);
                }
                if (batch.size() >= store.configuration().batchMaxEvents() ||
                    null == event && !batch.isEmpty() && System.nanoTime() - dueNs >= 0)
                {
                    dueNs = System.nanoTime() + BATCH_INTERVAL_NS;
                    write(trades.map(batch), RowBatch.timeOfLast(batch));
                    position = SinkPosition.after(batch.getLast());
                    writeProgress(WRITING);
                    batch.clear();
                }
                else if (null == event)
                {
                    pause(POLL_NS);
                }
            }
        }
        if (!isStopped())
        {
            LOG.info("sink {} has filled the history up to the current trades", store.name());
        }
    }

    /**
     * Rows of the same event have the same write timestamp, so the greater text wins: "(writing)" replaces "(seeding)".
     */
    private void writeProgress(final String state) throws InterruptedException
    {
        write(List.of(RowMapper.progress(store.range().rowId(PROGRESS_ID), position, state, Instant.now())),
            Instant.now());
    }

    private void write(final List<Row> rows, final Instant lastEvent) throws InterruptedException
    {
        renewLease.run();
        binder.send(rows, lastEvent, Instant.now(), runner::send);
        runner.await();
    }

    @Override
    public void close()
    {
        stopAndJoin(CLOSE_TIMEOUT_MS);
    }
}
