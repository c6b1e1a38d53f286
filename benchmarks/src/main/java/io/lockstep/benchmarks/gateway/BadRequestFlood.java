package io.lockstep.benchmarks.gateway;

import io.lockstep.benchmarks.load.LoadInstrument;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/**
 * Floods the gateway with one malformed, unauthenticated request, in a closed loop and over a new connection each time.
 */
final class BadRequestFlood implements Callable<Long>
{
    private static final int TIMEOUT_MS = 10_000;
    private static final int BODY_BYTES = 60_000;

    private final InetSocketAddress gateway;
    private final byte[] request;
    private final String expected;
    private final BooleanSupplier isRunning;

    private BadRequestFlood(
        final URI url, final String head, final String body, final int errorCode, final BooleanSupplier isRunning)
    {
        this.gateway = new InetSocketAddress(url.getHost(), url.getPort());
        this.request = (head + "Host: " + url.getAuthority() + "\r\nContent-Length: " + body.length() + "\r\n\r\n" +
            body).getBytes(StandardCharsets.US_ASCII);
        this.expected = "{\"code\":" + errorCode + ',';
        this.isRunning = isRunning;
    }

    /** A WebSocket handshake with an invalid percent escape and a long body. */
    static BadRequestFlood handshakes(final URI url, final BooleanSupplier isRunning)
    {
        return new BadRequestFlood(
            url, "GET /ws/%zz HTTP/1.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n" +
            "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n", "x".repeat(BODY_BYTES), -1100, isRunning);
    }

    /** An exchangeInfo request that lists one symbol thousands of times. */
    static BadRequestFlood symbolLists(final URI url, final BooleanSupplier isRunning)
    {
        final String symbol = '"' + LoadInstrument.HTTP_SYMBOL + '"';
        return new BadRequestFlood(
            url, "GET /api/v3/exchangeInfo HTTP/1.1\r\nConnection: close\r\n" +
            "Content-Type: application/x-www-form-urlencoded\r\n",
            "symbols=[" + (symbol + ',').repeat(BODY_BYTES / (symbol.length() + 1)) + symbol + ']', -1151, isRunning);
    }

    /** Returns the number of responses. Any response but the documented reject is a failure. */
    @Override
    public Long call() throws IOException
    {
        long answered = 0;
        while (isRunning.getAsBoolean())
        {
            try (Socket socket = new Socket())
            {
                // Close with a reset. Sockets in TIME_WAIT would exhaust the ephemeral ports.
                socket.setSoLinger(true, 0);
                socket.setSoTimeout(TIMEOUT_MS);
                socket.connect(gateway, TIMEOUT_MS);
                socket.getOutputStream().write(request);
                final String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
                if (!answer.contains(expected))
                {
                    throw new IOException("a bad request was answered with: " + answer.lines().findFirst().orElse(""));
                }
                answered++;
            }
        }
        return answered;
    }
}
