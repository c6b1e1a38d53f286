package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Feeds raw bytes into the gateway's real pipeline and collects its output, without a socket. */
final class WireClient implements AutoCloseable
{
    static final int FINAL = 0x80;
    static final int TEXT = 1;
    static final int CLOSE = 8;
    static final int PING = 9;
    static final int PONG = 10;

    private final EmbeddedChannel channel;

    record Frame(int opcode, byte[] payload)
    {
        String text()
        {
            return new String(payload, StandardCharsets.UTF_8);
        }

        int closeCode()
        {
            return CLOSE == opcode && payload.length >= 2 ? ByteBuffer.wrap(payload).getShort() : 0;
        }
    }

    WireClient(final HttpFixture http)
    {
        channel = http.connect();
    }

    static String handshake(final String path)
    {
        return "GET " + path + " HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
            "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
    }

    /** A client's frame, behind a mask of zeros. */
    static byte[] frame(final int firstByte, final byte... payload)
    {
        final ByteBuffer frame = ByteBuffer.allocate(payload.length + (payload.length < 126 ? 6 : 8));
        frame.put((byte)firstByte).put((byte)(0x80 | Math.min(payload.length, 126)));
        if (payload.length >= 126)
        {
            frame.putShort((short)payload.length);
        }
        return frame.putInt(0).put(payload).array();
    }

    static byte[] text(final String message)
    {
        return frame(FINAL | TEXT, message.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] join(final List<byte[]> parts)
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        parts.forEach(bytes::writeBytes);
        return bytes.toByteArray();
    }

    static List<Frame> frames(final byte[] heard)
    {
        final List<Frame> frames = new ArrayList<>();
        for (final ByteBuffer bytes = ByteBuffer.wrap(heard); bytes.hasRemaining();)
        {
            final int opcode = bytes.get() & 0xF;
            final int length = bytes.get();
            final byte[] payload =
                new byte[126 == length ? bytes.getChar() : 127 == length ? (int)bytes.getLong() : length];
            bytes.get(payload);
            frames.add(new Frame(opcode, payload));
        }
        return frames;
    }

    WireClient open(final String path)
    {
        final String answer = request(handshake(path));
        assertTrue(answer.startsWith("HTTP/1.1 101 "), answer);
        return this;
    }

    String request(final String request)
    {
        return new String(send(request.getBytes(StandardCharsets.ISO_8859_1)), StandardCharsets.ISO_8859_1);
    }

    byte[] send(final byte[] bytes)
    {
        channel.writeInbound(channel.alloc().buffer(bytes.length).writeBytes(bytes));
        while (0 == channel.runScheduledPendingTasks() || channel.hasPendingTasks())
        {
            channel.runPendingTasks();
        }
        final List<byte[]> parts = new ArrayList<>();
        for (ByteBuf part = channel.readOutbound(); null != part; part = channel.readOutbound())
        {
            parts.add(ByteBufUtil.getBytes(part));
            part.release();
        }
        return join(parts);
    }

    @Override
    public void close()
    {
        channel.finishAndReleaseAll();
    }
}
