package io.lockstep.deploy.checker;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.net.MediaDrivers;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CopyReportDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.QuoteReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

/**
 * Sends requests over {@link ExchangeClient} sessions, one session per clock skew. The sessions keep the default
 * setting for automatic resends. One thread polls them all.
 */
final class SbeTransport implements Transport, AutoCloseable
{
    private record Pending(
        Request request, AnswerHandler handler, long deadlineNs, Map<Long, OrderSnapshot> orders,
        List<Balance> balances)
    {
    }

    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private final Path aeronDir;
    private final MediaDriver driver;
    private final Map<Long, Session> sessionsByClockErrorMs = new HashMap<>();
    private final Queue<Pending> queue = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile boolean isClosed;

    SbeTransport(final Endpoints endpoints, final ClientHistory history)
    {
        aeronDir = endpoints.instance().aeronDir("tool-checker-" + ProcessHandle.current().pid());
        driver = MediaDriver.launch(
            MediaDrivers.context(aeronDir.toString()).sharedIdleStrategy(new SleepingMillisIdleStrategy(1)));
        try
        {
            for (final long errorMs : AccountClient.CLOCK_ERRORS_MS)
            {
                sessionsByClockErrorMs.put(errorMs, new Session(endpoints, errorMs));
            }
        }
        catch (final RuntimeException ex)
        {
            closeSessions();
            throw new CommandFailure("no session with the cluster: " + ex.getMessage(), ex);
        }
        thread = new Thread(history.guarded(this::run), "sbe-clients");
        thread.start();
    }

    @Override
    public void send(final Request request, final AnswerHandler handler)
    {
        queue.add(new Pending(request, handler, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS / 2),
            new LinkedHashMap<>(), new ArrayList<>()));
    }

    private void run()
    {
        while (!isClosed)
        {
            queue.removeIf((pending) ->
                sessionsByClockErrorMs.get(AccountClient.clockErrorMs(pending.request().accountId())).offer(pending));
            if (0 == sessionsByClockErrorMs.values().stream().mapToInt((session) -> session.client.poll()).sum())
            {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
    }

    /** Sums a count of the client library over all sessions. Call after {@link #close}. */
    long total(final ToLongFunction<ExchangeClient> count)
    {
        return sessionsByClockErrorMs.values().stream().map((session) -> session.client).mapToLong(count).sum();
    }

    @Override
    public void close()
    {
        isClosed = true;
        Await.until(TIMEOUT_MS, () -> !thread.isAlive());
        closeSessions();
    }

    private void closeSessions()
    {
        sessionsByClockErrorMs.values().forEach((session) -> CloseHelper.quietClose(session.client));
        CloseHelper.quietClose(driver);
        DirectoryTree.delete(aeronDir);
    }

    private final class Session implements ExchangeListener
    {
        private final ExchangeClient client;
        /** By correlation id. A command stays here after an unknown outcome, because its response may still arrive. */
        private final Map<Long, Pending> sent = new HashMap<>();
        /** From the latest CopyReport, which directly precedes the reply to a copy. */
        private long firstEventSeq;

        Session(final Endpoints endpoints, final long clockErrorMs)
        {
            client = ExchangeClient.connect(endpoints.session(aeronDir)
                .connectTimeoutNs(TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS))
                .epochNanoClock(() -> TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + clockErrorMs))
                .listener(this));
        }

        /** Returns false if the request must be offered again. */
        boolean offer(final Pending pending)
        {
            final long correlationId = SbeRequestMapper.send(client, pending.request());
            if (correlationId >= 0)
            {
                sent.put(correlationId, pending);
                return true;
            }
            final boolean isOverdue = System.nanoTime() - pending.deadlineNs() > 0;
            if (isOverdue)
            {
                answer(pending, ActionResult.of(ActionResult.Outcome.NOT_SENT, "no session"));
            }
            return isOverdue;
        }

        private void answer(final Pending pending, final ActionResult verdict)
        {
            pending.handler().onAnswer(List.of(verdict), verdict.toString());
        }

        @Override
        public void onExecutionReport(final ExecutionReportDecoder report)
        {
            final Pending pending = sent.get(report.correlationId());
            if (null == pending)
            {
                return;
            }
            pending.orders().put(report.orderId(), new OrderSnapshot(report.orderId(), report.orderStatus(),
                EventReader.orZero(report.price()), EventReader.orZero(report.quantity()), report.cumQuantity(),
                report.cumQuoteAmount()));
            if (Bool.TRUE == report.lastOfCommand())
            {
                sent.remove(report.correlationId());
                final List<OrderSnapshot> orders = List.copyOf(pending.orders().values());
                answer(pending, new ActionResult(ActionResult.Outcome.SUCCESS, "", Bool.TRUE == report.duplicate(),
                    orders.get(0).orderId(), report.eventSeq(), 0, 0, orders, null, List.of()));
            }
        }

        @Override
        public void onCopyReport(final CopyReportDecoder report)
        {
            firstEventSeq = report.firstEventSeq();
        }

        @Override
        public void onQuoteReport(final QuoteReportDecoder report)
        {
            final Pending pending = sent.remove(report.correlationId());
            if (null == pending)
            {
                return;
            }
            final boolean isDuplicate = Bool.TRUE == report.duplicate();
            final List<OrderSnapshot> orders = new ArrayList<>();
            for (final QuoteReportDecoder.LevelsDecoder level : report.levels())
            {
                // The clients' quotes never cross or trade, so only the reply to a duplicate may have an empty level.
                if (!isDuplicate || ExchangeClient.NULL_ID != level.orderId())
                {
                    orders.add(new OrderSnapshot(
                        level.orderId(), OrderStatus.NEW, level.price(), level.leavesQuantity(), 0, 0));
                }
            }
            answer(pending, new ActionResult(ActionResult.Outcome.SUCCESS, "", isDuplicate, 0,
                isDuplicate ? firstEventSeq : report.eventSeq(), 0, 0, orders, null, List.of()));
        }

        @Override
        public void onCommandResult(final CommandResultDecoder result)
        {
            final Pending pending = sent.remove(result.correlationId());
            if (null == pending)
            {
                return;
            }
            if (RejectCode.NONE != result.code())
            {
                answer(pending, ActionResult.rejected(result.code().name()));
                return;
            }
            final List<Balance> balances = pending.request().actions().get(0) instanceof Action.Money money ?
                List.of(new Balance(money.assetId(), result.available(), result.held())) : List.of();
            answer(pending, new ActionResult(ActionResult.Outcome.SUCCESS, "", Bool.TRUE == result.duplicate(),
                EventReader.orZero(result.orderId()), result.eventSeq(), 0, result.affectedOrders(), List.of(), null,
                balances));
        }

        @Override
        public void onBalanceReport(final BalanceReportDecoder report)
        {
            final Pending pending = sent.get(report.correlationId());
            final boolean isLast = Bool.TRUE == report.lastOfCommand();
            if (null != pending)
            {
                report.balances().forEach(
                    (each) -> pending.balances().add(new Balance(each.assetId(), each.available(), each.held())));
                if (isLast)
                {
                    answer(sent.remove(report.correlationId()), new ActionResult(
                        ActionResult.Outcome.SUCCESS, "", false, 0, 0, 0, 0, List.of(), null, pending.balances()));
                }
            }
        }

        @Override
        public void onOutcomeUnknown(final long correlationId, final int templateId)
        {
            answer(sent.get(correlationId), ActionResult.of(ActionResult.Outcome.UNKNOWN, "no answer"));
        }
    }
}
