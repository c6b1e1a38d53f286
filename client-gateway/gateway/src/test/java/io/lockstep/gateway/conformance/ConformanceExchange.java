package io.lockstep.gateway.conformance;

import io.lockstep.gateway.GatewayConfiguration;
import io.lockstep.gateway.GatewayServer;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A real node and gateway, with new markets and funded accounts on demand. Thread-safe. */
final class ConformanceExchange implements AutoCloseable
{
    static final Signer ADMIN = signerOf("admin");
    static final Signer CASHIER = signerOf("cashier");
    private static final int FIRST_ACCOUNT_ID = 1_000;
    private static final int MAX_ACCOUNTS = 3_000;
    private static final String MARKET = "baseAsset=BTC&quoteAsset=USDT&priceScale=2&quantityScale=3&tickSize=0.01" +
        "&maxPrice=100000&lotSize=0.001&maxQuantity=10000&minNotional=0&maxNotional=100000000&makerFeeBps=0" +
        "&takerFeeBps=0&maxOpenOrders=200";

    /** A gateway and its port. */
    record Gateway(GatewayServer server, int port)
    {
    }

    private final TestCluster cluster = TestCluster.launch(1);
    private final AtomicInteger nextAccountId = new AtomicInteger(FIRST_ACCOUNT_ID);
    private final AtomicInteger nextInstrumentId = new AtomicInteger(1);
    private final Path directory;
    private final Gateway gateway;

    ConformanceExchange(final Path directory)
    {
        this.directory = directory;
        gateway = launchGateway(Map.of());
        post("admin/genesis", "chainId=42", Map.of(), ADMIN);
        post("admin/assets", "assetId=1&code=BTC&scale=8", Map.of(), ADMIN);
        post("admin/assets", "assetId=2&code=USDT&scale=8", Map.of(), ADMIN);
    }

    int port()
    {
        return gateway.port();
    }

    /** Creates a market of BTC against USDT, and returns its symbol. */
    String createMarket(final Map<String, String> overrides)
    {
        final int id = nextInstrumentId.getAndIncrement();
        post("admin/instruments", MARKET + "&instrumentId=" + id + "&symbol=M" + id + "_USDT", overrides, ADMIN);
        return "M" + id + "USDT";
    }

    /** Creates an account with 1,000 BTC and 100,000 USDT, and returns its id. */
    int createAccount()
    {
        final int id = nextAccountId.getAndIncrement();
        post("admin/accounts", "accountId=" + id, Map.of(), ADMIN);
        post("transfer_in", "request_id=btc&asset=BTC&amount=1000&user_id=" + id, Map.of(), CASHIER);
        post("transfer_in", "request_id=usdt&asset=USDT&amount=100000&user_id=" + id, Map.of(), CASHIER);
        return id;
    }

    /** The account's HMAC key, which has Binance's rule. */
    static Signer signerOf(final int accountId)
    {
        return signerOf("trader" + accountId);
    }

    /** Starts a gateway of the same cluster, with the same keys. The caller closes it. */
    synchronized Gateway launchGateway(final Map<String, String> settings)
    {
        final int port = cluster.freePort();
        final Properties properties = new Properties();
        properties.setProperty("http.port", Integer.toString(port));
        properties.setProperty("http.rehearsal.orders", "0");
        properties.setProperty("limit.orders.per.day", "30");
        properties.setProperty("cluster.ingress", cluster.ingressEndpoints());
        properties.setProperty("cluster.archives", cluster.archiveEndpoints());
        properties.setProperty("cluster.key.file", cluster.keyFile(TestPrincipals.GATEWAY).toString());
        properties.putAll(settings);
        try
        {
            properties.setProperty("api.keys.file", writeKeys(directory.resolve(port + ".keys")).toString());
            final GatewayServer server = new GatewayServer(new GatewayConfiguration(properties));
            final BinanceClient client = new BinanceClient(port);
            Await.until("the gateway is ready", () -> 200 == client.send("GET", "/readyz", Map.of(), null).status());
            return new Gateway(server, port);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(gateway.server(), cluster);
    }

    private void post(final String route, final String query, final Map<String, String> overrides, final Signer signer)
    {
        final Map<String, String> params = new LinkedHashMap<>();
        for (final String pair : query.split("&"))
        {
            params.put(pair.split("=")[0], pair.split("=")[1]);
        }
        params.putAll(overrides);
        final Response response = new BinanceClient(port()).send("POST", "/api/v1/" + route, params, signer);
        assertEquals(200, response.status(), () -> route + ": " + response);
    }

    private static Path writeKeys(final Path file) throws IOException
    {
        final StringBuilder keys = new StringBuilder(lines("admin", 0, "ADMIN") + lines("cashier", 0, "CASHIER"));
        for (int id = FIRST_ACCOUNT_ID; id < FIRST_ACCOUNT_ID + MAX_ACCOUNTS; id++)
        {
            keys.append(lines("trader" + id, id, "READ,TRADE"))
                .append("key.trader").append(id).append(".clientOrderIdRule=BINANCE\n");
        }
        Files.writeString(file, keys);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private static String lines(final String key, final int accountId, final String permissions)
    {
        return "key.%1$s.secret=%2$s\nkey.%1$s.account=%3$s\nkey.%1$s.permissions=%4$s\n"
            .formatted(key, secretOf(key), accountId, permissions);
    }

    private static Signer signerOf(final String key)
    {
        return Signer.hmac(key, secretOf(key));
    }

    private static String secretOf(final String key)
    {
        return "secret-0123456789-of-" + key;
    }
}
