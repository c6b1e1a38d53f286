package io.lockstep.gateway.websocket;

import io.lockstep.gateway.GatewayConfiguration;
import io.lockstep.gateway.GatewayServer;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.ModelPause;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.agrona.ExpandableArrayBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway with a key file of its own, and a client for it. */
public final class KeyGateway implements AutoCloseable
{
    private static final AtomicLong LAST_TIME_MS = new AtomicLong();

    public final int port;
    private final Properties properties = new Properties();
    private final HttpClient http = HttpClient.newHttpClient();
    private final GatewayServer server;

    /** Writes the key file, unless its text is null. The gateway is not ready yet on return. */
    public KeyGateway(
        final TestCluster cluster, final Path keyFile, final String text, final Map<String, String> settings)
    {
        port = cluster.freePort();
        properties.setProperty("http.port", "" + port);
        properties.setProperty("http.rehearsal.orders", "0");
        properties.setProperty("cluster.ingress", cluster.ingressEndpoints());
        properties.setProperty("cluster.archives", cluster.archiveEndpoints());
        properties.setProperty("cluster.key.file", cluster.keyFile(TestPrincipals.GATEWAY).toString());
        properties.setProperty("api.keys.file", keyFile.toString());
        properties.setProperty("api.keys.max.age.ms", "600000");
        properties.setProperty("read.timeout.ms", "20000");
        properties.putAll(settings);
        try
        {
            if (null != text)
            {
                Files.writeString(keyFile, text);
                Files.setPosixFilePermissions(keyFile, PosixFilePermissions.fromString("rw-------"));
            }
            server = new GatewayServer(new GatewayConfiguration(properties));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    public static String lines(final NewKey key, final long accountId, final String permissions)
    {
        final String prefix = "key." + key.key() + '.';
        return prefix + "secret=" + key.secret() + '\n' + prefix + "account=" + accountId + '\n' +
            prefix + "permissions=" + permissions + '\n';
    }

    /** The path and query of a request that is no copy of any other. */
    public static String sign(final String path, final String query, final NewKey key)
    {
        final String timed = query + (query.isEmpty() ? "" : "&") + "recvWindow=60000&timestamp=" +
            LAST_TIME_MS.updateAndGet((last) -> Math.max(last + 1, System.currentTimeMillis()));
        return path + '?' + timed + "&signature=" + HttpFixture.sign(timed, key);
    }

    static String ok(final HttpResponse<String> response)
    {
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }

    public static String field(final String json, final String name)
    {
        final Matcher value = Pattern.compile('"' + name + "\":\"([^\"]*)\"").matcher(json);
        assertTrue(value.find(), name + " in " + json);
        return value.group(1);
    }

    /** Creates an exchange with the asset BTC and the account 1001. */
    void createExchange(final TestCluster cluster, final int featureLevel, final NewKey admin)
    {
        try (TestClient client = cluster.connect(TestPrincipals.ADMIN))
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            new GenesisAtLevelEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .correlationId(client.nextCorrelationId()).chainId(42).featureLevel(featureLevel);
            client.call(buffer, MessageHeaderEncoder.ENCODED_LENGTH + GenesisAtLevelEncoder.BLOCK_LENGTH);
        }
        ok(signed("POST", "/api/v1/admin/assets", "assetId=1&code=BTC&scale=8", admin));
        ok(signed("POST", "/api/v1/admin/accounts", "accountId=1001", admin));
    }

    public KeyGateway awaitReady()
    {
        Await.until("the gateway is ready", () -> 200 == send("GET", "/readyz", null).statusCode());
        return this;
    }

    String awaitStartFailure()
    {
        Await.until("the gateway gives up", server.startFailure()::isDone);
        return server.startFailure().join().getMessage();
    }

    ModelPause pauseModel()
    {
        return new ModelPause(server);
    }

    /** Runs the preflight check of this configuration in a process of its own. Returns its output and exit code. */
    String preflight(final Path file, final Map<String, String> settings) throws IOException, InterruptedException
    {
        final Properties all = new Properties();
        all.putAll(properties);
        all.putAll(settings);
        try (Writer writer = Files.newBufferedWriter(file))
        {
            all.store(writer, null);
        }
        final Process process = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m", "-XX:TieredStopAtLevel=1",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
            "-cp", System.getProperty("java.class.path"), GatewayServer.class.getName(), "--preflight=" + file)
            .redirectErrorStream(true).start();

        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8) + "exit " +
            process.waitFor();
    }

    /** The HTTP status of a read that the key signs. */
    int statusFor(final NewKey key)
    {
        return signed("GET", "/api/v3/account", "", key).statusCode();
    }

    void awaitStatus(final int status, final NewKey key)
    {
        Await.until(key + " gets " + status, () -> status == statusFor(key));
    }

    public HttpResponse<String> signed(
        final String method, final String path, final String query, final NewKey key)
    {
        return send(method, sign(path, query, key), key);
    }

    public HttpResponse<String> send(final String method, final String pathAndQuery, final NewKey key)
    {
        final HttpRequest.Builder request = HttpRequest.newBuilder()
            .uri(URI.create("http://127.0.0.1:" + port + pathAndQuery))
            .timeout(Duration.ofSeconds(60))
            .method(method, HttpRequest.BodyPublishers.noBody());
        if (null != key)
        {
            request.header("X-MBX-APIKEY", key.key());
        }
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    @Override
    public void close()
    {
        server.close();
    }
}
