package io.lockstep.deploy.hosts;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.lockstep.deploy.hosts.TestClusters.full;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SecretRotatorTest
{
    private static final List<String> IDS = List.of("node", "gateway", "bridge", "feed", "standby", "admin", "cashier");

    @TempDir
    private Path dir;
    private final List<String> lines = new ArrayList<>();
    /** The names of keys that the admin API has revoked, that wait for approval, and that a deletion does not end. */
    private final Set<String> revoked = new CopyOnWriteArraySet<>();
    private final Set<String> waiting = new CopyOnWriteArraySet<>();
    private final Set<String> tidied = new CopyOnWriteArraySet<>();
    private SecretRotator rotator;
    private HttpServer gateway;

    /** The keys in one round. */
    private record Keys(Map<String, String> principals, List<String> inUse, List<String> sealing)
    {
        /** Whether nodes and gateways with these keys serve processes that have the others. */
        boolean serve(final Keys other)
        {
            return sealing.contains(other.sealing.get(0)) && IDS.stream().allMatch((id) -> accept(id, other));
        }

        boolean accept(final String id, final Keys other)
        {
            final String secret = other.inUse.get(IDS.indexOf(id));
            return secret.equals(principals.get("principal." + id + ".secret")) ||
                secret.equals(principals.get("principal." + id + ".overlap"));
        }
    }

    @BeforeEach
    void describe() throws IOException
    {
        TestClusters.directory(dir).init(full());
        rotator = new SecretRotator(dir, 0);
        gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        gateway.createContext("/api/v1/admin/api-keys", (call) -> answer(call, validKeys().stream().map((key) -> Map.of(
            "apiKey", key, "name", "shown-" + key, "permissions", List.of("CASHIER"),
            "addresses", List.of("192.0.2.7", "10.0.0.0/8"), "requireRouteSignature", true)).toList()));
        gateway.createContext("/api/v1/admin/approvals", (call) ->
            answer(call, waiting.stream().map((key) -> Map.of("approvalId", 7, "key", "shown-" + key)).toList()));
        gateway.start();
    }

    @AfterEach
    void stopGateway()
    {
        gateway.stop(0);
    }

    @Test
    void shouldOverlapTheApiKeysAndKeepTheirRestrictions()
    {
        final List<String> old = List.of(apiKey("admin"), apiKey("cashier"));
        begin(List.of(), true, false);
        assertEquals(old, List.of(apiKey("admin"), apiKey("cashier")));

        complete();
        final Set<String> next = Set.of(apiKey("admin"), apiKey("cashier"));
        assertEquals(4, validKeys().size());

        rotator.finish();
        complete();
        assertEquals(next, validKeys());
        assertTrue(Collections.disjoint(old, next));
        final Map<String, String> file = HostFiles.properties(dir.resolve("keys/api-keys.properties"));
        final ApiKey cashier = ApiKey.read(dir.resolve("keys/api-cashier.key"));
        assertEquals(List.of(cashier.secret(), "0", "CASHIER", "192.0.2.7,10.0.0.0/8", "true"),
            Stream.of("secret", "account", "permissions", "addresses", "requireRouteSignature")
                .map((field) -> file.get("key." + cashier.name() + "." + field)).toList());
    }

    @Test
    void shouldGoOnOnlyOnceTheExchangeHasFollowedARound()
    {
        final String old = apiKey("cashier");
        final Set<String> before = validKeys();
        begin(List.of("api-cashier"), false, false);
        validKeys().stream().filter((key) -> !before.contains(key)).forEach(waiting::add);

        revoked.addAll(waiting);
        assertFails("has not imported the new api-cashier", rotator::advance);
        revoked.clear();
        assertFails("lockstep admin approve 7", rotator::advance);
        assertEquals(old, apiKey("cashier"));

        waiting.clear();
        tidied.add(old);
        assertFails("admin revoke-key " + old, this::complete);
        tidied.clear();
        complete();
        assertTrue(rotator.round().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"cashier, the exchange has revoked it", "admin, the exchange rejects"})
    void shouldGiveARevokedApiKeyNoSuccessor(final String holder, final String reason)
    {
        revoked.add(apiKey(holder));

        assertFails(reason, () -> begin(List.of("api-" + holder), false, false));

        assertFalse(begin(List.of(), false, false).contains("api-" + holder));
        assertTrue(lines.get(0).contains("api-" + holder + " is left out, because " + reason), lines.toString());
    }

    @Test
    void shouldChangeNothingIfTheApiKeysCannotBeRead()
    {
        gateway.removeContext("/api/v1/admin/api-keys");

        assertFails("cannot read the staff's API keys", () -> begin(List.of(), false, false));

        assertTrue(rotator.round().isEmpty());
    }

    @Test
    void shouldIncludeWireGuardUnlessItCutsACustomerOff()
    {
        assertFails("needs a cluster with --wireguard", () -> begin(List.of("wireguard"), false, false));
        TestClusters.directory(dir).init(full().wireGuard(true));
        assertFalse(begin(List.of(), false, false).contains("wireguard"));
        assertTrue(lines.get(0).contains("would cut off 198.51.100.2"), lines.toString());
        complete();

        TestClusters.directory(dir).init(full().wireGuard(true).admit(Audience.SBE_CLIENT, List.of()));
        assertTrue(begin(List.of(), false, false).contains("wireguard"));
    }

    @Test
    void shouldOverlapEachRoundWithTheNextAndEndEveryOldSecret()
    {
        final List<Keys> rounds = new ArrayList<>(List.of(keys()));
        begin(List.of(), false, false);
        do
        {
            final Keys keys = keys();
            rotator.writeKeys();
            assertEquals(keys, keys());
            assertTrue(keys.serve(rounds.getLast()) && rounds.getLast().serve(keys));
            rounds.add(keys);
        }
        while (rotator.advance());

        assertEquals(4, rounds.size());
        IDS.forEach((id) -> assertFalse(keys().accept(id, rounds.get(0)), id));
        assertNotEquals(rounds.get(0).sealing.get(0), keys().sealing.get(0));
        assertEquals(rounds.get(0).inUse.get(1), keys().principals.get("principal.gateway.retired"));
        assertFalse(Files.exists(dir.resolve("rotation.properties")));
    }

    @Test
    void shouldLetAFeedAcceptTheLookupsOfAGatewayThatIsOneRoundAway()
    {
        final List<String> signing = new ArrayList<>();
        final List<List<String>> accepted = new ArrayList<>();
        final Runnable writeBundles = () ->
        {
            signing.addAll(keysIn(TestClusters.bundle(dir, full(), "g1"), Role.GATEWAY, "feed.key.file"));
            accepted.add(keysIn(Bundle.read(TestClusters.directory(dir).bundle("f")), Role.FEED,
                "cluster.key.file", "lookup.overlap.key.file"));
        };
        writeBundles.run();
        begin(List.of("feed"), false, false);
        do
        {
            writeBundles.run();
        }
        while (rotator.advance());

        final String old = signing.get(0);
        final String next = signing.get(3);
        assertNotEquals(old, next);
        assertEquals(List.of(old, old, next, next), signing);
        assertEquals(List.of(List.of(old), List.of(old, next), List.of(next, old), List.of(next)), accepted);
    }

    private static List<String> keysIn(final Bundle bundle, final Role role, final String... settings)
    {
        return Stream.of(settings).map(bundle.properties(role.settingsFile())::get).filter(Objects::nonNull)
            .map((path) -> bundle.files().get(path).text().strip()).toList();
    }

    @Test
    void shouldKeepTheOldSecretUntilTheRotationIsFinished()
    {
        final Keys before = keys();
        begin(List.of("cashier"), true, false);
        complete();

        assertTrue(keys().serve(before));
        assertNotEquals(before.inUse, keys().inUse);
        assertFails("--finish", () -> begin(List.of(), false, false));

        rotator.finish();
        complete();
        assertEquals(List.of("cashier"), IDS.stream().filter((id) -> !keys().accept(id, before)).toList());
    }

    @Test
    void shouldKeepTheIssuersOfSbeKeysUntilTheyAreEnded() throws IOException
    {
        for (int i = 0; i < 2; i++)
        {
            begin(List.of("gateway"), false, false);
            complete();
        }
        assertEquals(2, keys().principals.get("principal.gateway.retired").split(",").length);
        final Path earlier = TestClusters.deb(dir, "0.7.0");
        assertFails("0.7.0 rejects the fields", () -> TestClusters.directory(dir).init(full().debianPackage(earlier)));

        begin(List.of("gateway"), false, true);
        complete();
        assertNull(keys().principals.get("principal.gateway.retired"));
    }

    @Test
    void shouldKeepASealingKeyThatDerivesFromTheGatewaysSecret() throws IOException
    {
        final Path file = dir.resolve("keys/api-keys.properties");
        Files.writeString(file, Files.readString(file).replaceFirst("sealing.keys=.*\n", ""));
        final String gateways = keys().inUse.get(1);

        begin(List.of("gateway"), false, false);
        complete();

        assertEquals(List.of(gateways, "cluster.key"), keys().sealing);
    }

    @Test
    void shouldKeepItsStateOutOfTheKeysThatAreCopiedToAnotherSite() throws IOException
    {
        begin(List.of("cashier"), true, false);

        assertFalse(Files.exists(dir.resolve("keys/rotation.properties")));
        assertEquals("rw-------",
            PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve("rotation.properties"))));
    }

    @Test
    void shouldStopSealingWithALeakedSecretOfTheGateway() throws IOException
    {
        final Path file = dir.resolve("keys/api-keys.properties");
        for (final boolean wasRotated : List.of(false, true))
        {
            Files.writeString(file, Files.readString(file).replaceFirst("sealing.keys=.*\n", ""));
            final String leaked = keys().inUse.get(1);
            if (wasRotated)
            {
                begin(List.of("gateway"), false, false);
                complete();
            }

            assertEquals(List.of("gateway", "sealing"), begin(List.of("gateway"), false, true));
            complete();

            assertEquals(1, keys().sealing.indexOf(leaked));
        }
        assertEquals(List.of("gateway"), begin(List.of("gateway"), false, true));
    }

    @Test
    void shouldChangeNothingForAnUnknownName()
    {
        final Keys before = keys();

        assertFails("not nobody", () -> begin(List.of("node", "nobody"), false, false));

        assertEquals(before, keys());
        assertTrue(rotator.round().isEmpty());
    }

    private List<String> begin(final List<String> names, final boolean keepsOld, final boolean endsSbeKeys)
    {
        final URI url = URI.create("http://127.0.0.1:" + gateway.getAddress().getPort());
        return rotator.begin(new SecretRotator.Request(names, keepsOld, endsSbeKeys, url), lines::add);
    }

    private String apiKey(final String holder)
    {
        return ApiKey.read(dir.resolve("keys/api-" + holder + ".key")).name();
    }

    /** The gateway follows the key file at once. */
    private Set<String> validKeys()
    {
        final Stream<String> inFile = HostFiles.properties(dir.resolve("keys/api-keys.properties")).keySet().stream()
            .filter((key) -> key.startsWith("key.")).map((key) -> key.split("\\.")[1]);
        return Stream.concat(inFile, tidied.stream()).filter((key) -> !revoked.contains(key)).collect(toSet());
    }

    private void answer(final HttpExchange call, final List<?> items) throws IOException
    {
        final boolean isValid = validKeys().contains(call.getRequestHeaders().getFirst("X-MBX-APIKEY"));
        call.sendResponseHeaders(isValid ? 200 : 401, 0);
        call.getResponseBody().write(Json.write(items).getBytes(StandardCharsets.UTF_8));
        call.close();
    }

    private void complete()
    {
        while (rotator.advance())
        {
            assertTrue(rotator.round().isPresent());
        }
    }

    private Keys keys()
    {
        return new Keys(HostFiles.properties(dir.resolve("keys/principals.properties")),
            IDS.stream().map((id) -> HostFiles.read(dir.resolve("keys/" + id + ".key")).strip().split(":")[1]).toList(),
            SealingKeys.in(HostFiles.read(dir.resolve("keys/api-keys.properties"))));
    }

    private static void assertFails(final String reason, final Executable action)
    {
        final String message = assertThrows(CommandFailure.class, action).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
