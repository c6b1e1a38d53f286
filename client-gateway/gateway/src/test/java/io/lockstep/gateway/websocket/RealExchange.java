package io.lockstep.gateway.websocket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lockstep.gateway.GatewayConfiguration;
import io.lockstep.gateway.GatewayServer;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Properties;

/**
 * Three nodes and two gateways: clients trade through one gateway and subscribe on the other. It has one market,
 * BTCUSDT, and two amply funded accounts. Not thread-safe.
 */
final class RealExchange implements AutoCloseable
{
    static final NewKey ALICE = new NewKey("alice", "secret-of-alice-0123456789");
    static final NewKey BOB = new NewKey("bob", "secret-of-bob-0123456789");
    /** Of Alice's account, with Binance's rule for client order ids. */
    static final NewKey ALICES_BOT = new NewKey("bot", "secret-of-the-bot-0123456789");
    static final NewKey CASHIER = new NewKey("cashier", "secret-of-cashier-0123456789");
    static final NewKey ADMIN = new NewKey("admin", "secret-of-admin-0123456789");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int NODES = 3;

    final TestCluster cluster = TestCluster.launch(NODES);
    private final Path directory;
    private final boolean isTesting;
    private final int tradingPort;
    private final int listeningPort;
    private final GatewayServer trading;
    private GatewayServer listening;
    private int farOrders;
    private HttpClient http = HttpClient.newHttpClient();

    RealExchange(final Path directory) throws IOException
    {
        this(directory, FeatureLevel.LATEST);
    }

    RealExchange(final Path directory, final int featureLevel) throws IOException
    {
        this(directory, featureLevel, false);
    }

    /** @param isTesting whether the trading gateway allows bad days. The other one never does. */
    RealExchange(final Path directory, final int featureLevel, final boolean isTesting) throws IOException
    {
        this.isTesting = isTesting;
        this.directory = directory;
        tradingPort = cluster.freePort();
        trading = launch("trading", tradingPort);
        awaitReady(tradingPort);
        try (TestClient client = cluster.connect(TestPrincipals.ADMIN))
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            new GenesisAtLevelEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .correlationId(client.nextCorrelationId()).chainId(42).featureLevel(featureLevel);
            client.call(buffer, MessageHeaderEncoder.ENCODED_LENGTH + GenesisAtLevelEncoder.BLOCK_LENGTH);
        }
        admin("assets", "assetId=1&code=BTC&scale=8");
        admin("assets", "assetId=2&code=USDT&scale=8");
        admin("instruments", "instrumentId=1&symbol=BTC_USDT&baseAsset=BTC&quoteAsset=USDT&priceScale=2" +
            "&quantityScale=6&tickSize=0.01&maxPrice=10000000&lotSize=0.000001&maxQuantity=100000&minNotional=0" +
            "&maxNotional=1000000000&makerFeeBps=10&takerFeeBps=20&maxOpenOrders=10000");
        for (final String accountId : new String[]{"1001", "1002"})
        {
            admin("accounts", "accountId=" + accountId);
            deposit(accountId, "BTC", "1000000", "btc-" + accountId);
            deposit(accountId, "USDT", "10000000000", "usdt-" + accountId);
        }
        listeningPort = cluster.freePort();
        startListening();
    }

    private GatewayServer launch(final String name, final int port) throws IOException
    {
        final Path keys = directory.resolve(name + ".keys");
        Files.writeString(keys, lines(ALICE, 1001, "READ,TRADE") + lines(BOB, 1002, "READ,TRADE") +
            lines(CASHIER, 0, "CASHIER") + lines(ADMIN, 0, "ADMIN") + lines(ALICES_BOT, 1001, "READ,TRADE") +
            "key.bot.clientOrderIdRule=BINANCE\n");
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
        final Properties properties = new Properties();
        properties.setProperty("http.port", "" + port);
        properties.setProperty("http.rehearsal.orders", "0");
        properties.setProperty("cluster.ingress", cluster.ingressEndpoints());
        properties.setProperty("cluster.archives", cluster.archiveEndpoints());
        properties.setProperty("cluster.key.file", cluster.keyFile(TestPrincipals.GATEWAY).toString());
        properties.setProperty("api.keys.file", keys.toString());
        if (isTesting && port == tradingPort)
        {
            properties.setProperty("testing", "true");
        }
        return new GatewayServer(new GatewayConfiguration(properties));
    }

    private static String lines(final NewKey key, final long accountId, final String permissions)
    {
        final String prefix = "key." + key.key() + '.';
        return prefix + "secret=" + key.secret() + '\n' + prefix + "account=" + accountId + '\n' +
            prefix + "permissions=" + permissions + '\n';
    }

    void startListening() throws IOException
    {
        listening = launch("listening", listeningPort);
        // Another client, because one would go on with connections to the gateway that was.
        http = HttpClient.newHttpClient();
        awaitReady(listeningPort);
    }

    void stopListening()
    {
        listening.close();
        listening = null;
    }

    private void awaitReady(final int port)
    {
        Await.until("the gateway is ready", () -> 200 == send(port, "GET", "/readyz", null).statusCode());
    }

    int tradingPort()
    {
        return tradingPort;
    }

    int listeningPort()
    {
        return listeningPort;
    }

    private void admin(final String route, final String query)
    {
        final HttpResponse<String> response = signed(tradingPort, "POST", "/api/v1/admin/" + route, query, ADMIN);
        assertEquals(200, response.statusCode(), response.body());
    }

    /** More money for an account; the same id again brings nothing. */
    void deposit(final String accountId, final String asset, final String amount, final String requestId)
    {
        Await.until("the deposit " + requestId + " is taken", () -> 200 == signed(
            tradingPort, "POST", "/api/v1/transfer_in",
            "request_id=" + requestId + "&user_id=" + accountId + "&asset=" + asset + "&amount=" + amount,
            CASHIER).statusCode());
    }

    /** The answer may be that nobody knows what became of it. */
    HttpResponse<String> trade(final NewKey key, final String method, final String route, final String query)
    {
        return signed(tradingPort, method, "/api/v3/" + route, query, key);
    }

    /** The answer of the gateway that people listen to. */
    String ask(final String path, final String query)
    {
        final HttpResponse<String> response = signed(listeningPort, "GET", path, query, ALICE);
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }

    String listenKey()
    {
        return send(listeningPort, "POST", "/api/v3/userDataStream", ALICE).body()
            .replaceAll(".*\"([0-9a-f]{64})\".*", "$1");
    }

    /** Change a level far away from all others, and wait until it is known. Returns the update that did it. */
    long changeBook()
    {
        final String id = "far-" + ++farOrders;
        final String price = "10000.0" + farOrders % 10;
        trade(ALICE, "DELETE", "order", "symbol=BTCUSDT&origClientOrderId=far-" + (farOrders - 1));
        Await.until(id + " is taken", () -> 200 == trade(ALICE, "POST", "order",
            "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.01&price=" + price +
            "&newClientOrderId=" + id).statusCode());
        Await.until(id + " is in the book", () -> depth().contains(price));
        return Long.parseLong(depth().replaceAll("^[^0-9]*([0-9]+).*", "$1"));
    }

    String depth()
    {
        return send(listeningPort, "GET", "/api/v3/depth?symbol=BTCUSDT&limit=5000", null).body();
    }

    HttpResponse<String> signed(
        final int port, final String method, final String path, final String query, final NewKey key)
    {
        return signed(port, method, path, query, key, System.currentTimeMillis());
    }

    HttpResponse<String> signed(
        final int port, final String method, final String path, final String query, final NewKey key, final long timeMs)
    {
        final String timed = query + (query.isEmpty() ? "" : "&") + "recvWindow=60000&timestamp=" + timeMs;
        return send(port, method, path + '?' + timed + "&signature=" + HttpFixture.sign(timed, key), key);
    }

    HttpResponse<String> send(
        final int port, final String method, final String pathAndQuery, final NewKey key)
    {
        final HttpRequest.Builder request = HttpRequest.newBuilder()
            .uri(URI.create("http://127.0.0.1:" + port + pathAndQuery))
            .timeout(TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.noBody());
        if (null != key)
        {
            request.header("X-MBX-APIKEY", key.key());
        }
        try
        {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
        catch (final IOException ex)
        {
            throw new AssertionError(method + ' ' + pathAndQuery, ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new AssertionError(ex);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(listening, trading, cluster);
    }
}
