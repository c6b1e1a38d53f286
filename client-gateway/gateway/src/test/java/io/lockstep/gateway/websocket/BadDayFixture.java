package io.lockstep.gateway.websocket;

import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.testing.Await;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static io.lockstep.gateway.websocket.RealExchange.ADMIN;
import static io.lockstep.gateway.websocket.RealExchange.ALICES_BOT;
import static io.lockstep.gateway.websocket.RealExchange.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A real exchange for testing, with the calls of a tester and of a bot. The bot's key has Binance's rule. */
final class BadDayFixture implements AutoCloseable
{
    static final String PATH = "/api/v1/admin/bad-days";
    static final String SYMBOL = "symbol=BTCUSDT";

    private static final ObjectMapper MAPPER = new ObjectMapper();

    final RealExchange exchange;
    final int port;
    private long lastTimeMs;

    BadDayFixture(final Path directory) throws IOException
    {
        exchange = new RealExchange(directory, FeatureLevel.LATEST, true);
        port = exchange.tradingPort();
    }

    static JsonNode json(final String text)
    {
        try
        {
            return MAPPER.readTree(text);
        }
        catch (final JacksonException ex)
        {
            throw new AssertionError(text, ex);
        }
    }

    static JsonNode ok(final HttpResponse<String> response)
    {
        assertEquals(200, response.statusCode(), response.body());
        return json(response.body());
    }

    HttpResponse<String> admin(final String method, final String query)
    {
        return exchange.signed(port, method, PATH, query, ADMIN);
    }

    /** Ends the bot's day, if it has one, and starts another. */
    void start(final String query)
    {
        end();
        ok(admin("POST", "apiKey=bot&" + query));
    }

    void end()
    {
        admin("DELETE", "apiKey=bot");
    }

    /** Ends the day, and empties the book. */
    void reset()
    {
        end();
        bot("DELETE", "openOrders", SYMBOL);
        call(BOB, "DELETE", "openOrders", SYMBOL);
    }

    JsonNode report()
    {
        return ok(admin("GET", "apiKey=bot"));
    }

    /** The report's findings, each as its kind and its order ids. */
    List<String> findings()
    {
        final List<String> findings = new ArrayList<>();
        report().get("findings").forEach((one) -> findings.add(one.get("kind").asString() + one.get("orderIds")));
        return findings;
    }

    /** Equal requests within a millisecond would be copies, so each gets its own timestamp. */
    HttpResponse<String> call(final NewKey key, final String method, final String route, final String query)
    {
        lastTimeMs = Math.max(lastTimeMs + 1, System.currentTimeMillis());
        return exchange.signed(port, method, "/api/v3/" + route, query, key, lastTimeMs);
    }

    HttpResponse<String> bot(final String method, final String route, final String query)
    {
        return call(ALICES_BOT, method, route, query);
    }

    HttpResponse<String> keyless(final String route)
    {
        return exchange.send(port, "GET", "/api/v3/" + route, null);
    }

    /** @param clientId null for none. */
    static String order(final String side, final int price, final String clientId)
    {
        return SYMBOL + "&side=" + side + "&type=LIMIT&timeInForce=GTC&quantity=0.01&price=" + price +
            (null == clientId ? "" : "&newClientOrderId=" + clientId);
    }

    HttpResponse<String> buy(final int price, final String clientId)
    {
        return bot("POST", "order", order("BUY", price, clientId));
    }

    static JsonNode buy(final ApiClient api, final int price, final String clientId)
    {
        return json(api.askSigned("order.place", Map.of(
            "symbol", "\"BTCUSDT\"", "side", "\"BUY\"", "type", "\"LIMIT\"", "timeInForce", "\"GTC\"",
            "quantity", "\"0.01\"", "price", "" + price, "newClientOrderId", '"' + clientId + '"'), ALICES_BOT));
    }

    /** The truth, from the other gateway and with another key, so that the bot learns nothing. */
    List<Long> awaitOpenOrders(final int count)
    {
        final List<Long> orderIds = new ArrayList<>();
        Await.until(() -> count + " orders are open, not " + orderIds, () ->
        {
            orderIds.clear();
            json(exchange.ask("/api/v3/openOrders", SYMBOL))
                .forEach((one) -> orderIds.add(one.get("orderId").asLong()));
            return count == orderIds.size();
        });
        return orderIds;
    }

    ApiClient userStream()
    {
        final ApiClient api = new ApiClient(port, "");
        final String answer = api.askSigned("userDataStream.subscribe.signature", Map.of(), ALICES_BOT);
        assertEquals(200, json(answer).get("status").asInt(), answer);
        return api;
    }

    @Override
    public void close()
    {
        exchange.close();
    }
}
