package io.lockstep.deploy.command.admin;

import java.util.ArrayList;
import java.util.List;

import static io.lockstep.deploy.command.admin.AdminArgument.flag;
import static io.lockstep.deploy.command.admin.AdminArgument.option;
import static io.lockstep.deploy.command.admin.AdminArgument.positional;

/** The subcommands of {@code admin}, in the order of its help. */
final class AdminRoutes
{
    private static final String KEYS = "api-keys";
    private static final AdminArgument ACCOUNT = positional("ACCOUNT", "accountId", "The account's id.");
    private static final AdminArgument USER = ACCOUNT.sentAs("user_id");
    private static final AdminArgument ASSET = positional("ASSET", "asset", "The asset's code, such as USDT.");
    private static final AdminArgument AMOUNT = positional("AMOUNT", "amount", "A decimal, such as 99.50.");
    private static final AdminArgument SYMBOL = positional("SYMBOL", "symbol", "The market, such as BTC_USDT.");
    private static final AdminArgument ORDER = positional("ORDER", "orderId", "The order's id.");
    private static final AdminArgument KEY = positional("KEY", "apiKey", "The API key, without its secret.");
    private static final AdminArgument OF_ACCOUNT = option("accountId", "ID", "Only this account.").named("--account");
    private static final AdminArgument OF_SYMBOL = option("symbol", "SYMBOL", "Only this market.");
    private static final AdminArgument FROM = option("startTime", "TIME", "From this UTC date or time on.")
        .named("--from").ofKind(AdminArgument.Kind.START_TIME);
    private static final AdminArgument TO = option("endTime", "TIME", "Up to this UTC date or time, inclusive.")
        .named("--to").ofKind(AdminArgument.Kind.END_TIME);
    private static final AdminArgument TRANSFER_ID = option(
        "request_id", "ID", "Your id of the movement. A repeat with this id has no effect for seven days.")
        .named("--id").required(true);
    private static final AdminArgument FIRST_TRIED = option(
        "request_time", "TIME", "The time of the first attempt, if you might repeat it after seven days.")
        .named("--request-time").ofKind(AdminArgument.Kind.START_TIME);
    private static final AdminArgument FEE_GROUP =
        option("feeGroupId", "ID", "The fee group; 0 pays each market's own rates.").named("--fee-group");
    private static final AdminArgument EXCLUSIVE = flag("exclusive", "Fail if it exists already, even if identical.");
    private static final String MARKET_STATUSES = "PRE_OPEN, TRADING, HALT, CANCEL_ONLY, POST_ONLY or DELISTED.";
    private static final String ACCOUNT_STATUSES = "ACTIVE, CANCEL_ONLY or SUSPENDED.";

    private final List<AdminRoute> routes = new ArrayList<>();

    private AdminRoutes()
    {
    }

    static List<AdminRoute> all()
    {
        final AdminRoutes all = new AdminRoutes();
        all.addCustomers();
        all.addOrders();
        all.addMoney();
        all.addApprovals();
        all.addMarkets();
        all.addLimits();
        all.addKeys();
        all.addExchange();

        return all.routes;
    }

    private AdminRoute add(final String name, final String method, final String path, final String description)
    {
        routes.add(new AdminRoute(name, method, path, description));
        return routes.get(routes.size() - 1);
    }

    private AdminRoute list(final String name, final String path, final String description)
    {
        return add(name, "GET", path, description).paged();
    }

    private AdminRoute post(final String name, final String path, final String description)
    {
        return add(name, "POST", path, description);
    }

    private void addCustomers()
    {
        list("accounts", "accounts", "List accounts, oldest first.")
            .with(option("accountStatus", "STATUS", "Only those that are " + ACCOUNT_STATUSES).named("--status"));
        add("account", "GET", "account", "Show an account's status and balances.")
            .with(ACCOUNT.required(false), option("apiKey", "KEY", "Find the account by one of its API keys."));
        post("create-account", "accounts", "Open an account.")
            .with(positional("ACCOUNT", "accountId", "Its id. Default: a random, unused one.").required(false))
            .with(FEE_GROUP, EXCLUSIVE);
        post("freeze", "account-updates", "Suspend an account, and cancel its orders.")
            .with(ACCOUNT).sending("accountStatus", "SUSPENDED").sending("cancelOrders", "true");
        post("unfreeze", "account-updates", "Make an account active again.")
            .with(ACCOUNT).sending("accountStatus", "ACTIVE");
        post("update-account", "account-updates", "Change an account's status or fee group, or cancel its orders.")
            .with(ACCOUNT, option("accountStatus", "STATUS", ACCOUNT_STATUSES).named("--status"), FEE_GROUP)
            .with(flag("cancelOrders", "Cancel all its open orders."));
    }

    private void addOrders()
    {
        list("orders", "orders", "List an account's orders, newest first.")
            .with(ACCOUNT, flag("open", "Only open orders."), OF_SYMBOL, FROM, TO)
            .showing("time orderId clientOrderId symbol side type price quantity filledQuantity status closeReason");
        list("fills", "fills", "List an account's fills, newest first.").with(ACCOUNT, OF_SYMBOL, FROM, TO)
            .showing("time tradeId orderId symbol side price quantity amount fee feeAsset maker");
        list("rejects", "rejects", "List an account's rejected commands, newest first.")
            .with(ACCOUNT, option("clientOrderId", "ID", "Only this client order id or transfer id."), FROM, TO)
            .showing("time command reject symbol asset orderId requestId");
        add("order", "GET", "order", "Show the life of an order, also of a rejected one.")
            .with(ORDER.required(false), option("accountId", "ID", "The order's account.").named("--account"))
            .with(option("clientOrderId", "ID", "Find it by this id instead. It needs --account."));
        post("cancel", "order-cancellations", "Cancel an order.").with(ORDER);
    }

    private void addMoney()
    {
        final AdminArgument hold = positional("ID", "transferId", "The withdrawal's transfer id.");
        list("movements", "movements", "List an account's money movements, newest first.")
            .with(ACCOUNT, option("asset", "ASSET", "Only this asset."), FROM, TO)
            .showing("time kind asset amount status transferId completeTime");
        post("deposit", "/api/v1/transfer_in", "Credit a deposit. It needs a CASHIER key.")
            .with(USER, ASSET, AMOUNT, TRANSFER_ID, FIRST_TRIED);
        post("withdraw", "/api/v1/transfer_out", "Debit a withdrawal at once. It needs a CASHIER key.")
            .with(USER, ASSET, AMOUNT, TRANSFER_ID, FIRST_TRIED);
        post("transfer", "/api/v1/transfer", "Move funds to another account. It needs a CASHIER key.")
            .with(USER, ASSET, AMOUNT, option("to_user_id", "ID", "The payee.").named("--to-account").required(true))
            .with(TRANSFER_ID, FIRST_TRIED);
        post("hold", "/api/v1/withdraw_hold", "Hold the funds of a withdrawal. It needs a CASHIER key.")
            .with(USER, ASSET, AMOUNT, TRANSFER_ID, FIRST_TRIED);
        list("withdrawals", "withdrawals", "List the withdrawals that wait, oldest first.").with(OF_ACCOUNT);
        post("settle", "withdrawals", "Complete a waiting withdrawal.")
            .with(ACCOUNT, hold).sending("decision", "SETTLE");
        post("release", "withdrawals", "Return the funds of a waiting withdrawal.")
            .with(ACCOUNT, hold).sending("decision", "RELEASE");
        post("adjust", "balance-adjustments", "Correct a balance.")
            .with(ACCOUNT, ASSET, positional("AMOUNT", "amount", "A decimal; negative to debit."))
            .with(TRANSFER_ID.sentAs("transferId"), FIRST_TRIED.sentAs("requestTime"))
            .with(option("note", "WORD", "For the ledger: 1 to 36 of A-Z a-z 0-9 - _ . : /").required(true));
    }

    private void addApprovals()
    {
        final AdminArgument approval = positional("ID", "approvalId", "The approvalId from the list.");
        add("approvals", "GET", "approvals", "List the changes that wait for a second person.");
        post("approve", "approvals", "Approve another person's change.").with(approval).sending("decision", "APPROVE");
        post("decline", "approvals", "Decline a change.").with(approval).sending("decision", "DECLINE");
        add("approval-rules", "GET", "approval-rules", "List the amounts above which a second person must approve.");
        post("set-approval-rule", "approval-rules", "Set both such amounts of an asset. An omitted one is lifted.")
            .with(ASSET, option("adjustmentsAbove", "AMOUNT", "For adjustments."))
            .with(option("withdrawalsAbove", "AMOUNT", "For withdrawals."));
    }

    private void addMarkets()
    {
        list("assets", "assets", "List assets.");
        post("create-asset", "assets", "Create an asset.")
            .with(ASSET.sentAs("code"), option("assetId", "ID", "An unused id.").named("--id").required(true))
            .with(option("scale", "N", "Its decimals. They never change.").required(true), EXCLUSIVE);
        list("markets", "instruments", "List markets. --json has all their limits.").with(OF_SYMBOL)
            .showing("instrumentId symbol instrumentStatus tickSize lotSize minNotional maxNotional priceBandBps " +
            "maxOpenOrders");
        post("create-market", "instruments", "List a market.")
            .with(SYMBOL, option("instrumentId", "ID", "An unused id.").named("--id").required(true))
            .with(option("baseAsset", "ASSET", "The asset that is traded.").named("--base").required(true))
            .with(option("quoteAsset", "ASSET", "The asset that pays for it.").named("--quote").required(true))
            .with(option("priceScale", "N", "The decimals of a price. They never change.").required(true))
            .with(option("quantityScale", "N", "The decimals of a quantity. They never change.").required(true))
            .with(marketLimits(true)).with(feeRates())
            .with(option("referencePrice", "PRICE", "The price band's centre until the first trade."))
            .with(option("instrumentStatus", "STATUS", "Default: TRADING.").named("--status"), EXCLUSIVE);
        post("update-market", "instrument-updates", "Change a market's limits. It cancels orders that no longer fit.")
            .with(SYMBOL).with(marketLimits(false));
        post("market-status", "instrument-status", "Halt, open, delist or list again one market.")
            .with(SYMBOL, positional("STATUS", "instrumentStatus", MARKET_STATUSES));
        list("fees", "fees", "List fee rates. Group 0 has each market's own.");
        post("set-fees", "fees", "Set the fee rates of a market, or of a fee group.")
            .with(option("symbol", "SYMBOL", "The market. A fee group without it gets default rates."), FEE_GROUP)
            .with(feeRates());
    }

    private static AdminArgument[] marketLimits(final boolean isNew)
    {
        return new AdminArgument[]{
            option("tickSize", "PRICE", "The step of a price.").required(isNew),
            option("minPrice", "PRICE", "The lowest price."),
            option("maxPrice", "PRICE", "The highest price.").required(isNew),
            option("lotSize", "QUANTITY", "The step of a quantity.").required(isNew),
            option("minQuantity", "QUANTITY", "The lowest quantity."),
            option("maxQuantity", "QUANTITY", "The highest quantity.").required(isNew),
            option("minNotional", "AMOUNT", "The lowest price times quantity.").required(isNew),
            option("maxNotional", "AMOUNT", "The highest price times quantity.").required(isNew),
            option("priceBandBps", "N", "How far a price may be from the last trade; 0 is unlimited."),
            option("maxOpenOrders", "N", "Of each account.")};
    }

    private static AdminArgument[] feeRates()
    {
        return new AdminArgument[]{
            option("makerFeeBps", "N", "The maker's rate in basis points; negative for a rebate."),
            option("takerFeeBps", "N", "The taker's rate in basis points."),
            option("makerFeePpm", "N", "The maker's rate in parts per million instead."),
            option("takerFeePpm", "N", "The taker's rate in parts per million instead.")};
    }

    private void addLimits()
    {
        post("set-order-rates", "order-rates", "Limit how often accounts may place orders. 0 is unlimited.")
            .with(OF_ACCOUNT, option("ordersPer10Seconds", "N", "In ten seconds."))
            .with(option("ordersPerDay", "N", "In a UTC day."));
        post("set-order-limits", "order-limits", "Limit each account's open orders. 0 is unlimited.")
            .with(OF_SYMBOL, option("maxNumOrders", "N", "In all markets; without --symbol."))
            .with(option("maxNumOrderAmends", "N", "Amendments of one order; with --symbol."))
            .with(option("maxNumAlgoOrders", "N", "Stop orders.").required(true))
            .with(option("maxNumIcebergOrders", "N", "Iceberg orders.").required(true))
            .with(option("maxNumOrderLists", "N", "Order lists.").required(true));
    }

    private void addKeys()
    {
        final AdminArgument publicKey = option("publicKey", "FILE", "An Ed25519 or RSA key in PEM, for no secret.")
            .ofKind(AdminArgument.Kind.FILE);
        final AdminArgument[] options = {
            option("addresses", "IP,...", "The addresses that may use it, or ANY."),
            option("clientOrderIdRule", "RULE", "IDEMPOTENT or BINANCE."),
            option("requireRouteSignature", "true|false", "Whether to reject a plain signature.")};
        list("keys", "keys", "List API keys. --json has all their options.").with(OF_ACCOUNT)
            .showing("apiKey accountId permissions signature addresses issuedTime");
        post("create-key", KEYS, "Create an API key. Its secret is shown once.").withSecret()
            .with(positional("ACCOUNT", "accountId", "The account's id; 0 for a key of staff."))
            .with(positional("PERMISSIONS", "permissions", "Any of READ,TRADE,CASHIER,ADMIN,SUPPORT."))
            .with(options).with(publicKey);
        post("rotate-key", KEYS + "/rotation", "Replace a key's secret. The old one is invalid at once, for everyone.")
            .withSecret().with(KEY, publicKey);
        add("update-key", "PUT", KEYS, "Change a key's options.").with(KEY).with(options);
        add("revoke-key", "DELETE", KEYS, "Revoke a key.").with(KEY);
        add("whoami", "GET", "identity", "Show the permissions of the signing key.");
    }

    private void addExchange()
    {
        list("audit", "audit", "List who changed what, when and why, newest first.")
            .with(OF_ACCOUNT, option("requestedBy", "KEY", "Only this requester, as the list shows it.").named("--by"))
            .with(option("command", "NAME", "Only this command, such as AdjustBalance."), FROM, TO)
            .showing("time eventSeq requestedBy command accountId reject reason changes");
        post("halt", "trading-halt", "Halt trading in all markets.");
        post("resume", "trading-resume", "Return the markets that a halt stopped to their earlier states.");
        post("close", "closure", "Close the exchange to orders and withdrawals.").sending("closed", "true");
        post("open", "closure", "Open the exchange after close.").sending("closed", "false");
        add("closure", "GET", "closure", "Show whether the exchange is closed, and why.");
        post("genesis", "genesis", "Initialise a new exchange.")
            .with(positional("CHAIN_ID", "chainId", "The value of chain.id in instance.properties."));
        post("feature-level", "feature-level", "Raise the feature level.")
            .with(positional("LEVEL", "featureLevel", "Default: the latest that the gateway knows.").required(false));
        post("state-hash", "state-hash", "Make all nodes compute a hash of their state.");
    }
}
