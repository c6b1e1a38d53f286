package com.example;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;

import java.nio.file.Path;

/**
 * Buys 0.01 BTC for account 1001 at 50,000 USDT or less, and ends when the order is filled.
 */
public final class PlaceOrder implements ExchangeListener
{
    private boolean isDone;

    /** Arguments: the nodes' ingress endpoints, and the key file of account 1001. */
    public static void main(final String[] args)
    {
        final PlaceOrder listener = new PlaceOrder();
        try (ExchangeClient client = ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(args[0])
            .keyFile(Path.of(args[1]))
            .listener(listener)))
        {
            final OrderRequest order = new OrderRequest()
                .accountId(1001)
                .instrumentId(1)
                .side(Side.BUY)
                .price(5_000_000)   // 50,000.00: the instrument's price scale is 2
                .quantity(10_000)   // 0.010000: its quantity scale is 6
                .clientOrderId("buy-" + System.currentTimeMillis())
                .requestTimeNs(client.nextRequestTimeNs());   // makes a retry of this request safe

            while (client.newOrder(order) < 0)
            {
                client.idle(client.poll());   // nothing was sent: back pressure, or no leader just now
            }
            while (!listener.isDone)
            {
                client.idle(client.poll());
            }
        }
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        System.out.println("order " + report.orderId() + " is " + report.orderStatus() +
            ": bought " + report.cumQuantity() + " for " + report.cumQuoteAmount());
        isDone |= OrderStatus.FILLED == report.orderStatus();
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        System.out.println("rejected: " + result.code());
        isDone = true;
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        System.out.println("no response: the order may have been placed; send the same request again");
        isDone = true;
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
        // Answers queryBalances, which this program does not send.
    }
}
