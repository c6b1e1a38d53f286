package io.lockstep.gateway.firms;

import io.aeron.Aeron;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.trading.TradingClient;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Firms with the client's defaults, against node processes that are killed. */
@Tag("system")
@Tag("slow")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class SbeFirmsTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final int FAILOVERS = Integer.getInteger("firms.failovers", 3);
    private static final int PAUSES = Integer.getInteger("firms.pauses", 1);
    private static final int SESSIONS = Integer.getInteger("firms.sessions", 40);
    /** Longer than the timeout of a session. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(13);
    private static final int ORDERS_PER_HIT = 200;
    private static final int MEASURED_S = 20;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicLong answeredCount = new AtomicLong();
    private volatile boolean isStopping;
    @TempDir
    private Path directory;
    private ProcessExchange exchange;

    @AfterEach
    void stop() throws InterruptedException
    {
        isStopping = true;
        threads.shutdownNow();
        threads.awaitTermination(1, TimeUnit.MINUTES);
        exchange.close();
    }

    @Test
    void shouldKeepPositionAndOpenOrders() throws IOException, InterruptedException, ExecutionException
    {
        System.out.println("seed " + SEED);
        exchange = new ProcessExchange(directory);
        exchange.start(0);
        final long beginNs = System.nanoTime();
        final Future<?> neighbour = threads.submit(this::sellAtFullRate);
        final Future<Integer> failovers = threads.submit(this::killLeaders);
        try (TradingClient client = TradingClient.connect(
            exchange.cluster.ingressEndpoints(), exchange.cluster.keyFile(TestPrincipals.TRADER_1002)))
        {
            final Random random = new Random(SEED);
            final BookkeepingFirm firm = new BookkeepingFirm(client, random);
            for (int pauses = 0; !neighbour.isDone() && (pauses < PAUSES || !failovers.isDone()); )
            {
                firm.step();
                if (pauses < PAUSES && 0 == random.nextInt(100))
                {
                    final long endNs = System.nanoTime() + PAUSE_NS;
                    Await.until("the end of the pause", () -> System.nanoTime() - endNs > 0);
                    System.out.println("pause " + ++pauses + ": " + firm);
                }
            }
            isStopping = true;
            neighbour.get();
            firm.step();
            firm.step();

            assertEquals(FAILOVERS, failovers.get());
            firm.assertBooksEqualTheExchanges();
            System.out.println(firm + "; the neighbour's orders: " + answeredCount + " in " +
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNs) + " s");
        }
    }

    /** Each order closes at once, so that the exchange evicts the firm's closed orders as early as it can. */
    private void sellAtFullRate()
    {
        final OrderRequest order = new OrderRequest().accountId(1001).instrumentId(TestTrading.INSTRUMENT)
            .side(Side.SELL).timeInForce(TimeInForce.IOC).quantity(100);
        final long bid = Long.parseLong(BookkeepingFirm.PRICE.replace(".", ""));
        try (ExchangeClient client = ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(exchange.cluster.ingressEndpoints())
            .listener(new NoOpListener())
            .keyFile(exchange.cluster.keyFile(TestPrincipals.TRADER_1001))))
        {
            long sentCount = 0;
            while (!Thread.currentThread().isInterrupted() && (!isStopping || client.inFlight() > 0))
            {
                order.price(0 == sentCount % ORDERS_PER_HIT ? bid : bid + 1).clientOrderId("n" + sentCount);
                if (!isStopping && client.newOrder(order) >= 0)
                {
                    sentCount++;
                }
                else
                {
                    client.idle(client.poll());
                    answeredCount.set(sentCount - client.inFlight());
                }
            }
        }
    }

    private int killLeaders() throws IOException
    {
        int count = 0;
        while (count < FAILOVERS && !isStopping)
        {
            // A killed node replays its log from the last snapshot, and no node lives until its scheduled one.
            exchange.takeSnapshot();
            final long before = answeredCount.get();
            Await.until("the neighbour trades", () -> answeredCount.get() > before + 20_000);
            final int leaderId = exchange.awaitLeader();
            exchange.nodes.kill(leaderId);
            exchange.awaitLeader();
            exchange.startNode(leaderId);
            exchange.nodes.awaitReady(leaderId);
            System.out.println("failover " + ++count + ", after " + answeredCount + " orders of the neighbour");
        }
        return count;
    }

    @Test
    void shouldBringEverySessionBackAfterAFailover() throws IOException
    {
        exchange = new ProcessExchange(directory);
        exchange.start(SESSIONS);
        printMemory("without sessions");
        try (Aeron aeron = Aeron.connect(
            new Aeron.Context().aeronDirectoryName(exchange.cluster.clientAeronDirectoryName()));
            SessionCrowd crowd = new SessionCrowd())
        {
            for (long firm = ProcessExchange.FIRST_FIRM; firm < ProcessExchange.FIRST_FIRM + SESSIONS; firm++)
            {
                crowd.add(exchange.contextOf(firm).aeron(aeron), firm);
            }
            final int traderCount = SESSIONS / 10;
            final long orderCount = (long)MEASURED_S * traderCount * SessionCrowd.ORDERS_PER_TRADER_AND_S;
            crowd.startTrading(traderCount);
            for (final String phase : List.of("cold", "warm"))
            {
                crowd.latenciesNs.reset();
                Await.until("the orders", () -> 0 == crowd.poll() && crowd.latenciesNs.getTotalCount() >= orderCount);
                System.out.printf("%d sessions, of which %d trade, %s: median %.1f ms, p99 %.1f ms%n", SESSIONS,
                    traderCount, phase, crowd.latenciesNs.getValueAtPercentile(50) / 1e6,
                    crowd.latenciesNs.getValueAtPercentile(99) / 1e6);
            }
            printMemory("with sessions");

            final int leaderId = exchange.awaitLeader();
            final long killNs = System.nanoTime();
            exchange.nodes.kill(leaderId);
            crowd.callRoll();
            Await.until("an answer for every session", () -> 0 == crowd.poll());

            System.out.println("all are back after " + (System.nanoTime() - killNs) / 1_000_000 + " ms, and " +
                crowd.endedSessions.size() + " had to log on again");
            assertEquals(List.of(), crowd.rejects);
        }
    }

    private void printMemory(final String when) throws IOException
    {
        for (int nodeId = 0; nodeId < ProcessExchange.NODES; nodeId++)
        {
            System.out.println(when + ", node " + nodeId + (nodeId == exchange.awaitLeader() ? " (leader)" : "") +
                ": " + exchange.nodes.memoryMib(nodeId, "RssAnon") + " MiB of its own, " +
                exchange.nodes.memoryMib(nodeId, "RssShmem") + " MiB shared");
        }
    }
}
