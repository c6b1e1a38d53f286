package io.lockstep.benchmarks.load;

import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.MarketSetup;
import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RealisticOrderSenderTest
{
    private static final int ORDERS = 10_000;

    private final RealisticMarkets markets = new RealisticMarkets(100, 122, 7);
    private final RealisticOrderSender sender = new RealisticOrderSender(markets);
    private final Set<List<Long>> funded = IntStream.range(0, markets.depositCount()).mapToObj(markets::deposit)
        .map(RealisticOrderSenderTest::balance).collect(Collectors.toSet());

    private static List<Long> balance(final MarketSetup.Deposit deposit)
    {
        return List.of(deposit.accountId(), (long)deposit.assetId());
    }

    private static List<Object> terms(final OrderRequest order)
    {
        return List.of(order.instrumentId(), order.price(), order.quantity());
    }

    private static List<Object> name(final OrderRequest order)
    {
        return List.of(order.accountId(), order.instrumentId(), order.clientOrderId().toString());
    }

    private void assertFunded(final OrderRequest order)
    {
        final long assetId = Side.BUY == order.side() ? LoadInstrument.QUOTE_ASSET_ID : order.instrumentId();
        assertTrue(funded.contains(List.of(order.accountId(), assetId)), name(order).toString());
    }

    @Test
    void shouldFillEachMakerAndCancelEachRestingOrderWithFundedAccounts()
    {
        final OrderMixGenerator mix = new OrderMixGenerator(markets.accounts(), 20);
        final ScheduledCommand command = new ScheduledCommand();
        final Set<Long> accounts = new HashSet<>();
        final Set<String> ids = new HashSet<>();
        List<Object> quote = null;
        Side quoteSide = null;
        for (int sequence = 0; sequence < ORDERS; sequence++)
        {
            mix.next(sequence, command);
            final OrderRequest order = sender.order("run", command);
            assertFunded(order);
            accounts.add(order.accountId());
            ids.add(order.clientOrderId().toString());
            assertEquals(OrderKind.TAKER == command.kind, order.accountId() >= markets.takerId(0));
            assertEquals(OrderKind.REST == command.kind,
                Math.abs(order.price() - LoadInstrument.MIDDLE_PRICE) > RealisticMarkets.BAND_LEVELS);
            if (OrderKind.MAKER == command.kind)
            {
                quote = terms(order);
                quoteSide = order.side();
            }
            else if (OrderKind.TAKER == command.kind)
            {
                assertEquals(quote, terms(order));
                assertNotEquals(quoteSide, order.side());
            }
            else
            {
                final List<Object> resting = name(order);
                command.kind = OrderKind.CANCEL;
                assertEquals(resting, name(sender.order("run", command)));
            }
        }
        assertEquals(markets.accounts(), accounts.size());
        assertEquals(ORDERS, ids.size());
    }

    @Test
    void shouldPlaceStandingOrdersWhereNothingTrades()
    {
        for (int index = 0; index < ORDERS; index++)
        {
            final OrderRequest order = markets.standingOrder("run", index);
            assertFunded(order);
            final long distance = (order.price() - LoadInstrument.MIDDLE_PRICE) * (Side.BUY == order.side() ? -1 : 1);
            assertTrue(distance > RealisticMarkets.BAND_LEVELS, "order " + index);
        }
    }
}
