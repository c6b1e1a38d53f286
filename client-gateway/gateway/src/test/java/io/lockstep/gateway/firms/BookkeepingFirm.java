package io.lockstep.gateway.firms;

import io.lockstep.client.OrderRequest;
import io.lockstep.client.trading.Balance;
import io.lockstep.client.trading.Fill;
import io.lockstep.client.trading.Instrument;
import io.lockstep.client.trading.Order;
import io.lockstep.client.trading.OutcomeUnknownException;
import io.lockstep.client.trading.RejectedException;
import io.lockstep.client.trading.TradingClient;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Bids with the README's client, and keeps its books only from what that client returns. Not thread-safe. */
final class BookkeepingFirm
{
    static final String PRICE = "50000.00";
    private static final int MAX_OPEN_ORDERS = 10;
    private static final Set<RejectCode> CLOSED = Set.of(RejectCode.ORDER_ALREADY_CLOSED, RejectCode.UNKNOWN_ORDER);

    private final Map<String, Order> uncancelled = new LinkedHashMap<>();
    private final Map<String, BigDecimal> filled = new HashMap<>();
    private final Map<String, Long> orderIds = new HashMap<>();
    private final Set<Long> tradeIds = new HashSet<>();
    private final TradingClient client;
    private final Instrument market;
    private final Random random;
    private BigDecimal position = BigDecimal.ZERO;
    private int orderCount;
    private int unknownCount;

    BookkeepingFirm(final TradingClient client, final Random random)
    {
        this.client = client;
        this.random = random;
        market = client.instrument("BTC_USDT");
    }

    void step()
    {
        if (uncancelled.size() < MAX_OPEN_ORDERS)
        {
            final String quantity = BigDecimal.valueOf(1L << random.nextInt(10), 4).toPlainString();
            place(market.limitOrder(Side.BUY, quantity, PRICE).clientOrderId("o" + ++orderCount));
        }
        else
        {
            cancel(uncancelled.values().iterator().next());
        }
        client.fills(Duration.ofMillis(10)).forEach(this::count);
    }

    private void place(final OrderRequest request)
    {
        while (true)
        {
            try
            {
                final Order order = client.place(request);
                requireOneOrder(order.clientOrderId(), order.orderId());
                uncancelled.put(order.clientOrderId(), order);
                return;
            }
            catch (final OutcomeUnknownException ex)
            {
                unknownCount++;
                if (ex.getMessage().contains("is not open") || Thread.currentThread().isInterrupted())
                {
                    return;
                }
            }
        }
    }

    private void cancel(final Order order)
    {
        try
        {
            client.cancel(order);
        }
        catch (final OutcomeUnknownException ex)
        {
            unknownCount++;
            return;
        }
        catch (final RejectedException ex)
        {
            assertTrue(CLOSED.contains(ex.code()), ex::toString);
        }
        uncancelled.remove(order.clientOrderId());
    }

    private void count(final Fill fill)
    {
        assertTrue(tradeIds.add(fill.tradeId()), () -> "repeated: " + fill);
        requireOneOrder(fill.clientOrderId(), fill.orderId());
        filled.merge(fill.clientOrderId(), fill.quantity(), BigDecimal::add);
        position = position.add(fill.quantity()).subtract(fill.fee());
    }

    private void requireOneOrder(final String clientOrderId, final long orderId)
    {
        assertEquals(orderIds.computeIfAbsent(clientOrderId, (id) -> orderId), orderId, clientOrderId + " is doubled");
    }

    /** Call it once the counterparty has stopped trading. */
    void assertBooksEqualTheExchanges()
    {
        Await.until(() -> "the position " + position + " in " + client.balances(), () ->
        {
            final Balance bitcoin = client.balances().get("BTC");
            client.fills(Duration.ofMillis(100)).forEach(this::count);
            return 0 == position.compareTo(bitcoin.available().add(bitcoin.held()));
        });
        final Map<String, BigDecimal> rests = new HashMap<>();
        uncancelled.forEach((id, order) ->
            rests.put(id, order.quantity().subtract(filled.getOrDefault(id, BigDecimal.ZERO))));
        rests.values().removeIf((rest) -> 0 == rest.signum());

        assertEquals(rests, client.openOrders().stream().collect(
            Collectors.toMap(Order::clientOrderId, (order) -> order.quantity().subtract(order.filledQuantity()))));
        assertTrue(!rests.isEmpty() && !tradeIds.isEmpty(), this::toString);
    }

    @Override
    public String toString()
    {
        return orderCount + " orders, " + tradeIds.size() + " fills, " + unknownCount + " unknown outcomes, position " +
            position;
    }
}
