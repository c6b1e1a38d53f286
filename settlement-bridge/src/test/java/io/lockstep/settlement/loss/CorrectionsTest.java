package io.lockstep.settlement.loss;

import io.lockstep.client.ApiKeyRequest;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.MemoryTables;
import io.lockstep.tools.Reply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Cuts random runs of the real core, and applies the corrections to a second core that stopped at the cut. */
@Tag("system")
class CorrectionsTest
{
    private static final int COMMANDS = 1_500;
    private static final int RUNS = Integer.getInteger("loss.runs", 8);

    @TempDir
    private Path directory;

    static LongStream seeds()
    {
        return LongStream.rangeClosed(1, RUNS);
    }

    private RestoreFixture cut(final long seed)
    {
        return new RestoreFixture(directory, seed, new SplittableRandom(seed).nextInt(COMMANDS - 100), COMMANDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldBringTheRestoredCoreToTheLostState(final long seed) throws IOException
    {
        try (RestoreFixture restore = cut(seed))
        {
            final LossRecord record = restore.recordAll();

            assertEquals(restore.sharedSeq, record.sharedSeq());
            assertEquals(List.of(), restore.apply(record));
            assertCorrected(restore);
            assertEquals(
                new HistoryOutcome(restore.lost).settings, new HistoryOutcome(restore.restoredEvents()).settings);
            assertFalse(restore.records.hasOpenCorrections());
        }
    }

    private static void assertCorrected(final RestoreFixture restore)
    {
        final HistoryOutcome lost = new HistoryOutcome(restore.lost);
        final HistoryOutcome corrected = new HistoryOutcome(restore.restoredEvents());
        assertEquals(lost.totals, corrected.totals);
        assertEquals(lost.pendingWithdrawals, corrected.pendingWithdrawals);
        assertEquals(List.of(), corrected.openOrders.entrySet().stream()
            .filter((order) -> !order.getValue().equals(lost.openOrders.get(order.getKey()))).toList(),
            "orders that would trade a second time");
        assertTrue(corrected.idFloor > lost.highestId);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 4})
    void shouldNeedNoSourceButTheCqlStore(final long seed) throws IOException
    {
        try (RestoreFixture restore = cut(seed))
        {
            final LossRecord record = restore.record(restore.sharedSeq, restore.tables(restore.lost.size())).get(0);

            assertEquals(List.of(), restore.apply(record));
            assertCorrected(restore);
            assertEquals(
                new HistoryOutcome(restore.lost).settings, new HistoryOutcome(restore.restoredEvents()).settings);
        }
    }

    @Test
    void shouldNeedNoSourceButTheBlocksOfACompactStore() throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            final LossRecord record = restore.record(restore.sharedSeq, restore.compactTables(-1)).get(0);

            assertEquals(List.of(), restore.apply(record));
            assertCorrected(restore);
            assertEquals(
                new HistoryOutcome(restore.lost).settings, new HistoryOutcome(restore.restoredEvents()).settings);
        }
    }

    @Test
    void shouldStayClosedWhenABlockOfLostEventsIsDamaged() throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            assertMustReconcile(restore,
                restore.record(restore.sharedSeq, restore.compactTables(CompactLayout.blockOf(restore.lost.size()))));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldFillTheGapBeforeTheJournalFromTheRowsOfAnEarlierRelease(final long seed) throws IOException
    {
        try (RestoreFixture restore = cut(seed))
        {
            final int third = (restore.lost.size() - restore.sharedSeq) / 3;
            final LossRecord record = restore.record(restore.sharedSeq,
                restore.unauditedTables(restore.lost.size() - third / 2),
                restore.store(restore.lost.size() - third, restore.lost.size())).get(0);

            assertTrue(Files.readString(record.folder().resolve("README.txt")).contains("changes of API keys"));
            assertEquals(List.of(), restore.apply(record).stream().filter((open) -> !open.contains("MARKET") &&
                !open.contains("UNKNOWN_INSTRUMENT") && !open.contains("RECONCILE")).toList(),
                "only a market lacks fields in its row");
            assertCorrected(restore);
        }
    }

    @Test
    void shouldAddWhatALaterSourceKnowsWithoutCountingAnythingTwice() throws IOException
    {
        try (RestoreFixture restore = cut(2))
        {
            final EventStore half = restore.store(1, (restore.sharedSeq + restore.lost.size()) / 2);
            final LossRecord first = restore.record(LossRecorder.UNKNOWN, null, half).get(0);
            assertEquals(List.of(), restore.record(LossRecorder.UNKNOWN, null, half));
            assertEquals(List.of(), restore.apply(first));

            final LossRecord second = restore.recordAll();

            assertEquals(List.of(new EventRange(half.last().eventSeq() + 1, restore.lost.size())), second.ranges());
            assertEquals(List.of(), restore.apply(second));
            assertCorrected(restore);
        }
    }

    @Test
    void shouldRestoreAndRevokeKeys() throws IOException
    {
        try (RestoreFixture restore = new RestoreFixture(directory, 1, 0, 0, (send) ->
        {
            LongStream.of(1, 2).forEach((digest) -> send.accept((to) -> to.putApiKey(new ApiKeyRequest()
                .action(ApiKeyAction.CREATE).digest(-digest, digest).name("key" + digest).permissions(16)
                .keyVersion(1).sealed(new byte[]{1, 2, 3}))));
            send.accept((to) -> to.revokeApiKey(-1, 1));
        }))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));

            final Map<String, String> settings = new HistoryOutcome(restore.restoredEvents()).settings;
            assertEquals("revoked", settings.get("key 1"));
            assertTrue(settings.containsKey("key 2"));
            assertEquals(new HistoryOutcome(restore.lost).settings, settings);
        }
    }

    @Test
    void shouldTakeARetryOfALostWithdrawalAsADuplicate() throws IOException
    {
        try (RestoreFixture restore = new RestoreFixture(directory, 1, 0, COMMANDS))
        {
            final LossRecord record = restore.recordAll();
            final List<Correction> withdrawals = corrections(record, CorrectionAction.WITHDRAW);
            restore.apply(record);
            assertEquals(RejectCode.NONE, restore.send(ExchangeCommands::openExchange).rejectCode());

            assertFalse(withdrawals.isEmpty());
            for (final Correction it : withdrawals)
            {
                final Reply reply = restore.send((to) ->
                    to.withdraw(it.accountId(), it.integer("assetId"), it.number("units"), it.transferId()));
                assertTrue(reply.applied() && reply.duplicate(), reply::toString);
            }
            assertCorrected(restore);
        }
    }

    private static List<Correction> corrections(final LossRecord record, final CorrectionAction action)
        throws IOException
    {
        final CorrectionLog log = new CorrectionLog(record);
        return log.openIds().stream().map(log::correction).filter((it) -> action == it.action()).toList();
    }

    @Test
    void shouldNotRepeatACorrectionWhoseOutcomeAndTransferIdAreForgotten() throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            final LossRecord record = restore.recordAll();
            restore.apply(record);
            Files.delete(record.folder().resolve("corrections.log"));
            restore.pass(Duration.ofDays(8));

            assertEquals(List.of(), restore.apply(record));
            assertEquals(new HistoryOutcome(restore.lost).totals, new HistoryOutcome(restore.restoredEvents()).totals);
        }
    }

    @Test
    void shouldKeepAFailedCorrectionOpen() throws IOException
    {
        try (RestoreFixture restore = new RestoreFixture(directory, 1, 0, COMMANDS))
        {
            final LossRecord record = restore.recordAll();
            final Correction deposit = corrections(record, CorrectionAction.DEPOSIT).stream()
                .filter((it) -> new HistoryOutcome(restore.restoredEvents()).settings.containsKey(
                "account " + it.accountId())).findFirst().orElseThrow();
            assertEquals(RejectCode.NONE, restore.send((to) -> to.deposit(
                deposit.accountId(), deposit.integer("assetId"), deposit.number("units") + 1, deposit.transferId()))
                .rejectCode());

            final List<String> open = restore.apply(record);

            assertEquals(1, open.size(), open::toString);
            assertTrue(open.get(0).endsWith(deposit.transferId() + ": FAILED, DUPLICATE_TRANSFER_ID"), open::toString);
            assertTrue(restore.records.hasOpenCorrections());
            assertEquals(open, restore.apply(record));
        }
    }

    @Test
    void shouldLeaveOutADeletedLineAndRefuseAChangedOne() throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            final LossRecord record = restore.recordAll();
            final Path file = record.folder().resolve("corrections.csv");
            final List<String> lines = Files.readAllLines(file);
            final int eventCount = restore.restoredEvents().size();

            Files.write(file, List.of(lines.get(0), lines.get(1) + "0"));
            assertTrue(assertThrows(LossException.class, () -> restore.apply(record)).getMessage().contains("line 2"));
            Files.write(file, new byte[0]);
            assertTrue(assertThrows(LossException.class, () -> restore.apply(record)).getMessage().contains("header"));
            Files.write(file, List.of(lines.get(0)));

            assertEquals(List.of(), restore.apply(record));
            assertEquals(eventCount, restore.restoredEvents().size());
            assertTrue(Files.readString(record.folder().resolve("corrections.log")).contains("1.1,PRUNED"));
        }
    }

    @Test
    void shouldApplyTheLinesThatASpreadsheetHasSaved() throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            final LossRecord record = restore.recordAll();
            final Path file = record.folder().resolve("corrections.csv");
            Files.writeString(file, Files.readAllLines(file).stream()
                .map((line) -> '"' + line.replace(",", "\";\"") + "\"\r\n").collect(Collectors.joining()),
                StandardCharsets.UTF_16);

            assertEquals(List.of(), restore.apply(record));
            assertFalse(Files.readString(record.folder().resolve("corrections.log")).contains("PRUNED"));
        }
    }

    @Test
    void shouldRefuseAnOpenExchangeAndAChangedRecord() throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            final LossRecord record = restore.recordAll();
            restore.send(ExchangeCommands::openExchange);
            assertTrue(assertThrows(LossException.class, () -> restore.apply(record)).getMessage().contains("closed"));

            restore.send((to) -> to.closeExchange(ClosureReason.OPERATOR, 0));
            assertEquals(List.of(), restore.apply(record));

            Files.writeString(record.folder().resolve("money.csv"), "1", StandardOpenOption.APPEND);
            assertTrue(assertThrows(LossException.class, () -> restore.apply(record)).getMessage()
                .contains("money.csv is missing or was changed"));
        }
    }

    /** Restores the backup after 300 commands and corrects it. Returns a store with that exchange's events. */
    private EventStore correctedExchange() throws IOException
    {
        try (RestoreFixture restore = new RestoreFixture(directory, 4, 300, COMMANDS))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));
            return RestoreFixture.store(restore.restoredEvents());
        }
    }

    @Test
    void shouldRefuseALaterBackupOfAHistoryThatWasCorrected() throws IOException
    {
        final EventStore corrected = correctedExchange();
        try (RestoreFixture restore = new RestoreFixture(directory, 4, 900, COMMANDS))
        {
            assertTrue(assertThrows(LossException.class, () -> restore.record(restore.sharedSeq, null, corrected))
                .getMessage().contains("twice"));
        }
    }

    @Test
    void shouldNotCountAHistoryBesideItsCorrections() throws IOException
    {
        final EventStore corrected = correctedExchange();
        try (RestoreFixture restore = new RestoreFixture(directory, 4, 300, COMMANDS))
        {
            // These two stores were down, and so were never rebuilt.
            final int lastSeq = restore.lost.size();
            for (final LossRecord record :
                restore.record(restore.sharedSeq, restore.tables(lastSeq), corrected, restore.store(1, lastSeq)))
            {
                assertEquals(List.of(), restore.apply(record));
            }
            assertEquals(new HistoryOutcome(restore.lost).totals, new HistoryOutcome(restore.restoredEvents()).totals);
        }
    }

    @Test
    void shouldStayClosedWhenAppliedCorrectionsReachedNoSource() throws IOException
    {
        correctedExchange();
        try (RestoreFixture restore = new RestoreFixture(directory, 4, 300, COMMANDS))
        {
            // The bridge was still filling its new journal.
            assertMustReconcile(restore, restore.record(restore.sharedSeq, null, restore.store(1, 10)));
        }
    }

    @Test
    void shouldStayClosedWhenLostEventsAreInNoSource() throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            final int lastSeq = restore.lost.size();
            assertMustReconcile(restore, restore.record(restore.sharedSeq, null, restore.store(lastSeq, lastSeq)));
        }
    }

    @Test
    void shouldStayClosedWhenTheListIsEmptyAndASourceWasNotRead() throws IOException
    {
        try (RestoreFixture restore = cut(1); LossSources sources = new LossSources())
        {
            sources.onUnknown("Kafka was not read");
            assertMustReconcile(restore, restore.record(restore.sharedSeq, sources));
        }
    }

    @Test
    void shouldStayClosedWhenOneSourceListsChangesAndAnotherWasNotRead() throws IOException
    {
        try (RestoreFixture restore = cut(1); LossSources sources = new LossSources())
        {
            sources.add(restore.store(1, restore.lost.size()));
            sources.onUnknown("Kafka was not read");
            assertMustReconcile(restore, restore.record(restore.sharedSeq, sources));
        }
    }

    @Test
    void shouldStayClosedWhenASourceBreaksTheHashChain() throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            final List<SettlementEvent> events = new ArrayList<>(restore.lost);
            final SettlementEvent last = events.getLast();
            events.set(events.size() - 1, new SettlementEvent(
                last.eventSeq(), last.position(), last.chainHash() + 1, last.chainId(), last.bytes()));

            assertMustReconcile(restore, restore.record(restore.sharedSeq, null, RestoreFixture.store(events)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "no audit trail", "no history tables", "an unfinished fill", "a skipped event", "late order tables"})
    void shouldStayClosedWhenTheCqlStoreHasOnlyAPart(final String lack) throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            final int lastSeq = restore.lost.size();
            final TableStore tables = switch (lack)
            {
                case "no audit trail" -> restore.unauditedTables(lastSeq);
                case "no history tables" ->
                    new TableStore(new MemoryTables(restore.lost), Set.of(TableGroup.ORDERS));
                case "an unfinished fill" ->
                    new TableStore(new MemoryTables(restore.lost).fillingOrders(), Set.of());
                case "late order tables" ->
                {
                    final MemoryTables late = new MemoryTables(restore.lost);
                    late.add("history_progress", Map.of("id", "orders", "since_seq", lastSeq, "event_seq", lastSeq));
                    yield new TableStore(late, Set.of());
                }
                default -> restore.tablesThatSkipped(lastSeq);
            };

            assertMustReconcile(restore, restore.record(restore.sharedSeq, tables));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldMoveMoneyOnceWhenTheAuditTrailWasInterrupted(final long seed) throws IOException
    {
        try (RestoreFixture restore = cut(seed))
        {
            final MemoryTables tables = new MemoryTables(restore.lost);
            tables.rows("history_progress").stream().filter((row) -> "audit".equals(row.get("id")))
                .forEach((row) -> row.put("since_seq", (long)restore.lost.size()));

            restore.apply(restore.record(restore.sharedSeq, new TableStore(tables, Set.of())).get(0));

            assertEquals(new HistoryOutcome(restore.lost).totals, new HistoryOutcome(restore.restoredEvents()).totals);
        }
    }

    @Test
    void shouldFindOrdersInBucketsThatBeganWhileTheirTablesWereOmitted() throws IOException
    {
        try (RestoreFixture restore = cut(1))
        {
            final MemoryTables tables = new MemoryTables(restore.lost);
            tables.rows("order_history").forEach((row) -> row.put("bucket", 7L));
            tables.add("history_progress", Map.of("id", "orders", "since_seq", 2L, "event_seq", 1L << 20));

            final LossRecord record = restore.record(restore.sharedSeq, new TableStore(tables, Set.of())).get(0);

            assertEquals(List.of(), restore.apply(record));
            assertCorrected(restore);
        }
    }

    @Test
    void shouldCloseAgainOnceWhenALaterSourceIsDamaged() throws IOException
    {
        try (RestoreFixture restore = cut(1); LossSources sources = new LossSources())
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));
            sources.onUnknown("another bridge's journal is damaged");

            final List<LossRecord> made = restore.record(LossRecorder.UNKNOWN, sources);

            assertEquals(1, made.size());
            assertMustReconcile(restore, made);
            assertEquals(List.of(), restore.record(LossRecorder.UNKNOWN, sources));
        }
    }

    private static void assertMustReconcile(final RestoreFixture restore, final List<LossRecord> made)
        throws IOException
    {
        final List<String> open = restore.apply(made.get(0));
        assertTrue(open.stream().anyMatch((it) -> it.contains(" RECONCILE")), open::toString);
        assertTrue(restore.records.hasOpenCorrections());
    }

    @Test
    void shouldCarryARecordOverToASecondRestoreOfAnotherBackup() throws IOException
    {
        final LossRecord first;
        try (RestoreFixture restore = new RestoreFixture(directory, 4, 300, COMMANDS))
        {
            first = restore.recordAll();
        }
        try (RestoreFixture restore = new RestoreFixture(directory, 4, 900, COMMANDS))
        {
            assertTrue(assertThrows(LossException.class, () -> restore.apply(first)).getMessage().contains("undone"));

            // The stores have been rebuilt, so only the first record has the lost events.
            final LossRecord second = restore.record(restore.sharedSeq, (TableStore)null).get(0);

            assertEquals(List.of(), new CorrectionLog(first).openIds());
            assertEquals(List.of(), restore.apply(second));
            assertCorrected(restore);
        }
    }
}
