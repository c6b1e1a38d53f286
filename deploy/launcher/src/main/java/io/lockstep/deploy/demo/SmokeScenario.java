package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient.Reply;
import io.lockstep.deploy.process.Await;
import io.lockstep.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The smoke test of a running exchange. It touches no user's market or funds: it trades in its own market between two
 * accounts of its own, and empties them afterwards. Single-threaded.
 */
public final class SmokeScenario
{
    private static final String COIN = "SMOKEA";
    private static final String MONEY = "SMOKEB";
    private static final String SYMBOL = COIN + '_' + MONEY;
    /** The highest valid ids, so that they do not collide with ids that a venue assigns in sequence. */
    private static final int INSTRUMENT = 4096;
    private static final int MONEY_ASSET = 4096;
    private static final int COIN_ASSET = 4095;
    private static final long SELLER = (1L << 53) - 2;
    private static final long BUYER = (1L << 53) - 3;
    /**
     * How far a request time is set ahead of the clock. The exchange accepts up to a minute, and the rest is a margin
     * for clock skew.
     */
    private static final long CLOCK_LEAD_MS = 57_000;
    private static final long FLOOR_TIMEOUT_MS = 10_000;

    private final CheckReporter checks;
    private final SmokeTarget site;
    private final DemoClient desk;
    private final String run = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);

    public SmokeScenario(final CheckReporter checks, final SmokeTarget site)
    {
        this.checks = checks;
        this.site = site;
        desk = new DemoClient(site.http(), site.key("ADMIN"), site.key("CASHIER"));
    }

    /** Whether the account is one of the two in which the smoke test trades. */
    public static boolean uses(final long accountId)
    {
        return SELLER == accountId || BUYER == accountId;
    }

    public void run()
    {
        checks.step("Every process is ready and serves its metrics", this::processes);
        checks.step("Two orders trade in a market of their own", this::trade);
        checks.step("All nodes have the same state", this::compareNodes);
    }

    private void processes()
    {
        if (!checks.eventually("all are ready", site::notReady))
        {
            checks.skipLaterSteps();
            return;
        }
        site.pages("/metrics").forEach((process, page) ->
            checks.that(process + " serves its metrics", page.body().contains("\nlockstep_ready 1\n"),
                page.code() + " without lockstep_ready 1"));
    }

    private void compareNodes()
    {
        DemoContext.agreedStateHash(checks, desk, () ->
        {
            final Map<String, Map<String, Object>> nodes = new LinkedHashMap<>();
            site.pages("/status").forEach((process, page) -> nodes.put(process, page.fields()));
            // The gateway and the bridge have no state hash.
            nodes.values().removeIf((status) -> !status.isEmpty() && !status.containsKey("stateHash"));
            return nodes;
        });
    }

    private void trade()
    {
        boolean hasTraded = false;
        if (openMarket())
        {
            try
            {
                hasTraded = openAccount(SELLER) && openAccount(BUYER) && exchangeOrders();
            }
            finally
            {
                closeMarket();
            }
        }
        if (!hasTraded)
        {
            checks.skipLaterSteps();
        }
    }

    /** Idempotent: after an earlier run, the create commands are duplicates. */
    private boolean openMarket()
    {
        return createAsset(COIN_ASSET, COIN) && createAsset(MONEY_ASSET, MONEY) &&
            ok("instrument " + SYMBOL, desk.administer("instruments",
                "instrumentId", Integer.toString(INSTRUMENT), "symbol", SYMBOL, "baseAsset", COIN, "quoteAsset", MONEY,
                "priceScale", "2", "quantityScale", "2", "tickSize", "0.01", "maxPrice", "1000",
                "lotSize", "0.01", "maxQuantity", "1000", "minNotional", "1", "maxNotional", "1000",
                "makerFeeBps", "0", "takerFeeBps", "0")) &&
            ok("open it", status("TRADING"));
    }

    private boolean createAsset(final int id, final String code)
    {
        return ok("asset " + code,
            desk.administer("assets", "assetId", Integer.toString(id), "code", code, "scale", "8"));
    }

    private boolean openAccount(final long account)
    {
        final boolean exists =
            ok("account " + account, desk.administer("accounts", "accountId", Long.toString(account)));
        if (exists)
        {
            desk.createKey(account);
        }
        return exists;
    }

    private boolean exchangeOrders()
    {
        final Reply deposit = deposit("in-a-", SELLER, COIN, "1");
        if (!ok("deposit", deposit) ||
            !ok("deposit", deposit("in-b-", BUYER, MONEY, "10")) ||
            !hasStatus("an order rests", "NEW", order(SELLER, "SELL")))
        {
            return false;
        }
        final Reply buy = order(BUYER, "BUY");
        if (!hasStatus("another takes it", "FILLED", buy))
        {
            return false;
        }
        if (buy.json().get("fills") instanceof List<?> fills && !fills.isEmpty())
        {
            site.checkStored(checks, new SmokeTarget.Trade(
                Json.asObject(fills.get(0)).get("tradeId"), BUYER, SELLER, eventSeqOf(deposit)));
        }
        ok("the buyer withdraws the base asset", withdraw("out-a-", BUYER, COIN, "1"));
        ok("the seller withdraws the quote asset", withdraw("out-b-", SELLER, MONEY, "10"));
        return true;
    }

    private static long eventSeqOf(final Reply transfer)
    {
        return Json.number(transfer.json().get("event_seq"));
    }

    private boolean hasStatus(final String what, final String status, final Reply order)
    {
        final boolean has = status.equals(order.json().get("status"));
        checks.that(what + " = " + status, has, order.toString());
        return has;
    }

    private void closeMarket()
    {
        ok("close the market", status("HALT"));
        for (final long account : desk.accountIds())
        {
            desk.revokeKey(account);
        }
    }

    private Reply status(final String status)
    {
        return desk.administer("instrument-status", "symbol", SYMBOL, "instrumentStatus", status);
    }

    private Reply deposit(final String id, final long account, final String asset, final String amount)
    {
        return desk.cashier(
            "transfer_in", "request_id", "smoke-" + id + run, "user_id", account, "asset", asset, "amount", amount);
    }

    /**
     * Just after a restore, the payout floor is still in the future. A withdrawal rejected for that reason is retried
     * with a request time ahead of the clock.
     */
    private Reply withdraw(final String id, final long account, final String asset, final String amount)
    {
        final Reply[] reply = {desk.cashier(
            "transfer_out", "request_id", "smoke-" + id + run, "user_id", account, "asset", asset, "amount", amount)};
        if (isBelowFloor(reply[0]))
        {
            Await.until(FLOOR_TIMEOUT_MS, () ->
            {
                reply[0] = desk.cashier("transfer_out", "request_id", "smoke-" + id + run, "user_id", account,
                    "asset", asset, "amount", amount, "request_time", System.currentTimeMillis() + CLOCK_LEAD_MS);
                return !isBelowFloor(reply[0]);
            });
        }
        return reply[0];
    }

    private static boolean isBelowFloor(final Reply reply)
    {
        return "STALE_REQUEST".equals(reply.json().get("reject")) && Json.number(reply.json().get("site_epoch")) > 0;
    }

    private Reply order(final long account, final String side)
    {
        return site.http().signed(desk.trader(account), "POST", "/api/v3/order", "symbol", SYMBOL, "side", side,
            "type", "LIMIT", "timeInForce", "GTC", "quantity", "1", "price", "10",
            "newClientOrderId", "smoke-" + side + '-' + run);
    }

    private boolean ok(final String what, final Reply reply)
    {
        checks.that(what, 200 == reply.code(), reply.toString());
        return 200 == reply.code();
    }
}
