package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.DirectClients;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.event.EventView;
import io.lockstep.projection.compact.CompactBuilder;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.service.SteppedExchange;
import io.lockstep.settlement.export.EventReplayer;
import io.lockstep.settlement.export.RecordedEvent;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.MemoryTables;
import io.lockstep.tools.Reply;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A random run of the real core, and a second core that was restored from a backup taken during that run. */
final class RestoreFixture implements RestoredHistory.Source, AutoCloseable
{
    static final int EVENTS_PER_FILE = 200;

    final List<SettlementEvent> lost;
    final int sharedSeq;
    final LossRecords records;
    /** The records of the backup's snapshot, and of the one that the restore takes after the closure. */
    final List<List<byte[]>> snapshots = new ArrayList<>();
    /** The restored cluster's event that cannot be read, or 0. */
    long damagedSeq;
    /** The restored cluster's lowest event that a replay has asked for. */
    long firstReadSeq = Long.MAX_VALUE;
    private final SteppedExchange restored;
    private final CommandSender sender;

    /** A command that the original must reject. */
    record Rejected(ToLongFunction<ExchangeCommands> command) implements ToLongFunction<ExchangeCommands>
    {
        @Override
        public long applyAsLong(final ExchangeCommands to)
        {
            return command.applyAsLong(to);
        }
    }

    RestoreFixture(final Path lossDir, final long seed, final int backupAfter, final int commandCount)
    {
        this(lossDir, seed, backupAfter, commandCount, (send) ->
        {
        });
    }

    /** @param more sends an operator's commands to the original, after the random ones. */
    RestoreFixture(
        final Path lossDir,
        final long seed,
        final int backupAfter,
        final int commandCount,
        final Consumer<Consumer<ToLongFunction<ExchangeCommands>>> more)
    {
        this(lossDir, original(seed, commandCount, more), new SteppedExchange(seed, commandCount), backupAfter);
        System.out.println("seed " + seed + ", backup after " + backupAfter + " of " + commandCount + " commands");
    }

    /** @param restored is behind the original, and becomes the backup after {@code backupAfter} more commands. */
    RestoreFixture(
        final Path lossDir, final SteppedExchange original, final SteppedExchange restored, final int backupAfter)
    {
        lost = events(original);
        this.restored = restored.advance(backupAfter / 2);
        snapshots.add(restored.snapshot());
        restored.advance(backupAfter - backupAfter / 2);
        sharedSeq = restored.events().size();
        // Two restores of one backup never have the same time.
        restored.restartAt(original.nowNs() + new LossRecords(lossDir).all().size() + 1);
        sender = new CommandSender((listener) -> DirectClients.connect(restored, listener));
        assertEquals(RejectCode.NONE, send((to) -> to.closeExchange(ClosureReason.RESTORE, 1L << 20)).rejectCode());
        snapshots.add(restored.snapshot());
        records = new LossRecords(lossDir);
    }

    private static SteppedExchange original(
        final long seed, final int commandCount, final Consumer<Consumer<ToLongFunction<ExchangeCommands>>> more)
    {
        final SteppedExchange original = new SteppedExchange(seed, commandCount).advance(commandCount);
        try (CommandSender operator = new CommandSender((listener) -> DirectClients.connect(original, listener)))
        {
            more.accept((command) ->
            {
                final RejectCode code = operator.send(command).rejectCode();
                assertEquals(command instanceof Rejected, RejectCode.NONE != code, code.name());
            });
        }
        return original;
    }

    private static List<SettlementEvent> events(final SteppedExchange exchange)
    {
        final List<byte[]> events = exchange.events();
        final long chainId = new EventView().wrap(new UnsafeBuffer(events.get(0)), 0).genesis().chainId();
        final List<SettlementEvent> all = new ArrayList<>();
        long position = 0;
        for (final byte[] event : events)
        {
            position = EventStream.positionAfter(position, event.length);
            all.add(new SettlementEvent(all.size() + 1, position,
                new UnsafeBuffer(event).getLong(event.length - Long.BYTES, ByteOrder.LITTLE_ENDIAN), chainId, event));
        }
        return all;
    }

    List<SettlementEvent> restoredEvents()
    {
        return events(restored);
    }

    Reply send(final ToLongFunction<ExchangeCommands> command)
    {
        return sender.send(command);
    }

    long nowNs()
    {
        return restored.nowNs();
    }

    void pass(final Duration duration)
    {
        restored.restartAt(restored.nowNs() + duration.toNanos());
    }

    /** A store that has the lost history's events from one to another. */
    EventStore store(final int firstSeq, final int lastSeq)
    {
        return store(lost.subList(firstSeq - 1, lastSeq));
    }

    static EventStore store(final List<SettlementEvent> events)
    {
        final long firstSeq = events.get(0).eventSeq();
        return new EventStore()
        {
            @Override
            public String name()
            {
                return "store " + firstSeq;
            }

            @Override
            public SinkPosition last()
            {
                return SinkPosition.after(events.getLast());
            }

            @Override
            public void read(final long fromSeq, final Predicate<SettlementEvent> handler)
            {
                int index = (int)Math.max(0, fromSeq - firstSeq);
                while (index < events.size() && handler.test(events.get(index)))
                {
                    index++;
                }
            }
        };
    }

    /** Adds events to an archive, as if a term had {@link #EVENTS_PER_FILE} of them. Returns the files. */
    static List<Path> archive(final Path dir, final List<SettlementEvent> events) throws IOException
    {
        Files.write(Files.createDirectories(dir).resolve(EventArchive.MARKER), new byte[0]);
        final EventArchive archive = new EventArchive(dir);
        final List<Path> files = new ArrayList<>();
        for (int first = 0; first < events.size() - 1; first += EVENTS_PER_FILE)
        {
            final EventFile.Builder builder = new EventFile.Builder((long)files.size() * EventStream.TERM_LENGTH);
            events.subList(first, Math.min(events.size(), first + EVENTS_PER_FILE + 1))
                .forEach((event) -> builder.add(event.buffer(), 0, event.bytes().length));
            final EventFile file = builder.build("the test");
            archive.write(file);
            files.add(archive.path(file.name()));
        }
        return files;
    }

    /** A CQL store that the bridge has filled up to an event. */
    TableStore tables(final int lastSeq)
    {
        return new TableStore(new MemoryTables(lost.subList(0, lastSeq)), Set.of());
    }

    /** A store in the compact layout. One block fails its checksum, unless its number is negative. */
    TableStore compactTables(final long damagedBlock)
    {
        final MemoryTables tables = new MemoryTables(lost);
        final CompactBuilder builder = new CompactBuilder((prefixes) -> List.of());
        lost.forEach((event) -> builder.add(event.bytes()));
        builder.take().stream().filter((row) -> CompactTable.EVENT_BLOCKS == row.key().table()).forEach((row) ->
            tables.add("event_blocks", Map.of("bucket", row.key().values()[0], "block", row.key().last(), "data",
            ByteBuffer.wrap(row.data(), 0, row.data().length - (damagedBlock == row.key().last() ? 1 : 0)))));
        tables.add("settlement_progress", tables.rows("settlement_progress").get(0));
        tables.rows("settlement_progress").get(1).put("id", "pages");
        List.of("order_history", "balance_ledger").forEach((table) -> tables.rows(table).clear());
        return new TableStore(tables, Set.of(TableGroup.ORDERS, TableGroup.LEDGER));
    }

    /** The same, as a release without the audit trail has filled it. */
    TableStore unauditedTables(final int lastSeq)
    {
        final MemoryTables tables = new MemoryTables(lost.subList(0, lastSeq));
        tables.rows("audit_events").clear();
        tables.rows("history_progress").removeIf((row) -> "audit".equals(row.get("id")));
        return new TableStore(tables, Set.of());
    }

    /** A CQL store with all events, of which an operator has had the bridge skip one. */
    TableStore tablesThatSkipped(final long eventSeq)
    {
        final MemoryTables tables = new MemoryTables(lost);
        tables.rows("skipped_events").get(0).put("event_seq", eventSeq);
        return new TableStore(tables, Set.of());
    }

    List<LossRecord> record(final long statedSharedSeq, final TableStore tables, final EventStore... stores)
        throws IOException
    {
        try (LossSources sources = new LossSources())
        {
            List.of(stores).forEach(sources::add);
            sources.add(tables);
            return record(statedSharedSeq, sources);
        }
    }

    List<LossRecord> record(final long statedSharedSeq, final LossSources sources) throws IOException
    {
        try (RestoredHistory history = history())
        {
            return new LossRecorder(records, history, sources).record(statedSharedSeq);
        }
    }

    /** Records from one store that has all events. */
    LossRecord recordAll() throws IOException
    {
        return record(LossRecorder.UNKNOWN, null, store(1, lost.size())).get(0);
    }

    /** Returns the corrections that stay open. */
    List<String> apply(final LossRecord record) throws IOException
    {
        return apply(record, List.of());
    }

    /** @param meanwhile an operator's commands, which come after the applier has read the history. */
    List<String> apply(final LossRecord record, final List<ToLongFunction<ExchangeCommands>> meanwhile)
        throws IOException
    {
        try (RestoredHistory history = history())
        {
            meanwhile.forEach((command) -> assertEquals(RejectCode.NONE, send(command).rejectCode()));
            new CorrectionApplier(history, sender, "alice").apply(record);
        }
        final CorrectionLog log = new CorrectionLog(record);
        return log.openIds().stream().map(log::describe).toList();
    }

    RestoredHistory history()
    {
        return RestoredHistory.read(records.directory(), this, Long.MAX_VALUE);
    }

    @Override
    public List<HistoryStart> snapshots()
    {
        final List<HistoryStart> starts = new ArrayList<>();
        for (final List<byte[]> snapshot : snapshots)
        {
            final HistoryStart start = new HistoryStart();
            snapshot.forEach((record) -> start.onRecord(new UnsafeBuffer(record), 0));
            starts.add(start);
        }
        return starts;
    }

    @Override
    public void readAfter(final Checkpoint last, final EventReplayer.Reader reader) throws IOException
    {
        firstReadSeq = Math.min(firstReadSeq, last.eventSeq() + 1);
        final List<SettlementEvent> events = restoredEvents();
        for (final SettlementEvent event : events.subList((int)last.eventSeq(), events.size()))
        {
            if (damagedSeq == event.eventSeq())
            {
                throw new IOException("event " + damagedSeq + " is damaged");
            }
            if (!reader.onEvent(
                new RecordedEvent().wrap(event.buffer(), 0, event.bytes().length, event.chainHash()), event.position()))
            {
                return;
            }
        }
    }

    @Override
    public boolean continues(final Checkpoint last)
    {
        return damagedSeq != last.eventSeq() + 1 &&
            last.equals(SinkPosition.after(restoredEvents().get((int)last.eventSeq() - 1)).checkpoint());
    }

    /** Takes a snapshot of the restored core, and keeps no other. */
    void replaceSnapshots()
    {
        snapshots.clear();
        snapshots.add(restored.snapshot());
    }

    @Override
    public void close()
    {
        sender.close();
    }
}
