package io.lockstep.deploy.chaos;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.OrderRequest;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.net.MediaDrivers;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Overloads the exchange: one session sends orders as fast as its client takes them, beside a light user with one order
 * at a time. Both run on the caller's thread, so a starved harness favours neither.
 */
final class OrderFlooder implements AutoCloseable
{
    /** Enough accounts that the client's per-account limit of orders in flight does not slow the flood. */
    private static final int ACCOUNTS = 512;
    private static final long FIRST_ACCOUNT_ID = 500_000;
    private static final int INSTRUMENT = new Markets(0).own(0);
    /** The flood ends at either limit. Each of its orders is later read from every node. */
    private static final int MAX_ORDERS = 100_000;
    private static final long MAX_DURATION_NS = TimeUnit.SECONDS.toNanos(6);
    private static final int ORDERS_BETWEEN_POLLS = 1_024;

    private final FloodTally tally = new FloodTally();
    private final OrderRequest order = new OrderRequest();
    private final Endpoints endpoints;
    private final CommandHistory history;
    private final Path aeronDir;
    private final MediaDriver driver;

    /** @param history receives the orders of both sessions, for the comparison with the events. */
    OrderFlooder(final Endpoints endpoints, final CommandHistory history)
    {
        this.endpoints = endpoints;
        this.history = history;
        try (BlockingClient admin = endpoints.connect("admin"))
        {
            final MarketSetup setup = new MarketSetup(admin);
            setup.createAccounts(FIRST_ACCOUNT_ID, ACCOUNTS + 2);
            setup.depositAll(ACCOUNTS + 2, (index) -> new MarketSetup.Deposit(FIRST_ACCOUNT_ID + index,
                0 == index % 2 ? Markets.BASE : Markets.QUOTE, TrafficGenerator.WEALTH, "wealth"));
        }
        aeronDir = endpoints.instance().aeronDir("flood");
        driver = MediaDriver.launch(MediaDrivers.context(aeronDir.toString()));
    }

    /** Returns once every order is answered or has timed out. */
    FloodTally flood()
    {
        try (Session flooder = new Session(true); Session light = new Session(false))
        {
            final long startNs = System.nanoTime();
            boolean isFlooding = true;
            while (isFlooding || flooder.client.inFlight() > 0 || light.client.inFlight() > 0)
            {
                isFlooding = tally.sentCount() < MAX_ORDERS && System.nanoTime() - startNs < MAX_DURATION_NS;
                int sentCount = 0;
                while (isFlooding && sentCount < ORDERS_BETWEEN_POLLS && flooder.send())
                {
                    sentCount++;
                }
                if (flooder.client.inFlight() > 0 && 0 == light.client.inFlight())
                {
                    light.send();
                }
                BlockingClient.parkIfIdle(sentCount + light.client.poll() + flooder.client.poll());
            }
        }
        return tally;
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(driver);
        DirectoryTree.delete(aeronDir);
    }

    private final class Session extends TrackedSession
    {
        private final boolean isFlood;
        private long orderCount;

        Session(final boolean isFlood)
        {
            this.isFlood = isFlood;
            connect(endpoints, aeronDir, isFlood ? FloodTally.MAX_IN_FLIGHT : 1);
        }

        /** Even accounts sell and odd ones buy, so every second order trades. */
        boolean send()
        {
            final long account = isFlood ? orderCount % ACCOUNTS : ACCOUNTS + orderCount % 2;
            final boolean isSell = 0 == account % 2;
            TrafficGenerator.order(order, isSell ? Side.SELL : Side.BUY, TrafficGenerator.PRICE, history.nextId());
            final long nowNs = System.nanoTime();
            final long correlationId =
                client.newOrder(order.accountId(FIRST_ACCOUNT_ID + account).instrumentId(INSTRUMENT));
            if (correlationId < 0)
            {
                if (isFlood && ExchangeClient.BACK_PRESSURED == correlationId)
                {
                    tally.onBackPressure();
                }
                return false;
            }
            track(correlationId, history.add(isSell ? TrackedCommand.Kind.SELL : TrackedCommand.Kind.BUY, nowNs));
            tally.onSent(isFlood);
            orderCount++;
            return true;
        }

        @Override
        void onAnswer(final RejectCode code)
        {
            tally.onAnswer(isFlood, code);
        }

        @Override
        void onUnknown(final TrackedCommand command)
        {
            tally.onUnknown(1);
        }
    }
}
