package io.lockstep.gateway.firms;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.SessionEndReason;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.TestTrading;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2LongHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Many firms' sessions on one thread and one media driver. Some of them trade at a fixed rate. Not thread-safe. */
final class SessionCrowd implements AutoCloseable
{
    static final int ORDERS_PER_TRADER_AND_S = 50;
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1) / ORDERS_PER_TRADER_AND_S;
    private static final long NONE = -1;

    /** From the time at which an order was due, to its first report. */
    final Histogram latenciesNs = new Histogram(3);
    final List<String> rejects = new ArrayList<>();
    final List<SessionEndReason> endedSessions = new ArrayList<>();
    private final List<Session> sessions = new ArrayList<>();
    private int traderCount;

    private final class Session implements ExchangeListener
    {
        private final Long2LongHashMap dueTimesNs = new Long2LongHashMap(NONE);
        private final OrderRequest order = new OrderRequest();
        private ExchangeClient client;
        private long nextOrderNs;
        private long orderCount;
        private long queryId = NONE;
        private boolean isAnswered = true;

        private void trade(final long nowNs)
        {
            if (nowNs - nextOrderNs >= 0)
            {
                final long correlationId = client.newOrder(order.clientOrderId("o" + orderCount));
                if (correlationId >= 0)
                {
                    dueTimesNs.put(correlationId, nextOrderNs);
                    nextOrderNs += INTERVAL_NS;
                    orderCount++;
                }
            }
        }

        @Override
        public void onExecutionReport(final ExecutionReportDecoder report)
        {
            final long dueNs = dueTimesNs.remove(report.correlationId());
            if (NONE != dueNs)
            {
                latenciesNs.recordValue(System.nanoTime() - dueNs);
            }
        }

        @Override
        public void onCommandResult(final CommandResultDecoder result)
        {
            rejects.add(result.code().name());
        }

        @Override
        public void onBalanceReport(final BalanceReportDecoder report)
        {
            isAnswered |= queryId == report.correlationId();
        }

        @Override
        public void onSessionEnded(final SessionEndReason reason)
        {
            endedSessions.add(reason);
        }

        @Override
        public void onOutcomeUnknown(final long correlationId, final int templateId)
        {
            queryId = queryId == correlationId ? NONE : queryId;
        }
    }

    void add(final ExchangeClient.Context context, final long accountId)
    {
        final Session session = new Session();
        session.order.accountId(accountId).instrumentId(TestTrading.INSTRUMENT).price(5_000_000).quantity(100)
            .side(0 == accountId % 2 ? Side.BUY : Side.SELL);
        session.client = ExchangeClient.connect(context.listener(session));
        sessions.add(session);
        poll();
    }

    void startTrading(final int count)
    {
        traderCount = count;
        for (int i = 0; i < count; i++)
        {
            sessions.get(i).nextOrderNs = System.nanoTime() + i * INTERVAL_NS / count;
        }
    }

    /** Each session asks for its balances, until it has an answer. */
    void callRoll()
    {
        for (final Session session : sessions)
        {
            session.isAnswered = false;
            session.queryId = NONE;
        }
    }

    /** Returns the number of sessions that have yet to answer the roll call. */
    int poll()
    {
        int missingCount = 0;
        for (int i = 0; i < sessions.size(); i++)
        {
            final Session session = sessions.get(i);
            session.client.poll();
            if (i < traderCount)
            {
                session.trade(System.nanoTime());
            }
            if (!session.isAnswered && session.queryId < 0)
            {
                session.queryId = session.client.queryBalances(session.order.accountId());
            }
            missingCount += session.isAnswered ? 0 : 1;
        }
        return missingCount;
    }

    @Override
    public void close()
    {
        sessions.forEach((session) -> CloseHelper.quietClose(session.client));
    }
}
