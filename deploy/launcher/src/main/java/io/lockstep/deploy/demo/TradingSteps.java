package io.lockstep.deploy.demo;

import static io.lockstep.deploy.demo.DemoClient.BTC;
import static io.lockstep.deploy.demo.DemoClient.BUYER;
import static io.lockstep.deploy.demo.DemoClient.ETH;
import static io.lockstep.deploy.demo.DemoClient.SELLER;
import static io.lockstep.deploy.demo.DemoClient.USDT;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.OrderRequest;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.json.Json;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Demo steps that create the BTC market, move funds and trade. Amounts are in minor units, 10^8 per coin.
 * Single-threaded.
 */
final class TradingSteps
{
    private static final String INSUFFICIENT = "400 INSUFFICIENT_BALANCE";

    private final DemoContext world;
    private final CheckReporter checks;
    private final DemoClient market;
    private Object sellOrderId;
    private Object buyOrderId;

    TradingSteps(final DemoContext world)
    {
        this.world = world;
        this.checks = world.checks();
        this.market = world.market();
    }

    void createMarket()
    {
        for (final int asset : new int[]{BTC, USDT, ETH})
        {
            checks.equal("asset " + DemoClient.code(asset), 200, market.administer("assets",
                "assetId", Integer.toString(asset), "code", DemoClient.code(asset),
                "scale", Integer.toString(DemoClient.SCALE)).code());
        }
        checks.equal("instrument " + DemoClient.SYMBOL, 200, market.administer("instruments",
            "instrumentId", Integer.toString(DemoClient.INSTRUMENT), "symbol", DemoClient.SYMBOL,
            "baseAsset", "BTC", "quoteAsset", "USDT",
            "priceScale", Integer.toString(DemoClient.PRICE_SCALE),
            "quantityScale", Integer.toString(DemoClient.QUANTITY_SCALE),
            "tickSize", "0.01", "maxPrice", "10000000.00",
            "lotSize", "0.000001", "maxQuantity", "100000",
            "minNotional", "1", "maxNotional", "1000000000",
            "makerFeeBps", "10", "takerFeeBps", "20").code());
        for (final long account : new long[]{SELLER, BUYER})
        {
            checks.equal("account " + account, 200,
                market.administer("accounts", "accountId", Long.toString(account)).code());
            market.createKey(account);
        }
        final List<?> symbols = (List<?>)market.http().open("/api/v3/exchangeInfo").json()
            .getOrDefault("symbols", List.of());
        checks.equal("instruments in exchangeInfo", 1, symbols.size());
        checks.equal("an unsigned request", 401, market.http().open("/api/v3/account").code());
        checks.equal("a user's key on a cashier's route", 401, market.http().postJson(
            market.trader(SELLER), "/api/v1/user/transfer_in", Map.of("request_id", "not-allowed",
            "user_id", SELLER, "asset", "BTC", "amount", "1")).code());
    }

    void deposit()
    {
        transferTwice(true, "deposit-1001", SELLER, BTC, "10000", "10000.00000000");
        world.balance(SELLER, BTC, 1_000_000_000_000L, 0);
        transferTwice(true, "deposit-1002", BUYER, USDT, "100000", "100000.00000000");
        world.balance(BUYER, USDT, 10_000_000_000_000L, 0);
    }

    private void transferTwice(
        final boolean isDeposit,
        final String requestId,
        final long account,
        final int asset,
        final String amount,
        final String available)
    {
        final String what = (isDeposit ? "deposit of " : "withdrawal of ") + amount + " " + DemoClient.code(asset);
        final GatewayJsonClient.Reply first = market.transfer(isDeposit, requestId, account, asset, amount);
        checks.equal(what, "200 available " + available, first.code() + " available " + first.json().get("avail"));
        checks.equal(what + " was new", false, first.json().get("duplicate"));
        final GatewayJsonClient.Reply second = market.transfer(isDeposit, requestId, account, asset, amount);
        checks.equal("same request id again", "200 available " + available,
            second.code() + " available " + second.json().get("avail"));
        checks.equal("and it is marked as a duplicate", true, second.json().get("duplicate"));
    }

    void trade()
    {
        final GatewayJsonClient.Reply sell = market.limit(SELLER, "sell-1", "SELL", "0.01", "50000");
        sellOrderId = sell.json().get("orderId");
        checks.equal("SELL 0.01 at 50,000 by 1001", "NEW", sell.json().get("status"));
        world.balance(SELLER, BTC, 999_999_000_000L, 1_000_000);

        final GatewayJsonClient.Reply buy = market.limit(BUYER, "buy-1", "BUY", "0.01", "50000");
        buyOrderId = buy.json().get("orderId");
        checks.equal("BUY 0.01 at 50,000 by 1002", "FILLED", buy.json().get("status"));
        checks.equal("the SELL now", "FILLED", market.order(SELLER, sellOrderId).json().get("status"));
        checks.equal("quote amount", 50_000_000_000L,
            DemoClient.raw(buy.json().getOrDefault("cummulativeQuoteQty", "0"), DemoClient.SCALE));

        // The taker pays 20 basis points of 0.01 BTC, the maker 10 basis points of 500 USDT.
        final Map<String, Object> fill = first(buy.json().get("fills"));
        checks.equal("taker fee", "0.00002000 BTC", fill.get("commission") + " " + fill.get("commissionAsset"));
        world.balance(BUYER, USDT, 9_950_000_000_000L, 0);
        world.balance(BUYER, BTC, 998_000, 0);
        world.balance(SELLER, BTC, 999_999_000_000L, 0);
        world.balance(SELLER, USDT, 49_950_000_000L, 0);
        world.revenueAndConservation(2_000, 50_000_000, 1_000_000_000_000L, 10_000_000_000_000L);
        checks.equal("trades of 1001", 1, market.trades(SELLER).size());
        checks.equal("trades of 1002", 1, market.trades(BUYER).size());
    }

    void restAndCancel()
    {
        final GatewayJsonClient.Reply order = market.limit(BUYER, "buy-2", "BUY", "0.01", "40000");
        final Object orderId = order.json().get("orderId");
        checks.equal("BUY 0.01 at 40,000 by 1002 rests", "NEW", order.json().get("status"));
        world.balance(BUYER, USDT, 9_910_000_000_000L, 40_000_000_000L);
        final Object bids = market.http().open("/api/v3/depth", "symbol", DemoClient.SYMBOL).json().get("bids");
        checks.equal("best bid", "[[40000.00, 0.010000]]", String.valueOf(bids));

        checks.equal("cancel of another's order", "400 UNKNOWN_ORDER", market.cancel(SELLER, orderId).rejection());
        checks.equal("cancel of a filled order", "400 ORDER_ALREADY_CLOSED",
            market.cancel(BUYER, buyOrderId).rejection());
        checks.equal("it still rests", "NEW", market.order(BUYER, orderId).json().get("status"));
        checks.equal("cancel", "CANCELED", market.cancel(BUYER, orderId).json().get("status"));
        world.balance(BUYER, USDT, 9_950_000_000_000L, 0);
    }

    void withdraw()
    {
        transferTwice(false, "withdraw-1001", SELLER, BTC, "1000", "8999.99000000");
        world.balance(SELLER, BTC, 899_999_000_000L, 0);
        world.revenueAndConservation(2_000, 50_000_000, 900_000_000_000L, 10_000_000_000_000L);
    }

    void refuseOverdraft()
    {
        final String before = world.agreedStateHash().hash();
        checks.equal("withdrawal of too much over HTTP", INSUFFICIENT,
            market.transfer(false, "withdraw-too-much", SELLER, BTC, "9000").rejection());
        checks.equal("order above the balance over HTTP", INSUFFICIENT,
            market.limit(BUYER, "buy-too-much", "BUY", "10", "50000").rejection());
        try (BlockingClient cashier = ClusterClients.connect(world.instance(), "admin"))
        {
            checks.equal("withdrawal of too much over SBE", "INSUFFICIENT_BALANCE", cashier.send(
                (client) -> client.withdraw(SELLER, BTC, 900_000_000_000L, "withdraw-too-much-sbe")).code());
        }
        // Compare the hash before the SBE orders, because the state changes when the stored result of such an order
        // expires.
        checks.equal("state hash after the rejects", before, world.agreedStateHash().hash());
        try (BlockingClient trader = ClusterClients.connect(world.instance(), "trader-1002"))
        {
            final OrderRequest order = sbeOrder("buy-too-much-sbe", Side.BUY, 10_000_000);
            checks.equal("order above the balance over SBE", "INSUFFICIENT_BALANCE",
                trader.send((client) -> client.newOrder(order)).code());
            final OrderRequest foreign = sbeOrder("not-mine", Side.SELL, 10_000).accountId(SELLER);
            checks.equal("order for another's account over SBE", "UNAUTHORISED",
                trader.send((client) -> client.newOrder(foreign)).code());
        }
        world.balance(SELLER, BTC, 899_999_000_000L, 0);
        world.balance(BUYER, USDT, 9_950_000_000_000L, 0);
    }

    void balancesBeforeTheSecondTrade()
    {
        world.balance(SELLER, BTC, 899_999_000_000L, 0);
        world.balance(SELLER, USDT, 49_950_000_000L, 0);
        world.balance(BUYER, BTC, 998_000, 0);
        world.balance(BUYER, USDT, 9_950_000_000_000L, 0);
    }

    /** Sells over HTTP, and buys over an SBE session that was opened before the leader was killed. */
    void tradeAgain(final BlockingClient buyer)
    {
        final GatewayJsonClient.Reply sell = market.limitUntilAnswered(SELLER, "sell-2", "SELL", "0.01", "50000");
        checks.equal("SELL 0.01 at 50,000 by 1001 over HTTP", "NEW", sell.json().get("status"));
        final OrderRequest order = sbeOrder("buy-3", Side.BUY, 10_000);
        final Reply bought = buyer.send((client) -> client.newOrder(order));
        checks.equal("BUY 0.01 at 50,000 by 1002 over SBE", "NONE FILLED", bought.code() + " " + bought.orderStatus());
    }

    void balancesAtTheEnd()
    {
        world.balance(SELLER, BTC, 899_998_000_000L, 0);
        world.balance(SELLER, USDT, 99_900_000_000L, 0);
        world.balance(BUYER, BTC, 1_996_000, 0);
        world.balance(BUYER, USDT, 9_900_000_000_000L, 0);
        // Includes the ETH market's steps: 30,000 BTC and 3,000,000 USDT deposited, 1,000 USDT withdrawn, 4.7957 USDT
        // in fees.
        world.revenueAndConservation(4_000, 579_570_000, 3_900_000_000_000L, 309_900_000_000_000L);
    }

    /** IOC bids of account 1002 that expire unfilled. Each causes two events and leaves the balances unchanged. */
    static List<ToLongFunction<ExchangeClient>> passingBids(final String idPrefix, final int count)
    {
        final List<ToLongFunction<ExchangeClient>> orders = new ArrayList<>();
        for (int i = 0; i < count; i++)
        {
            final OrderRequest order = sbeOrder(idPrefix + i, Side.BUY, 1_000).price(4_000_000)
                .timeInForce(TimeInForce.IOC);
            orders.add((client) -> client.newOrder(order));
        }
        return orders;
    }

    private static OrderRequest sbeOrder(final String clientOrderId, final Side side, final long quantity)
    {
        return new OrderRequest().accountId(BUYER).instrumentId(DemoClient.INSTRUMENT).side(side)
            .orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC)
            .price(5_000_000).quantity(quantity).clientOrderId(clientOrderId);
    }

    private static Map<String, Object> first(final Object items)
    {
        return items instanceof List<?> list && !list.isEmpty() ? Json.asObject(list.get(0)) : Map.of();
    }
}
