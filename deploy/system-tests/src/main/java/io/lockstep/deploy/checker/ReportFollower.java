package io.lockstep.deploy.checker;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.process.Await;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.util.Threads;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Java client with the TRADER role that follows the reports of all clients' accounts, on its own thread. In restless
 * mode it also restarts from its last numbers, pauses until its session has timed out, and asks for snapshots.
 */
final class ReportFollower extends NoOpListener implements AutoCloseable
{
    private static final long STEADY_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long DOWN_MS = 1_000;
    private static final long PAUSE_MS = 13_000;
    /** No gateway may be up for a long while, and the follower must miss nothing all the same. */
    private static final long RECOVERY_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);

    private final Map<Long, Long> lastSeqs = new HashMap<>();
    private final Map<Long, List<Fill>> fillsByOrder = new HashMap<>();
    private final List<Snapshot> snapshots = new ArrayList<>();
    private final List<Violation> findings = new ArrayList<>();
    private final Endpoints endpoints;
    private final Markets markets;
    private final ClientHistory history;
    private final boolean isRestless;
    private final Thread thread;
    private Set<Long> openOrderIds;
    private volatile int fillCount;
    private volatile boolean hasSnapshot;
    private volatile boolean isFinishing;
    private volatile boolean isStopped;

    private record Snapshot(long accountId, long eventSeq, Set<Long> orderIds, List<Balance> balances)
    {
    }

    ReportFollower(
        final Endpoints endpoints, final Markets markets, final ClientHistory history, final boolean isRestless)
    {
        this.endpoints = endpoints;
        this.markets = markets;
        this.history = history;
        this.isRestless = isRestless;
        accountIds().forEach((accountId) -> lastSeqs.put(accountId, 0L));
        thread = Threads.daemon("follower", history.guarded(this::run));
    }

    private Stream<Long> accountIds()
    {
        return IntStream.range(0, Markets.CLIENTS).mapToObj(markets::accountId);
    }

    void start()
    {
        thread.start();
    }

    private void run()
    {
        for (int life = 0; !isStopped; life++)
        {
            final ExchangeClient.Context context = new ExchangeClient.Context()
                .ingressEndpoints(endpoints.nodes().clusterIngress())
                .egressChannel("aeron:udp?endpoint=" + endpoints.nodes().clientHost() + ":0|term-length=1m")
                // The faults are deliberate.
                .errorHandler((error) -> {})
                .keyFile(endpoints.followerKeyFile()).connectTimeoutNs(0).recoveryTimeoutNs(RECOVERY_TIMEOUT_NS)
                .listener(this);
            lastSeqs.forEach(context::followAccount);
            try (ExchangeClient client = ExchangeClient.connect(context))
            {
                client.requestSnapshot(markets.accountId(Markets.CLIENTS - 1 - life % Markets.CLIENTS));
                poll(client);
                rest(PAUSE_MS, RunCounters.Note.FOLLOWER_PAUSES);
                poll(client);
            }
            rest(DOWN_MS, RunCounters.Note.FOLLOWER_RESTARTS);
        }
    }

    private void poll(final ExchangeClient client)
    {
        final long beginNs = System.nanoTime();
        while (!isStopped && (!isRestless || isFinishing || System.nanoTime() - beginNs < STEADY_NS))
        {
            client.idle(client.poll());
        }
    }

    private void rest(final long durationMs, final RunCounters.Note note)
    {
        Await.until(durationMs, () -> isFinishing || isStopped);
        history.tally().add(note, isFinishing ? 0 : 1);
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        final Long lastSeq = lastSeqs.replace(report.accountId(), report.accountSeq());
        if (null != lastSeq && lastSeq + 1 != report.accountSeq())
        {
            add(Violation.Rule.WRONG_MESSAGE, report.accountId(), report + " follows report " + lastSeq);
        }
        if (null != lastSeq && ExecType.TRADE == report.execType())
        {
            fillsByOrder.computeIfAbsent(report.orderId(), (id) -> new ArrayList<>())
                .add(new Fill(report.tradeId(), report.lastPrice(), report.lastQuantity(), report.feeAmount()));
            fillCount++;
        }
    }

    @Override
    public void onSnapshotBegin(final long accountId, final long accountSeq)
    {
        openOrderIds = new TreeSet<>();
        if (accountSeq != lastSeqs.get(accountId))
        {
            add(Violation.Rule.WRONG_MESSAGE, accountId, "snapshot " + accountSeq + " at " + lastSeqs.get(accountId));
        }
    }

    @Override
    public void onSnapshotOrder(final ExecutionReportDecoder order)
    {
        openOrderIds.add(order.orderId());
    }

    @Override
    public void onSnapshotBalances(final BalanceReportDecoder report)
    {
        final List<Balance> balances = new ArrayList<>();
        snapshots.add(new Snapshot(report.accountId(), report.asOfEventSeq(), openOrderIds, balances));
        report.balances().forEach((each) -> balances.add(new Balance(each.assetId(), each.available(), each.held())));
        hasSnapshot = true;
    }

    @Override
    public void onRecoveryFailed(final long accountId, final long lastAccountSeq, final ReplayStatus reason)
    {
        add(Violation.Rule.MISSING_REPORT, accountId, reason + " after report " + lastAccountSeq);
    }

    /** Waits for the last fill, stops, and compares the fills and the snapshots with the events. */
    List<Violation> findings(final EventLedger ledger)
    {
        final List<RecordedOrder> orders = accountIds().map(ledger::orders).flatMap(List::stream).toList();
        final int dueCount = orders.stream().mapToInt((order) -> order.fills().size()).sum();
        isFinishing = true;
        Await.until(Await.TIMEOUT_MS, () -> fillCount >= dueCount && hasSnapshot);
        close();
        for (final RecordedOrder order : orders)
        {
            final List<Fill> fills = fillsByOrder.getOrDefault(order.orderId, List.of());
            if (!order.fills().equals(fills))
            {
                add(fills.size() < order.fills().size() ? Violation.Rule.MISSING_REPORT : Violation.Rule.WRONG_MESSAGE,
                    order.accountId, fills + " in place of " + order.fills());
            }
        }
        if (0 == fillCount || !hasSnapshot)
        {
            history.fail("a follower has seen no fill, or no snapshot");
        }
        snapshots.forEach((snapshot) -> judge(snapshot, ledger));
        history.tally().add(RunCounters.Note.FOLLOWED_FILLS, fillCount);
        history.tally().add(RunCounters.Note.FOLLOWER_SNAPSHOTS, snapshots.size());
        return findings;
    }

    private void judge(final Snapshot snapshot, final EventLedger ledger)
    {
        final long eventSeq = snapshot.eventSeq();
        final Snapshot due = new Snapshot(snapshot.accountId(), eventSeq,
            ledger.orders(snapshot.accountId()).stream()
                .filter((order) -> order.placedSeq() <= eventSeq && eventSeq < order.closedSeq())
                .map((order) -> order.orderId).collect(Collectors.toSet()),
            snapshot.balances().stream().map((balance) -> ledger.balances(snapshot.accountId(), balance.assetId()))
                .map((timeline) -> timeline.entries.get(timeline.indexAt(eventSeq)).value()).toList());
        if (!due.equals(snapshot))
        {
            add(Violation.Rule.WRONG_READ, snapshot.accountId(), snapshot + " in place of " + due);
        }
    }

    private void add(final Violation.Rule rule, final long accountId, final String evidence)
    {
        findings.add(new Violation(rule, "SBE follower of account " + accountId, List.of(evidence)));
    }

    @Override
    public void close()
    {
        isStopped = true;
        Threads.join(thread);
    }
}
