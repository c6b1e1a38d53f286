package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.api.admin.OperationsResource;
import io.lockstep.gateway.badday.BadDayResource;
import io.lockstep.gateway.security.AddressAllowList;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.gateway.security.KeyOptions;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.TestKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import static io.lockstep.gateway.websocket.BadDayFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Sends every route and WebSocket API method with every kind of key, and compares with route-permissions.txt. */
class RoutePermissionTest
{
    /** The methods that have no HTTP route. */
    private static final List<String> SESSION_METHODS = List.of(
        "session.logon", "session.logout", "session.status", "session.subscriptions", "userDataStream.subscribe",
        "userDataStream.subscribe.signature", "userDataStream.unsubscribe");

    private final Map<String, NewKey> keys = new LinkedHashMap<>();
    private final Map<String, String> expected = new TreeMap<>();
    private HttpFixture http;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        http = new HttpFixture(directory);
        // As GatewayServer adds them.
        http.gate.serveMetrics(AddressAllowList.ANYWHERE, Runnable::run, () -> "");
        http.gate.addRoutes(new OperationsResource(List::of, () -> "", Runnable::run, () -> 0)::addTo);
        http.gate.addRoutes(BadDayResource::addRejectingRoutes);
        keys.put("NO_KEY", null);
        for (final Permission permission : Permission.values())
        {
            keys.put(permission.name(),
                TestKeys.create(http.keys, HttpFixture.ALICE, Set.of(permission), KeyOptions.DEFAULT));
        }
        keys.put(
            "NO_ACCOUNT", TestKeys.create(http.keys, 0, Set.of(Permission.READ, Permission.TRADE), KeyOptions.DEFAULT));
        try (InputStream table = getClass().getResourceAsStream("route-permissions.txt"))
        {
            String admitted = null;
            for (final String line : new String(table.readAllBytes(), StandardCharsets.UTF_8).split("\n+"))
            {
                if (line.startsWith("["))
                {
                    admitted = line;
                }
                else if (!line.startsWith("#"))
                {
                    expected.put(line, admitted);
                }
            }
        }
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @Test
    void shouldHaveARowForEveryRoute()
    {
        final Set<String> routes = new TreeSet<>(http.routes());
        // The pages' files have a hash in their path.
        routes.removeIf((route) -> route.matches("GET /.+/[\\w-]+\\.(js|css|html|svg)"));
        ApiMethod.METHODS.keySet().forEach((method) -> routes.add("WS " + method));
        SESSION_METHODS.forEach((method) -> routes.add("WS " + method));

        assertEquals(List.of(), routes.stream().filter((route) -> !expected.containsKey(route)).toList(), "no row");
        assertEquals(List.of(), expected.keySet().stream().filter((row) -> !routes.contains(row)).toList(), "no route");
    }

    @Test
    void shouldAdmitExactlyTheKeysOfEachRow()
    {
        final Map<String, String> wrong = new TreeMap<>();
        try (ApiClient client = new ApiClient(http, ""))
        {
            expected.forEach((route, row) ->
            {
                final String admitted = keys.keySet().stream()
                    .filter((kind) -> isAdmitted(client, route.split(" "), keys.get(kind)))
                    .collect(Collectors.joining(" ", "[", "]"));
                if (!admitted.equals(row))
                {
                    wrong.put(route, admitted);
                }
            });
        }
        assertEquals(Map.of(), wrong);
    }

    private boolean isAdmitted(final ApiClient client, final String[] route, final NewKey key)
    {
        if (!"WS".equals(route[0]))
        {
            return 401 != (null == key ? http.send(route[0], route[1], null, null, null) :
                http.signed(route[0], route[1], "", key)).statusCode();
        }
        if (!SESSION_METHODS.contains(route[1]))
        {
            return isAdmitted(null == key ? client.ask(route[1], Map.of()) : client.askSigned(route[1], Map.of(), key));
        }
        try (ApiClient own = new ApiClient(http, ""))
        {
            if (null == key)
            {
                return isAdmitted(own.ask(route[1], Map.of()));
            }
            own.askSigned("session.logon", Map.of(), key);
            return isAdmitted(own.askSigned(route[1], Map.of(), key));
        }
    }

    /** The WebSocket API reports a missing key as a missing parameter. */
    private static boolean isAdmitted(final String response)
    {
        return 401 != json(response).get("status").asInt() && !response.contains("'apiKey'");
    }
}
