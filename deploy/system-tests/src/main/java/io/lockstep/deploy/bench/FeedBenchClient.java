package io.lockstep.deploy.bench;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.FeedReader;
import io.lockstep.client.InstrumentRequest;
import io.lockstep.client.NoOpListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.feed.FeedListener;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.MediaDrivers;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/**
 * A trader and readers of feed A, on one thread and one media driver, so that neither path has an advantage. Orders
 * rest and trade in turn, and each makes one packet with one message. Not thread-safe.
 */
final class FeedBenchClient extends NoOpListener implements FeedListener, AutoCloseable
{
    private static final int BASE = 1;
    private static final int QUOTE = 2;
    private static final int INSTRUMENT = 1;
    private static final long SELLER = 1001;
    private static final long BUYER = 1002;
    private static final long WEALTH = 1_000_000_000_000L;
    /** The orders that the slowest reader may lack, so that the rate is one that all readers can sustain. */
    private static final int MAX_IN_FLIGHT = 512;
    /** Lets every thread fall asleep between two timed orders, as at a moderate rate. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final PortLayout ports;
    private final MediaDriver driver;
    private final IdleStrategy idleStrategy;
    private final ExchangeClient session;
    private final List<FeedReader> readers = new ArrayList<>();
    private final OrderRequest request = new OrderRequest();
    private long sentCount;
    private long reportCount;
    private long reportNs;
    private long messageNs;
    /** The feed's sequence before the first order. */
    private long firstSequence;
    private int staleCount;
    private String failure;

    /** Both are sorted. */
    record Latencies(long[] privateNs, long[] publicNs)
    {
    }

    FeedBenchClient(final Instance instance)
    {
        createMarket(instance);
        ports = instance.settings().ports();
        final WakeupGroup wakeups = new WakeupGroup();
        driver = MediaDriver.launch(
            wakeups.configure(MediaDrivers.context(ClusterClients.aeronDir(instance, "bench").toString())));
        idleStrategy = wakeups.newAgent((streamId) -> true);
        try
        {
            session = ExchangeClient.connect(new ExchangeClient.Context()
                .ingressEndpoints(ports.clusterIngress())
                .aeronDirectoryName(driver.aeronDirectoryName())
                .keyFile(instance.clusterKeyFile(Instance.GATEWAY))
                .connectTimeoutNs(TIMEOUT_NS)
                .replyTimeoutNs(TIMEOUT_NS)
                .listener(this));
        }
        catch (final RuntimeException ex)
        {
            driver.close();
            throw ex;
        }
    }

    private static void createMarket(final Instance instance)
    {
        try (BlockingClient client = ClusterClients.connect(instance, Instance.GATEWAY))
        {
            final MarketSetup setup = new MarketSetup(client);
            setup.createAsset(BASE, 0, "A");
            setup.createAsset(QUOTE, 0, "B");
            setup.createInstrument(new InstrumentRequest()
                .instrumentId(INSTRUMENT).symbol("A_B").baseAssetId(BASE).quoteAssetId(QUOTE).priceScale(0)
                .quantityScale(0).tickSize(1).minPrice(1).maxPrice(1).lotSize(1).minQuantity(1).maxQuantity(1)
                .minNotional(1).maxNotional(1).maxOpenOrders(MAX_IN_FLIGHT));
            setup.createAccounts(SELLER, 2);
            setup.deposit(new MarketSetup.Deposit(SELLER, BASE, WEALTH, "wealth"));
            setup.deposit(new MarketSetup.Deposit(BUYER, QUOTE, WEALTH, "wealth"));
        }
    }

    /** Each reader has a socket and a book of its own. Returns once all are live. */
    void setReaderCount(final int count)
    {
        while (readers.size() > count)
        {
            readers.remove(readers.size() - 1).close();
        }
        while (readers.size() < count)
        {
            readers.add(FeedReader.launch(new FeedReader.Context()
                .feeds("127.0.0.1:" + ports.feed(0)).aeronDirectoryName(driver.aeronDirectoryName()).listener(this)));
        }
        await("the readers' snapshots", () -> readers.stream().map(FeedReader::keeper)
            .allMatch((keeper) -> keeper.isLive() && null != keeper.book(INSTRUMENT)));
        firstSequence = readers.get(0).keeper().sequence() - sentCount;
    }

    Latencies measureLatency(final long durationNs)
    {
        final LongStream.Builder privateNs = LongStream.builder();
        final LongStream.Builder publicNs = LongStream.builder();
        final long endNs = System.nanoTime() + durationNs;
        do
        {
            LockSupport.parkNanos(PAUSE_NS);
            final long beginNs = System.nanoTime();
            await("room for an order", this::send);
            awaitAll();
            privateNs.add(reportNs - beginNs);
            publicNs.add(messageNs - beginNs);
        }
        while (System.nanoTime() - endNs < 0);
        return new Latencies(privateNs.build().sorted().toArray(), publicNs.build().sorted().toArray());
    }

    /** Returns the messages a second that each reader has applied. */
    double measureRate(final long durationNs)
    {
        final long sentBefore = sentCount;
        final long beginNs = System.nanoTime();
        while (System.nanoTime() - beginNs < durationNs)
        {
            final long limit = Math.min(reportCount, publishedCount()) + MAX_IN_FLIGHT;
            int workCount = 0;
            while (sentCount < limit && send())
            {
                workCount++;
            }
            idleStrategy.idle(workCount + poll());
        }
        awaitAll();
        return (sentCount - sentBefore) * 1e9 / (System.nanoTime() - beginNs);
    }

    /** How often a reader has needed a new snapshot, or was closed. */
    int staleCount()
    {
        return staleCount;
    }

    private boolean send()
    {
        final boolean isSell = 0 == sentCount % 2;
        final boolean isSent = 0 <= session.newOrder(request.reset().accountId(isSell ? SELLER : BUYER)
            .instrumentId(INSTRUMENT).side(isSell ? Side.SELL : Side.BUY).price(1).quantity(1)
            .clientOrderId(Long.toString(sentCount)));
        sentCount += isSent ? 1 : 0;
        return isSent;
    }

    /** The orders that the slowest reader has seen. */
    private long publishedCount()
    {
        long sequence = Long.MAX_VALUE;
        for (final FeedReader reader : readers)
        {
            sequence = Math.min(sequence, reader.keeper().sequence());
        }
        return sequence - firstSequence;
    }

    private void awaitAll()
    {
        await("all reports and messages", () -> sentCount == reportCount && sentCount == publishedCount());
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new CommandFailure("timed out waiting for " + what);
            }
            idleStrategy.idle(poll());
        }
    }

    private int poll()
    {
        int workCount = session.poll();
        for (final FeedReader reader : readers)
        {
            workCount += reader.poll();
        }
        if (null != failure)
        {
            throw new CommandFailure(failure);
        }
        return workCount;
    }

    @Override
    public void onCommandEnd(final long sequence)
    {
        messageNs = System.nanoTime();
    }

    @Override
    public void onStale()
    {
        staleCount++;
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        if (Bool.TRUE == report.lastOfCommand())
        {
            reportNs = System.nanoTime();
            reportCount++;
        }
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        failure = "an order was rejected: " + result.code();
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        failure = "an order got no report";
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(readers);
        CloseHelper.quietCloseAll(session, driver);
    }
}
