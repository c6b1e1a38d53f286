package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.http.RequestBurstLimiter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import static io.lockstep.gateway.websocket.WireClient.FINAL;
import static io.lockstep.gateway.websocket.WireClient.TEXT;
import static io.lockstep.gateway.websocket.WireClient.frame;
import static io.lockstep.gateway.websocket.WireClient.frames;
import static io.lockstep.gateway.websocket.WireClient.handshake;
import static io.lockstep.gateway.websocket.WireClient.join;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** RFC 6455, sections 4.2 and 8.1. */
class HandshakeTest
{
    private HttpFixture http;
    private WireClient client;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        http = new HttpFixture(directory);
        client = new WireClient(http);
    }

    @AfterEach
    void stop()
    {
        client.close();
        http.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "/ws                 | /ws/%zz             | percent-encoding",
        "/ws                 | /ws/%               | percent-encoding",
        "/ws                 | /stream?streams=%2  | percent-encoding",
        "/ws                 | /ws-api/v3?%zz=1    | percent-encoding",
        "Version: 13         | Version: 14         | Sec-WebSocket-Version: must be 13",
        "Version: 13         | Other: 13           | Sec-WebSocket-Version: must be 13",
        "Connection: Upgrade | Other: Upgrade      | Connection: must be Upgrade",
        "Connection: Upgrade | Connection: close   | Connection: must be Upgrade",
        "Key: AAAA           | Key: A              | Sec-WebSocket-Key",
        "Host                | Other               | Host",
        "GET                 | POST                | request line",
        "HTTP/1.1            | HTTP/1.0            | request line",
    })
    void shouldAnswerABadHandshakeWith400(final String right, final String wrong, final String detail)
    {
        final String answer = client.request(handshake("/ws").replace(right, wrong)
            .replace("\r\n\r\n", "\r\nContent-Length: 10000\r\n\r\n" + "x".repeat(10_000)));

        assertTrue(answer.startsWith("HTTP/1.1 400 ") && answer.contains("\"detail\":\"" + detail), answer);
        assertTrue(answer.contains("sec-websocket-version: 13\r\n"), answer);
    }

    @Test
    void shouldAcceptTheHeadersOfFirefox()
    {
        final String answer =
            client.request(handshake("/ws").replace("Connection: Upgrade", "Connection: keep-alive, upgrade"));

        assertTrue(answer.startsWith("HTTP/1.1 101 "), answer);
    }

    @Test
    void shouldAnswerTheHandshakeBeforeAFrameThatDidNotWaitForIt()
    {
        final String answer = client.request(handshake("/ws-api/v3") +
            new String(WireClient.text("{\"id\":7,\"method\":\"ping\"}"), StandardCharsets.ISO_8859_1));

        assertTrue(answer.startsWith("HTTP/1.1 101 ") && answer.contains("{\"id\":7,\"status\":200"), answer);
    }

    @ParameterizedTest
    @CsvSource({"/ws, ff", "/ws-api/v3, c0af", "/ws-api/v3, eda080", "/stream, e282"})
    void shouldCloseAtInvalidUtf8(final String path, final String hex)
    {
        final byte[] heard = client.open(path).send(frame(FINAL | TEXT, HexFormat.of().parseHex(hex)));

        assertEquals(List.of(1007), frames(heard).stream().map(WireClient.Frame::closeCode).toList());
    }

    @Test
    void shouldAcceptACharacterThatIsSplitBetweenFragments()
    {
        final byte[] message = "{\"id\":\"\u20ac\",\"method\":\"ping\"}".getBytes(StandardCharsets.UTF_8);

        final byte[] heard = client.open("/ws-api/v3").send(join(List.of(
            frame(TEXT, Arrays.copyOf(message, 8)), frame(WireClient.PING | FINAL),
            frame(FINAL, Arrays.copyOfRange(message, 8, message.length)))));

        assertTrue(frames(heard).get(1).text().startsWith("{\"id\":\"\u20ac\",\"status\":200"));
    }

    @Test
    void shouldCarryOutTheRequestsThatCameBeforeTheClose() throws IOException
    {
        final int requests = 3 * RequestBurstLimiter.REQUESTS;
        final List<byte[]> frames = new ArrayList<>();
        final List<String> listenKeys = new ArrayList<>();
        for (int i = 0; i < requests; i++)
        {
            final String key = http.newKey(HttpFixture.BOB).key();
            listenKeys.add(http.send("POST", "/api/v3/userDataStream", key, null, null).body().split("\"")[3]);
            frames.add(WireClient.text("{\"method\":\"userDataStream.stop\",\"params\":{\"apiKey\":\"" + key +
                "\",\"listenKey\":\"" + listenKeys.get(i) + "\"}}"));
        }
        frames.add(frame(FINAL | WireClient.CLOSE));

        try (Socket socket = new Socket("127.0.0.1", http.port());
            SocketClient reader = new SocketClient(http.port(), "/ws/" + listenKeys.get(requests - 1)))
        {
            socket.getOutputStream().write(handshake("/ws-api/v3").getBytes(StandardCharsets.US_ASCII));
            assertEquals('H', socket.getInputStream().read());
            socket.getOutputStream().write(join(frames));

            assertTrue(reader.next().contains("listenKeyExpired"));
        }
    }
}
