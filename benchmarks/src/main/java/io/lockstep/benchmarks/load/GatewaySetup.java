package io.lockstep.benchmarks.load;

import io.lockstep.tools.ApiKey;
import io.lockstep.tools.SignedHttpClient;
import io.lockstep.tools.ToolException;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Prepares a load over HTTP, which needs no cluster key: reference data, accounts and API keys with the administrator's
 * key, and funds with the cashier's. It reuses the API keys that the gateway's key file already holds.
 */
public final class GatewaySetup implements AccountSetup
{
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final SignedHttpClient http;
    private final ApiKey admin;
    private final ApiKey cashier;
    private final Path apiKeysFile;
    private final long firstAccountId;
    private final int accounts;
    private final List<ApiKey> keys = new ArrayList<>();

    /** @param apiKeysFile the gateway's key file; null to create new keys for all accounts. */
    public GatewaySetup(
        final URI url,
        final ApiKey admin,
        final ApiKey cashier,
        final Path apiKeysFile,
        final long firstAccountId,
        final int accounts)
    {
        this.http = new SignedHttpClient(url, TIMEOUT);
        this.admin = admin;
        this.cashier = cashier;
        this.apiKeysFile = apiKeysFile;
        this.firstAccountId = firstAccountId;
        this.accounts = accounts;
    }

    @Override
    public void create()
    {
        post(admin, "/api/v1/admin/assets", asset(LoadInstrument.BASE_ASSET_ID, LoadInstrument.BASE_CODE));
        post(admin, "/api/v1/admin/assets", asset(LoadInstrument.QUOTE_ASSET_ID, LoadInstrument.QUOTE_CODE));
        createInstrument(LoadInstrument.INSTRUMENT_ID, LoadInstrument.SYMBOL);
        final Map<Long, ApiKey> known = null != apiKeysFile && Files.exists(apiKeysFile) ?
            TraderKeyReader.read(apiKeysFile) : Map.of();
        for (long accountId = firstAccountId; accountId < firstAccountId + accounts; accountId++)
        {
            post(admin, "/api/v1/admin/accounts", "accountId=" + accountId);
            final ApiKey key = known.get(accountId);
            keys.add(null == key ? createKey(accountId) : key);
        }
    }

    /** Creates an instrument with the load's assets and trading rules. */
    public void createInstrument(final int instrumentId, final String symbol)
    {
        post(admin, "/api/v1/admin/instruments", instrument(instrumentId, symbol));
    }

    private ApiKey createKey(final long accountId)
    {
        final Map<String, String> created = post(
            admin, "/api/v1/admin/api-keys", "accountId=" + accountId + "&permissions=READ,TRADE");
        return new ApiKey(created.get("apiKey"), created.get("secret"));
    }

    /** The accounts' keys, by account index. */
    public List<ApiKey> keys()
    {
        return keys;
    }

    @Override
    public void fund(final String transferId, final long orders)
    {
        for (int i = 0; i < accounts; i++)
        {
            final boolean isBase = LoadInstrument.BASE_ASSET_ID == LoadInstrument.fundedAssetId(i);
            post(cashier, "/api/v1/transfer_in",
                "request_id=" + transferId + "&user_id=" + (firstAccountId + i) +
                "&asset=" + (isBase ? LoadInstrument.BASE_CODE : LoadInstrument.QUOTE_CODE) + "&amount=" +
                decimal(LoadInstrument.fundsFor(i, orders, accounts), LoadInstrument.ASSET_SCALE));
        }
    }

    private static String asset(final int assetId, final String code)
    {
        return "assetId=" + assetId + "&code=" + code + "&scale=" + LoadInstrument.ASSET_SCALE;
    }

    private static String instrument(final int instrumentId, final String symbol)
    {
        final int priceScale = LoadInstrument.PRICE_SCALE;
        final int quantityScale = LoadInstrument.QUANTITY_SCALE;
        return "instrumentId=" + instrumentId +
            "&symbol=" + symbol +
            "&baseAssetId=" + LoadInstrument.BASE_ASSET_ID +
            "&quoteAssetId=" + LoadInstrument.QUOTE_ASSET_ID +
            "&priceScale=" + priceScale +
            "&quantityScale=" + quantityScale +
            "&tickSize=" + decimal(1, priceScale) +
            "&minPrice=" + decimal(1, priceScale) +
            "&maxPrice=" + decimal(LoadInstrument.MAX_PRICE, priceScale) +
            "&lotSize=" + decimal(1, quantityScale) +
            "&minQuantity=" + decimal(1, quantityScale) +
            "&maxQuantity=" + decimal(LoadInstrument.MAX_QUANTITY, quantityScale) +
            "&minNotional=0" +
            "&maxNotional=" + decimal(LoadInstrument.MAX_NOTIONAL, LoadInstrument.ASSET_SCALE) +
            "&maxOpenOrders=" + LoadInstrument.MAX_OPEN_ORDERS +
            "&makerFeePpm=" + LoadInstrument.MAKER_FEE_PPM +
            "&takerFeePpm=" + LoadInstrument.TAKER_FEE_PPM +
            "&priceBandBps=0";
    }

    public static String decimal(final long mantissa, final int scale)
    {
        return BigDecimal.valueOf(mantissa, scale).toPlainString();
    }

    /** Posts a signed form, and returns the fields of the response. Any status but 200 throws. */
    public Map<String, String> post(final ApiKey key, final String path, final String params)
    {
        return fieldsOf("POST " + path, () -> http.postForm(key, path, params));
    }

    /** As {@link #post}, for a public query. */
    public Map<String, String> get(final String path, final String query)
    {
        return fieldsOf("GET " + path, () -> http.get(path, query));
    }

    private interface Request
    {
        SignedHttpClient.Response send() throws IOException;
    }

    private static Map<String, String> fieldsOf(final String name, final Request request)
    {
        try
        {
            final SignedHttpClient.Response response = request.send();
            final Map<String, String> fields = response.fields();
            if (!response.isOk())
            {
                throw new ToolException(name + ": " + response.status() + " " + fields);
            }
            return fields;
        }
        catch (final IOException ex)
        {
            throw new ToolException(name + ": " + ex, ex);
        }
    }

    @Override
    public void close()
    {
        http.shutdown();
    }
}
