package io.lockstep.market;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.InstrumentRequest;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.testing.Await;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.RequestSigner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The live market against a real node and gateway, as its users see it. */
@Tag("system")
@Tag("slow")
class MarketMakerTest
{
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final JsonFactory JSON = new JsonFactory();

    @TempDir
    private Path dir;
    private TestMarket market;

    @BeforeEach
    void start() throws IOException
    {
        market = new TestMarket(dir);
    }

    @AfterEach
    void stop()
    {
        market.close();
    }

    @Test
    void peopleTradeAtOnce() throws IOException
    {
        market.start();

        assertEquals(
            List.of("BTCUSDT", "ETHUSDT", "SOLUSDT", "ETHBTC"), values(get("/api/v3/exchangeInfo"), "symbol"));
        assertEquals("rw-------", PosixFilePermissions.toString(
            Files.getPosixFilePermissions(market.keyFile("alice"))));
        final ApiKey alice = ApiKey.read(market.keyFile("alice"));
        final String order = signed(
            alice, "POST", "/api/v3/order", "symbol=BTCUSDT&side=BUY&type=MARKET&quantity=2.5");
        assertEquals(List.of("FILLED"), values(order, "status"), order);
        assertEquals(List.of("BINANCE"), values(
            signed(TestMarket.ADMIN, "GET", "/api/v1/admin/api-keys", "accountId=1001"), "clientOrderIdRule"));
        awaitTrades(20);
        assertEquals(200, statusCode(market.maker().port(), "/readyz"));
        assertTrue(values(get(market.maker().port(), "/status"), "lastRefusal").size() == 1);
    }

    @Test
    void hasAPastAtOnceThatOutlivesARestart() throws IOException
    {
        market.start();
        for (final String symbol : List.of("BTCUSDT", "ETHUSDT", "SOLUSDT", "ETHBTC"))
        {
            Await.until("a past", () -> !"[]".equals(get("/api/v3/klines?interval=1d&symbol=" + symbol)));
        }
        final String path = "/api/v3/klines?symbol=BTCUSDT&interval=1m&limit=1000";
        final long untilMs = send(HttpRequest.newBuilder(market.gatewayUrl().resolve(path))).headers()
            .firstValueAsLong("X-Lockstep-Synthetic-Until").orElseThrow();
        final String past = get(path + "&endTime=" + (untilMs - 1));
        final String[] candles = past.split("],\\[");
        final String trades = get("/api/v3/trades?symbol=BTCUSDT");

        assertEquals(1_000, candles.length);
        assertEquals('"' + values(trades, "price").get(0) + '"', candles[999].split(",")[4]);
        assertTrue(Long.parseLong(values(trades, "time").get(0)) >= untilMs, trades);
        market.stopGateway();
        market.startGateway();
        Await.until("the same past", () -> past.equals(get(path + "&endTime=" + (untilMs - 1))));
    }

    /** More than the whole book has: what is there is sold to, and soon there is as much again. */
    @Test
    void refillsAnEmptiedBook() throws IOException
    {
        market.start();
        final ApiKey bob = ApiKey.read(market.keyFile("bob"));
        final int levels = levels("SOLUSDT");
        assertTrue(levels > 20, "levels at first: " + levels);

        final String order = signed(
            bob, "POST", "/api/v3/order", "symbol=SOLUSDT&side=BUY&type=MARKET&quoteOrderQty=1000000");

        assertTrue(levels("SOLUSDT") < levels, order);
        Await.until("the book is full again", () -> levels("SOLUSDT") >= levels - 4);
    }

    @Test
    void goesOnWhereItWas() throws IOException
    {
        market.start();
        final Path key = market.keyFile("alice");
        final ApiKey alice = ApiKey.read(key);
        signed(alice, "POST", "/api/v3/order", "symbol=BTCUSDT&side=BUY&type=MARKET&quantity=1");
        final String account = balances(alice);
        awaitTrades(5);
        market.stop();
        assertEquals(0, levels("BTCUSDT"), "quotes after the stop");

        market.start();

        assertEquals(alice, ApiKey.read(key));
        assertEquals(account, balances(alice));
        final int trades = values(get("/api/v3/trades?symbol=BTCUSDT"), "id").size();
        awaitTrades(trades + 5);
    }

    @Test
    void outlivesTheExchangeAndTheGateway() throws IOException
    {
        market.start();
        awaitTrades(3);
        market.stopGateway();
        market.cluster().stop(0);
        Await.until("the market sees that the exchange is gone", () -> null != market.maker().notReady());

        market.cluster().start(0);
        market.cluster().awaitReady();
        market.startGateway();

        market.awaitReady();
        awaitTrades(values(get("/api/v3/trades?symbol=BTCUSDT"), "id").size() + 5);
    }

    /** The example of the HTTP documentation, and a second market in another spelling with assets of other scales. */
    @Test
    void tradesWhatPeopleMadeByItsOwnRules() throws IOException
    {
        try (ExchangeSession session = NewMarket.connect(market.cluster()))
        {
            apply(session, (exchange) -> exchange.createAsset(1, 8, "BTC"));
            apply(session, (exchange) -> exchange.createAsset(2, 8, "USDT"));
            apply(session, (exchange) -> exchange.createAsset(3, 2, "DOGE"));
            apply(session, (exchange) -> exchange.createAsset(9, 6, "ETH"));
            apply(session, (exchange) -> exchange.createInstrument(instrument(1, "BTC_USDT", 1, 6)));
            apply(session, (exchange) -> exchange.createInstrument(instrument(7, "ETHUSDT", 9, 4).tickSize(50)));
        }
        market.start();

        final String status = get(market.maker().port(), "/status");
        assertTrue(status.contains("[\"BTCUSDT\",\"ETHUSDT\",\"SOLUSDT\",\"ETHBTC\"]"), status);
        for (final String symbol : List.of("BTCUSDT", "ETHUSDT", "SOLUSDT", "ETHBTC"))
        {
            assertTrue(levels(symbol) > 20, () -> symbol + ": " + get("/api/v3/depth?symbol=" + symbol));
        }
        final String price = values(get("/api/v3/ticker/bookTicker?symbol=ETHUSDT"), "bidPrice").get(0);
        assertTrue(price.endsWith(".50") || price.endsWith(".00"), price);
        assertEquals(4, values(get("/api/v3/exchangeInfo"), "symbol").size());
    }

    private static InstrumentRequest instrument(
        final int instrumentId, final String symbol, final int baseAssetId, final int quantityScale)
    {
        return new InstrumentRequest().instrumentId(instrumentId).symbol(symbol)
            .baseAssetId(baseAssetId).quoteAssetId(2).priceScale(2).quantityScale(quantityScale)
            .tickSize(1).minPrice(100).maxPrice(1_000_000_000)
            .lotSize(1).minQuantity(1).maxQuantity(100_000_000_000L)
            .minNotional(100_000_000).maxNotional(100_000_000_000_000_000L)
            .maxOpenOrders(200).makerFeePpm(1_000).takerFeePpm(2_000);
    }

    private static void apply(final ExchangeSession session, final ToLongFunction<ExchangeClient> command)
    {
        assertEquals(RejectCode.NONE, session.ask(command));
    }

    /** What is refused in a market that rests does not end the others, and it goes on when it is opened again. */
    @Test
    void aHaltedMarketIsNormal() throws IOException
    {
        market.start();
        try (ExchangeSession session = NewMarket.connect(market.cluster()))
        {
            apply(session, (exchange) -> exchange.setInstrumentStatus(1, InstrumentStatus.HALT));
            Await.until("the halted book is empty", () -> 0 == levels("BTCUSDT"));
            awaitTrades("ETHUSDT", values(get("/api/v3/trades?symbol=ETHUSDT"), "id").size() + 3);
            apply(session, (exchange) -> exchange.setInstrumentStatus(1, InstrumentStatus.TRADING));
        }
        Await.until("the book is full again", () -> levels("BTCUSDT") > 30);
    }

    private void awaitTrades(final int count)
    {
        awaitTrades("BTCUSDT", count);
    }

    private void awaitTrades(final String symbol, final int count)
    {
        Await.until(
            count + " trades of " + symbol,
            () -> values(get("/api/v3/trades?symbol=" + symbol), "id").size() >= count);
    }

    private int levels(final String symbol)
    {
        int levels = 0;
        final String depth = get("/api/v3/depth?symbol=" + symbol);
        for (int i = depth.indexOf("[\""); i >= 0; i = depth.indexOf("[\"", i + 1))
        {
            levels++;
        }
        return levels;
    }

    private String balances(final ApiKey key) throws IOException
    {
        final String account = signed(key, "GET", "/api/v3/account", "omitZeroBalances=false");
        return values(account, "asset") + " " + values(account, "free") + " " + values(account, "locked");
    }

    private String get(final String path)
    {
        return send(HttpRequest.newBuilder(market.gatewayUrl().resolve(path))).body();
    }

    private String get(final int port, final String path)
    {
        return send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))).body();
    }

    private int statusCode(final int port, final String path)
    {
        return send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))).statusCode();
    }

    private String signed(final ApiKey key, final String method, final String path, final String params)
    {
        return send(HttpRequest.newBuilder(market.gatewayUrl().resolve(
            path + "?" + new RequestSigner(key).sign(params + "&timestamp=" + System.currentTimeMillis())))
            .header("X-MBX-APIKEY", key.name())
            .method(method, HttpRequest.BodyPublishers.noBody())).body();
    }

    private HttpResponse<String> send(final HttpRequest.Builder request)
    {
        try
        {
            return market.http().send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }

    /** Every value that stands under a name, anywhere in the text. */
    private static List<String> values(final String json, final String name)
    {
        final List<String> values = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json))
        {
            for (JsonToken token = parser.nextToken(); null != token; token = parser.nextToken())
            {
                if (token.isScalarValue() && name.equals(parser.currentName()))
                {
                    values.add(parser.getString());
                }
            }
            return values;
        }
        catch (final JacksonException ex)
        {
            throw new AssertionError(json, ex);
        }
    }
}
