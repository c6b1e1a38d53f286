package io.lockstep.market;

import io.lockstep.gateway.GatewayConfiguration;
import io.lockstep.gateway.GatewayServer;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.SignedHttpClient;
import org.agrona.CloseHelper;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Fixture: one node, a gateway and, once started, the live market. */
public final class TestMarket implements AutoCloseable
{
    private static final long CHAIN_ID = 42;
    public static final ApiKey ADMIN = new ApiKey("admin", "admin-secret-0123456789");
    public static final ApiKey SECOND_ADMIN = new ApiKey("second", "second-secret-0123456789");
    public static final ApiKey SUPPORT = new ApiKey("support", "support-secret-0123456789");

    private final Path dir;
    private final TestCluster cluster = TestCluster.launch(1);
    private final URI gatewayUrl = URI.create("http://127.0.0.1:" + cluster.freePort());
    private HttpClient http;
    private SignedHttpClient signed;
    private GatewayServer gateway;
    private MarketMaker maker;
    private Thread thread;

    public TestMarket(final Path dir) throws IOException
    {
        this.dir = dir;
        try (ExchangeSession session = NewMarket.connect(cluster))
        {
            session.ask((exchange) -> exchange.genesis(CHAIN_ID));
        }
        ADMIN.write(dir.resolve("admin.key"));
        final Path apiKeys = dir.resolve("api-keys.properties");
        Files.createFile(apiKeys, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(apiKeys, lines(ADMIN, "ADMIN") + lines(SECOND_ADMIN, "ADMIN") + lines(SUPPORT, "SUPPORT"));
        startGateway();
    }

    private static String lines(final ApiKey key, final String permission)
    {
        return "key.%1$s.secret=%2$s\nkey.%1$s.account=0\nkey.%1$s.permissions=%3$s\n"
            .formatted(key.name(), key.secret(), permission);
    }

    public void startGateway() throws IOException
    {
        final Properties properties = new Properties();
        properties.setProperty("http.port", "" + gatewayUrl.getPort());
        properties.setProperty("http.rehearsal.orders", "0");
        properties.setProperty("candles.synthetic.seed", "1");
        properties.setProperty("cluster.ingress", cluster.ingressEndpoints());
        properties.setProperty("cluster.archives", cluster.archiveEndpoints());
        properties.setProperty("cluster.key.file", cluster.keyFile(TestPrincipals.GATEWAY).toString());
        properties.setProperty("api.keys.file", dir.resolve("api-keys.properties").toString());
        properties.setProperty("operations.processes", "127.0.0.1:" + cluster.node(0).httpPort());
        gateway = new GatewayServer(new GatewayConfiguration(properties));
        // Another client, because one would go on with connections to the gateway that was.
        http = HttpClient.newHttpClient();
        signed = new SignedHttpClient(gatewayUrl, Duration.ofSeconds(60));
    }

    public void stopGateway()
    {
        gateway.close();
    }

    /** Writes the live market's settings, and returns their file. */
    Path configurationFile() throws IOException
    {
        final Properties properties = new Properties();
        properties.setProperty("http.port", "0");
        properties.setProperty("cluster.ingress", cluster.ingressEndpoints());
        properties.setProperty("cluster.archives", cluster.archiveEndpoints());
        properties.setProperty("cluster.key.file", cluster.keyFile(TestPrincipals.GATEWAY).toString());
        properties.setProperty("gateway.url", gatewayUrl.toString());
        properties.setProperty("admin.key.file", dir.resolve("admin.key").toString());
        properties.setProperty("keys.dir", dir.resolve("keys").toString());
        final Path file = dir.resolve("market.properties");
        try (Writer writer = Files.newBufferedWriter(file))
        {
            properties.store(writer, null);
        }
        return file;
    }

    public void start() throws IOException
    {
        maker = new MarketMaker(MarketConfiguration.load(configurationFile()));
        thread = new Thread(maker::run, "market");
        thread.start();
        awaitReady();
    }

    public void awaitReady()
    {
        Await.until(() -> "the market is ready: " + maker.notReady(), () -> null == maker.notReady());
    }

    public void stop()
    {
        maker.stop();
        try
        {
            thread.join();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
        maker.close();
        maker = null;
    }

    public TestCluster cluster()
    {
        return cluster;
    }

    public URI gatewayUrl()
    {
        return gatewayUrl;
    }

    HttpClient http()
    {
        return http;
    }

    public SignedHttpClient.Response send(final ApiKey key, final String method, final String path, final String params)
    {
        try
        {
            return signed.send(key, method, "/api/" + path, params, "");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Sends a signed request that must succeed, and returns its JSON as maps and lists. */
    public <T> T ask(final ApiKey key, final String method, final String path, final String params)
    {
        final SignedHttpClient.Response response = send(key, method, path, params);
        assertEquals(200, response.status(), response.body());
        return new ObjectMapper().readerFor(Object.class).with(DeserializationFeature.USE_LONG_FOR_INTS)
            .readValue(response.body());
    }

    MarketMaker maker()
    {
        return maker;
    }

    /** The API key of one of the accounts that have money. */
    public Path keyFile(final String account)
    {
        return dir.resolve("keys").resolve("api-" + account + ".key");
    }

    @Override
    public void close()
    {
        if (null != maker)
        {
            stop();
        }
        CloseHelper.quietCloseAll(gateway, cluster);
    }
}
