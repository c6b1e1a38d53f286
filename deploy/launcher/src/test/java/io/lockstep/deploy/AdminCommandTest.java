package io.lockstep.deploy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.json.Json;
import io.lockstep.sbe.FeatureLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The {@code admin} command against a scripted gateway. {@link BackOfficeTour} runs it against a real one. */
@Timeout(60)
class AdminCommandTest
{
    private static final Path ROOT = Path.of("../..");
    private static final String OK = "200 {\"success\":true,\"items\":[],\"next\":null}";
    private static final Set<String> PROOF = Set.of("timestamp", "recvWindow", "routeSignature");

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    /** Each is a status and a body. Without one, the server breaks the connection. */
    private final Queue<String> responses = new ConcurrentLinkedQueue<>();
    @TempDir
    private Path dir;
    private HttpServer gateway;
    private StringWriter out;
    private StringWriter err;

    private record Request(String method, String path, Map<String, String> parameters)
    {
    }

    @BeforeEach
    void start() throws IOException
    {
        Files.writeString(dir.resolve("staff.key"), "staff:secret\n");
        gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        gateway.createContext("/", this::serve);
        gateway.start();
    }

    @AfterEach
    void stop()
    {
        gateway.stop(0);
    }

    private void serve(final HttpExchange exchange) throws IOException
    {
        final Map<String, String> parameters = new TreeMap<>();
        for (final String pair : exchange.getRequestURI().getRawQuery().split("&"))
        {
            parameters.put(pair.split("=")[0], URLDecoder.decode(pair.split("=", 2)[1], StandardCharsets.UTF_8));
        }
        parameters.keySet().removeAll(PROOF);
        requests.add(new Request(exchange.getRequestMethod(), exchange.getRequestURI().getPath(), parameters));
        final String response = responses.poll();
        if (null != response)
        {
            final byte[] body = response.substring(4).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), body.length);
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    private int admin(final String... arguments)
    {
        out = new StringWriter();
        err = new StringWriter();
        final Stream<String> common = Stream.of(
            "admin", "--url", "http://127.0.0.1:" + gateway.getAddress().getPort(),
            "--key-file", dir.resolve("staff.key").toString());

        return Lockstep.commandLine("admin").setOut(new PrintWriter(out)).setErr(new PrintWriter(err, true))
            .execute(Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
    }

    @Test
    void shouldSendAndShowTextAsText()
    {
        final String reason = "bank wire 17 & a=b+c 100% ${user.home} \"\u00fc\"\n\u001b[2J\u009b\u202e";
        responses.add(OK);
        assertEquals(0, admin("adjust", "7", "EUR", "-1.50", "--id", "a/b", "--note", "n", "--reason", reason));
        assertEquals(
            Map.of("accountId", "7", "asset", "EUR", "amount", "-1.50", "transferId", "a/b", "note", "n",
            "reason", reason), requests.get(0).parameters());

        final String page = "200 " + Json.write(Map.of("items", List.of(Map.of("time", 1_000, "reason", reason))));
        responses.addAll(List.of(page, page));
        assertEquals(0, admin("audit"));
        assertEquals(2, out.toString().lines().count());
        assertTrue(out.toString().contains("1970-01-01T00:00:01.000Z"), out.toString());
        assertTrue(out.toString().contains("\"\u00fc\"\\u000a\\u001b[2J\\u009b\\u202e"), out.toString());
        assertEquals(0, admin("audit", "--json"));
        assertFalse(out.toString().contains("\u009b"));
        assertEquals(
            List.of(Map.of("time", 1_000L, "reason", reason)), Json.asObject(Json.parse(out.toString())).get("items"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "0  | 9,223,372,036,854,775,807  | false",
        "8  | 92,233,720,368.54775807    | false",
        "9  | 9,223,372,036.854775807    | false",
        "10 | 922,337,203.6854775807     | true",
        "18 | 9.223372036854775807       | true"})
    void shouldPrintTheCapacityOfANewAsset(final int scale, final String capacity, final boolean isSmall)
    {
        final String asset = "{\"success\":true,\"assetId\":3,\"code\":\"ETH\",\"scale\":" + scale + "}";
        final String note = "all accounts together can hold at most " + capacity + " ETH";
        responses.addAll(List.of("200 " + asset, "200 " + asset));

        assertEquals(0, admin("create-asset", "ETH", "--id", "3", "--scale", "" + scale));
        assertEquals("assetId 3 code ETH scale " + scale, out.toString().strip().replaceAll("\\s+", " "));
        assertEquals(note, err.toString().lines().findFirst().orElse(""));
        assertEquals(isSmall, err.toString().contains("lockstep: warning: "), err.toString());

        assertEquals(0, admin("create-asset", "ETH", "--id", "3", "--scale", "" + scale, "--json"));
        assertEquals(Json.parse(asset), Json.parse(out.toString()));
        assertEquals(isSmall ? 1 : 0, err.toString().lines().count(), err.toString());
    }

    @Test
    void shouldPrintNoCapacityForARejectedAsset()
    {
        responses.add("400 {\"code\":-1130,\"detail\":\"code: exists already\"}");
        assertEquals(1, admin("create-asset", "ETH", "--id", "3", "--scale", "18"));
        assertEquals(1, err.toString().lines().count(), err.toString());
    }

    @Test
    void shouldFollowCursorsAndReportAGap()
    {
        responses.add("200 {\"items\":[],\"next\":\"9\",\"incomplete\":\"the store is behind\"}");
        responses.add("200 {\"items\":[{\"eventSeq\":8},{\"eventSeq\":7}],\"next\":\"7\",\"incomplete\":null}");
        assertEquals(5, admin("audit", "--limit", "2", "--from", "1970-01-02", "--to", "1970-01-02"));
        assertEquals(
            Map.of("startTime", "86400000", "endTime", "172799999", "limit", "2", "cursor", "9"),
            requests.get(1).parameters());
        assertEquals(3, out.toString().lines().count());
        assertEquals(
            List.of("more may follow: add --all, or --cursor 7", "lockstep: the store is behind"),
            err.toString().lines().toList());
    }

    @Test
    void shouldTellARejectFromAnUnknownOutcome()
    {
        final Map<String, Integer> exitCodes = Map.of(
            "400 {\"code\":-1130,\"detail\":\"user_id: is wrong\"}", 1,
            "503 {\"code\":-1001,\"detail\":\"busy\"}", 1,
            "404 {\"code\":-1020,\"detail\":\"path: no such route\"}", 1,
            "503 {\"code\":-1007,\"msg\":\"Timeout\"}", 3,
            "502 <html>", 3,
            "409 {\"code\":-2010,\"msg\":\"m\",\"reject\":\"APPROVAL_REQUIRED\"}", 4,
            "404 {\"code\":-1130,\"detail\":\"user_id: is wrong\"}", 6);
        exitCodes.forEach((response, exitCode) ->
        {
            responses.add(response);
            assertEquals(exitCode, admin("withdraw", "7", "EUR", "1", "--id", "w"), response);
            assertEquals(response.contains("user_id"), err.toString().startsWith("lockstep: ACCOUNT: is wrong"));
        });
        assertEquals(3, admin("withdraw", "7", "EUR", "1", "--id", "w"));
        assertEquals(exitCodes.size() + 1, requests.size());
        assertEquals(1, admin("account", "7"));
        gateway.stop(0);
        assertEquals(1, admin("withdraw", "7", "EUR", "1", "--id", "w"));
        assertTrue(err.toString().contains("no gateway answers"), err.toString());
    }

    @Test
    void shouldSendNothingAfterAUsageError()
    {
        assertEquals(2, admin("deposit", "7", "EUR", "1"));
        assertEquals(2, admin("audit", "--from", "yesterday"));
        assertEquals(2, admin("lift-fence"));
        assertEquals(2, admin("confirm-hold", "7"));
        assertEquals(2, admin("audit", "--limit", "0"));
        assertEquals(2, admin("create-key", "7", "READ", "--out", dir.resolve("staff.key").toString()));
        assertEquals(2, admin("request", "GET", "no-path"));
        assertEquals(2, Lockstep.commandLine("admin").setErr(new PrintWriter(err))
            .execute("admin", "accounts", "--url", "http://127.0.0.1:" + gateway.getAddress().getPort()));
        assertEquals(List.of(), requests);
    }

    @Test
    void shouldPrintAWarningOnStandardError()
    {
        responses.add("200 {\"apiKey\":\"k\",\"warning\":\"not yours\"}");
        assertEquals(0, admin("rotate-key", "k"));
        assertEquals("lockstep: warning: not yours", err.toString().strip());
        assertFalse(out.toString().contains("not yours"));
    }

    @Test
    void shouldNameTheProgramsToUpgradeBeforeItRaisesTheLevel()
    {
        assertEquals(0, admin("feature-level", "5", "--dry-run"));
        assertTrue(err.toString().contains("to 0.6.0 or later: nodes"), err.toString());
        assertTrue(err.toString().contains("client of 0.4.0 or later: your consumers"), err.toString());
        assertEquals(1, admin("feature-level", "99"));
        assertEquals(List.of(), requests);

        responses.add(OK);
        assertEquals(0, admin("feature-level", "--json"));
        assertTrue(err.toString().startsWith("Feature level " + FeatureLevel.LATEST + " cannot be undone"));
        assertEquals(true, Json.asObject(Json.parse(out.toString())).get("success"));
        assertEquals(List.of(new Request("POST", "/api/v1/admin/feature-level", Map.of())), requests);
    }

    @Test
    void shouldRequireRouteSignaturesOfANewStaffKeyUnlessToldOtherwise()
    {
        responses.add("200 {\"strictStaffKeys\":true}");
        for (final String key : List.of("0 ADMIN,CASHIER", "0 CASHIER --require-route-signature false", "7 READ,TRADE"))
        {
            responses.add(OK);
            assertEquals(0, admin(("create-key " + key).split(" ")));
        }
        assertEquals(List.of("true", "false", ""), routeSignaturesSent());
    }

    @Test
    void shouldKeepTheReleasedDefaultOfAStaffKeyAtAnUpgradedOrReleasedGateway()
    {
        for (final String site : List.of("200 {\"strictStaffKeys\":false}", "404 {\"code\":-1020}"))
        {
            responses.addAll(List.of(site, OK));
            assertEquals(0, admin("create-key", "0", "CASHIER"));
            assertTrue(err.toString().contains("api.keys.strict.staff=true"), err.toString());
        }
        responses.add("503 {\"code\":-1001}");
        assertEquals(1, admin("create-key", "0", "CASHIER"));
        assertEquals(List.of("", ""), routeSignaturesSent());
    }

    private List<String> routeSignaturesSent()
    {
        return requests.stream().filter((sent) -> "POST".equals(sent.method()))
            .map((sent) -> sent.parameters().getOrDefault("requireRouteSignature", "")).toList();
    }

    @Test
    void shouldKeepASecretInItsFile() throws IOException
    {
        final Path file = dir.resolve("new.key");
        responses.add("200 {\"apiKey\":\"k\",\"secret\":\"hidden\"}");
        assertEquals(0, admin("create-key", "7", "READ", "--out", file.toString(), "--json"));
        assertEquals("k:hidden\n", Files.readString(file));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertFalse(out.toString().contains("hidden"));
    }

    @Test
    void shouldCoverEveryAdminRouteWithParametersThatItHas() throws IOException
    {
        final Map<String, Set<String>> described = routes();
        described.values().forEach((names) -> names.addAll(
            Set.of("reason", "limit", "cursor", "timestamp", "recvWindow", "signature", "routeSignature")));
        Lockstep.commandLine("admin").getSubcommands().get("admin").getSubcommands().forEach((name, command) ->
        {
            if (!"request".equals(name))
            {
                responses.add(OK);
                assertEquals(0, admin(allArgumentsOf(command.getCommandSpec())), name + ": " + err);
            }
        });
        final Set<String> uncovered = new TreeSet<>(described.keySet());
        uncovered.removeIf((route) -> !route.contains("/api/v1/admin/"));
        // The command reads the same keys in pages.
        uncovered.remove("GET /api/v1/admin/api-keys");
        final List<String> unknown = new ArrayList<>();
        for (final Request request : requests)
        {
            final String route = request.method() + ' ' + request.path();
            uncovered.remove(route);
            request.parameters().keySet().stream().filter((name) -> !described.get(route).contains(name))
                .forEach((name) -> unknown.add(route + ' ' + name));
        }
        assertEquals(List.of(), unknown);
        assertEquals(Set.of(), uncovered);
    }

    /** The parameters of each route that the gateway declares. */
    private static Map<String, Set<String>> routes() throws IOException
    {
        final Map<String, Set<String>> routes = new TreeMap<>();
        Json.asObject(Json.parse(Files.readString(
            ROOT.resolve("client-gateway/gateway/src/main/resources/io/lockstep/gateway/api/admin-routes.json"))))
            .forEach((name, route) -> routes.put(name,
            new TreeSet<>(Json.asObject(Json.asObject(route).getOrDefault("parameters", Map.of())).keySet())));
        return routes;
    }

    private String[] allArgumentsOf(final CommandLine.Model.CommandSpec command)
    {
        final List<String> arguments = new ArrayList<>(List.of(command.name()));
        command.positionalParameters().forEach((positional) -> arguments.add("1"));
        for (final CommandLine.Model.OptionSpec option : command.options())
        {
            if (!option.inherited() && !Set.of("--all", "--out", "--dry-run").contains(option.longestName()))
            {
                arguments.add(option.longestName());
                if (0 != option.arity().max())
                {
                    arguments.add(switch (option.paramLabel())
                    {
                        case "TIME" -> "2026-12-01";
                        case "FILE" -> dir.resolve("staff.key").toString();
                        default -> "1";
                    });
                }
            }
        }
        return arguments.toArray(String[]::new);
    }
}
