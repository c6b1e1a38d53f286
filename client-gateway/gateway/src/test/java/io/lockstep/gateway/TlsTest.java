package io.lockstep.gateway;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.RawFixClient;
import io.lockstep.gateway.fix.SessionFixture;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.gateway.http.HttpServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Properties;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import static io.lockstep.gateway.api.Router.sync;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TlsTest
{
    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    private Path directory;

    @Test
    @Timeout(60)
    void shouldServeWhoTrustsTheCertificateAndNobodyInTheClear() throws Exception
    {
        final KeyStore keys = selfSigned();
        final Router router = new Router();
        router.open("GET", "/", sync((call) -> call.replyText(200, "secret")));
        try (HttpServer server = new HttpServer(
            "127.0.0.1", 0, 1, 10, 1_024, new ApiRequestFilter(router, null, () -> 0),
            GatewayServer.tlsOf(new GatewayConfiguration(configuration(keys)))))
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
        final KeyStore keys = selfSigned();
        try (SessionFixture fix =
            new SessionFixture(directory, GatewayServer.tlsOf(new GatewayConfiguration(configuration(keys))));
            Socket socket = contextTrusting(keys).getSocketFactory()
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

    private static String get(final HttpClient client, final String scheme, final int port) throws Exception
    {
        return client.send(
            HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + port + "/")).build(),
            HttpResponse.BodyHandlers.ofString()).body();
    }

    private KeyStore selfSigned() throws Exception
    {
        final Path file = directory.resolve("keys.p12");
        final Process keytool = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias", "gateway",
            "-keyalg", "EC", "-dname", "CN=gateway", "-ext", "san=ip:127.0.0.1", "-storetype", "PKCS12",
            "-storepass", new String(PASSWORD), "-keystore", file.toString()).inheritIO().start();
        assertEquals(0, keytool.waitFor());
        final KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream input = Files.newInputStream(file))
        {
            keys.load(input, PASSWORD);
        }
        return keys;
    }

    private Properties configuration(final KeyStore keys) throws Exception
    {
        final Properties properties = new Properties();
        properties.setProperty("cluster.ingress", "0=127.0.0.1:20002");
        properties.setProperty("cluster.archives", "127.0.0.1:20001");
        properties.setProperty("cluster.key.file", Files.createFile(directory.resolve("gateway.key")).toString());
        properties.setProperty("api.keys.file", directory.resolve("api.keys").toString());
        properties.setProperty(
            "http.tls.certificate.file", pem("CERTIFICATE", keys.getCertificate("gateway").getEncoded()));
        properties.setProperty(
            "http.tls.key.file", pem("PRIVATE KEY", keys.getKey("gateway", PASSWORD).getEncoded()));
        return properties;
    }

    private String pem(final String kind, final byte[] encoded) throws IOException
    {
        return Files.writeString(
            directory.resolve(kind.replace(' ', '-') + ".pem"),
            "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(encoded) +
            "\n-----END " + kind + "-----\n").toString();
    }

    private static HttpClient trusting(final KeyStore keys) throws Exception
    {
        return HttpClient.newBuilder().sslContext(contextTrusting(keys)).build();
    }

    private static SSLContext contextTrusting(final KeyStore keys) throws Exception
    {
        final KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("gateway", keys.getCertificate("gateway"));
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
