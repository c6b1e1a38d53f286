package io.lockstep.deploy.chaos;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.TransferRequest;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * Client sessions that continuously trade and move funds on their own thread, and record each command in a history. The
 * history may be read once {@link #finish} has returned.
 */
final class TrafficGenerator implements AutoCloseable
{
    private static final int SESSIONS = 2;
    private static final int MAX_IN_FLIGHT = 16;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long REPLY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long FINISH_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(3);
    /** The number of price levels in use. Each sell is followed by a buy at the same price, so the book stays small. */
    private static final int PRICES = 16;

    private final Thread thread = new Thread(this::run, "traffic");
    private final List<Session> sessions = new ArrayList<>();
    private final Path aeronDir;
    private final MediaDriver driver;
    private final CommandHistory history;
    private final Random random;
    private long tradeCount;
    private volatile boolean isFinishing;
    private volatile Throwable failure;
    private volatile long answerCount;
    private volatile long lastAnswerNs;
    private volatile long longestSilenceNs;

    /**
     * Connects and starts sending.
     *
     * @param instance must have the reference data of {@link ClusterMarket}.
     */
    TrafficGenerator(final Instance instance, final CommandHistory history, final Random random)
    {
        this.history = history;
        this.random = random;
        aeronDir = instance.aeronDir("traffic");
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(aeronDir.toString())
            .threadingMode(ThreadingMode.SHARED)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true));
        try
        {
            for (int i = 0; i < SESSIONS; i++)
            {
                sessions.add(new Session(instance));
            }
        }
        catch (final RuntimeException ex)
        {
            close();
            throw new CommandFailure("no session with the cluster: " + ex.getMessage(), ex);
        }
        watchSilence();
        thread.setDaemon(true);
        thread.start();
    }

    /** Restarts the measurement of the longest gap between responses. */
    void watchSilence()
    {
        lastAnswerNs = System.nanoTime();
        longestSilenceNs = 0;
    }

    /** The longest gap between responses since {@link #watchSilence}. */
    long longestSilenceMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(longestSilenceNs, System.nanoTime() - lastAnswerNs));
    }

    /** The number of responses so far. Throws if the client thread has failed. */
    long answerCount()
    {
        if (null != failure)
        {
            throw new CommandFailure("the clients have failed: " + failure, failure);
        }
        return answerCount;
    }

    /** Stops sending, and waits until every command has a response or has timed out. */
    void finish()
    {
        isFinishing = true;
        if (!Await.until(FINISH_TIMEOUT_MS, () -> !thread.isAlive()))
        {
            throw new CommandFailure("timed out waiting for the last responses");
        }
        answerCount();
    }

    private void run()
    {
        try
        {
            long sendAtNs = System.nanoTime();
            while (!isFinishing || sessions.stream().anyMatch((session) -> session.client.inFlight() > 0))
            {
                int workCount = 0;
                for (final Session session : sessions)
                {
                    workCount += session.client.poll();
                }
                if (!isFinishing && System.nanoTime() - sendAtNs >= 0)
                {
                    sendAtNs = System.nanoTime() + INTERVAL_NS;
                    sessions.forEach(Session::send);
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

    /** Logs a client error. The client retries by itself. */
    private static void log(final Instance instance, final Throwable error)
    {
        try
        {
            Files.writeString(instance.log("clients"), Instant.now() + " " + error + "\n",
                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void onAnswer()
    {
        final long nowNs = System.nanoTime();
        longestSilenceNs = Math.max(longestSilenceNs, nowNs - lastAnswerNs);
        lastAnswerNs = nowNs;
        answerCount++;
    }

    private TrackedCommand.Kind nextKind()
    {
        final int percent = random.nextInt(100);
        if (percent < 80)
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
        isFinishing = true;
        thread.interrupt();
        try
        {
            thread.join(TimeUnit.SECONDS.toMillis(5));
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        sessions.forEach((session) -> CloseHelper.quietClose(session.client));
        CloseHelper.quietClose(driver);
        DirectoryTree.delete(aeronDir);
    }

    private final class Session implements ExchangeListener
    {
        private final Map<Long, TrackedCommand> pending = new HashMap<>();
        private final OrderRequest order = new OrderRequest();
        private final TransferRequest transfer = new TransferRequest();
        private final ExchangeClient client;

        Session(final Instance instance)
        {
            client = ExchangeClient.connect(new ExchangeClient.Context()
                .ingressEndpoints(instance.settings().ports().clusterIngress())
                .egressChannel("aeron:udp?endpoint=" + instance.settings().ports().clientHost() + ":0|term-length=1m")
                .aeronDirectoryName(aeronDir.toString())
                .keyFile(instance.clusterKeyFile(Instance.GATEWAY))
                .connectTimeoutNs(REPLY_TIMEOUT_NS)
                .replyTimeoutNs(REPLY_TIMEOUT_NS)
                .maxInFlight(MAX_IN_FLIGHT)
                .errorHandler((error) -> log(instance, error))
                .listener(this));
        }

        void send()
        {
            final TrackedCommand.Kind kind = nextKind();
            final long nowNs = System.nanoTime();
            final long correlationId = send(kind, history.nextId());
            if (correlationId >= 0)
            {
                pending.put(correlationId, history.add(kind, nowNs));
                tradeCount += TrackedCommand.Kind.SELL == kind || TrackedCommand.Kind.BUY == kind ? 1 : 0;
            }
        }

        private long send(final TrackedCommand.Kind kind, final String id)
        {
            final long price = ClusterMarket.PRICE + tradeCount / 2 % PRICES;
            return switch (kind)
            {
                case SELL -> client.newOrder(order.reset().accountId(ClusterMarket.SELLER)
                    .instrumentId(ClusterMarket.INSTRUMENT).side(Side.SELL).price(price)
                    .quantity(1).clientOrderId(id));
                case BUY -> client.newOrder(order.reset().accountId(ClusterMarket.BUYER)
                    .instrumentId(ClusterMarket.INSTRUMENT).side(Side.BUY).price(price)
                    .quantity(1).clientOrderId(id));
                case UNAFFORDABLE -> client.newOrder(order.reset().accountId(ClusterMarket.POOR)
                    .instrumentId(ClusterMarket.INSTRUMENT).side(Side.BUY).price(price)
                    .quantity(1).clientOrderId(id));
                case DEPOSIT -> client.deposit(ClusterMarket.SELLER, ClusterMarket.BASE, 1, id);
                case WITHDRAWAL -> client.withdraw(ClusterMarket.BUYER, ClusterMarket.QUOTE, 1, id);
                case TRANSFER -> client.transfer(transfer.accountId(ClusterMarket.BUYER)
                    .toAccountId(ClusterMarket.SELLER).assetId(ClusterMarket.QUOTE).amount(1).transferId(id));
            };
        }

        private void onAnswer(final long correlationId, final TrackedCommand.Answer answer, final long orderId)
        {
            final TrackedCommand operation = pending.remove(correlationId);
            if (null != operation)
            {
                operation.onAnswer(answer, orderId, System.nanoTime());
                TrafficGenerator.this.onAnswer();
            }
        }

        @Override
        public void onExecutionReport(final ExecutionReportDecoder report)
        {
            // Reports for the matched resting orders may come first.
            if (Bool.TRUE == report.lastOfCommand())
            {
                onAnswer(report.correlationId(), TrackedCommand.Answer.APPLIED, report.orderId());
            }
        }

        @Override
        public void onCommandResult(final CommandResultDecoder result)
        {
            onAnswer(result.correlationId(),
                RejectCode.NONE == result.code() ? TrackedCommand.Answer.APPLIED : TrackedCommand.Answer.REJECTED, 0);
        }

        @Override
        public void onBalanceReport(final BalanceReportDecoder report)
        {
            // Balances are never queried.
        }

        @Override
        public void onOutcomeUnknown(final long correlationId, final int templateId)
        {
            // Keep the operation pending: a response may still arrive.
        }
    }
}
