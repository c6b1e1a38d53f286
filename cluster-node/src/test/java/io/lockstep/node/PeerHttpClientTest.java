package io.lockstep.node;

import io.lockstep.util.UncheckedIo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PeerHttpClientTest
{
    private static final int HTTP_OFFSET = new NodeConfiguration.Member("", 0).httpPort();
    private static final String POSITION = "4096";

    /** A position that lacks its last digits is still a number. */
    @ParameterizedTest
    @CsvSource({ "4096, 4096", "40, ''" })
    void shouldTakeAnAnswerThatWasCutShortForNone(final String sent, final String expected) throws Exception
    {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            final CompletableFuture<Void> peer =
                CompletableFuture.runAsync(() -> UncheckedIo.run(() -> answer(server, sent)));
            final NodeConfiguration.Member member =
                new NodeConfiguration.Member("127.0.0.1", server.getLocalPort() - HTTP_OFFSET);

            assertEquals(expected, PeerHttpClient.get(member, "/"));
            peer.join();
        }
    }

    private static void answer(final ServerSocket server, final String body) throws IOException
    {
        try (Socket socket = server.accept())
        {
            // Closing a socket with an unread request would reset the connection.
            new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)).lines()
                .filter(String::isEmpty).findFirst().orElseThrow();
            socket.getOutputStream().write(("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " +
                POSITION.length() + "\r\n\r\n" + body).getBytes(StandardCharsets.US_ASCII));
        }
    }
}
