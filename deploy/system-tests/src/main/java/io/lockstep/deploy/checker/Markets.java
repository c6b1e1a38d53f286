package io.lockstep.deploy.checker;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;
import java.util.List;

/**
 * The assets, markets and accounts of one seed. All scales are 0, and tick and lot sizes are 1, so numbers are
 * identical in every protocol and in the events.
 *
 * @param round how many seeds have run on this exchange before this one.
 */
record Markets(int round)
{
    static final int BASE = 1;
    static final int QUOTE = 2;
    /** An asset that accounts hold only briefly, to provoke INSUFFICIENT_BALANCE. */
    static final int SCARCE = 3;
    static final int CLIENTS = 36;

    private static final List<String> ASSET_CODES = List.of("BASE", "QUOTE", "SCARCE");
    private static final int MARKETS = CLIENTS + 2;
    private static final long HIGHEST = 1_000_000;

    static String assetCode(final int assetId)
    {
        return ASSET_CODES.get(assetId - 1);
    }

    static int assetId(final Object code)
    {
        return ASSET_CODES.indexOf(code) + 1;
    }

    static String symbol(final int instrumentId)
    {
        return "M" + instrumentId;
    }

    long accountId(final int client)
    {
        return 1_000L * (round + 1) + client;
    }

    /** The instrument in which all clients trade. */
    int shared()
    {
        return round * MARKETS + 1;
    }

    /** The instrument of the scarce asset, which has no buyer. */
    int scarce()
    {
        return shared() + 1;
    }

    /** The instrument that only this client uses, so that it can arrange the book. */
    int own(final int client)
    {
        return scarce() + 1 + client;
    }

    void create(final Instance instance)
    {
        try (BlockingClient admin = ClusterClients.connect(instance, "admin"))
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
