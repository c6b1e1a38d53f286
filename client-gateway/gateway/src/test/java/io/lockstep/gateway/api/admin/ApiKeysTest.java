package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.api.order.OrderRoutesTest;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.Dialect;
import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The admin routes for API keys. */
class ApiKeysTest
{
    private static final String PATH = "/api/v1/admin/api-keys";
    private static final String PAGES = "/api/v1/admin/keys";

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private HttpResponse<String> account(final ApiKeyFile.NewKey key)
    {
        return http.signed("GET", "/api/v3/account", "", key);
    }

    @Test
    void shouldListEachKeyOnceInPagesThoughKeysAreRevoked()
    {
        final List<String> expected = new ArrayList<>(List.of("alice", "reader"));
        IntStream.range(0, 5).forEach((i) -> expected.add(http.newKey(HttpFixture.ALICE).key()));
        final List<String> listed = new ArrayList<>();
        final List<Integer> sizes = new ArrayList<>();
        String cursor = "";
        while (null != cursor)
        {
            final String page = http.signed("GET", PAGES, "accountId=1001&limit=3" + cursor, http.admin).body();
            final List<String> keys = keysIn(page);
            listed.addAll(keys);
            sizes.add(keys.size());
            keys.forEach((key) -> http.signed("DELETE", PATH, "apiKey=" + key, http.admin));
            final Matcher next = Pattern.compile("\"next\":\"([^\"]+)").matcher(page);
            cursor = next.find() ? "&cursor=" + next.group(1) : null;
        }

        assertEquals(List.of(3, 3, 1), sizes);
        assertEquals(Set.copyOf(expected), Set.copyOf(listed));
        final String released = http.signed("GET", PATH, "", http.admin).body();
        assertTrue(released.startsWith("["), released);
        assertEquals(List.of("admin", "cashier"), keysIn(released));
        assertError(400, -1130, http.signed("GET", PAGES, "cursor=x", http.admin));
        assertFalse(http.signed("GET", PAGES, "", http.newSupportKey()).body().contains("\"cashier\""));
    }

    private static List<String> keysIn(final String json)
    {
        return Pattern.compile("\"apiKey\":\"(\\w+)").matcher(json).results().map((key) -> key.group(1)).toList();
    }

    @Test
    void shouldMakeKeysThatWorkAtOnce()
    {
        final String body = http.json(
            "/api/v1/admin/api-keys", "{\"accountId\":1002,\"permissions\":[\"READ\",\"TRADE\"]}", http.admin).body();
        final Matcher matcher = Pattern.compile("\"apiKey\":\"(\\w{64})\",\"secret\":\"(\\w{64})\"").matcher(body);
        assertTrue(matcher.find(), body);
        final ApiKeyFile.NewKey bob = new ApiKeyFile.NewKey(matcher.group(1), matcher.group(2));
        assertTrue(http.signed("GET", "/api/v3/account", "", bob).body().contains("\"uid\":1002"));

        for (final String bad : new String[]{
            "{\"accountId\":0,\"permissions\":[\"READ\"]}", "{\"accountId\":1,\"permissions\":[\"ROOT\"]}",
            "{\"accountId\":1,\"permissions\":[]}", "{\"permissions\":[\"READ\"]}", "{\"accountId\":1}"})
        {
            assertEquals(400, http.json("/api/v1/admin/api-keys", bad, http.admin).statusCode(), bad);
        }
        assertEquals(5, http.keys.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"READ,TRADE", "ADMIN", "CASHIER"})
    void shouldMakeNoKeyForAnAccountThatDoesNotExist(final String permissions)
    {
        final String query = "accountId=77&permissions=" + permissions;
        assertError(503, -1001, http.signed("POST", PATH, query, http.admin));
        http.cluster.answer = (command) -> OrderRoutesTest.rejected(RejectCode.UNKNOWN_ACCOUNT);
        final HttpResponse<String> refused = http.signed("POST", PATH, query, http.admin);
        assertError(400, -1130, refused);
        assertTrue(refused.body().contains("no account has the id 77"), refused.body());
        assertEquals(4, http.keys.size());
    }

    @Test
    void shouldMakeAKeyForAnAccountThatTheModelHasNotSeenYet()
    {
        http.cluster.answer = (command) ->
        {
            http.cluster.script.account(77);
            return OrderRoutesTest.rejected(RejectCode.UNKNOWN_ORDER);
        };
        assertEquals(200, http.signed("POST", PATH, "accountId=77&permissions=READ", http.admin).statusCode());
    }

    @Test
    void shouldMakeAKeyWithoutAnAccountWhileTheClusterIsAway()
    {
        http.cluster.isFull = true;
        assertEquals(200, http.signed("POST", PATH, "accountId=0&permissions=ADMIN", http.admin).statusCode());
    }

    @Test
    void shouldListKeysWithoutTheirSecrets()
    {
        final String all = http.signed("GET", PATH, "", http.admin).body();
        assertTrue(all.contains("{\"apiKey\":\"alice\",\"accountId\":1001,\"permissions\":[\"READ\",\"TRADE\"]," +
            "\"addresses\":[],\"signature\":\"HMAC\",\"clientOrderIdRule\":\"IDEMPOTENT\"," +
            "\"requireRouteSignature\":false,\"name\":\"key:2bd806c97f0e00af1a1fc3328fa763a9\"}"), all);
        assertFalse(all.contains(http.alice.secret()), all);
        final String some = http.signed("GET", PATH, "accountId=0", http.admin).body();
        assertFalse(some.contains("alice"), some);
        assertTrue(some.contains("cashier"), some);
    }

    @Test
    void shouldGiveAKeyAnotherSecret()
    {
        final String body = http.signed("POST", PATH + "/rotation", "apiKey=alice", http.admin).body();
        final Matcher matcher = Pattern.compile("\"apiKey\":\"alice\",\"secret\":\"(\\w{64})\"").matcher(body);
        assertTrue(matcher.find(), body);
        assertError(400, -1022, account(http.alice));
        assertEquals(200, account(new ApiKeyFile.NewKey("alice", matcher.group(1))).statusCode());
        assertError(400, -1130, http.signed("POST", PATH + "/rotation", "apiKey=alice&publicKey=x", http.admin));
    }

    @Test
    void shouldLetAKeyInFromItsNetworksOnly()
    {
        assertEquals(200, http.signed("PUT", PATH, "apiKey=alice&addresses=192.0.2.0/24", http.admin).statusCode());
        final HttpResponse<String> refused = account(http.alice);
        assertError(401, -2015, refused);
        assertTrue(refused.body().contains("may not be used from 127.0.0.1"), refused.body());
        assertError(401, -2015, http.send("POST", "/api/v3/userDataStream", "alice", null, null));
        http.signed("PUT", PATH, "apiKey=alice&addresses=192.0.2.0/24,127.0.0.0/8", http.admin);
        assertEquals(200, account(http.alice).statusCode());
        http.signed("PUT", PATH, "apiKey=alice&addresses=192.0.2.0/24", http.admin);
        http.signed("PUT", PATH, "apiKey=alice&addresses=ANY", http.admin);
        assertEquals(200, account(http.alice).statusCode());
    }

    @Test
    void shouldKeepTheClientOrderIdRuleThroughOtherChangesAndARestart() throws IOException
    {
        final String body =
            http.signed("POST", PATH, "accountId=1002&permissions=TRADE&clientOrderIdRule=BINANCE", http.admin).body();
        assertTrue(body.contains("\"clientOrderIdRule\":\"BINANCE\""), body);
        final String name = body.replaceFirst(".*\"apiKey\":\"(\\w+)\".*", "$1");
        assertEquals(200, http.signed("POST", PATH + "/rotation", "apiKey=" + name, http.admin).statusCode());
        assertEquals(200, http.signed("PUT", PATH, "apiKey=" + name + "&addresses=::1", http.admin).statusCode());
        assertEquals(Dialect.BINANCE, stored().find(name).dialect());
        assertEquals(Dialect.IDEMPOTENT, stored().find("alice").dialect());

        http.signed("PUT", PATH, "apiKey=" + name + "&clientOrderIdRule=IDEMPOTENT", http.admin);
        assertEquals(Dialect.IDEMPOTENT, stored().find(name).dialect());
        assertEquals(1, stored().find(name).addresses().texts().size());
    }

    @Test
    void shouldTakeTheDialectUnderEitherNameButNotTwoDialects() throws IOException
    {
        assertEquals(200, http.signed("PUT", PATH, "apiKey=alice&dialect=BINANCE", http.admin).statusCode());
        assertEquals(Dialect.BINANCE, stored().find("alice").dialect());
        for (final String options : List.of("dialect=BINANCE&clientOrderIdRule=IDEMPOTENT", "dialect=KRAKEN"))
        {
            assertError(400, -1130, http.signed("PUT", PATH, "apiKey=alice&" + options, http.admin));
        }

        final Path file = directory.resolve("api.keys");
        Files.writeString(file, Files.readString(file) + "key.reader.dialect=binance\n");
        assertEquals(Dialect.BINANCE, stored().find("reader").dialect());
        Files.writeString(file, Files.readString(file) + "key.alice.dialect=IDEMPOTENT\n");
        assertTrue(assertThrows(IllegalArgumentException.class, this::stored).getMessage().contains("conflicts"));
    }

    private ApiKeyFile stored() throws IOException
    {
        return ApiKeyFile.load(directory.resolve("api.keys"));
    }

    @Test
    void shouldRevokeAKey()
    {
        assertEquals(200, http.signed("DELETE", PATH, "apiKey=alice", http.admin).statusCode());
        assertError(401, -2015, account(http.alice));
        assertEquals(200, account(http.reader).statusCode());
        final HttpResponse<String> own = http.signed("DELETE", PATH, "apiKey=admin", http.admin);
        assertError(400, -1130, own);
        assertTrue(own.body().contains("signs this request"), own.body());
    }

    @ParameterizedTest
    @CsvSource({
        "DELETE, apiKey=nobody, -1130", "DELETE, accountId=1001, -1102", "PUT, apiKey=alice, -1102",
        "PUT, apiKey=alice&addresses=localhost, -1130", "POST, accountId=1001&permissions=READ&addresses=1, -1130",
        "POST, accountId=1001&permissions=READ&clientOrderIdRule=binance, -1130",
        "PUT, apiKey=alice&addresses=192.0.2.0/24&clientOrderIdRule=NONE, -1130"
    })
    void shouldRefuseWhatIsWrong(final String method, final String query, final int code)
    {
        assertError(400, code, http.signed(method, PATH, query, http.admin));
        assertEquals(4, http.keys.size());
        assertEquals(200, account(http.alice).statusCode());
    }
}
