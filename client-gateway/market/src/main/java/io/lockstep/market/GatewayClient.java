package io.lockstep.market;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Asks the gateway for what only it has: last prices, and API keys for people. Single-threaded. */
final class GatewayClient
{
    private static final int OK = 200;
    private static final int UNAUTHORISED = 401;
    private static final int SERVER_ERROR = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final JsonFactory JSON = new JsonFactory();

    private final HttpClient client = HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
    private final URI url;
    private final ApiKey admin;

    /**
     * @param url   scheme, host and port.
     * @param admin key that may make others.
     */
    GatewayClient(final URI url, final ApiKey admin)
    {
        this.url = url;
        this.admin = admin;
    }

    /** Does it answer, and does it know what the exchange knows? */
    boolean isReady()
    {
        try
        {
            return OK == send(HttpRequest.newBuilder(url.resolve("/readyz"))).statusCode();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /**
     * The price of the last trade of each market.
     *
     * @return by symbol; 0 where nothing was traded yet.
     * @throws IOException if there is no answer.
     */
    Map<String, Double> lastPrices() throws IOException
    {
        final HttpResponse<byte[]> response = send(HttpRequest.newBuilder(url.resolve("/api/v3/ticker/price")));
        require("last prices", response);
        final Map<String, Double> prices = new HashMap<>();
        try (JsonParser parser = JSON.createParser(response.body()))
        {
            String symbol = "";
            for (JsonToken token = parser.nextToken(); null != token; token = parser.nextToken())
            {
                if (JsonToken.VALUE_STRING == token && "symbol".equals(parser.currentName()))
                {
                    symbol = parser.getText();
                }
                else if (JsonToken.VALUE_STRING == token && "price".equals(parser.currentName()))
                {
                    prices.put(symbol, Double.parseDouble(parser.getText()));
                }
            }
        }
        return prices;
    }

    /**
     * Does the gateway know a key?
     *
     * @param key that was made earlier.
     * @return false when another must be made.
     * @throws IOException if there is no answer.
     */
    boolean isKnown(final ApiKey key) throws IOException
    {
        final String query = key.sign("timestamp=" + System.currentTimeMillis());
        return UNAUTHORISED != send(HttpRequest.newBuilder(url.resolve("/api/v3/account?" + query))
            .header("X-MBX-APIKEY", key.key())).statusCode();
    }

    /**
     * Make a key that may read and trade, with the client order id rule that Binance's bots expect.
     *
     * @param accountId whose key it is.
     * @return the key.
     * @throws IOException if there is no answer.
     */
    ApiKey createKey(final long accountId) throws IOException
    {
        final String path = "/api/v1/admin/api-keys";
        final String body = admin.signPost(path, "accountId=" + accountId +
            "&permissions=READ,TRADE&clientOrderIdRule=BINANCE&timestamp=" + System.currentTimeMillis());
        final HttpResponse<byte[]> response = send(HttpRequest.newBuilder(url.resolve(path))
            .header("X-MBX-APIKEY", admin.key())
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
        require("API key for account " + accountId, response);
        final Map<String, String> fields = new HashMap<>();
        try (JsonParser parser = JSON.createParser(response.body()))
        {
            for (JsonToken token = parser.nextToken(); null != token; token = parser.nextToken())
            {
                if (token.isScalarValue() && null != parser.currentName())
                {
                    fields.put(parser.currentName(), parser.getText());
                }
            }
        }
        return new ApiKey(fields.get("apiKey"), fields.get("secret"));
    }

    /** What the gateway cannot do just now may be asked again; what it refuses may not. */
    private static void require(final String what, final HttpResponse<byte[]> response) throws IOException
    {
        if (OK != response.statusCode())
        {
            final String problem = what + ": the gateway answers " + response.statusCode() + " " +
                new String(response.body(), StandardCharsets.UTF_8);
            if (response.statusCode() >= SERVER_ERROR)
            {
                throw new IOException(problem);
            }
            throw new MarketException(problem);
        }
    }

    private HttpResponse<byte[]> send(final HttpRequest.Builder request) throws IOException
    {
        try
        {
            return client.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofByteArray());
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", ex);
        }
    }
}
