package io.lockstep.gateway.report;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.service.SteppedExchange;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Over the oracle's streams, each replayed report has the bytes of the one that the service sent. After each command,
 * the reports alone give the open orders of a snapshot.
 */
class ReplayOracleTest
{
    private static final long FIRST_SEED = Long.getLong("lockstep.seed", 1);
    private static final long SEEDS = Long.getLong("lockstep.seeds", 2);
    private static final int COMMANDS = Integer.getInteger("lockstep.commands", 3_000);

    private final Set<String> reached = new TreeSet<>();

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void shouldReplayTheReportsOfTheService(@TempDir final Path directory)
    {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++)
        {
            final ReportStore.Settings settings =
                new ReportStore.Settings(directory.resolve("" + seed), 1, Long.MAX_VALUE, 10_000_000);
            final Map<Long, List<DirectBuffer>> sent;
            try (ReportStore store = new ReportStore(settings, () -> 1, () -> 1))
            {
                sent = play(seed, ReportRecorder.of(store));
            }
            try (ReportStore restarted = new ReportStore(settings, () -> 1, () -> 1))
            {
                restarted.onVerified(0);
                final String name = "seed " + seed;
                sent.forEach((accountId, reports) -> assertReplays(restarted, accountId, reports, name));
            }
        }
        assertEquals(List.of(), Stream.of("NEW PENDING_NEW", "NEW PENDING_TRIGGER", "TRIGGERED NEW", "TRADE FILLED",
            "REPLACED PARTIALLY_FILLED", "CANCELED CANCELED", "EXPIRED EXPIRED", "EXPIRED FILLED")
            .filter((goal) -> !reached.contains(goal)).toList(), "not reached");
    }

    private static Map<Long, List<DirectBuffer>> play(final long seed, final EventRecorder recorder)
    {
        final List<Command> commands = OracleRun.commands(seed, COMMANDS, FeatureLevel.LATEST);
        final SteppedExchange exchange = new SteppedExchange(commands, FeatureLevel.LATEST);
        final Supplier<List<DirectBuffer>> watched = exchange.watchReports();
        final Map<Long, List<DirectBuffer>> sent = new HashMap<>();
        final ReadModel model = new ReadModel();
        final Map<Long, OpenOrderTracker> trackers = new HashMap<>();
        model.listen(recorder);
        recorder.follow(model, 0, 0);
        for (final Command command : commands)
        {
            exchange.apply(command);
            watched.get().forEach((report) ->
                sent.computeIfAbsent(decode(report).accountId(), (id) -> new ArrayList<>()).add(report));
            for (final byte[] event : exchange.eventsAfter(model.eventSeq()))
            {
                model.apply(new UnsafeBuffer(event), 0);
                recorder.onEvent(new UnsafeBuffer(event), 0, model.eventSeq(), 0);
            }
            watched.get().stream().map(ReplayOracleTest::decode).forEach((report) ->
                trackers.computeIfAbsent(report.accountId(), (id) -> new OpenOrderTracker()).onReport(report));
            trackers.forEach((accountId, tracker) -> assertEquals(
                OpenOrderTracker.ordersIn(model, accountId), tracker.orders(), () -> "seed " + seed + ": " + command));
            assertEquals(exchange.core().openOrderCount(),
                trackers.values().stream().mapToLong((tracker) -> tracker.orders().size()).sum());
        }
        return sent;
    }

    private void assertReplays(
        final ReportStore store, final long accountId, final List<DirectBuffer> sent, final String name)
    {
        final ReplayEncoder encoder = new ReplayEncoder(1, 1);
        for (int index = 0; index < sent.size(); )
        {
            final ReportPage page = store.after(accountId, index, 0).join();
            assertFalse(page.reports().isEmpty(), name + ": " + page.status() + " after " + index);
            for (final ChangeReport report : page.reports())
            {
                final byte[] bytes = encoder.report(report);
                final DirectBuffer live = sent.get(index++);
                final DirectBuffer replayed = new UnsafeBuffer(bytes, ReplayEncoder.ENTRY_OFFSET, live.capacity());
                assertEquals(live, replayed, () -> name + "\n" + decode(live) + "\n" + decode(replayed));
                reached.add(decode(live).execType() + " " + decode(live).orderStatus());
            }
        }
    }

    private static ExecutionReportDecoder decode(final DirectBuffer report)
    {
        return new ExecutionReportDecoder().wrapAndApplyHeader(report, 0, new MessageHeaderDecoder());
    }
}
