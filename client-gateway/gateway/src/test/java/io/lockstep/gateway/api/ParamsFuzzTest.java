package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.RawRequest;
import io.lockstep.gateway.security.SignedPayload;
import io.lockstep.settings.testing.Fuzzer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Fuzzes queries and forms against the JDK's decoder, and then through the routes. */
class ParamsFuzzTest
{
    private static final String[] FORMS = {
        "symbol=BTCUSDT&side=BUY&type=LIMIT&quantity=0.01&price=50000.00&signature=00ff",
        "reason=bank+wire%2017&name=%E2%82%AC&flag&&empty=", "signature=ab&a=1&xsignature=2", "a=\u00e4",
        "b=2&routeSignature=cd&c"};
    private static final String[] TOKENS = {
        "&", "=", "%", "+", "%00", "%c3%a4", "%c0%af", "%ed%a0%80", "%zz", "%+1", "%-1", "&a", "&signature=", "\u20ac"};
    private static final String ROUTE = "lockstep-route\nPOST\n/p\n";
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

    @Test
    void shouldDecodeFormsAsTheJdkDoes()
    {
        new Fuzzer("forms").samples(FORMS).tokens(TOKENS).maxInputBytes(16_384).maxAllocation(64 * 1024, 16).run(
            20_000,
            (input) ->
            {
                final Params params = new Params();
                params.add("a", "of the query");
                params.endQuery();
                final Map<String, String> values = new HashMap<>();
                try
                {
                    params.addEncoded(new String(input, ISO_8859_1));
                    params.forEach((name, list) -> values.put(name, list.get(0)));
                    return values;
                }
                catch (final ApiException ex)
                {
                    assertTrue(400 == ex.httpStatus() && (-1100 == ex.code() || -1101 == ex.code()));
                    return null;
                }
            },
            (input, values) -> assertEquals(decode(new String(input, ISO_8859_1)), values));
    }

    /** Null for a form that must be rejected. */
    private static Map<String, String> decode(final String form)
    {
        final Map<String, String> values = new HashMap<>();
        for (final String pair : form.split("&"))
        {
            final String[] parts = (pair + (pair.contains("=") ? "" : "=")).split("=", 2);
            final String name = unescape(parts[0]);
            final String value = unescape(parts[1]);
            if (!pair.isEmpty() &&
                (null == name || null == value || !name.matches("[\\w-]{1,64}") || null != values.put(name, value)))
            {
                return null;
            }
        }
        values.put("a", "of the query");
        return values.size() > 64 ? null : values;
    }

    private static String unescape(final String raw)
    {
        if (BAD_ESCAPE.matcher(raw).find())
        {
            return null;
        }
        final byte[] bytes = URLDecoder.decode(raw, ISO_8859_1).getBytes(ISO_8859_1);
        final String text = new String(bytes, UTF_8);
        return Arrays.equals(bytes, text.getBytes(UTF_8)) ? text : null;
    }

    @Test
    void shouldSignEveryByteButTheSignature()
    {
        new Fuzzer("signed payloads").samples(FORMS).tokens(TOKENS).maxAllocation(16 * 1024, 16).run(
            20_000,
            (input) ->
            {
                try
                {
                    return List.of(
                        SignedPayload.of("POST", "/p", new String(input, ISO_8859_1), new byte[0], true),
                        SignedPayload.of("POST", "/p", "", input, true));
                }
                catch (final ApiException ex)
                {
                    assertTrue(-1101 == ex.code() || -1106 == ex.code());
                    return List.<SignedPayload>of();
                }
            },
            (input, payloads) ->
            {
                final Map<Boolean, List<String>> pairs = Stream.of(new String(input, ISO_8859_1).split("&", -1))
                    .collect(Collectors.partitioningBy((pair) -> pair.matches("(?s)(s|routeS)ignature=.*")));
                final List<String> signatures = pairs.get(true);
                if (signatures.size() > 1)
                {
                    // An empty signature counts as none.
                    assertTrue(payloads.isEmpty() || signatures.stream().anyMatch((pair) -> pair.endsWith("ture=")));
                    return;
                }
                final String signature = String.join("", signatures).replaceFirst("\\w+=", "");
                final boolean isOfRoute = !signature.isEmpty() && signatures.get(0).startsWith("route");
                final String rest = String.join("&", pairs.get(false));
                assertEquals(
                    isOfRoute ? List.of(ROUTE + rest + '\n', ROUTE + '\n' + rest) : List.of(rest, rest),
                    payloads.stream().map((payload) -> new String(payload.joined(), ISO_8859_1)).toList());
                for (final SignedPayload payload : payloads)
                {
                    assertEquals(signature.isEmpty() ? null : signature, payload.signature());
                }
            });
    }

    /** Correctly signed, so that the mutations reach the handlers. */
    @Test
    void shouldAnswerEveryRequestWithADocumentedStatusAndABoundedBody(@TempDir final Path directory) throws IOException
    {
        final ObjectMapper mapper = new ObjectMapper();
        try (HttpFixture http = new HttpFixture(directory))
        {
            new Fuzzer("routes").samples(
                "POST /api/v3/order symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.01&price=50000.00",
                "POST /api/v3/order/test symbol=BTCUSDT&side=SELL&type=STOP_LOSS&quantity=1&trailingDelta=100",
                "POST /api/orders {\"symbol\":\"BTC_USDT\",\"side\":\"BUY\",\"price\":5e4,\"qty\":1e-2}",
                "POST /api/v3/batchOrders batchOrders=[{\"symbol\":\"BTCUSDT\",\"side\":\"BUY\",\"type\":\"MARKET\"," +
                    "\"quantity\":1e0}]",
                "DELETE /api/v3/batchOrders symbol=BTCUSDT&orderIdList=[1,2]",
                "GET /api/v3/exchangeInfo symbols=[\"BTCUSDT\"]", "GET /api/v3/exchangeInfo permissions=[\"SPOT\"]",
                "GET /api/v3/klines symbol=BTCUSDT&interval=1M&timeZone=-1:30&startTime=1&endTime=1700000000000",
                "GET /api/v3/ticker symbols=[\"BTCUSDT\"]&windowSize=7d&type=MINI",
                "GET /api/v3/allOrders symbol=BTCUSDT&orderId=1&limit=1000&recvWindow=5000.5",
                "GET /0/public/PostTrade symbol=BTCUSDT&from_ts=2024-01-01T00:00:00Z&count=10",
                "GET /sapi/v1/accountSnapshot type=SPOT&startTime=1&endTime=1700000000000&limit=30")
                .tokens(TOKENS).tokens("0", "9", "-", ",", "\"BTCUSDT\",", "9223372036854775807", "9223372036854774",
                    "e-2147483648", "\\ud800", "[", "{}", "null")
                .maxInputBytes(16_384).maxAllocation(256 * 1024, 256).run(
                    10_000, (input) -> ask(http, new String(input, ISO_8859_1).split(" ", 3)),
                    (input, answer) ->
                    {
                        assertTrue(Set.of(200, 400, 401, 404, 405, 503).contains(answer.getKey()), answer.getValue());
                        assertTrue(answer.getValue().length() < 256 * 1024);
                        assertTrue(200 == answer.getKey() || answer.getValue().length() < 8 * 1024 &&
                            mapper.readTree(answer.getValue()).get("code").asInt() < -1000, answer.getValue());
                        http.cluster.commands.clear();
                    });
        }
    }

    private static Map.Entry<Integer, String> ask(final HttpFixture http, final String[] parts) throws Exception
    {
        final byte[] body = parts.length < 3 ? new byte[0] : parts[2].getBytes(ISO_8859_1);
        final String path = parts.length < 2 ? "/" : parts[1];
        final boolean isOpen = path.matches(".*(exchangeInfo|klines|ticker|PostTrade)");
        final String query = isOpen ? "" : HttpFixture.withTime("");
        final byte[] signature = http.keys.find("alice").sign(new SignedPayload(query.getBytes(UTF_8), body, null));
        final CompletableFuture<Map.Entry<Integer, String>> answer = new CompletableFuture<>();
        http.gate.dispatch(
            new RawRequest(
                parts[0], path, query + "&signature=" + HexFormat.of().formatHex(signature), "alice", null, null, null,
                body, null),
            (status, type, text) -> answer.complete(Map.entry(status, text)));
        return answer.get();
    }
}
