package io.lockstep.gateway.websocket;

import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Requests of one key, whose responses are equal in each run, apart from ids and times. It leaves no open order. */
final class OrderScript
{
    private static final String ORDER = "/api/v3/order";
    private static final String BID = "side=BUY&type=LIMIT&timeInForce=GTC&quantity=5&price=";
    private static final String STOP = "side=SELL&type=STOP_LOSS_LIMIT&timeInForce=GTC&quantity=2&price=70&";
    private static final String OCO = "side=SELL&quantity=2&aboveType=LIMIT_MAKER&abovePrice=200" +
        "&belowType=STOP_LOSS&belowStopPrice=50&listClientOrderId=#list&aboveClientOrderId=#above" +
        "&belowClientOrderId=#below";
    private static final long EXPIRY_MS = System.currentTimeMillis() + TimeUnit.DAYS.toMillis(1);
    private static final Pattern NUMBER = Pattern.compile("\"(\\w+(?<!strategy)Id|\\w+Time)\":(\\d+)");

    private final Set<Claim> claims = new HashSet<>();
    private final List<String> responses = new ArrayList<>();
    private final FixExchange exchange;
    private final NewKey key;
    private final String runId;
    private int round;
    private long firstOrderId;

    /** A response's field that differs between runs, and that a query of the order has too. */
    private record Claim(long orderId, String name, long value)
    {
    }

    /** @param runId starts each client id, in place of the character #. */
    OrderScript(final FixExchange exchange, final NewKey key, final String runId)
    {
        this.exchange = exchange;
        this.key = key;
        this.runId = runId;
    }

    /** The requests for which the cluster's replies suffice. */
    List<String> changeSingleOrders()
    {
        place(BID + "95&icebergQty=2&strategyId=7&selfTradePreventionMode=EXPIRE_BOTH", "iceberg");
        fillOne();
        amend("iceberg", "4&newClientOrderId=#less");
        amend("less", "3&newClientOrderId=#least");
        cancel("least");

        place(BID.replace("GTC", "GTD") + "95&goodTillDate=" + EXPIRY_MS, "dated");
        cancel("dated");
        place(STOP + "stopPrice=80", "stop");
        amend("stop", "1&newClientOrderId=#smaller");
        cancel("smaller");

        place(BID + "95&selfTradePreventionMode=NONE&strategyId=8", "old");
        fillOne();
        replace("old", "new&selfTradePreventionMode=EXPIRE_BOTH");
        replace("new", "newer&strategyId=9");
        cancel("newer");

        place(BID.replace("quantity=5", "quantity=1") + "95", "gone");
        fillOne();
        askInVain("DELETE", ORDER, "origClientOrderId=#gone");
        askInVain("POST", ORDER + "/cancelReplace",
            BID + "94&cancelReplaceMode=STOP_ON_FAILURE&cancelOrigClientOrderId=#gone");
        askInVain("DELETE", ORDER, "origClientOrderId=#unknown");
        askInVain("POST", ORDER + "/cancelReplace",
            BID + "94&cancelReplaceMode=STOP_ON_FAILURE&cancelOrigClientOrderId=#unknown");
        askInVain("POST", ORDER + "/cancelReplace", BID + "94&cancelReplaceMode=STOP_ON_FAILURE&cancelOrderId=999999");
        askInVain("PUT", ORDER + "/amend/keepPriority", "origClientOrderId=#unknown&newQty=1");
        askInVain("PUT", ORDER + "/amend/keepPriority", "orderId=999999&newQty=1&newClientOrderId=#none");
        return endRound();
    }

    /** The requests whose responses have facts that only the events carry. */
    List<String> changeListsAndAll()
    {
        placeList();
        amend("above", "1&newClientOrderId=#higher");
        ask("DELETE", "/api/v3/orderList", "listClientOrderId=#list&newClientOrderId=#cancel");
        round++;
        placeList();
        cancel("below");

        place(BID + "95", "decremented");
        send("POST", ORDER, "side=SELL&type=LIMIT&timeInForce=IOC&quantity=1&price=95" +
            "&selfTradePreventionMode=DECREMENT&newOrderRespType=ACK");
        amend("decremented", "3&newClientOrderId=#rest");
        cancel("rest");

        place(STOP.replace("SELL", "BUY") + "stopPrice=95.5", "triggered");
        place(BID.replace("quantity=5", "quantity=1") + "95.5", "trigger");
        fillOne();
        amend("triggered", "1&newClientOrderId=#working");
        cancel("working");
        askInVain("DELETE", "/api/v3/orderList", "orderListId=999999&listClientOrderId=#unknown");

        round++;
        placeList();
        place(STOP + "trailingDelta=100", "trailing");
        place(BID + "95", "filled");
        fillOne();
        ask("DELETE", "/api/v3/openOrders", "");
        return endRound();
    }

    /** Compares the fields that the responses mask with the model, which must be up to date. Returns their names. */
    List<String> checkClaims()
    {
        for (final Claim claim : claims)
        {
            final String order = send("GET", ORDER, "orderId=" + claim.orderId());
            assertTrue(order.matches(".*\"" + claim.name() + "\":" + claim.value() + "\\D.*"), claim + order);
        }
        return claims.stream().map(Claim::name).toList();
    }

    private List<String> endRound()
    {
        final List<String> ofRound = List.copyOf(responses);
        responses.clear();
        round++;
        return ofRound;
    }

    private void place(final String terms, final String id)
    {
        ask("POST", ORDER, terms + "&newClientOrderId=#" + id);
    }

    private void placeList()
    {
        send("POST", "/api/v3/orderList/oco", OCO);
    }

    private void fillOne()
    {
        exchange.ok(FixExchange.BOB, "POST", ORDER, "symbol=BTCUSDT&side=SELL&type=MARKET&quantity=1");
    }

    private void amend(final String id, final String quantity)
    {
        ask("PUT", ORDER + "/amend/keepPriority", "origClientOrderId=#" + id + "&newQty=" + quantity);
    }

    private void replace(final String oldId, final String newId)
    {
        ask("POST", ORDER + "/cancelReplace", BID + "94&cancelReplaceMode=STOP_ON_FAILURE" +
            "&cancelNewClientOrderId=#cancel&cancelOrigClientOrderId=#" + oldId + "&newClientOrderId=#" + newId);
    }

    private void cancel(final String id)
    {
        ask("DELETE", ORDER, "newClientOrderId=#cancel&origClientOrderId=#" + id);
    }

    private void ask(final String method, final String path, final String query)
    {
        record(send(method, path, query));
    }

    private void askInVain(final String method, final String path, final String query)
    {
        final HttpResponse<String> response = signed(method, path, query);
        assertEquals(400, response.statusCode(), response.body());
        record(response.body());
    }

    private void record(final String json)
    {
        final StringBuilder masked = new StringBuilder();
        final Matcher number = NUMBER.matcher(json.replace(runId, ""));
        long orderId = 0;
        while (number.find())
        {
            final String name = number.group(1);
            final long value = Long.parseLong(number.group(2));
            orderId = "orderId".equals(name) ? value : orderId;
            number.appendReplacement(masked, "\"$1\":" + mask(new Claim(orderId, name, value)));
        }
        responses.add(number.appendTail(masked).toString());
    }

    private String mask(final Claim field)
    {
        return switch (field.name())
        {
            case "orderId", "orderListId" ->
            {
                firstOrderId = 0 == firstOrderId ? field.value() : firstOrderId;
                yield "first+" + (field.value() - firstOrderId);
            }
            case "workingTime", "trailingTime", "preventedMatchId" ->
            {
                claims.add(field);
                yield "claimed";
            }
            default -> "N";
        };
    }

    private String send(final String method, final String path, final String query)
    {
        return KeyGateway.ok(signed(method, path, query));
    }

    private HttpResponse<String> signed(final String method, final String path, final String query)
    {
        final String params = (query.isEmpty() ? "" : query.replace("#", runId + round) + '&') + "symbol=BTCUSDT";
        return exchange.gateway().signed(method, path, params, key);
    }
}
