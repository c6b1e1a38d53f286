package io.lockstep.gateway.websocket;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Sends random orders of all types for two accounts over HTTP, and amends or cancels some. Not thread-safe. */
final class RandomTrader
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String MARKET = "symbol=BTCUSDT";
    private static final int MAX_REMEMBERED = 100;
    private static final int SERVICE_UNAVAILABLE = 503;

    private final RealExchange exchange;
    private final Random random;
    private final List<Placed> placed = new ArrayList<>();
    private int applied;
    private int unknown;

    /** An order that was open when its owner last heard of it. */
    private record Placed(NewKey owner, long orderId, String side)
    {
    }

    RandomTrader(final RealExchange exchange, final Random random)
    {
        this.exchange = exchange;
        this.random = random;
    }

    /** One command. */
    void step()
    {
        final Placed old = placed.isEmpty() ? null : placed.get(random.nextInt(placed.size()));
        final int kind = random.nextInt(13);
        if (12 == kind)
        {
            placeList(random.nextBoolean() ? RealExchange.ALICE : RealExchange.BOB, side());
        }
        else if (null == old || kind > 4)
        {
            final NewKey owner = random.nextBoolean() ? RealExchange.ALICE : RealExchange.BOB;
            final String side = side();
            remember(owner, side, send(owner, "POST", "order", MARKET + "&side=" + side + terms(side)));
        }
        else if (kind > 1)
        {
            placed.remove(old);
            send(old.owner, "DELETE", "order", MARKET + "&orderId=" + old.orderId);
        }
        else if (1 == kind)
        {
            send(old.owner, "PUT", "order/amend/keepPriority", MARKET + "&orderId=" + old.orderId + "&newQty=0.001");
        }
        else
        {
            placed.remove(old);
            final JsonNode answer = send(old.owner, "POST", "order/cancelReplace", MARKET + "&side=" + old.side +
                "&type=LIMIT&timeInForce=GTC&quantity=0.02&price=" + price(0) + "&cancelOrderId=" + old.orderId +
                "&cancelReplaceMode=STOP_ON_FAILURE");
            remember(old.owner, old.side, answer.path("newOrderResponse"));
        }
    }

    /** Two orders around the price of which one is filled, or an order that brings others. */
    private void placeList(final NewKey owner, final String side)
    {
        final String quantity = "0.0" + (1 + random.nextInt(9));
        final String otherSide = "BUY".equals(side) ? "SELL" : "BUY";
        final String working = MARKET + "&workingType=LIMIT&workingTimeInForce=GTC&workingSide=" + side +
            "&workingPrice=" + price(0) + "&workingQuantity=" + quantity + "&pendingSide=" + otherSide +
            "&pendingQuantity=" + quantity;
        final JsonNode answer = switch (random.nextInt(3))
        {
            case 0 -> send(owner, "POST", "orderList/oto",
                working + "&pendingType=LIMIT&pendingTimeInForce=GTC&pendingPrice=" + price(0));
            case 1 -> send(owner, "POST", "orderList/otoco", working + pair("pendingAbove", "pendingBelow", otherSide));
            default -> send(owner, "POST", "orderList/oco",
                MARKET + "&side=" + side + "&quantity=" + quantity + pair("above", "below", side));
        };
        remember(owner, side, answer.path("orderReports").path(0));
    }

    private String pair(final String above, final String below, final String side)
    {
        final boolean isSale = "SELL".equals(side);
        final String profit = isSale ? above : below;
        final String loss = isSale ? below : above;
        return '&' + profit + "Type=LIMIT_MAKER&" + profit + "Price=" + price(isSale ? 1 : -1) +
            '&' + loss + "Type=STOP_LOSS&" + loss + "StopPrice=" + price(isSale ? -1 : 1);
    }

    private String side()
    {
        return random.nextBoolean() ? "BUY" : "SELL";
    }

    private String price(final int offset)
    {
        return String.format(Locale.ROOT, "%d.%02d", 50_000 + offset, random.nextInt(6));
    }

    private String terms(final String side)
    {
        final String quantity = "&quantity=0.0" + (1 + random.nextInt(9));
        return switch (random.nextInt(8))
        {
            case 0 -> "&type=MARKET" + quantity;
            case 1 -> "&type=LIMIT&timeInForce=IOC&price=" + price(0) + quantity;
            case 2 -> "&type=LIMIT&timeInForce=GTC&icebergQty=0.003&price=" + price(0) + quantity;
            case 3 -> "&type=STOP_LOSS_LIMIT&timeInForce=GTC&price=" + price(0) + quantity + "&stopPrice=" +
                price("BUY".equals(side) ? 1 : -1);
            default -> "&type=LIMIT&timeInForce=GTC&price=" + price(0) + quantity;
        };
    }

    private void remember(final NewKey owner, final String side, final JsonNode order)
    {
        if (List.of("NEW", "PARTIALLY_FILLED").contains(order.path("status").asString()))
        {
            placed.add(new Placed(owner, order.get("orderId").asLong(), side));
            if (placed.size() > MAX_REMEMBERED)
            {
                final Placed oldest = placed.remove(0);
                send(oldest.owner, "DELETE", "order", MARKET + "&orderId=" + oldest.orderId);
            }
        }
    }

    private JsonNode send(final NewKey owner, final String method, final String route, final String query)
    {
        final boolean wantsResult = "POST".equals(method);
        final HttpResponse<String> response =
            exchange.trade(owner, method, route, query + (wantsResult ? "&newOrderRespType=RESULT" : ""));
        final int status = response.statusCode();
        assertTrue(status < 500 || SERVICE_UNAVAILABLE == status, response.body());
        applied += 200 == status ? 1 : 0;
        unknown += SERVICE_UNAVAILABLE == status ? 1 : 0;
        try
        {
            return MAPPER.readTree(response.body());
        }
        catch (final JacksonException ex)
        {
            throw new AssertionError(response.body(), ex);
        }
    }

    int applied()
    {
        return applied;
    }

    int unknown()
    {
        return unknown;
    }
}
