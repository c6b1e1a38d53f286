package io.lockstep.tools;

import io.netty.channel.EventLoopGroup;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class FixClientConnectionTest
{
    private static final int TIMEOUT_MS = 30_000;

    private final EventLoopGroup group = AsyncConnection.eventLoops(1);
    private final FixClientConnection connection = new FixClientConnection(group);
    private final FixClientCodec serverCodec = new FixClientCodec("LOCKSTEP");
    private final CompletableFuture<Throwable> closeCause = new CompletableFuture<>();
    private FutureTask<Void> logon;
    private Socket peer;

    @BeforeEach
    void connect() throws IOException
    {
        connection.onClose(closeCause::complete);
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress()))
        {
            final InetSocketAddress address = (InetSocketAddress)server.getLocalSocketAddress();
            logon = new FutureTask<>(() ->
            {
                connection.logOn(address, null, new ApiKey("name", "secret"), TIMEOUT_MS, List::size);
                return null;
            });
            new Thread(logon).start();
            peer = server.accept();
        }
        peer.setSoTimeout(TIMEOUT_MS);
        assertEquals("name", read().get(553));
    }

    @AfterEach
    void close()
    {
        CloseHelper.quietClose(peer);
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private FixReply read() throws IOException
    {
        final List<FixReply> messages = new ArrayList<>();
        while (messages.isEmpty())
        {
            final byte[] next = peer.getInputStream().readNBytes(1);
            assertEquals(1, next.length, "the connection is closed");
            serverCodec.decode(ByteBuffer.wrap(next), messages::add);
        }
        return messages.get(0);
    }

    private void write(final String type, final String field) throws IOException
    {
        peer.getOutputStream().write(serverCodec.encode(type, List.of(field)));
    }

    @Test
    void shouldAnswerATestRequestInSequenceAndSendNothingWhenCut() throws Exception
    {
        write("A", "98=0");
        logon.get();
        write("1", "112=ping");
        assertEquals("ping", read().get(112));
        assertEquals(3, connection.send("D", List.of("11=order")));
        assertEquals(3, read().number(34));

        connection.cut();
        assertEquals(-1, peer.getInputStream().read());
        assertInstanceOf(IOException.class, closeCause.get());
    }

    @Test
    void shouldReportWhyALogonIsRejected() throws IOException
    {
        write("5", "58=unknown key");
        final String reason = assertThrows(ExecutionException.class, logon::get).getCause().getMessage();
        assertTrue(reason.contains("58=unknown key"), reason);
    }

    @Test
    void shouldTellAWrongChecksumFromALostConnection() throws Exception
    {
        peer.getOutputStream().write("8=FIX.4.4\u000135=A\u000110=999\u0001".getBytes(StandardCharsets.US_ASCII));
        assertInstanceOf(ToolException.class, closeCause.get());
    }
}
