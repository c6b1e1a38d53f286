package io.lockstep.gateway.api;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.lockstep.gateway.api.order.OrderRoutesTest;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrderList;
import io.lockstep.gateway.cluster.ClusterCommand.MassCancel;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrderList;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.gateway.cluster.FillReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.websocket.WebSocketLimits;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static io.lockstep.gateway.api.HttpFixture.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The document that the gateway serves describes every route, its parameters and its answers, field by field. */
class OpenApiTest
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private static final JsonNode DOCUMENT = document();
    /** Two parameters that exclude each other. */
    private static final Set<Integer> EXCLUDED = Set.of(-1106, -1128);
    private static final long PRICE = 5_000_000;
    private static final long OPEN_LIST = 10;
    private static final long OPEN_ORDER = 42;

    @TempDir
    private Path directory;
    private HttpFixture http;

    /** One route of the document. */
    record Operation(String method, String path, JsonNode described)
    {
        String exampleQuery()
        {
            return described.path("x-example").asString();
        }

        /** The permission that a key needs; null when anybody may ask. */
        String permission()
        {
            return described.has("security") ? described.at("/security/0/apiKey/0").asString() : null;
        }

        boolean isSigned()
        {
            return described.path("parameters").toString().contains("#/components/parameters/signature");
        }

        @Override
        public String toString()
        {
            return method + ' ' + path;
        }
    }

    private static JsonNode document()
    {
        try
        {
            return MAPPER.readTree(OpenApiDocument.text());
        }
        catch (final JacksonException ex)
        {
            throw new AssertionError(ex);
        }
    }

    static List<Operation> operations()
    {
        final List<Operation> operations = new ArrayList<>();
        DOCUMENT.get("paths").properties().forEach((path) -> path.getValue().properties().forEach((method) ->
            operations.add(new Operation(
                method.getKey().toUpperCase(Locale.ROOT), path.getKey(), method.getValue()))));
        return operations;
    }

    static JsonNode resolve(final JsonNode reference)
    {
        return reference.has("$ref") ? DOCUMENT.at(reference.get("$ref").asString().substring(1)) : reference;
    }

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(
            directory, new WebSocketLimits(8, 8, 8, 1_024, 1 << 16), new RateLimits(1_000_000, 1_000, 1_000, 0));
        http.cluster.answer = this::answer;
        http.cluster.script
            .deposit(ALICE, EventScript.BTC, 1_000_000_000).deposit(ALICE, EventScript.USDT, 1_000_000_000_000L)
            .money(BalanceReason.WITHDRAWAL_HOLD, ALICE, EventScript.BTC, -5, 5, "w1")
            .attributed(ALICE, NewOrderDecoder.TEMPLATE_ID, "admin", "why")
            .rejected(ALICE, NewOrderDecoder.TEMPLATE_ID, RejectCode.INSUFFICIENT_BALANCE, "c1")
            .limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10_000, "a1")
            .limit(2, BOB, Side.BUY, TimeInForce.GTC, PRICE, 10_000, "b1")
            .trade(1, 2, BOB, 1, ALICE, PRICE, 10_000, Side.BUY)
            .limit(3, ALICE, Side.BUY, TimeInForce.GTC, 4_000_000, 10_000, "a3")
            .waiting(
                4, ALICE, Side.SELL, OrderType.STOP_LOSS_LIMIT, TimeInForce.GTC, 3_000_000, 10_000, 3_500_000)
            .following(4, ALICE, 250, 3_500_000)
            .iceberg(5, ALICE, Side.SELL, PRICE + 100, 10_000, 1_000)
            .oco(OPEN_LIST, ALICE, 6_000_000, 10_000, 4_000_000)
            .limit(OPEN_ORDER, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 11_000, "c1")
            .reduced(OPEN_ORDER, ALICE, Side.SELL, 1_000, CloseReason.USER_REQUEST);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private Outcome answer(final ClusterCommand command)
    {
        final EventScript script = http.cluster.script;
        final boolean isMassCancel = command instanceof MassCancel;
        if (isMassCancel)
        {
            script.closed(
                OPEN_ORDER, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.MASS_CANCEL, 0, 0, 1);
        }
        else if (command instanceof ReplaceOrder)
        {
            script.replaced(43, OPEN_ORDER, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10_000);
        }
        else if (command instanceof NewOrderList)
        {
            script.oco(OPEN_ORDER + 1, ALICE, 6_000_000, 10_000, 4_000_000);
            return Outcome.ofOrder(
                http.cluster.model.order(OPEN_ORDER + 1), List.of(), script.eventSeq(), script.timeMs(), false);
        }
        else if (command instanceof CancelOrderList)
        {
            script.more().closed(
                OPEN_LIST, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 1_000_000)
                .closed(OPEN_LIST + 1, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.ORDER_LIST, 0, 0, 0);
            return Outcome.ofOrder(
                http.cluster.model.order(OPEN_LIST), List.of(), script.eventSeq(), script.timeMs(), false);
        }
        final OrderInfo order = OrderRoutesTest.applied(command, OrderStatus.FILLED, 10_000, List.of()).order();
        return new Outcome(
            Outcome.Kind.APPLIED, RejectCode.NONE, null, script.eventSeq(), 1_700_000_000_002_000_000L, order,
            List.of(new FillReport(1, PRICE, 10_000, 5, EventScript.USDT)), 100, 5, false, 7, 640,
            isMassCancel ? 1 : 0, false, null, 0, PayoutState.NONE);
    }

    private HttpResponse<String> ask(final Operation operation, final String query)
    {
        final String permission = operation.permission();
        if (operation.isSigned())
        {
            return http.signed(operation.method(), operation.path(), query, Map.of(
                "READ", http.alice, "TRADE", http.alice, "CASHIER", http.cashier, "ADMIN", http.admin,
                "SUPPORT", http.admin)
                .get(permission));
        }
        return http.send(
            operation.method(), operation.path() + '?' + query, null == permission ? null : "alice", null, null);
    }

    private static Set<String> faults(final JsonNode content, final String json) throws IOException
    {
        final ObjectNode schema = MAPPER.createObjectNode();
        schema.putArray("allOf").add(content.at("/application~1json/schema"));
        schema.set("components", DOCUMENT.get("components"));
        return SCHEMAS.getSchema(schema).validate(MAPPER.readTree(json)).stream()
            .map(Object::toString).collect(Collectors.toSet());
    }

    private static void check(final Operation operation, final HttpResponse<String> response) throws IOException
    {
        final String where = operation + " answered " + response.statusCode() + ' ' + response.body();
        final JsonNode described = operation.described().at("/responses/" + response.statusCode() + "/content");
        assertFalse(described.isMissingNode(), where);
        if (described.has("application/json"))
        {
            assertEquals(Set.of(), faults(described, response.body()), where);
        }
    }

    @ParameterizedTest
    @MethodSource("operations")
    void shouldAnswerAsDescribed(final Operation operation) throws IOException
    {
        final String created = http.send("POST", "/api/v3/userDataStream", "alice", null, null).body();
        final String example = operation.exampleQuery().replace(
            "LISTEN_KEY", MAPPER.readTree(created).get("listenKey").asString());
        for (final JsonNode reference : operation.described().path("parameters"))
        {
            final JsonNode parameter = resolve(reference);
            final String name = parameter.path("name").asString();
            if (parameter.has("example") && !Pattern.compile("\\b" + name + "=").matcher(example).find())
            {
                final String value = URLEncoder.encode(parameter.get("example").asString(), StandardCharsets.UTF_8);
                final HttpResponse<String> response =
                    ask(operation, example + (example.isEmpty() ? "" : "&") + name + '=' + value);
                if (200 == response.statusCode())
                {
                    check(operation, response);
                }
                else
                {
                    final int code = MAPPER.readTree(response.body()).get("code").asInt();
                    assertTrue(EXCLUDED.contains(code), operation + " with " + name + ": " + response.body());
                }
                stop();
                start();
            }
        }
        final HttpResponse<String> response = ask(operation, example);
        assertEquals(200, response.statusCode(), operation + " answered " + response.body());
        check(operation, response);
    }

    @Test
    void shouldDescribeEveryRoute()
    {
        final Set<String> described = new TreeSet<>(operations().stream().map(Operation::toString).toList());
        final Set<String> routes = new TreeSet<>(http.gate.routes());
        // The pages are for people.
        routes.removeAll(Set.of("GET /", "GET /operations"));
        routes.removeIf((route) -> route.startsWith("GET /page/"));
        assertEquals(routes, described);
    }

    @Test
    void shouldDescribeAReplacementOfWhichHalfWasDone() throws IOException
    {
        final Operation replace = operations().stream()
            .filter((operation) -> operation.path().endsWith("/cancelReplace")).findFirst().orElseThrow();
        http.cluster.answer = (command) ->
            command instanceof CancelOrder ? OrderRoutesTest.rejected(RejectCode.UNKNOWN_ORDER) : answer(command);
        final HttpResponse<String> response =
            ask(replace, replace.exampleQuery().replace("STOP_ON_FAILURE", "ALLOW_FAILURE"));
        assertEquals(409, response.statusCode(), response.body());
        check(replace, response);
    }

    @Test
    void shouldDescribeRefusals() throws IOException
    {
        final JsonNode refusal = DOCUMENT.at("/components/responses/Refusal/content");
        for (final Operation operation : operations())
        {
            final HttpResponse<String> response = ask(operation, "colour=red");
            if (200 != response.statusCode())
            {
                assertEquals(Set.of(), faults(refusal, response.body()), operation + ": " + response.body());
            }
        }
        assertFalse(faults(refusal, "{\"code\":1}").isEmpty());
    }
}
