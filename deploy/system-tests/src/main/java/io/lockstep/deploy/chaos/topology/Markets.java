package io.lockstep.deploy.chaos.topology;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The assets, markets and accounts of one seed. All scales are 0, and tick and lot sizes are 1, so numbers are
 * identical in every protocol and in the events.
 *
 * @param round how many seeds have run on this exchange before this one.
 */
public record Markets(int round)
{
    public static final int BASE = 1;
    public static final int QUOTE = 2;
    /** An asset that accounts hold only briefly, to provoke INSUFFICIENT_BALANCE. */
    public static final int SCARCE = 3;
    public static final int CLIENTS = 36;

    private static final List<String> ASSET_CODES = List.of("BASE", "QUOTE", "SCARCE");
    private static final int MARKETS = CLIENTS + 2;
    private static final long HIGHEST = 1_000_000;
    private static final long KEY_TIMEOUT_MS = 60_000;

    public static String assetCode(final int assetId)
    {
        return ASSET_CODES.get(assetId - 1);
    }

    public static int assetId(final Object code)
    {
        return ASSET_CODES.indexOf(code) + 1;
    }

    public static String symbol(final int instrumentId)
    {
        return "M" + instrumentId;
    }

    public long accountId(final int client)
    {
        return 1_000L * (round + 1) + client;
    }

    /** The instrument in which all clients trade. */
    public int shared()
    {
        return round * MARKETS + 1;
    }

    /** The instrument of the scarce asset, which has no buyer. */
    public int scarce()
    {
        return shared() + 1;
    }

    /** The instrument that only this client uses, so that it can arrange the book. */
    public int own(final int client)
    {
        return scarce() + 1 + client;
    }

    /**
     * Creates an account's API key.
     *
     * @param hasBinanceRule true for Binance's client order id rule, which frees an id when its order closes.
     */
    public static ApiKey createKey(
        final GatewayJsonClient api, final ApiKey admin, final long accountId, final boolean hasBinanceRule)
    {
        final List<String> query = new ArrayList<>(List.of("accountId", "" + accountId, "permissions", "READ,TRADE"));
        query.addAll(hasBinanceRule ? List.of("clientOrderIdRule", "BINANCE") : List.of());
        final AtomicReference<GatewayJsonClient.Reply> reply = new AtomicReference<>();
        // Retry: the gateway's read model may not contain the account yet.
        Await.require(KEY_TIMEOUT_MS, () -> 200 == reply.updateAndGet(
            (last) -> api.signed(admin, "POST", "/api/v1/admin/api-keys", query.toArray(String[]::new))).code(),
            () -> "no API key for account " + accountId + ": " + reply.get());
        return new ApiKey(reply.get().json().get("apiKey").toString(), reply.get().json().get("secret").toString());
    }

    public void create(final Endpoints endpoints)
    {
        try (BlockingClient admin = endpoints.connect("admin"))
        {
            final MarketSetup setup = new MarketSetup(admin);
            ASSET_CODES.forEach((code) -> setup.createAsset(assetId(code), 0, code));
            for (int id = shared(); id < shared() + MARKETS; id++)
            {
                setup.createInstrument(new InstrumentRequest().instrumentId(id).symbol(symbol(id))
                    .baseAssetId(scarce() == id ? SCARCE : BASE).quoteAssetId(QUOTE).priceScale(0).quantityScale(0)
                    .tickSize(1).minPrice(1).maxPrice(HIGHEST).lotSize(1).minQuantity(1).maxQuantity(HIGHEST)
                    .minNotional(1).maxNotional(HIGHEST * HIGHEST).maxOpenOrders((int)HIGHEST)
                    .makerFeePpm(1_000).takerFeePpm(2_000));
            }
            setup.createAccounts(accountId(0), CLIENTS);
        }
    }
}
