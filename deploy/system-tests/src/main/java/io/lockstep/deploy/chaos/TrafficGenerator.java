package io.lockstep.deploy.chaos;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.TransferRequest;
import io.lockstep.deploy.chaos.fault.ResponseMeter;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.net.MediaDrivers;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;
import io.lockstep.util.Threads;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Client sessions that continuously trade and move funds on their own thread, and record each command in a history. The
 * history may be read once it is closed.
 */
final class TrafficGenerator implements AutoCloseable
{
    static final int INSTRUMENT = new Markets(0).shared();
    static final long PRICE = 1_000;
    /** Seller and buyer never run out of funds. */
    static final long SELLER = new Markets(0).accountId(0);
    static final long BUYER = SELLER + 1;
    static final long WEALTH = 1_000_000_000_000L;

    private static final long POOR = SELLER + 2;
    private static final int SESSIONS = 2;
    /** The first session sends single commands, and the other bursts of this many, which become batches. */
    private static final int BURST_LENGTH = 5;
    private static final int MAX_IN_FLIGHT = 16;
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long FINISH_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(3);
    /** The number of price levels in use. Each sell is followed by a buy at the same price, so the book stays small. */
    private static final int PRICES = 16;

    private final Thread thread = Threads.daemon("traffic", this::run);
    private final List<Session> sessions = new ArrayList<>();
    private final Queue<Long> unknownSentNs = new ConcurrentLinkedQueue<>();
    private final Path aeronDir;
    private final MediaDriver driver;
    private final CommandHistory history;
    private final Random random;
    private final ResponseMeter meter = new ResponseMeter();
    private final long intervalNs;
    private final boolean isOrdersOnly;
    private long tradeCount;
    private volatile boolean isPaused;
    private volatile boolean isFinishing;
    private volatile boolean isClosed;
    private volatile Throwable failure;

    /**
     * Connects and starts sending, in the market of {@link #createMarket}.
     *
     * @param isOrdersOnly true to send only orders that must be accepted.
     */
    TrafficGenerator(
        final Endpoints endpoints, final CommandHistory history, final Random random, final int commandsPerSecond,
        final boolean isOrdersOnly)
    {
        this.history = history;
        this.random = random;
        this.isOrdersOnly = isOrdersOnly;
        intervalNs = TimeUnit.SECONDS.toNanos(SESSIONS) / commandsPerSecond;
        aeronDir = endpoints.instance().aeronDir("traffic");
        driver = MediaDriver.launch(MediaDrivers.context(aeronDir.toString()));
        try
        {
            for (int i = 0; i < SESSIONS; i++)
            {
                sessions.add(new Session(endpoints, 0 == i ? 1 : BURST_LENGTH));
            }
        }
        catch (final RuntimeException ex)
        {
            close();
            throw new CommandFailure("no session with the cluster: " + ex.getMessage(), ex);
        }
        thread.start();
    }

    static void createMarket(final Endpoints endpoints)
    {
        new Markets(0).create(endpoints);
        try (BlockingClient client = endpoints.connect("admin"))
        {
            final MarketSetup setup = new MarketSetup(client);
            setup.deposit(new MarketSetup.Deposit(SELLER, Markets.BASE, WEALTH, "wealth"));
            setup.deposit(new MarketSetup.Deposit(BUYER, Markets.QUOTE, WEALTH, "wealth"));
        }
    }

    static OrderRequest order(final OrderRequest request, final Side side, final long price, final String id)
    {
        return request.reset().accountId(Side.SELL == side ? SELLER : BUYER).instrumentId(INSTRUMENT).side(side)
            .price(price).quantity(1).clientOrderId(id);
    }

    /** Throws if the client thread has failed. */
    ResponseMeter meter()
    {
        if (null != failure)
        {
            throw new CommandFailure("the clients have failed: " + failure, failure);
        }
        return meter;
    }

    /** The commands that were sent from this time on, and have had an unknown outcome. */
    long unknownCount(final long fromNs)
    {
        return unknownSentNs.stream().filter((sentNs) -> sentNs - fromNs >= 0).count();
    }

    void setPaused(final boolean isOn)
    {
        isPaused = isOn;
    }

    /** Stops sending, and waits until every command has a response or has timed out. */
    void finish()
    {
        isFinishing = true;
        Await.require(FINISH_TIMEOUT_MS, () -> !thread.isAlive(), () -> "timed out waiting for the last responses");
        meter();
    }

    /** Call this after {@link #finish}. */
    long batchCount()
    {
        return sessions.stream().mapToLong((session) -> session.client.batchCount()).sum();
    }

    private void run()
    {
        try
        {
            long sendAtNs = System.nanoTime();
            while (!isClosed && (!isFinishing || sessions.stream().anyMatch((each) -> each.client.inFlight() > 0)))
            {
                int workCount = 0;
                for (final Session session : sessions)
                {
                    workCount += session.client.poll();
                }
                if (!isFinishing && !isPaused && System.nanoTime() - sendAtNs >= 0)
                {
                    sendAtNs = Math.max(sendAtNs + intervalNs, System.nanoTime() - intervalNs);
                    sessions.forEach(Session::onDue);
                }
                if (0 == workCount)
                {
                    LockSupport.parkNanos(IDLE_NS);
                }
            }
        }
        catch (final RuntimeException | Error ex)
        {
            failure = ex;
        }
    }

    private TrackedCommand.Kind nextKind()
    {
        final int percent = random.nextInt(100);
        if (isOrdersOnly || percent < 80)
        {
            return 0 == tradeCount % 2 ? TrackedCommand.Kind.SELL : TrackedCommand.Kind.BUY;
        }
        if (percent < 88)
        {
            return TrackedCommand.Kind.DEPOSIT;
        }
        if (percent < 93)
        {
            return TrackedCommand.Kind.TRANSFER;
        }
        return percent < 98 ? TrackedCommand.Kind.WITHDRAWAL : TrackedCommand.Kind.UNAFFORDABLE;
    }

    @Override
    public void close()
    {
        isClosed = true;
        Threads.join(thread, TimeUnit.SECONDS.toMillis(5));
        sessions.forEach(Session::close);
        CloseHelper.quietClose(driver);
        DirectoryTree.delete(aeronDir);
    }

    private final class Session extends TrackedSession
    {
        private final OrderRequest order = new OrderRequest();
        private final TransferRequest transfer = new TransferRequest();
        private final int burstLength;
        private long dueCount;

        Session(final Endpoints endpoints, final int burstLength)
        {
            this.burstLength = burstLength;
            connect(endpoints, aeronDir, MAX_IN_FLIGHT);
        }

        void onDue()
        {
            for (int i = 0 == ++dueCount % burstLength ? burstLength : 0; i > 0; i--)
            {
                send();
            }
        }

        private void send()
        {
            final TrackedCommand.Kind kind = nextKind();
            final long nowNs = System.nanoTime();
            final long correlationId = send(kind, history.nextId());
            if (correlationId >= 0)
            {
                track(correlationId, history.add(kind, nowNs));
                tradeCount += TrackedCommand.Kind.SELL == kind || TrackedCommand.Kind.BUY == kind ? 1 : 0;
            }
        }

        private long send(final TrackedCommand.Kind kind, final String id)
        {
            final long price = PRICE + tradeCount / 2 % PRICES;
            return switch (kind)
            {
                case SELL -> client.newOrder(order(order, Side.SELL, price, id));
                case BUY -> client.newOrder(order(order, Side.BUY, price, id));
                case UNAFFORDABLE -> client.newOrder(order(order, Side.BUY, price, id).accountId(POOR));
                case DEPOSIT -> client.deposit(SELLER, Markets.BASE, 1, id);
                case WITHDRAWAL -> client.withdraw(BUYER, Markets.QUOTE, 1, id);
                case TRANSFER -> client.transfer(transfer.accountId(BUYER)
                    .toAccountId(SELLER).assetId(Markets.QUOTE).amount(1).transferId(id));
            };
        }

        @Override
        void onAnswer(final RejectCode code)
        {
            meter.onResponse();
        }

        @Override
        void onUnknown(final TrackedCommand command)
        {
            unknownSentNs.add(command.sentNs());
        }
    }
}
