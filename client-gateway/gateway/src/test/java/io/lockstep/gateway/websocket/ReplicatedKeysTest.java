package io.lockstep.gateway.websocket;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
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
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.lockstep.gateway.websocket.KeyGateway.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One exchange, from two gateways with key files at feature level 6 to a new sealing key. The tests run in order. */
@Tag("system")
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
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
    private static final NewKey TO_ROTATE = new NewKey("sharedAndThenRotated", "secret-to-rotate");
    private static final NewKey TO_REVOKE = new NewKey("sharedAndThenRevoked", "secret-to-revoke");
    private static final String SHARED_FILE = lines(TO_ROTATE, 1001, "READ") + lines(TO_REVOKE, 1001, "READ");
    private static final String HALT = "/api/v1/admin/trading-halt";
    private static final String CLOSURE = "/api/v1/admin/closure";
    private static final Map<String, String> ADDED = Map.of("api.keys.import", "false");

    @TempDir
    private static Path directory;
    private final TestCluster cluster = TestCluster.launch(3);
    /** Everything that must not be readable outside the gateways. */
    private final List<String> secrets = new ArrayList<>(List.of(
        ADMIN.secret(), OF_FIRST.key(), OF_FIRST.secret(), OF_SECOND.key(), OF_SECOND.secret(), LEAKED.key()));
    private KeyGateway first;
    private KeyGateway second;
    private int deposits;

    @AfterAll
    void close()
    {
        CloseHelper.quietCloseAll(first, second, cluster);
    }

    private KeyGateway launch(final String name, final String keyFile, final Map<String, String> settings)
    {
        return new KeyGateway(cluster, directory.resolve(name), keyFile, settings);
    }

    private static String ok(final HttpResponse<String> response)
    {
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }

    private static String field(final String json, final String name)
    {
        final Matcher value = Pattern.compile('"' + name + "\":\"([^\"]*)\"").matcher(json);
        assertTrue(value.find(), name + " in " + json);
        return value.group(1);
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

    private void assertStreams(final SocketClient stream)
    {
        ok(first.signed(
            "POST", "/api/v1/admin/balance-adjustments",
            "accountId=1001&asset=BTC&amount=1&note=test&transferId=t" + ++deposits, ADMIN));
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
    @Order(1)
    void shouldUseTheFilesBelowLevel7AndMergeThemAtLevel7()
    {
        try (TestClient client = cluster.connect(TestPrincipals.ADMIN))
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            new GenesisAtLevelEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .correlationId(client.nextCorrelationId()).chainId(42).featureLevel(6);
            client.call(buffer, MessageHeaderEncoder.ENCODED_LENGTH + GenesisAtLevelEncoder.BLOCK_LENGTH);
        }
        first = launch("first", FIRST_FILE, Map.of()).awaitReady();
        second = launch("second", SECOND_FILE, Map.of()).awaitReady();
        ok(first.signed("POST", "/api/v1/admin/assets", "assetId=1&code=BTC&scale=8", ADMIN));
        ok(first.signed("POST", "/api/v1/admin/accounts", "accountId=1001", ADMIN));
        final NewKey early = create(first);
        assertTrue(read(directory.resolve("first")).contains(early.secret()));
        assertEquals(401, second.statusFor(early));
        ok(first.signed("DELETE", KEYS, "apiKey=" + LEAKED.key(), ADMIN));
        second.awaitStatus(200, LEAKED);

        try (SocketClient stream = new SocketClient(first.port, "/ws/" + listenKey(first, OF_FIRST));
            KeyGateway added = launch("added", SECOND_FILE, ADDED))
        {
            Await.until("it says why", () -> added.send("GET", "/readyz", null).body().contains("feature level 7"));
            assertEquals(503, added.statusFor(OF_SECOND));

            ok(first.signed("POST", "/api/v1/admin/feature-level", "", ADMIN));
            // The second gateway imports the key that the first has revoked.
            ok(second.send("POST", STREAM, OF_SECOND));
            for (final KeyGateway gateway : List.of(first, second, added.awaitReady()))
            {
                Stream.of(OF_FIRST, OF_SECOND, early).forEach((key) -> gateway.awaitStatus(200, key));
                gateway.awaitStatus(401, LEAKED);
            }
            assertStreams(stream);
        }
        Await.until("the file drops it", () -> !read(directory.resolve("second")).contains(LEAKED.key()));
    }

    @Test
    @Order(2)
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
    @Order(3)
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
    @Order(4)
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
    @Order(5)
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
    @Order(6)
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
    @Order(7)
    void shouldLeaveNoSecretInTheLogTheSnapshotOrTheEvents() throws IOException
    {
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
    @Order(8)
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
            "read.timeout.ms", "200");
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

    @Test
    @Order(9)
    void shouldSealAllKeysAgainUnderANewSealingKey()
    {
        final String line = "sealing.keys=" + Base64.getEncoder().encodeToString(new byte[32]) + '\n';
        first.close();
        first = launch("first", line + FIRST_FILE + SHARED_FILE, Map.of()).awaitReady();

        second.awaitStatus(503, OF_SECOND);
        assertTrue(second.signed("GET", "/api/v3/account", "", OF_SECOND).body().contains("sealing.keys"));
        Await.until("it counts them", () -> Pattern.compile("\nlockstep_gateway_unreadable_api_keys [1-9]")
            .matcher(second.send("GET", "/metrics", null).body()).find());
        assertEquals(200, first.statusFor(OF_SECOND));
        assertEquals(401, first.statusFor(LEAKED));
    }

    @Test
    @Order(10)
    void shouldUseItsOwnFileForAnUnreadableImportUntilTheKeyChanges()
    {
        // The other gateway has no file with these keys, so its 503 shows that they are imported.
        Stream.of(TO_ROTATE, TO_REVOKE).forEach((key) -> second.awaitStatus(503, key));
        second.close();
        second = launch("second", SHARED_FILE, Map.of()).awaitReady();
        assertEquals(List.of(200, 200), List.of(second.statusFor(TO_ROTATE), second.statusFor(TO_REVOKE)));

        try (SocketClient stream = new SocketClient(second.port, "/ws/" + listenKey(second, TO_REVOKE)))
        {
            assertStreams(stream);
            ok(first.signed("DELETE", KEYS, "apiKey=" + TO_REVOKE.key(), ADMIN));
            assertTrue(stream.next().contains("listenKeyExpired"));
        }
        assertEquals(401, second.statusFor(TO_REVOKE));
        ok(first.signed("POST", KEYS + "/rotation", "apiKey=" + TO_ROTATE.key(), ADMIN));
        second.awaitStatus(503, TO_ROTATE);
    }
}
