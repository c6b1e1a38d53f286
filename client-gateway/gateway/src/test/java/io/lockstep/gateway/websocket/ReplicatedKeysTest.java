package io.lockstep.gateway.websocket;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.lockstep.gateway.websocket.KeyGateway.field;
import static io.lockstep.gateway.websocket.KeyGateway.lines;
import static io.lockstep.gateway.websocket.KeyGateway.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The API keys of two gateways on three nodes. Each test makes the keys that it changes. */
@Tag("system")
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReplicatedKeysTest
{
    private static final String KEYS = "/api/v1/admin/api-keys";
    private static final String STREAM = "/api/v3/userDataStream";
    private static final NewKey ADMIN = new NewKey("theAdminOfBothFiles", "secret-of-the-admin");
    private static final NewKey OF_FIRST = new NewKey("onlyInTheFirstFile", "secret-of-the-first");
    private static final NewKey OF_SECOND = new NewKey("onlyInTheSecondFile", "secret-of-the-second");
    private static final NewKey LEAKED = new NewKey("revokedInOneFile", "secret-that-leaked");
    private static final String FIRST_FILE =
        lines(ADMIN, 0, "ADMIN") + lines(OF_FIRST, 1001, "READ,TRADE") + lines(LEAKED, 1001, "READ");
    private static final String SECOND_FILE =
        lines(ADMIN, 0, "ADMIN") + lines(OF_SECOND, 1001, "READ,TRADE") + lines(LEAKED, 1001, "READ");
    private static final String HALT = "/api/v1/admin/trading-halt";
    private static final String CLOSURE = "/api/v1/admin/closure";

    @TempDir
    private static Path directory;
    private final TestCluster cluster = TestCluster.launch(3);
    /** Everything that must not be readable outside the gateways. */
    private final List<String> secrets = new ArrayList<>(List.of(
        ADMIN.secret(), OF_FIRST.key(), OF_FIRST.secret(), OF_SECOND.key(), OF_SECOND.secret(), LEAKED.key()));
    private KeyGateway first;
    private KeyGateway second;
    private int deposits;

    @BeforeAll
    void start()
    {
        first = launch("first", FIRST_FILE, Map.of()).awaitReady();
        second = launch("second", SECOND_FILE, Map.of()).awaitReady();
        first.createExchange(cluster, FeatureLevel.LATEST, ADMIN);
        first.awaitStatus(200, OF_SECOND);
        second.awaitStatus(200, OF_FIRST);
        ok(first.signed("DELETE", KEYS, "apiKey=" + LEAKED.key(), ADMIN));
    }

    @AfterAll
    void close()
    {
        CloseHelper.quietCloseAll(first, second, cluster);
    }

    private KeyGateway launch(final String name, final String keyFile, final Map<String, String> settings)
    {
        return new KeyGateway(cluster, directory.resolve(name), keyFile, settings);
    }

    private NewKey keyIn(final HttpResponse<String> response)
    {
        final NewKey key = new NewKey(field(ok(response), "apiKey"), field(response.body(), "secret"));
        secrets.addAll(List.of(key.key(), key.secret()));
        return key;
    }

    private NewKey create(final KeyGateway gateway)
    {
        return keyIn(gateway.signed("POST", KEYS, "accountId=1001&permissions=READ,TRADE", ADMIN));
    }

    private NewKey createAdmin()
    {
        return keyIn(first.signed("POST", KEYS, "accountId=0&permissions=ADMIN", ADMIN));
    }

    private String listenKey(final KeyGateway gateway, final NewKey key)
    {
        final String listenKey = field(ok(gateway.send("POST", STREAM, key)), "listenKey");
        secrets.add(listenKey);
        return listenKey;
    }

    private String signedAdjustment()
    {
        return KeyGateway.sign("/api/v1/admin/balance-adjustments",
            "accountId=1001&asset=BTC&amount=1&note=test&transferId=t" + ++deposits, ADMIN);
    }

    private void assertStreams(final SocketClient stream)
    {
        ok(first.send("POST", signedAdjustment(), ADMIN));
        final String messages = stream.next() + stream.next();
        assertTrue(messages.contains("balanceUpdate"), messages);
    }

    private static String read(final Path file)
    {
        // The nodes' files are preallocated, and this exchange fills only the start of each.
        try (InputStream in = Files.newInputStream(file))
        {
            return new String(in.readNBytes(4 << 20), StandardCharsets.ISO_8859_1);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Test
    void shouldHaveEachChangeInForceBeforeItAnswersAndSoonAtTheOther()
    {
        final NewKey key = create(first);
        assertEquals(200, first.statusFor(key));
        second.awaitStatus(200, key);
        assertFalse(read(directory.resolve("first")).contains(key.key()));

        final NewKey rotated = keyIn(second.signed("POST", KEYS + "/rotation", "apiKey=" + key.key(), ADMIN));
        assertEquals(List.of(400, 200), List.of(second.statusFor(key), second.statusFor(rotated)));
        first.awaitStatus(400, key);

        ok(first.signed("PUT", KEYS, "apiKey=" + key.key() + "&addresses=192.0.2.7", ADMIN));
        assertEquals(401, first.statusFor(rotated));
        ok(second.signed("PUT", KEYS, "apiKey=" + key.key() + "&addresses=127.0.0.0/8", ADMIN));
        first.awaitStatus(200, rotated);

        final String listed = ok(first.signed("GET", KEYS, "accountId=1001", ADMIN));
        final String name = "key:" + KeyDigest.of(key.key()).hex();
        assertTrue(listed.matches(".*\"name\":\"" + name + "\",[^}]*\"issuedBy\":\"" + ADMIN.key() + ".*"), listed);
        try (ApiClient session = new ApiClient(first.port, ""))
        {
            assertTrue(session.askSigned("userDataStream.subscribe.signature", Map.of(), rotated).contains(":200"));
            ok(second.signed("DELETE", KEYS, "apiKey=" + name, ADMIN));
            assertEquals(401, second.statusFor(rotated));
            assertTrue(session.socket().next().contains("eventStreamTerminated"));
        }
        assertEquals(401, first.statusFor(rotated));
        assertEquals(400, first.signed("DELETE", KEYS, "apiKey=" + key.key(), ADMIN).statusCode());
        assertEquals(400, first.signed("POST", KEYS + "/rotation", "apiKey=" + key.key(), ADMIN).statusCode());
    }

    @Test
    void shouldLoseNeitherOfTwoChangesAtOnce()
    {
        for (int i = 0; i < 5; i++)
        {
            final String key = "apiKey=" + create(first).key();
            final CompletableFuture<NewKey> rotation =
                CompletableFuture.supplyAsync(() -> keyIn(first.signed("POST", KEYS + "/rotation", key, ADMIN)));
            ok(second.signed("PUT", KEYS, key + "&clientOrderIdRule=BINANCE", ADMIN));
            final NewKey rotated = rotation.join();

            final String last = ok(first.signed("PUT", KEYS, key + "&addresses=ANY", ADMIN));
            assertEquals("BINANCE", field(last, "clientOrderIdRule"));
            assertEquals(200, first.statusFor(rotated));
        }
    }

    @Test
    void shouldGiveACopyTheFirstVerdictAtAnyGateway()
    {
        final String creation = KeyGateway.sign(KEYS, "accountId=1001&permissions=READ", ADMIN);
        final String key = keyIn(first.send("POST", creation, ADMIN)).key();
        final String rotation = KeyGateway.sign(KEYS + "/rotation", "apiKey=" + key, ADMIN);
        final NewKey rotated = keyIn(first.send("POST", rotation, ADMIN));
        for (final String request : List.of(creation, rotation))
        {
            final String copy = ok(second.send("POST", request, ADMIN));
            assertTrue(copy.startsWith("{\"apiKey\":\"" + key + "\",\"duplicate\":true,\"accountId\":1001"), copy);
            assertFalse(copy.contains("secret"), copy);
        }
        assertEquals(200, second.statusFor(rotated));

        final String revocation = KeyGateway.sign(KEYS, "apiKey=" + key, ADMIN);
        assertEquals("{\"apiKey\":\"" + key + "\"}", ok(first.send("DELETE", revocation, ADMIN)));
        final String gone = "{\"apiKey\":\"" + key + "\",\"duplicate\":true}";
        assertEquals(gone, ok(second.send("DELETE", revocation, ADMIN)));
        assertEquals(gone, ok(second.send("POST", rotation, ADMIN)));
        assertEquals(gone, ok(second.send("POST", creation, ADMIN)));
        assertEquals(401, second.statusFor(rotated));
    }

    @Test
    void shouldTakeSixtyAddressesAndRefuseAListThatCannotBeSealed()
    {
        final String query = "accountId=1001&permissions=READ&addresses=";
        final List<String> short4 =
            IntStream.range(0, 60).mapToObj((i) -> "10." + i * 37 % 256 + '.' + i * 101 % 251 + '.' + i).toList();
        final String long6 = IntStream.range(0, 60)
            .mapToObj((i) -> KeyDigest.of("" + i).hex().replaceAll("(....)(?=.)", "$1:"))
            .collect(Collectors.joining(","));

        assertTrue(ok(first.signed("POST", KEYS, query + String.join(",", short4), ADMIN))
            .contains(String.join("\",\"", short4)));
        final String refusal = first.signed("POST", KEYS, query + long6, ADMIN).body();
        assertTrue(refusal.contains("addresses: a sealed key has at most 896 bytes, and with these 60"), refusal);
    }

    @Test
    void shouldServeAListenKeyAtEveryGatewayAfterItsOwnIsGone()
    {
        final NewKey key = create(second);
        final String listenKey = listenKey(second, key);
        second.close();
        final String request = STREAM + "?listenKey=" + listenKey;
        first.awaitStatus(200, key);

        ok(first.send("PUT", request, key));
        assertEquals(listenKey, listenKey(first, key));
        final String forged = listenKey.substring(0, 63) + (listenKey.endsWith("0") ? '1' : '0');
        assertEquals(400, first.send("PUT", STREAM + "?listenKey=" + forged, key).statusCode());
        // It starts from its model file, and with a key file that has a revoked key again.
        second = launch("second", SECOND_FILE, Map.of()).awaitReady();
        assertEquals(401, second.statusFor(LEAKED));
        try (SocketClient stream = new SocketClient(second.port, "/ws/" + listenKey))
        {
            assertStreams(stream);
            ok(first.send("DELETE", request, key));
            assertTrue(stream.next().contains("listenKeyExpired"));
        }
        assertEquals(400, second.send("PUT", request, key).statusCode());

        final String next = listenKey(second, key);
        assertNotEquals(listenKey, next);
        try (SocketClient stream = new SocketClient(second.port, "/ws/" + next))
        {
            ok(first.signed("DELETE", KEYS, "apiKey=" + key.key(), ADMIN));
            assertTrue(stream.next().contains("listenKeyExpired"));
        }
    }

    @Test
    void shouldLeaveNoSecretInTheLogTheSnapshotOrTheEvents() throws IOException
    {
        listenKey(first, create(first));
        // It saves its model as it stops.
        second.close();
        second = launch("second", null, Map.of()).awaitReady();
        final int leader = cluster.awaitReady();
        try (TestClient client = cluster.connect(TestPrincipals.ADMIN))
        {
            assertTrue(client.requestSnapshot());
        }
        Await.until("the snapshot is taken", () -> cluster.node(leader).snapshotCount() > 0);
        final List<String> contents;
        try (Stream<Path> files = Files.walk(cluster.dataDir(leader)))
        {
            contents = files.filter(Files::isRegularFile).map(ReplicatedKeysTest::read).toList();
        }

        final String name = "key:" + KeyDigest.of(OF_FIRST.key()).hex();
        assertEquals(3, contents.stream().filter((bytes) -> bytes.contains(name)).count(), "log, events, snapshot");
        assertEquals(List.of(), secrets.stream()
            .filter((secret) -> contents.stream().anyMatch((bytes) -> bytes.contains(secret))).toList());
        final String modelFile = read(directory.resolve("second.model"));
        assertEquals(List.of(), secrets.stream().filter(modelFile::contains).toList());
    }

    @Test
    void shouldRefuseEveryKeyAtAGatewayThatMissesTheEvents()
    {
        final NewKey key = create(first);
        final String listenKey = listenKey(first, key);
        final NewKey victim = create(first);
        final NewKey revokedAdmin = createAdmin();
        final NewKey rotatedAdmin = createAdmin();
        final int follower = (cluster.awaitReady() + 1) % 3;
        final Map<String, String> settings = Map.of(
            "cluster.archives", cluster.archiveEndpoints().split(",")[follower], "api.keys.max.age.ms", "4000",
            "read.timeout.ms", "200", "api.keys.import", "false");
        try (KeyGateway lagging = launch("lagging", "", settings).awaitReady();
            SocketClient stream = new SocketClient(lagging.port, "/ws/" + listenKey))
        {
            lagging.awaitStatus(200, key);
            cluster.stop(follower);
            Await.until("it is revoked", () ->
                503 != first.signed("DELETE", KEYS, "apiKey=" + key.key(), ADMIN).statusCode());

            assertTrue(stream.closing.join().startsWith("1013 "));
            // On a busy machine the stream may have ended in an earlier lag, which has passed.
            lagging.awaitStatus(503, ADMIN);
            final HttpResponse<String> order = lagging.signed("POST", "/api/v3/countdownCancelAll", "", key);
            assertEquals(503, order.statusCode());
            assertTrue(order.body().contains("api.keys.max.age.ms is 4000"), order.body());
            assertEquals(503, lagging.send("GET", "/readyz", null).statusCode());
            ok(lagging.signed("GET", "/api/v1/admin/overview", "", ADMIN));
            ok(lagging.signed("GET", "/api/v1/admin/identity", "", ADMIN));

            ok(first.signed("DELETE", KEYS, "apiKey=" + revokedAdmin.key(), ADMIN));
            ok(first.signed("POST", KEYS + "/rotation", "apiKey=" + rotatedAdmin.key(), ADMIN));
            assertGainsNothing(lagging, revokedAdmin, 401, victim);
            assertGainsNothing(lagging, rotatedAdmin, 503, victim);
            assertTakesProtectiveCommands(lagging, victim);

            cluster.start(follower);
            lagging.awaitStatus(401, key);
        }
    }

    private void assertGainsNothing(final KeyGateway lagging, final NewKey old, final int status, final NewKey victim)
    {
        assertEquals(status, lagging.signed("POST", HALT, "", old).statusCode());
        assertEquals(status, lagging.signed("POST", CLOSURE, "closed=true", old).statusCode());
        assertEquals(status, lagging.signed("DELETE", KEYS, "apiKey=" + victim.key(), old).statusCode());
        // The answer to a change waits for all earlier events.
        create(first);
        assertEquals(200, first.statusFor(victim));
        assertTrue(ok(first.signed("GET", CLOSURE, "", ADMIN)).contains("\"closed\":false"));
    }

    private void assertTakesProtectiveCommands(final KeyGateway lagging, final NewKey victim)
    {
        ok(lagging.signed("POST", HALT, "", ADMIN));
        ok(lagging.signed("POST", "/api/v1/admin/account-updates", "accountId=1001&cancelOrders=true", ADMIN));
        assertEquals(503, lagging.signed("POST", "/api/v1/admin/trading-resume", "", ADMIN).statusCode());

        ok(lagging.signed("POST", CLOSURE, "closed=true", ADMIN));
        assertEquals(503, lagging.signed("POST", CLOSURE, "closed=false", ADMIN).statusCode());
        Await.until("it is closed", () -> first.signed("GET", CLOSURE, "", ADMIN).body().contains("OPERATOR"));
        ok(first.signed("POST", CLOSURE, "closed=false", ADMIN));

        assertEquals(
            "{\"apiKey\":\"" + victim.key() + "\"}",
            ok(lagging.signed("DELETE", KEYS, "apiKey=" + victim.key(), ADMIN)));
        first.awaitStatus(401, victim);

        final NewKey unseen = create(first);
        final String doubt = lagging.signed("DELETE", KEYS, "apiKey=" + unseen.key(), ADMIN).body();
        assertTrue(doubt.contains("-1007") && doubt.contains("cannot tell whether"), doubt);
        first.awaitStatus(401, unseen);
        assertEquals(503, lagging.signed("POST", HALT, "", createAdmin()).statusCode());
    }

    /** The second gateway begins ahead in its count of commands and is overtaken, so the counts are equal once. */
    @Test
    void shouldMarkACopyAtAnotherGatewayThatHasSentAsManyCommands()
    {
        try (KeyGateway fast = launch("fast", "", Map.of()).awaitReady();
            KeyGateway slow = launch("slow", "", Map.of()).awaitReady())
        {
            IntStream.range(0, 10).forEach((i) -> ok(slow.send("POST", signedAdjustment(), ADMIN)));
            for (int i = 0; i < 20; i++)
            {
                ok(fast.send("POST", signedAdjustment(), ADMIN));
                final String request = signedAdjustment();
                assertTrue(ok(fast.send("POST", request, ADMIN)).contains("\"duplicate\":false"));
                assertTrue(ok(slow.send("POST", request, ADMIN)).contains("\"duplicate\":true"), "copy " + i);
            }
        }
    }
}
