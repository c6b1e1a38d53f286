package io.lockstep.gateway;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.RawFixClient;
import io.lockstep.gateway.fix.SessionFixture;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.gateway.http.HttpServer;
import io.lockstep.gateway.websocket.KeyGateway;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;

import static io.lockstep.gateway.api.Router.sync;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TlsTest
{
    @TempDir
    private Path directory;

    @Test
    @Timeout(60)
    void shouldServeWhoTrustsTheCertificateAndNobodyInTheClear() throws Exception
    {
        final TestCertificate keys = TestCertificate.create(directory);
        final Router router = new Router();
        router.open("GET", "/", sync((call) -> call.replyText(200, "secret")));
        try (HttpServer server = new HttpServer(
            "127.0.0.1", 0, 1, 10, 1_024, new ApiRequestFilter(router, null, () -> 0),
            new GatewayConfiguration(configuration(keys)).tls()))
        {
            assertEquals("secret", get(trusting(keys), "https", server.port()));
            assertThrows(IOException.class, () -> get(HttpClient.newHttpClient(), "https", server.port()));
            assertThrows(IOException.class, () -> get(HttpClient.newHttpClient(), "http", server.port()));
        }
    }

    /** An SSLSocket returns at most one record from a read. */
    @Test
    @Timeout(60)
    void shouldSendEachFixMessageInARecordOfItsOwn() throws Exception
    {
        final TestCertificate keys = TestCertificate.create(directory);
        try (SessionFixture fix =
            new SessionFixture(directory, new GatewayConfiguration(configuration(keys)).tls());
            Socket socket = keys.trustingContext().getSocketFactory()
                .createSocket("127.0.0.1", fix.port(SessionKind.ORDER_ENTRY));
            RawFixClient client = new RawFixClient(socket, FixProfile.PLAIN).logOn(FixExchange.ALICE);
            RawFixClient clear = new RawFixClient(fix.port(SessionKind.ORDER_ENTRY), FixProfile.PLAIN))
        {
            fix.onMessage((session, order) ->
                IntStream.range(0, 200).forEach((i) -> session.send(session.message("0").add(112, i))));
            client.send("D", "11=a|55=X|54=1|40=1");
            final byte[] record = new byte[32 * 1024];
            for (int i = 0; i < 200; i++)
            {
                final String text = new String(record, 0, socket.getInputStream().read(record), StandardCharsets.UTF_8);
                assertTrue(text.matches("8=FIX[^F]*\u0001112=" + i + "\u000110=...\u0001"), text);
            }
            assertNull(clear.sendLogon(FixExchange.BOB).read());
        }
    }

    @Test
    @Tag("system")
    void shouldServeARenewedCertificateOnEveryPortAndReportItsExpiry() throws Exception
    {
        final TestCertificate old = TestCertificate.create(directory.resolve("old"), "+0d", 10);
        final TestCertificate renewed = TestCertificate.create(directory.resolve("renewed"), "+0d", 90);
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final int fixPort = cluster.freePort();
            final Map<String, String> settings = Map.of("fix.order.entry.port", "" + fixPort,
                "http.tls.certificate.file", old.certificateFile(), "http.tls.key.file", old.keyFile());
            try (KeyGateway gateway = new KeyGateway(cluster, directory.resolve("api.keys"), "", settings))
            {
                Files.write(Path.of(old.certificateFile()), Files.readAllBytes(Path.of(renewed.certificateFile())));
                assertEquals(10, daysLeft(old, gateway.port), "the key is still the old one");

                renewed.copyTo(old);
                Await.until("the renewed certificate is served", () -> renewed.isServedAt(gateway.port));
                assertTrue(renewed.isServedAt(fixPort));
                assertEquals(90, daysLeft(renewed, gateway.port));
            }
        }
    }

    private static long daysLeft(final TestCertificate served, final int port) throws Exception
    {
        final String line = get(trusting(served), "https", port, "/metrics").lines()
            .filter((each) -> each.startsWith("lockstep_certificate_expiry")).findFirst().orElseThrow();
        return Math.round((Double.parseDouble(line.split(" ")[1]) - Instant.now().getEpochSecond()) / 86_400);
    }

    private static String get(final HttpClient client, final String scheme, final int port) throws Exception
    {
        return get(client, scheme, port, "/");
    }

    private static String get(final HttpClient client, final String scheme, final int port, final String path)
        throws Exception
    {
        return client.send(
            HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + port + path)).build(),
            HttpResponse.BodyHandlers.ofString()).body();
    }

    private Properties configuration(final TestCertificate keys) throws Exception
    {
        final Properties properties = new Properties();
        properties.setProperty("cluster.ingress", "0=127.0.0.1:20002");
        properties.setProperty("cluster.archives", "127.0.0.1:20001");
        properties.setProperty("cluster.key.file", Files.createFile(directory.resolve("gateway.key")).toString());
        properties.setProperty("api.keys.file", directory.resolve("api.keys").toString());
        properties.setProperty("http.tls.certificate.file", keys.certificateFile());
        properties.setProperty("http.tls.key.file", keys.keyFile());
        return properties;
    }

    private static HttpClient trusting(final TestCertificate keys)
    {
        return HttpClient.newBuilder().sslContext(keys.trustingContext()).build();
    }
}
