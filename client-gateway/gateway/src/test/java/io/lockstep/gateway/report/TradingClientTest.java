package io.lockstep.gateway.report;

import io.lockstep.client.OrderRequest;
import io.lockstep.client.trading.Fill;
import io.lockstep.client.trading.Instrument;
import io.lockstep.client.trading.Order;
import io.lockstep.client.trading.OutcomeUnknownException;
import io.lockstep.client.trading.RejectedException;
import io.lockstep.client.trading.TradingClient;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.TestPrincipals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The traders' blocking API with its defaults, against a real node and gateway. */
@Tag("system")
class TradingClientTest
{
    @Test
    void shouldTradeBySymbolAndDecimals(@TempDir final Path directory)
    {
        try (FixExchange exchange = new FixExchange(directory);
            TradingClient client = TradingClient.connect(
                exchange.cluster.ingressEndpoints(), exchange.cluster.keyFile(TestPrincipals.TRADER_1002)))
        {
            assertEquals(1002, client.accountId());
            final Instrument market = client.instrument("BTCUSDT");
            assertEquals("BTC_USDT BTC USDT",
                market.symbol() + ' ' + market.base().code() + ' ' + market.quote().code());
            assertEquals(RejectCode.UNKNOWN_INSTRUMENT,
                assertThrows(RejectedException.class, () -> client.instrument("NO_SUCH")).code());

            final OrderRequest request = market.limitOrder(Side.BUY, "3", "10.25");
            final Order first = client.place(request);
            final Order second = client.place(request);
            assertEquals(List.of(first, second), client.openOrders());
            assertEquals(OrderStatus.CANCELED, client.cancel(second).status());
            exchange.ok(FixExchange.ALICE, "POST", "/api/v3/order", "symbol=BTCUSDT&side=SELL&type=MARKET&quantity=1");

            final Fill fill = client.fills(Duration.ofMinutes(1)).get(0);
            assertEquals(first.orderId() + " 1.000000 at 10.25",
                fill.orderId() + " " + fill.quantity() + " at " + fill.price());
            assertEquals(List.of(), client.fills(Duration.ZERO));
            assertEquals(new BigDecimal("20.50000000"), client.balances().get("USDT").held());

            // An interrupt ends the wait as a timeout does.
            final OrderRequest reused = market.limitOrder(Side.BUY, "1", "10.00");
            Thread.currentThread().interrupt();
            assertThrows(OutcomeUnknownException.class, () -> client.place(reused));
            assertTrue(Thread.interrupted());
            final Order retried = client.place(reused);
            final Order next = client.place(reused);
            assertEquals(retried.orderId() + 1, next.orderId());
            List.of(retried, next).forEach(client::cancel);

            request.clientOrderId("persisted").requestTimeNs(client.nextRequestTimeNs());
            assertEquals(client.place(request), client.place(request));
            assertEquals(RejectCode.ABOVE_MAX_NOTIONAL, assertThrows(RejectedException.class,
                () -> client.place(market.limitOrder(Side.BUY, "9000", "900000"))).code());
            assertEquals(2, client.openOrders().size());
        }
    }
}
