package io.lockstep.deploy.chaos;

import io.lockstep.client.ExchangeListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.BlockingClient;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Sends orders at a fixed rate, half of which trade, and remembers the acknowledged ones. Single-threaded. */
final class PacedOrders implements AutoCloseable
{
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final OrderRequest request = new OrderRequest();
    private final BlockingClient client;
    private final String prefix;
    private final long intervalNs;
    private long nextNs;
    private long sentCount;
    private RejectCode rejectCode;

    /** An order that the cluster has accepted. */
    record Acknowledged(long accountId, long orderId, String clientOrderId, long eventSeq)
    {
    }

    /** @param prefix makes the client order ids unique. */
    PacedOrders(final Instance instance, final String prefix, final int ordersPerSecond)
    {
        this.prefix = prefix;
        intervalNs = TimeUnit.SECONDS.toNanos(1) / ordersPerSecond;
        client = ClusterClients.connect(instance, Instance.GATEWAY, new Observer());
        nextNs = System.nanoTime();
    }

    /** Receives for this long, and also sends if asked to. An order that meets back pressure is sent late. */
    void runFor(final long durationMs, final boolean isSending)
    {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
        while (System.nanoTime() - endNs < 0)
        {
            if (isSending && System.nanoTime() - nextNs >= 0 &&
                client.session().newOrder(order(request, 0 == sentCount % 2, prefix + sentCount)) >= 0)
            {
                sentCount++;
                nextNs += intervalNs;
            }
            BlockingClient.parkIfIdle(client.session().poll());
        }
        if (null != rejectCode)
        {
            throw new CommandFailure("an order was rejected: " + rejectCode);
        }
    }

    static OrderRequest order(final OrderRequest request, final boolean isSell, final String clientOrderId)
    {
        return request.reset().accountId(isSell ? ClusterMarket.SELLER : ClusterMarket.BUYER)
            .instrumentId(ClusterMarket.INSTRUMENT).side(isSell ? Side.SELL : Side.BUY).price(ClusterMarket.PRICE)
            .quantity(1).clientOrderId(clientOrderId);
    }

    /** In the order of their acknowledgements. */
    List<Acknowledged> acknowledged()
    {
        return acknowledged;
    }

    @Override
    public void close()
    {
        client.close();
    }

    private final class Observer implements ExchangeListener
    {
        @Override
        public void onExecutionReport(final ExecutionReportDecoder report)
        {
            if (Bool.TRUE == report.lastOfCommand())
            {
                acknowledged.add(
                    new Acknowledged(report.accountId(), report.orderId(), report.clientOrderId(), report.eventSeq()));
            }
        }

        @Override
        public void onCommandResult(final CommandResultDecoder result)
        {
            rejectCode = result.code();
        }

        @Override
        public void onBalanceReport(final BalanceReportDecoder report)
        {
        }

        @Override
        public void onOutcomeUnknown(final long correlationId, final int templateId)
        {
            // The orders in flight when the nodes die were never acknowledged.
        }
    }
}
