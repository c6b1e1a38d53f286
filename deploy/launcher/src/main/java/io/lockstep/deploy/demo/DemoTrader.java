package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient.Reply;
import io.lockstep.json.Json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A demo user who trades ETH_USDT over HTTP, and asserts the gateway's view of orders, fills and balances.
 * Single-threaded.
 */
record DemoTrader(DemoContext world, long accountId)
{
    static final String SYMBOL = "ETH_USDT";

    /**
     * Places an order and checks the response.
     *
     * @param expected status and filled quantity, or HTTP status and reject code.
     * @param order alternating parameter names and values; side and type first.
     * @return the order id; null if the order was rejected.
     */
    Object places(final String expected, final String... order)
    {
        final Reply reply = send("POST", "order", with(order, "newOrderRespType", "RESULT"));
        final StringBuilder what = new StringBuilder(accountId + " places");
        for (int i = 0; i < order.length; i += 2)
        {
            what.append(i < 4 ? " " : " " + order[i] + " ").append(order[i + 1]);
        }
        world.checks().equal(what.toString(), expected, standing(reply));
        return reply.json().get("orderId");
    }

    /** Checks an order's status and filled quantity. An untriggered stop has the suffix " waiting". */
    void sees(final String what, final Object orderId, final String expected)
    {
        final Reply reply = order(orderId);
        world.checks().equal(what, expected,
            standing(reply) + (Boolean.TRUE.equals(reply.json().get("isWorking")) ? "" : " waiting"));
    }

    Reply order(final Object orderId)
    {
        return send("GET", "order", "orderId", String.valueOf(orderId));
    }

    /** Checks the side, quantity and price of all open orders. */
    void hasOpen(final String... expected)
    {
        final List<String> open = new ArrayList<>();
        for (final Object each : send("GET", "openOrders").list())
        {
            final Map<String, Object> order = Json.asObject(each);
            open.add(order.get("side") + " " + plain(order.get("origQty")) + " at " + plain(order.get("price")));
        }
        world.checks().equal("open orders of " + accountId, Arrays.asList(expected), open);
    }

    /** Checks the quantity, price and fee of an order's fills. */
    void hasFills(final Object orderId, final String... expected)
    {
        final List<String> fills = new ArrayList<>();
        for (final Object each : send("GET", "myTrades", "orderId", String.valueOf(orderId)).list())
        {
            final Map<String, Object> fill = Json.asObject(each);
            fills.add(plain(fill.get("qty")) + " at " + plain(fill.get("price")) + " less " +
                plain(fill.get("commission")) + " " + fill.get("commissionAsset"));
        }
        world.checks().equal("fills of that order", Arrays.asList(expected), fills);
    }

    /** Checks the available and held balances of ETH and USDT. */
    void owns(final String ether, final String heldEther, final String dollars, final String heldDollars)
    {
        final long[] eth = world.market().balance(accountId, DemoClient.ETH);
        final long[] usdt = world.market().balance(accountId, DemoClient.USDT);
        world.checks().equal(accountId + " has",
            text(ether, heldEther, "ETH") + ", " + text(dollars, heldDollars, "USDT"),
            text(eth, "ETH") + ", " + text(usdt, "USDT"));
    }

    /** Sends a signed request with the symbol ETH_USDT added. */
    Reply send(final String method, final String route, final String... parameters)
    {
        return world.market().http().signed(
            world.market().trader(accountId), method, "/api/v3/" + route, with(parameters, "symbol", SYMBOL));
    }

    /** Returns an order's status and filled quantity, or a reject's HTTP status and code. */
    static String standing(final Reply reply)
    {
        return 200 == reply.code() ?
            reply.json().get("status") + " " + plain(reply.json().get("executedQty")) : reply.rejection();
    }

    private static String[] with(final String[] parameters, final String name, final String value)
    {
        final String[] all = Arrays.copyOf(parameters, parameters.length + 2);
        all[parameters.length] = name;
        all[parameters.length + 1] = value;
        return all;
    }

    private static String text(final long[] balance, final String asset)
    {
        return null == balance ? "no answer" : text(
            plain(BigDecimal.valueOf(balance[0], DemoClient.SCALE)),
            plain(BigDecimal.valueOf(balance[1], DemoClient.SCALE)),
            asset);
    }

    private static String text(final String available, final String held, final String asset)
    {
        return available + " " + asset + " and " + held + " held";
    }

    private static String plain(final Object decimal)
    {
        return null == decimal ? "nothing" : new BigDecimal(decimal.toString()).stripTrailingZeros().toPlainString();
    }
}
