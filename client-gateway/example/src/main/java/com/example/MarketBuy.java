package com.example;

import io.lockstep.client.trading.Instrument;
import io.lockstep.client.trading.Order;
import io.lockstep.client.trading.TradingClient;
import io.lockstep.sbe.common.Side;

import java.nio.file.Path;
import java.time.Duration;

/** Buys 0.001 BTC in the simulated market of {@code up --market}, and prints each trade. */
public final class MarketBuy
{
    private MarketBuy()
    {
    }

    /** Arguments: the nodes' ingress endpoints, and a trader's key file. */
    public static void main(final String[] args)
    {
        try (TradingClient client = TradingClient.connect(args[0], Path.of(args[1])))
        {
            final Instrument market = client.instrument("BTC_USDT");
            final Order order = client.place(market.marketOrder(Side.BUY, "0.001"));
            System.out.println("order " + order.orderId() + " is " + order.status());
            client.fills(Duration.ZERO).forEach((fill) ->
                System.out.println("trade " + fill.tradeId() + ": " + fill.quantity() + " at " + fill.price()));
        }
    }
}
