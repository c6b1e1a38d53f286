package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.ListenKeyRegistry;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.gateway.stream.StreamNameResolver;
import io.lockstep.gateway.websocket.WireClient.Frame;
import io.lockstep.json.JsonNodes;
import io.lockstep.settings.testing.Fuzzer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static io.lockstep.gateway.websocket.WireClient.FINAL;
import static io.lockstep.gateway.websocket.WireClient.TEXT;
import static io.lockstep.gateway.websocket.WireClient.frame;
import static io.lockstep.gateway.websocket.WireClient.frames;
import static io.lockstep.gateway.websocket.WireClient.handshake;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Fuzzes messages, stream names, handshakes and frames. The last three go through the gateway's real pipeline. */
class WebSocketFuzzTest
{
    private static final String[] MESSAGES = {
        "{\"id\":1,\"method\":\"klines\",\"params\":{\"symbol\":\"BTCUSDT\",\"interval\":\"1m\",\"limit\":1e1}}",
        "{\"id\":\"a\",\"method\":\"ticker\",\"params\":{\"symbols\":[\"BTCUSDT\"],\"windowSize\":\"1d\"}}",
        "{\"id\":null,\"method\":\"session.logon\",\"params\":{\"apiKey\":\"alice\",\"signature\":\"00\"}}",
        "{\"id\":2,\"method\":\"userDataStream.unsubscribe\",\"params\":{\"subscriptionId\":0}}",
        "{\"id\":3,\"method\":\"SUBSCRIBE\",\"params\":[\"btcusdt@trade\",\"!ticker@arr\"],\"other\":{\"a\":[]}}",
        "{\"id\":4,\"method\":\"SET_PROPERTY\",\"params\":[\"combined\",true]}"};
    private static final String[] TOKENS = {
        "{", "}", "[", "]", "[],", ",", ":", "\"", "\\", "\\ud800", "\\u0000", "null", "e-2147483648", "9", "\u20ac"};
    private static final int MAX_ANSWER_BYTES = 32 * 1024;
    /** Netty's leak detector records a stack trace for each use of a buffer. */
    private static final int PIPELINE_BYTES = 1 << 20;
    private static final ObjectMapper MAPPER =
        JsonNodes.mapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

    private HttpFixture http;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        http = new HttpFixture(directory);
        // Every answer is then given on the fuzzer's thread.
        http.cluster.fullLanes.addAll(List.of(Caller.Lane.values()));
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @Test
    void shouldReadMessagesAsATreeParserDoes()
    {
        new Fuzzer("messages").samples(MESSAGES).tokens(TOKENS).maxInputBytes(16_384).maxAllocation(64 * 1024, 256).run(
            20_000,
            (input) ->
            {
                try
                {
                    return ClientMessage.read(input);
                }
                catch (final IOException ex)
                {
                    return null;
                }
            },
            WebSocketFuzzTest::compare);
    }

    private static void compare(final byte[] input, final ClientMessage message) throws IOException
    {
        if (null == message)
        {
            assertFalse(List.of(MESSAGES).contains(new String(input, UTF_8)));
            return;
        }
        // An unknown field is skipped without decoding its UTF-8.
        final JsonNode tree = MAPPER.readTree(isUtf8(input) ? input : new String(input, UTF_8).getBytes(UTF_8));
        assertEquals(tree.path("method").stringValue(null), message.method());
        assertEquals(tree.hasNonNull("id"), null != message.id());
        if (isUtf8(input) && 2 == new String(input, UTF_8).split("\"params\"").length)
        {
            final JsonNode params = tree.path("params");
            assertEquals(params.isArray() ? params.size() : 0, message.listed().size());
            params.properties().stream().filter((param) -> param.getValue().isString()).forEach((param) ->
                assertEquals(param.getValue().stringValue(), message.named().get(param.getKey()).text()));
        }
    }

    @Test
    void shouldFindExactlyTheDocumentedStreams()
    {
        final Pattern documented = Pattern.compile("(?i)!(miniTicker|ticker(_1h|_4h|_1d)?)@arr(@1000ms)?|" +
            "_*b_*t_*c_*u_*s_*d_*t_*@(trade|aggTrade|bookTicker|depth(5|10|20)?(@1000?ms)?|miniTicker|avgPrice|" +
            "ticker(_1h|_4h|_1d)?|kline_(1s|(?-i:(1|3|5|15|30)m|1M)|(1|2|4|6|8|12)h|[13]d|1w)(@\\+08:00)?)");
        final StreamNameResolver names =
            new StreamNameResolver(
            http.cluster, new StreamHub(), new ListenKeyRegistry(() -> 0, ApiKeyStore.of(http.keys)));
        new Fuzzer("stream names")
            .samples("btcusdt@trade", "BTC_USDT@depth20@100ms", "btcusdt@kline_1d@+08:00", "!ticker_1h@arr")
            .tokens("@", "_", "@100ms", "@1000ms", "@+08:00", "kline_", "depth", "1", "5", "!", "@arr", "avgPrice")
            .maxInputBytes(256).run(
                20_000,
                (input) ->
                {
                    try
                    {
                        return null != names.find(new String(input, ISO_8859_1), TimeUnit.MILLISECONDS);
                    }
                    catch (final ApiException ex)
                    {
                        assertEquals(400, ex.httpStatus());
                        return false;
                    }
                },
                (input, isFound) -> assertEquals(
                    input.length <= 64 && documented.matcher(new String(input, ISO_8859_1)).matches(), isFound));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ws-api/v3", "/stream"})
    void shouldAnswerEachTextOnceOrCloseAtInvalidUtf8(final String path)
    {
        new Fuzzer("texts to " + path).samples(MESSAGES).tokens(TOKENS).maxInputBytes(16_000)
            .maxAllocation(PIPELINE_BYTES, 512).run(
                2_000, (input) -> exchange(path, frame(FINAL | TEXT, input)),
                (input, frames) ->
                {
                    assertEquals(1, frames.size());
                    assertEquals(isUtf8(input) ? 0 : 1007, frames.get(0).closeCode());
                    assertWellFormed(frames);
                });
    }

    @Test
    void shouldSurviveAnyFrames()
    {
        final byte[] ping = "{\"id\":1,\"method\":\"ping\"}".getBytes(UTF_8);
        new Fuzzer("frames").samples(List.of(
            WireClient.text(MESSAGES[0] + " ".repeat(100)), frame(FINAL | 2, ping),
            frame(FINAL | WireClient.CLOSE, (byte)3, (byte)232, (byte)'x'),
            WireClient.join(List.of(frame(TEXT, ping), frame(FINAL | WireClient.PING, ping), frame(0), frame(FINAL)))))
            .maxInputBytes(512).maxAllocation(PIPELINE_BYTES, 32 * 1024)
            .run(2_000, (input) -> exchange("/ws-api/v3", input), (input, frames) -> assertWellFormed(frames));
    }

    @Test
    void shouldAnswerEveryWholeHandshake()
    {
        new Fuzzer("handshakes")
            .samples(handshake("/ws/btcusdt@trade"), handshake("/stream?streams=btcusdt@depth&timeUnit=microsecond"),
                handshake("/ws-api/v3?returnRateLimits=false"))
            .tokens("%", "%zz", "%ff", "/", "?", "&", "#", "@", ",", ";").maxAllocation(PIPELINE_BYTES, 512).run(
                2_000,
                (input) ->
                {
                    try (WireClient client = new WireClient(http))
                    {
                        return client.request(new String(input, ISO_8859_1) + "\r\n\r\n");
                    }
                },
                (input, answer) ->
                {
                    assertTrue(answer.length() < MAX_ANSWER_BYTES);
                    assertTrue(answer.matches("(?s)HTTP/1.1 (101|200|400|404|405|426) .*") ||
                        answer.isEmpty() && new String(input, ISO_8859_1).matches("[\\x00-\\x20\\x7f]*"), answer);
                });
    }

    private List<Frame> exchange(final String path, final byte[] bytes)
    {
        try (WireClient client = new WireClient(http))
        {
            return frames(client.open(path).send(bytes));
        }
    }

    private static void assertWellFormed(final List<Frame> frames) throws IOException
    {
        for (final Frame frame : frames)
        {
            if (TEXT == frame.opcode())
            {
                assertTrue(isUtf8(frame.payload()) && frame.payload().length < MAX_ANSWER_BYTES);
                final JsonNode answer = MAPPER.readTree(frame.payload());
                assertTrue(answer.has("id") && answer.has("result") != answer.has("error"), frame.text());
                assertNotEquals(500, answer.path("status").asInt(), frame.text());
            }
            else
            {
                assertTrue(frame.payload().length <= 125);
                assertTrue(WireClient.PONG == frame.opcode() ||
                    WireClient.CLOSE == frame.opcode() && frame == frames.getLast());
            }
        }
    }

    private static boolean isUtf8(final byte[] bytes)
    {
        return Arrays.equals(bytes, new String(bytes, UTF_8).getBytes(UTF_8));
    }
}
