package io.lockstep.market;

import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonFactories;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.SignedHttpClient;
import io.lockstep.tools.SignedHttpClient.Response;
import io.lockstep.tools.ToolException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The live market's requests to the gateway: last prices, and API keys for the test users. */
final class GatewayClient
{
    private static final int UNAUTHORISED = 401;
    private static final int SERVER_ERROR = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final JsonFactory JSON = JsonFactories.builder().build();

    private final SignedHttpClient http;
    private final ApiKey admin;

    GatewayClient(final URI url, final ApiKey admin)
    {
        this.http = new SignedHttpClient(url, TIMEOUT);
        this.admin = admin;
    }

    /** Returns true if the gateway responds and its read model has caught up. */
    boolean isReady()
    {
        try
        {
            return http.get("/readyz", "").isOk();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** Returns the last trade's price by symbol; 0 for a market without a trade. */
    Map<String, Double> lastPrices() throws IOException
    {
        final Response response = requireOk("last prices", http.get("/api/v3/ticker/price", ""));
        final Map<String, Double> prices = new HashMap<>();
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), response.body()))
        {
            String symbol = "";
            for (JsonToken token = parser.nextToken(); null != token; token = parser.nextToken())
            {
                if (JsonToken.VALUE_STRING == token && "symbol".equals(parser.currentName()))
                {
                    symbol = parser.getString();
                }
                else if (JsonToken.VALUE_STRING == token && "price".equals(parser.currentName()))
                {
                    prices.put(symbol, Double.parseDouble(parser.getString()));
                }
            }
        }
        catch (final JacksonException ex)
        {
            throw JsonErrors.checked(ex);
        }
        return prices;
    }

    /** Returns false if the gateway no longer accepts this key. */
    boolean isKnown(final ApiKey key) throws IOException
    {
        return UNAUTHORISED != http.send(key, "GET", "/api/v3/account", "", "").status();
    }

    /** Creates a key that may read and trade, with the client order id rule that Binance's bots expect. */
    ApiKey createKey(final long accountId) throws IOException
    {
        final Map<String, String> fields = requireOk("API key for account " + accountId, http.postForm(
            admin, "/api/v1/admin/api-keys",
            "accountId=" + accountId + "&permissions=READ,TRADE&clientOrderIdRule=BINANCE")).fields();
        return new ApiKey(fields.get("apiKey"), fields.get("secret"));
    }

    /** A 5xx status throws an IOException, which the caller retries. Any other error is fatal. */
    private static Response requireOk(final String subject, final Response response) throws IOException
    {
        if (response.isOk())
        {
            return response;
        }
        final String problem = subject + ": the gateway responded with " + response.status() + " " + response.body();
        if (response.status() >= SERVER_ERROR)
        {
            throw new IOException(problem);
        }
        throw new ToolException(problem);
    }
}
