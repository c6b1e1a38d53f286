package io.lockstep.deploy.chaos;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.InstrumentRequest;
import io.lockstep.deploy.cluster.BlockingClient;
import io.lockstep.deploy.cluster.Reply;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import java.util.function.ToLongFunction;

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
        try (BlockingClient client = new BlockingClient(instance, "admin"))
        {
            apply(client, (exchange) -> exchange.createAsset(BASE, 2 * SCALE, "BTC"));
            apply(client, (exchange) -> exchange.createAsset(QUOTE, 2 * SCALE, "USDT"));
            apply(client, (exchange) -> exchange.createInstrument(new InstrumentRequest()
                .instrumentId(INSTRUMENT).symbol("BTC_USDT").baseAssetId(BASE).quoteAssetId(QUOTE)
                .priceScale(SCALE).quantityScale(SCALE).tickSize(1).minPrice(1).maxPrice(HIGHEST)
                .lotSize(1).minQuantity(1).maxQuantity(HIGHEST).minNotional(1).maxNotional(WEALTH)
                .maxOpenOrders((int)HIGHEST)));
            for (final long account : new long[]{SELLER, BUYER, POOR})
            {
                apply(client, (exchange) -> exchange.createAccount(account, 0));
            }
            apply(client, (exchange) -> exchange.deposit(SELLER, BASE, WEALTH, "wealth"));
            apply(client, (exchange) -> exchange.deposit(BUYER, QUOTE, WEALTH, "wealth"));
        }
    }

    private static void apply(final BlockingClient client, final ToLongFunction<ExchangeClient> command)
    {
        final Reply reply = client.send(command);
        if (!reply.applied())
        {
            throw new CommandFailure("cannot create the market: " + reply.code());
        }
    }
}
