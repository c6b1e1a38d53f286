package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client that is still sending megabytes when it is disconnected receives the reason, and no TCP reset. */
@Timeout(60)
class WebSocketLingeringCloseTest
{
    private static final int SOCKET_TIMEOUT_MS = 10_000;
    private static final int FLOOD_BYTES = 1 << 23;
    private static final int MAX_MESSAGE_BYTES = 4_096;
    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;
    private static final int TEXT = 1;
    private static final int CLOSE = 8;
    private static final int PING = 9;

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory, new WebSocketLimits(4, 3, 20, MAX_MESSAGE_BYTES, 1 << 20));
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @Test
    void shouldTellWhoSaysTooMuch() throws IOException
    {
        final byte[] pings = new byte[FLOOD_BYTES];
        for (int i = 0; i < FLOOD_BYTES; i += 8)
        {
            pings[i] = (byte)(FINAL | PING);
            // Two bytes behind a mask of zeros.
            pings[i + 1] = (byte)(MASKED | 2);
        }
        assertEquals("1008 too many messages: at most 20 a second", goodbye(exchange("/ws", pings)));
    }

    @Test
    void shouldTellWhoseMessageIsTooLong() throws IOException
    {
        final ByteBuffer whole = ByteBuffer.allocate(14 + FLOOD_BYTES);
        whole.put((byte)(FINAL | TEXT)).put((byte)(MASKED | 127)).putLong(FLOOD_BYTES);
        final ByteBuffer inParts = ByteBuffer.allocate(FLOOD_BYTES);
        for (int opcode = TEXT; inParts.remaining() >= 1_008; opcode = 0)
        {
            inParts.put((byte)opcode).put((byte)(MASKED | 126)).putShort((short)1_000).putInt(0);
            inParts.position(inParts.position() + 1_000);
        }
        for (final String path : new String[]{"/ws", "/ws-api/v3"})
        {
            for (final ByteBuffer message : new ByteBuffer[]{whole, inParts})
            {
                final String goodbye = goodbye(exchange(path, message.array()));
                assertTrue(goodbye.startsWith("1009 ") && goodbye.contains("" + MAX_MESSAGE_BYTES), goodbye);
            }
        }
    }

    @Test
    void shouldTellWhoIsNotLetIn() throws IOException
    {
        final byte[] answer = exchange("/ws/xyz@trade", new byte[FLOOD_BYTES]);
        final String text = new String(answer, StandardCharsets.UTF_8);
        assertTrue(text.startsWith("HTTP/1.1 400 ") && text.endsWith("no such symbol\"}"), text);
    }

    /** All that comes until the gateway ends the connection, while everything is sent. */
    private byte[] exchange(final String path, final byte[] flood) throws IOException
    {
        try (Socket socket = new Socket("127.0.0.1", http.port()))
        {
            socket.setSoTimeout(SOCKET_TIMEOUT_MS);
            socket.getOutputStream().write((
                "GET " + path + " HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
                "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
            final InputStream input = socket.getInputStream();
            final ByteArrayOutputStream heard = new ByteArrayOutputStream();
            heard.write(input.read());
            final CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> write(socket, flood));
            heard.write(input.readAllBytes());
            sending.join();
            return heard.toByteArray();
        }
    }

    private static void write(final Socket socket, final byte[] bytes)
    {
        try
        {
            socket.getOutputStream().write(bytes);
        }
        catch (final IOException ex)
        {
            throw new AssertionError("the gateway took only a part", ex);
        }
    }

    /** Status and reason of the last frame, which is as long as the second byte says. */
    private static String goodbye(final byte[] heard)
    {
        int begin = heard.length - 4;
        while (heard[begin] != (byte)(FINAL | CLOSE) || heard[begin + 1] != heard.length - begin - 2)
        {
            begin--;
        }
        final byte[] frame = Arrays.copyOfRange(heard, begin, heard.length);
        return ByteBuffer.wrap(frame).getShort(2) + " " +
            new String(frame, 4, frame.length - 4, StandardCharsets.UTF_8);
    }
}
