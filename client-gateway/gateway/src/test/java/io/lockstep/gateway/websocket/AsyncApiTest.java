package io.lockstep.gateway.websocket;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static io.lockstep.gateway.api.HttpFixture.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The served AsyncAPI document matches the gateway's messages, field by field. */
class AsyncApiTest
{
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    private static final Pattern PARAMETER = Pattern.compile("\\{([a-zA-Z]+)}");

    @TempDir
    private Path directory;
    private HttpFixture http;
    private JsonNode document;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        document = MAPPER.readTree(http.get("/asyncapi.json").body());
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private Set<String> faults(final String message, final String json)
    {
        final ObjectNode schema = MAPPER.createObjectNode();
        final JsonNode payload = document.at("/components/messages/" + message + "/payload");
        assertFalse(payload.isMissingNode(), message);
        schema.putArray("allOf").add(payload);
        schema.set("components", document.get("components"));
        try
        {
            return SCHEMAS.getSchema(schema).validate(MAPPER.readTree(json)).stream()
                .map(Object::toString).collect(Collectors.toSet());
        }
        catch (final JacksonException ex)
        {
            throw new AssertionError(json, ex);
        }
    }

    /** Returns the message. */
    private String check(final String message, final String json)
    {
        assertEquals(Set.of(), faults(message, json), json);
        return json;
    }

    /** The document's address with a legal value for each parameter. */
    private String address(final String template)
    {
        return PARAMETER.matcher(template).replaceAll((parameter) ->
        {
            final JsonNode described = document.at("/components/parameters/" + parameter.group(1));
            return Matcher.quoteReplacement(
                (described.has("enum") ? described.get("enum") : described.get("examples")).get(0).asString());
        });
    }

    private void trade()
    {
        final EventScript script = http.cluster.script;
        final long orderId = script.eventSeq();
        script.limit(orderId, BOB, Side.SELL, TimeInForce.GTC, 5_000_000, 2_000, "s" + orderId)
            .more().limit(orderId + 1, ALICE, Side.BUY, TimeInForce.GTC, 5_000_000, 1_000, "b" + orderId)
            .trade(orderId, orderId + 1, ALICE, orderId, BOB, 5_000_000, 1_000, Side.BUY);
        for (int tick = 0; tick < 10; tick++)
        {
            http.passTime(100);
        }
    }

    @Test
    void shouldListTheStreamsInTheManual() throws IOException
    {
        final StringBuilder table = new StringBuilder("| stream | content |\n|---|---|\n");
        for (final JsonNode channel : document.get("channels"))
        {
            final String stream = channel.get("address").asString().replace("/ws/", "");
            final String message = channel.get("messages").propertyNames().iterator().next();
            if (stream.indexOf('@') >= 0)
            {
                table.append("| `%s` | %s |\n".formatted(
                    stream, document.at("/components/messages/" + message + "/summary").asString()));
            }
        }
        table.append("\n| parameter | values |\n|---|---|\n");
        document.at("/components/parameters").properties().stream().filter((entry) -> entry.getValue().has("enum"))
            .forEach((entry) -> table.append("| `{%s}` | %s |\n".formatted(
                entry.getKey(), entry.getValue().get("enum").toString().replaceAll("[\\[\\]]", "")
                .replace('"', '`').replace(",", ", "))));
        ManualTable.assertShows(Path.of("docs", "api", "websocket.md"), "streams", table.toString());
    }

    @Test
    void shouldDescribeEveryStreamOfAMarket()
    {
        int streams = 0;
        for (final JsonNode channel : document.get("channels"))
        {
            final String template = channel.get("address").asString();
            if (template.indexOf('@') >= 0)
            {
                final String address = address(template);
                final String message = channel.get("messages").propertyNames().iterator().next();
                try (SocketClient client = new SocketClient(http.port(), address);
                    SocketClient combined = new SocketClient(http.port(), address.replace("/ws/", "/stream?streams=")))
                {
                    client.ask("{\"method\":\"LIST_SUBSCRIPTIONS\"}");
                    combined.ask("{\"method\":\"LIST_SUBSCRIPTIONS\"}");
                    trade();
                    final String event = check(message, client.next());
                    check("combinedEvent", combined.next());
                    assertFalse(faults(message, event.replaceFirst("\"[a-zA-Z]+\":", "\"other\":")).isEmpty(), event);
                }
                streams++;
            }
        }
        assertEquals(15, streams);
    }

    @Test
    void shouldDescribeTheEventsOfAnAccount() throws IOException
    {
        final String created = http.send("POST", "/api/v3/userDataStream", "alice", null, null).body();
        final String listenKey = MAPPER.readTree(created).get("listenKey").asString();
        try (SocketClient client = new SocketClient(http.port(), "/ws/" + listenKey);
            ApiClient api = new ApiClient(http, ""))
        {
            check("answer", api.askSigned("userDataStream.subscribe.signature", Map.of(), http.alice));
            http.cluster.script.deposit(ALICE, EventScript.USDT, 1_000_000_000_000L);
            trade();
            for (final String message : new String[]{"balanceUpdate", "outboundAccountPosition", "executionReport",
                "executionReport", "outboundAccountPosition"})
            {
                check(message, client.next());
                check("accountEvent", api.socket().next());
            }
            http.cluster.script.oco(1_000, ALICE, 6_000_000, 1_000, 4_000_000);
            http.passTime(1);
            for (final String message : new String[]{"executionReport", "executionReport", "listStatus"})
            {
                check(message, client.next());
                check("accountEvent", api.socket().next());
            }
            check("outboundAccountPosition", client.next());
            http.cluster.script.more().waiting(
                1_010, ALICE, Side.SELL, OrderType.STOP_LOSS, TimeInForce.GTC, OrderInfo.NONE, 1_000, OrderInfo.NONE)
                .following(1_010, ALICE, 250, 5_000_000);
            http.passTime(1);
            assertTrue(check("executionReport", client.next()).contains("\"D\":"));
        }
    }

    @Test
    void shouldDescribeCommandsRequestsAndTheirAnswers()
    {
        try (SocketClient client = new SocketClient(http.port(), "/ws"); ApiClient api = new ApiClient(http, ""))
        {
            for (final String command : new String[]{
                "{\"method\":\"SUBSCRIBE\",\"params\":[\"btcusdt@trade\"],\"id\":1}",
                "{\"method\":\"LIST_SUBSCRIPTIONS\",\"id\":\"two\"}",
                "{\"method\":\"SET_PROPERTY\",\"params\":[\"combined\",true],\"id\":3}",
                "{\"method\":\"GET_PROPERTY\",\"params\":[\"combined\"]}"})
            {
                check("commandAnswer", client.ask(check("command", command)));
            }
            check("commandError", client.ask(check("command", "{\"method\":\"SUBSCRIBE\",\"params\":[\"x@y\"]}")));
            check("answer", api.socket().ask(check("request", "{\"id\":7,\"method\":\"time\"}")));
            check("answer", api.socket().ask(
                check("request", "{\"id\":\"a\",\"method\":\"depth\",\"params\":{\"symbol\":\"XYZ\"}}")));
            assertFalse(faults("answer", "{\"id\":1,\"status\":200,\"error\":{\"code\":1,\"msg\":\"\"}}").isEmpty());
        }
    }

    @Test
    void shouldDescribeTheGoodbye() throws IOException
    {
        final HttpFixture stopping = new HttpFixture(directory);
        try (SocketClient client = new SocketClient(stopping.port(), "/ws");
            SocketClient combined = new SocketClient(stopping.port(), "/stream");
            SocketClient api = new SocketClient(stopping.port(), "/ws-api/v3"))
        {
            stopping.close();
            check("serverShutdown", client.next());
            check("combinedServerShutdown", combined.next());
            check("apiServerShutdown", api.next());
        }
    }
}
