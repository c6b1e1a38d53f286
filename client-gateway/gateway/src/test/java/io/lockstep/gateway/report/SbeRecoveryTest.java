package io.lockstep.gateway.report;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.QuoteRequest;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.testing.TestPrincipals;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The Java client against a real node and gateway. {@code -Dreplay.orders=N} sets the size of the replay. */
@Tag("system")
class SbeRecoveryTest extends NoOpListener
{
    private static final long ALICE = 1001;
    private static final int ORDERS = Integer.getInteger("replay.orders", 300);

    @TempDir
    private Path directory;
    private final List<String> seen = new ArrayList<>();
    private FixExchange exchange;
    private long lastSeq;

    @BeforeEach
    void start()
    {
        exchange = new FixExchange(directory);
    }

    @AfterEach
    void stop()
    {
        exchange.close();
    }

    private ExchangeClient.Context context(final String principal)
    {
        return new ExchangeClient.Context().ingressEndpoints(exchange.cluster.ingressEndpoints())
            .keyFile(exchange.cluster.keyFile(principal)).listener(this);
    }

    static void pollUntil(final ExchangeClient client, final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            assertFalse(Thread.interrupted(), "timed out");
            client.idle(client.poll());
        }
    }

    private void assertFollows(final String principal, final long fromSeq, final String... expected)
    {
        seen.clear();
        lastSeq = fromSeq;
        try (ExchangeClient client = ExchangeClient.connect(context(principal).followAccount(ALICE, fromSeq)))
        {
            pollUntil(client, () -> seen.size() >= expected.length);
        }
        assertEquals(List.of(expected), seen);
    }

    /** Each expiring order has two reports, and so has the bid with its fill. */
    private long trade()
    {
        try (ExchangeClient client = ExchangeClient.connect(context(TestPrincipals.TRADER_1001)))
        {
            final OrderRequest order =
                new OrderRequest().accountId(ALICE).instrumentId(1).side(Side.BUY).price(1_000).quantity(3_000_000);
            for (int i = 0; i <= ORDERS; i++)
            {
                order.clientOrderId("o" + i).timeInForce(i < ORDERS ? TimeInForce.IOC : TimeInForce.GTC);
                pollUntil(client, () -> client.newOrder(order) >= 0);
            }
            pollUntil(client, () -> 0 == client.inFlight());
        }
        exchange.ok(FixExchange.BOB, "POST", "/api/v3/order", "symbol=BTCUSDT&side=SELL&type=MARKET&quantity=1");
        return 2L * ORDERS + 2;
    }

    @Test
    void shouldReplayAfterARestartOfTheGatewayAndSendASnapshotBeyondTheWindow()
    {
        final long last = trade();
        final String[] snapshot = {"snapshot " + last, "open 2000000", "held [0, 2000000000]"};
        exchange.stopGateway();
        exchange.startGateway();

        for (int round = Integer.getInteger("replay.rounds", 1); round > 0; round--)
        {
            replayBesideAnotherUser(last);
        }
        assertFollows(TestPrincipals.TRADER_1001, ExchangeClient.FROM_SNAPSHOT, snapshot);
        assertFollows(TestPrincipals.TRADER_1002, 0, "NOT_SUPPORTED");

        exchange.stopGateway();
        IoUtil.delete(directory.resolve("api.keys.model.reports").toFile(), false);
        exchange.startGateway();
        assertFollows(TestPrincipals.TRADER_1001, 1, "EXPIRED", snapshot[0], snapshot[1], snapshot[2]);
    }

    private void replayBesideAnotherUser(final long last)
    {
        final long beginNs = System.nanoTime();
        final CompletableFuture<Void> replay =
            CompletableFuture.runAsync(() -> assertFollows(TestPrincipals.TRADER_1001, 0, "fill " + last));
        final long besideUs = p99OfOrdersUs(replay::isDone);
        replay.join();
        final long elapsedNs = System.nanoTime() - beginNs;
        System.out.println(last + " reports in " + elapsedNs / 1_000_000 + " ms, with the logon; another user's p99 " +
            besideUs + " us, and alone " + p99OfOrdersUs(() -> System.nanoTime() - beginNs > 2 * elapsedNs) + " us");
    }

    private long p99OfOrdersUs(final BooleanSupplier isDone)
    {
        final Histogram latenciesUs = new Histogram(2);
        while (!isDone.getAsBoolean())
        {
            final long beginNs = System.nanoTime();
            exchange.ok(FixExchange.BOB, "POST", "/api/v3/order",
                "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=IOC&quantity=1&price=1&newClientOrderId=n" + beginNs);
            latenciesUs.recordValue((System.nanoTime() - beginNs) / 1_000);
        }
        return latenciesUs.getValueAtPercentile(99);
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        if (++lastSeq != report.accountSeq() || ExecType.TRADE == report.execType())
        {
            seen.add((lastSeq == report.accountSeq() ? "fill " : "out of order ") + report.accountSeq());
        }
    }

    @Override
    public void onSnapshotBegin(final long accountId, final long accountSeq)
    {
        seen.add("snapshot " + accountSeq);
    }

    @Override
    public void onSnapshotOrder(final ExecutionReportDecoder order)
    {
        seen.add("open " + order.leavesQuantity());
    }

    @Override
    public void onSnapshotBalances(final BalanceReportDecoder report)
    {
        final Map<Integer, Long> held = new TreeMap<>();
        report.balances().forEach((balance) -> held.put(balance.assetId(), balance.held()));
        seen.add("held " + held.values());
    }

    @Override
    public void onRecoveryFailed(final long accountId, final long lastAccountSeq, final ReplayStatus reason)
    {
        seen.add(reason.name());
    }

    @Test
    void shouldCancelOnlyTheOrdersAndQuotesOfTheSessionThatEnds()
    {
        final OrderRequest order =
            new OrderRequest().accountId(ALICE).instrumentId(1).side(Side.BUY).price(1_000).quantity(3_000_000);
        final QuoteRequest quotes = new QuoteRequest().accountId(ALICE).instrumentId(1).bid(900, 1_000_000);
        final Supplier<ExchangeClient> clients = () -> ExchangeClient.connect(
            context(TestPrincipals.TRADER_1001).listener(new NoOpListener()).cancelOnDisconnect(true));
        final Supplier<String> open = () -> exchange.ok(FixExchange.ALICE, "GET", "/api/v3/openOrders", "");
        try (ExchangeClient backup = clients.get())
        {
            try (ExchangeClient primary = clients.get())
            {
                pollUntil(backup, () -> backup.newOrder(order.clientOrderId("kept")) >= 0);
                pollUntil(backup, () -> 0 == backup.inFlight());
                pollUntil(primary, () -> primary.newOrder(order.clientOrderId("gone")) >= 0);
                pollUntil(primary, () -> primary.replaceQuotes(quotes) >= 0);
                pollUntil(primary, () -> open.get().contains("q:") && open.get().contains("gone"));
            }
            pollUntil(backup, () -> !open.get().contains("q:"));
            assertFalse(open.get().contains("gone"));
            assertTrue(open.get().contains("kept"));
        }
    }
}
