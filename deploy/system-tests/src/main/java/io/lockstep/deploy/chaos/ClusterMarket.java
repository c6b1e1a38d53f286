package io.lockstep.deploy.chaos;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;

/**
 * The reference data of a cluster chaos run: one instrument and three accounts. Buyer and seller never run out of
 * funds; the third account has none.
 */
final class ClusterMarket
{
    static final int BASE = 1;
    static final int QUOTE = 2;
    static final int INSTRUMENT = 1;
    static final long PRICE = 1_000;
    static final long SELLER = 1001;
    static final long BUYER = 1002;
    static final long POOR = 1003;

    private static final int SCALE = 2;
    private static final long WEALTH = 1_000_000_000_000_000L;
    private static final long HIGHEST = 1_000_000;

    private ClusterMarket()
    {
    }

    static void create(final Instance instance)
    {
        try (BlockingClient client = ClusterClients.connect(instance, "admin"))
        {
            final MarketSetup setup = new MarketSetup(client);
            setup.createAsset(BASE, 2 * SCALE, "BTC");
            setup.createAsset(QUOTE, 2 * SCALE, "USDT");
            setup.createInstrument(new InstrumentRequest()
                .instrumentId(INSTRUMENT).symbol("BTC_USDT").baseAssetId(BASE).quoteAssetId(QUOTE)
                .priceScale(SCALE).quantityScale(SCALE).tickSize(1).minPrice(1).maxPrice(HIGHEST)
                .lotSize(1).minQuantity(1).maxQuantity(HIGHEST).minNotional(1).maxNotional(WEALTH)
                .maxOpenOrders((int)HIGHEST));
            for (final long account : new long[]{SELLER, BUYER, POOR})
            {
                setup.createAccount(account);
            }
            setup.deposit(new MarketSetup.Deposit(SELLER, BASE, WEALTH, "wealth"));
            setup.deposit(new MarketSetup.Deposit(BUYER, QUOTE, WEALTH, "wealth"));
        }
    }
}
