package io.lockstep.benchmarks.gateway;

import io.lockstep.benchmarks.load.LoadInstrument;
import io.lockstep.client.ExchangeClient;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.SignedHttpClient;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the gateway's balances with the cluster's, which it queries over SBE. Stateless. */
final class BalanceChecker
{
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Map<Integer, String> CODES = Map.of(
        LoadInstrument.BASE_ASSET_ID, LoadInstrument.BASE_CODE,
        LoadInstrument.QUOTE_ASSET_ID, LoadInstrument.QUOTE_CODE);

    private BalanceChecker()
    {
    }

    /**
     * Returns a line for each account whose balances in the load's assets differ.
     *
     * @param context of an SBE client; this method sets the listener.
     * @param keys    of the accounts with consecutive ids from {@code firstAccountId}.
     */
    static List<String> differences(
        final ExchangeClient.Context context, final URI url, final List<ApiKey> keys, final long firstAccountId)
        throws IOException
    {
        final SignedHttpClient gateway = new SignedHttpClient(url, TIMEOUT);
        final List<String> differences = new ArrayList<>();
        try (BlockingClient client =
            new BlockingClient(context, new BlockingClient.Options().sendTimeoutNs(TIMEOUT.toNanos())))
        {
            for (int i = 0; i < keys.size(); i++)
            {
                final Map<String, String> engine = ofEngine(client, firstAccountId + i);
                final Map<String, String> shown =
                    read(gateway.send(keys.get(i), "GET", "/api/v3/account", "", "").body());
                if (engine.isEmpty() || !engine.equals(shown))
                {
                    differences.add(
                        "account " + (firstAccountId + i) + ": the engine has " + engine + ", the gateway " + shown);
                }
            }
        }
        return differences;
    }

    /** Returns "free+locked" by asset code. */
    private static Map<String, String> ofEngine(final BlockingClient client, final long accountId)
    {
        final Map<String, String> balances = new TreeMap<>();
        client.send((exchange) -> exchange.queryBalances(accountId))
            .requireApplied("balance query of account " + accountId).balances()
            .forEach((assetId, balance) ->
                put(balances, CODES.getOrDefault(assetId, ""), text(balance.available()), text(balance.held())));
        return balances;
    }

    private static Map<String, String> read(final String body)
    {
        final Map<String, String> shown = new TreeMap<>();
        for (final Object each : (List<?>)Json.asObject(Json.parse(body)).getOrDefault("balances", List.of()))
        {
            final Map<String, Object> balance = Json.asObject(each);
            put(shown, (String)balance.get("asset"), (String)balance.get("free"), (String)balance.get("locked"));
        }
        return shown;
    }

    private static void put(
        final Map<String, String> balances, final String asset, final String free, final String locked)
    {
        if (CODES.containsValue(asset) && (new BigDecimal(free).signum() != 0 || new BigDecimal(locked).signum() != 0))
        {
            balances.put(asset, free + '+' + locked);
        }
    }

    private static String text(final long amount)
    {
        return BigDecimal.valueOf(amount, LoadInstrument.ASSET_SCALE).toPlainString();
    }
}
