package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient.Reply;
import io.lockstep.json.Json;

import java.util.List;

/**
 * Demo steps of the administrator and the cashier, over HTTP: trading halt, auction, kill switch and two-phase
 * withdrawal. They use the market and users of {@link OrderSteps}. Single-threaded.
 */
final class ControlSteps
{
    private final CheckReporter checks;
    private final DemoClient market;
    private final DemoTrader ann;
    private final DemoTrader ben;
    private final DemoTrader cat;

    ControlSteps(final DemoContext world)
    {
        this.checks = world.checks();
        this.market = world.market();
        this.ann = new DemoTrader(world, DemoClient.ANN);
        this.ben = new DemoTrader(world, DemoClient.BEN);
        this.cat = new DemoTrader(world, DemoClient.CAT);
    }

    void haltAndReopen()
    {
        final Object bid = cat.places("NEW 0", buy("0.1", "1900"));
        checks.equal("all markets are halted, exchangeInfo says", "200 HALT",
            market.administer("trading-halt", "reason", "demonstration").code() + " " + shownStatus());
        // Later steps trade in this market.
        checks.equal("the BTC market reopens", 200, market.administer(
            "instrument-status", "symbol", DemoClient.SYMBOL, "instrumentStatus", "TRADING").code());
        cat.places("400 INSTRUMENT_NOT_TRADING", buy("0.1", "1900"));
        checks.equal("a cancel during the halt", "CANCELED 0",
            DemoTrader.standing(cat.send("DELETE", "order", "orderId", String.valueOf(bid))));
        becomes("CANCEL_ONLY", "CANCEL_ONLY");
        cat.places("400 INSTRUMENT_NOT_TRADING", buy("0.1", "1900"));
        becomes("POST_ONLY", "TRADING");
        cat.places("400 INSTRUMENT_NOT_TRADING", buy("0.1", "1900"));
        ann.places("NEW 0", "side", "BUY", "type", "LIMIT_MAKER", "quantity", "0.1", "price", "1900");

        // An opening auction: the book stays crossed until trading opens, and both sides then pay the maker fee.
        becomes("PRE_OPEN", "HALT");
        final Object collected = cat.places("NEW 0", buy("0.5", "2005"));
        checks.equal(
            "bids and asks", "[2005.00 0.5000, 1900.00 0.1000] [2005.00 0.1000]", market.book(DemoTrader.SYMBOL));
        becomes("TRADING", "TRADING");
        cat.sees("the order that crossed the book", collected, "FILLED 0.5");
        cat.hasFills(collected, "0.5 at 2005 less 0.0005 ETH");
        checks.equal("bids and asks", "[1900.00 0.1000] []", market.book(DemoTrader.SYMBOL));
        ben.hasOpen();
        ben.owns("99998.4", "0", "1003196.4044", "0");
        cat.owns("100001.3977", "0", "997194.3", "0");
    }

    void killSwitch()
    {
        ann.owns("100000.1995", "0", "999414.4999", "190");
        final Reply killed = market.administer("account-updates",
            "accountId", Long.toString(ann.accountId()), "accountStatus", "SUSPENDED", "cancelOrders", "true");
        checks.equal("orders that the kill switch of 1003 cancels", 1, killed.json().get("cancelledOrders"));
        ann.hasOpen();
        ann.owns("100000.1995", "0", "999604.4999", "0");
        ann.places("400 ACCOUNT_NOT_ACTIVE", buy("0.1", "1900"));
        checks.equal("a withdrawal while suspended", "400 ACCOUNT_NOT_ACTIVE",
            market.transfer(false, "while-suspended", ann.accountId(), DemoClient.USDT, "1").rejection());
        checks.equal("canTrade of 1003", false, market.account(ann.accountId()).get("canTrade"));
        market.administer("account-updates", "accountId", Long.toString(ann.accountId()), "accountStatus", "ACTIVE");
        checks.equal("canTrade of 1003 afterwards", true, market.account(ann.accountId()).get("canTrade"));
    }

    void withdrawInTwoPhases()
    {
        checks.equal("hold 1,000 USDT of 1005", 200, market.cashier("withdraw_hold",
            "request_id", "out-1", "user_id", cat.accountId(), "asset", "USDT", "amount", "1000").code());
        cat.owns("100001.3977", "0", "996194.3", "1000");
        checks.equal("the hold is released", 200, market.cashier("withdraw_release",
            "request_id", "out-1", "user_id", cat.accountId()).code());
        cat.owns("100001.3977", "0", "997194.3", "0");
        market.cashier("withdraw_hold",
            "request_id", "out-2", "user_id", cat.accountId(), "asset", "USDT", "amount", "1000");
        checks.equal("a second hold is settled", 200, market.cashier("withdraw_settle",
            "request_id", "out-2", "user_id", cat.accountId()).code());
        checks.equal("a release after the settlement", "400 WRONG_TRANSFER_STATE", market.cashier("withdraw_release",
            "request_id", "out-2", "user_id", cat.accountId()).rejection());
        checks.equal("1005 gives 94.3 USDT to 1003", 200, market.cashier("transfer", "request_id", "gift",
            "user_id", cat.accountId(), "to_user_id", ann.accountId(), "asset", "USDT", "amount", "94.3").code());
        ann.owns("100000.1995", "0", "999698.7999", "0");
        cat.owns("100001.3977", "0", "996100", "0");
    }

    private void becomes(final String status, final String shown)
    {
        final int code = market.administer("instrument-status",
            "symbol", DemoTrader.SYMBOL, "instrumentStatus", status).code();
        checks.equal(
            "the market becomes " + status + ", exchangeInfo says", "200 " + shown, code + " " + shownStatus());
    }

    private Object shownStatus()
    {
        final List<?> symbols = (List<?>)market.http().open("/api/v3/exchangeInfo", "symbol", DemoTrader.SYMBOL).json()
            .getOrDefault("symbols", List.of());
        return symbols.isEmpty() ? "nothing" : Json.asObject(symbols.get(0)).get("status");
    }

    private static String[] buy(final String quantity, final String price)
    {
        return new String[]{
            "side", "BUY", "type", "LIMIT", "timeInForce", "GTC", "quantity", quantity, "price", price};
    }
}
