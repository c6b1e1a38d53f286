package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient.Reply;
import io.lockstep.json.Json;

import java.util.Map;
import java.util.TreeMap;

import static io.lockstep.deploy.demo.DemoClient.BTC;
import static io.lockstep.deploy.demo.DemoClient.ETH;
import static io.lockstep.deploy.demo.DemoClient.USDT;

/**
 * Demo steps for every order type and amendment, over HTTP, in a separate market with three users. Makers pay 10 basis
 * points and takers 20; the expected balances were computed by hand. Single-threaded.
 */
final class OrderSteps
{
    /** The number of trades in all steps of this class and of {@link ControlSteps}. */
    static final int TRADES = 9;
    /** The number of deposits: one in each of three assets, for each of three users. */
    static final int DEPOSITS = 9;

    /** Each user's initial deposits, by asset id. */
    private static final Map<Integer, String> FUNDS =
        new TreeMap<>(Map.of(BTC, "10000", USDT, "1000000", ETH, "100000"));
    private static final long EXPIRY_MS = 2_000;

    private final DemoContext world;
    private final CheckReporter checks;
    private final DemoTrader ann;
    private final DemoTrader ben;
    private final DemoTrader cat;
    private Object partlyFilled;

    OrderSteps(final DemoContext world)
    {
        this.world = world;
        this.checks = world.checks();
        this.ann = new DemoTrader(world, DemoClient.ANN);
        this.ben = new DemoTrader(world, DemoClient.BEN);
        this.cat = new DemoTrader(world, DemoClient.CAT);
    }

    void createMarket()
    {
        final DemoClient market = world.market();
        checks.equal("instrument " + DemoTrader.SYMBOL, 200, market.administer("instruments",
            "instrumentId", "2", "symbol", DemoTrader.SYMBOL, "baseAsset", "ETH", "quoteAsset", "USDT",
            "priceScale", "2", "quantityScale", "4", "tickSize", "0.01", "maxPrice", "1000000",
            "lotSize", "0.0001", "maxQuantity", "100000", "minNotional", "10", "maxNotional", "1000000000",
            "makerFeeBps", "10", "takerFeeBps", "20").code());
        for (final DemoTrader trader : new DemoTrader[]{ann, ben, cat})
        {
            final long accountId = trader.accountId();
            market.administer("accounts", "accountId", Long.toString(accountId));
            market.createKey(accountId);
            for (final Map.Entry<Integer, String> fund : FUNDS.entrySet())
            {
                final String requestId = "funds-" + accountId + "-" + fund.getKey();
                checks.equal(accountId + " has " + DemoClient.code(fund.getKey()), fund.getValue() + ".00000000",
                    market.transfer(true, requestId, accountId, fund.getKey(), fund.getValue()).json().get("avail"));
            }
        }
        ann.owns("100000", "0", "1000000", "0");
        ben.owns("100000", "0", "1000000", "0");
        cat.owns("100000", "0", "1000000", "0");
    }

    void stopPrices()
    {
        ann.places("NEW 0", "side", "BUY", "type", "LIMIT", "timeInForce", "GTC", "quantity", "1", "price", "1990");
        final Object stop = ben.places("NEW 0",
            "side", "SELL", "type", "STOP_LOSS", "quantity", "0.5", "stopPrice", "1995");
        final Object profit = ben.places("NEW 0", "side", "SELL", "type", "TAKE_PROFIT_LIMIT",
            "timeInForce", "GTC", "quantity", "0.2", "price", "2005", "stopPrice", "2000");
        ben.sees("the STOP_LOSS", stop, "NEW 0 waiting");
        ben.owns("99999.3", "0.7", "1000000", "0");
        book("1990.00 1.0000", "");

        ann.places("NEW 0", "side", "SELL", "type", "LIMIT", "timeInForce", "GTC", "quantity", "0.1", "price", "1995");
        final Object byMoney = cat.places("FILLED 0.1", "side", "BUY", "type", "MARKET", "quoteOrderQty", "199.5");
        cat.hasFills(byMoney, "0.1 at 1995 less 0.0002 ETH");
        ben.sees("the STOP_LOSS after a trade at 1,995", stop, "FILLED 0.5");
        ben.hasFills(stop, "0.5 at 1990 less 1.99 USDT");
        ben.sees("the TAKE_PROFIT_LIMIT", profit, "NEW 0 waiting");

        ann.places("NEW 0", "side", "SELL", "type", "LIMIT", "timeInForce", "GTC", "quantity", "0.1", "price", "2000");
        cat.places("FILLED 0.1",
            "side", "BUY", "type", "LIMIT", "timeInForce", "IOC", "quantity", "0.1", "price", "2010");
        ben.sees("the TAKE_PROFIT_LIMIT after a trade at 2,000", profit, "NEW 0");
        book("1990.00 0.5000", "2005.00 0.2000");
        ben.places("400 STOP_WOULD_TRIGGER",
            "side", "SELL", "type", "STOP_LOSS", "quantity", "0.5", "stopPrice", "2000");
        ann.owns("100000.2995", "0", "998409.1005", "995");
        ben.owns("99999.3", "0.2", "1000993.01", "0");
        cat.owns("100000.1996", "0", "999600.5", "0");
    }

    void change()
    {
        final Object first = Json.asObject(ben.send("GET", "openOrders").list().get(0)).get("orderId");
        final Reply replaced = replace(ben, first, "0.3");
        checks.equal("SELL 0.2 at 2005 becomes 0.3 at 2006", "SUCCESS SUCCESS",
            replaced.json().get("cancelResult") + " " + replaced.json().get("newOrderResult"));
        ben.sees("the order that it replaced", first, "CANCELED 0");
        final Object second = Json.asObject(replaced.json().get("newOrderResponse")).get("orderId");
        final Reply tooMuch = replace(ben, second, "100000");
        checks.equal("a replacement that cannot be paid", "400 INSUFFICIENT_BALANCE NOT_ATTEMPTED",
            tooMuch.rejection() + " " + Json.asObject(tooMuch.json().get("data")).get("cancelResult"));
        ben.hasOpen("SELL 0.3 at 2006");

        partlyFilled = ann.places("NEW 0",
            "side", "SELL", "type", "LIMIT", "timeInForce", "GTC", "quantity", "0.3", "price", "2006");
        final Reply amended = ben.send("PUT", "order/amend/keepPriority",
            "orderId", String.valueOf(second), "newQty", "0.1");
        checks.equal("the first order is amended to", "0.1000",
            Json.asObject(amended.json().get("amendedOrder")).get("qty"));
        book("1990.00 0.5000", "2006.00 0.4000");
        final Object buy = cat.places("FILLED 0.2",
            "side", "BUY", "type", "LIMIT", "timeInForce", "GTC", "quantity", "0.2", "price", "2006");
        cat.hasFills(buy, "0.1 at 2006 less 0.0002 ETH", "0.1 at 2006 less 0.0002 ETH");
        ben.sees("the amended order has kept its priority", second, "FILLED 0.1");
        ann.sees("the one behind it", partlyFilled, "PARTIALLY_FILLED 0.1");
        ann.owns("99999.9995", "0.2", "998609.4999", "995");
        ben.owns("99999.4", "0", "1001193.4094", "0");
        cat.owns("100000.3992", "0", "999199.3", "0");
    }

    void icebergAndExpiry()
    {
        final Object iceberg = ben.places("NEW 0", "side", "SELL", "type", "LIMIT", "timeInForce", "GTC",
            "quantity", "1", "price", "2005", "icebergQty", "0.2");
        book("1990.00 0.5000", "2005.00 0.2000, 2006.00 0.2000");
        cat.places("FILLED 0.5", "side", "BUY", "type", "MARKET", "quoteOrderQty", "1002.5");
        ben.hasFills(iceberg, "0.2 at 2005 less 0.401 USDT", "0.2 at 2005 less 0.401 USDT",
            "0.1 at 2005 less 0.2005 USDT");
        book("1990.00 0.5000", "2005.00 0.1000, 2006.00 0.2000");

        final Object shortLived = cat.places("NEW 0", "side", "BUY", "type", "LIMIT", "timeInForce", "GTD",
            "quantity", "0.1", "price", "1500", "goodTillDate", Long.toString(System.currentTimeMillis() + EXPIRY_MS));
        cat.owns("100000.8982", "0", "998046.8", "150");
        checks.eventually("the GTD order expires", () ->
        {
            final String standing = DemoTrader.standing(cat.order(shortLived));
            return "EXPIRED 0".equals(standing) ? "" : standing;
        });
        cat.owns("100000.8982", "0", "998196.8", "0");
    }

    void cancelAllAndOwnOrders()
    {
        checks.equal("1003 cancels all", 2, ann.send("DELETE", "openOrders").list().size());
        ann.hasOpen();
        ann.sees("the one that was partly filled", partlyFilled, "CANCELED 0.1");
        ann.owns("100000.1995", "0", "999604.4999", "0");
        book("", "2005.00 0.1000");

        final Object own = cat.places("NEW 0",
            "side", "SELL", "type", "LIMIT", "timeInForce", "GTC", "quantity", "0.1", "price", "2004");
        cat.places("EXPIRED_IN_MATCH 0",
            "side", "BUY", "type", "LIMIT", "timeInForce", "GTC", "quantity", "0.1", "price", "2004");
        cat.sees("its own SELL", own, "NEW 0");
        cat.places("EXPIRED 0", "side", "BUY", "type", "LIMIT", "timeInForce", "IOC",
            "quantity", "0.1", "price", "2004", "selfTradePreventionMode", "EXPIRE_MAKER");
        cat.sees("its own SELL now", own, "EXPIRED_IN_MATCH 0");
        cat.owns("100000.8982", "0", "998196.8", "0");
    }

    private static Reply replace(final DemoTrader trader, final Object orderId, final String quantity)
    {
        return trader.send("POST", "order/cancelReplace", "cancelReplaceMode", "STOP_ON_FAILURE",
            "cancelOrderId", String.valueOf(orderId), "side", "SELL", "type", "LIMIT", "timeInForce", "GTC",
            "quantity", quantity, "price", "2006");
    }

    private void book(final String bids, final String asks)
    {
        world.checks().equal("bids and asks", "[" + bids + "] [" + asks + "]", world.market().book(DemoTrader.SYMBOL));
    }
}
