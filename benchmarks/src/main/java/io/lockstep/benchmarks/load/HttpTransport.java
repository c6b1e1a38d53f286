package io.lockstep.benchmarks.load;

import io.lockstep.sbe.common.Side;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.RequestSigner;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends signed orders over a fixed pool of keep-alive HTTP connections, with one request in flight on each. When all
 * are busy it applies back pressure, and the wait counts towards the order's latency.
 */
final class HttpTransport implements OrderTransport
{
    private static final String QUANTITY =
        BigDecimal.valueOf(LoadInstrument.QUANTITY, LoadInstrument.QUANTITY_SCALE).toPlainString();

    /** A connection and its command in flight, if any. */
    private static final class Line
    {
        private final HttpConnection connection;
        private Flight flight;
        private long sentNs;

        private Line(final HttpConnection connection)
        {
            this.connection = connection;
        }
    }

    private final List<RequestSigner> signers;
    private final String host;
    private final long answerTimeoutNs;
    private final List<Line> lines = new ArrayList<>();
    private final ArrayDeque<Line> free = new ArrayDeque<>();
    private final Selector selector = openSelector();
    private FlightListener listener;
    private String runId;

    /**
     * @param url base URL of the gateway.
     * @param keys by account index.
     * @param connections pool size, and so the limit of requests in flight.
     */
    HttpTransport(final URI url, final List<ApiKey> keys, final int connections, final long answerTimeoutNs)
    {
        this.signers = keys.stream().map(RequestSigner::new).toList();
        this.host = url.getAuthority();
        this.answerTimeoutNs = answerTimeoutNs;
        for (int i = 0; i < connections; i++)
        {
            final InetSocketAddress address = new InetSocketAddress(url.getHost(), url.getPort());
            final Line line = new Line(new HttpConnection(address, false, selector));
            lines.add(line);
            free.add(line);
        }
    }

    private static Selector openSelector()
    {
        try
        {
            return Selector.open();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void begin(final String newRunId, final FlightListener newListener)
    {
        runId = newRunId;
        listener = newListener;
        // Close connections that the previous run abandoned, so that their late responses are discarded.
        for (final Line line : lines)
        {
            if (null != line.flight)
            {
                release(line);
                line.connection.close();
            }
        }
    }

    @Override
    public boolean send(final Flight flight)
    {
        final Line line = free.peek();
        if (null == line)
        {
            return false;
        }
        try
        {
            line.connection.send(request(flight));
        }
        catch (final IOException ex)
        {
            // The connect failed, so nothing was sent. The run retries until its deadline.
            return false;
        }
        free.pop();
        line.flight = flight;
        line.sentNs = System.nanoTime();
        return true;
    }

    private byte[] request(final Flight flight)
    {
        final RequestSigner signer = signers.get(flight.accountIndex);
        final String clientOrderId = LoadPlan.clientOrderId(runId, flight.sequence);
        final boolean isCancel = OrderKind.CANCEL == flight.kind;
        final String params = isCancel ?
            "symbol=" + LoadInstrument.HTTP_SYMBOL + "&origClientOrderId=" + clientOrderId :
            "symbol=" + LoadInstrument.HTTP_SYMBOL + "&side=" + (Side.BUY == flight.side ? "BUY" : "SELL") +
            "&type=LIMIT&timeInForce=GTC&quantity=" + QUANTITY +
            "&price=" + BigDecimal.valueOf(flight.price, LoadInstrument.PRICE_SCALE).toPlainString() +
            "&newClientOrderId=" + clientOrderId;
        final String signed = signer.sign(params + "&timestamp=" + System.currentTimeMillis());
        final String head = (isCancel ? "DELETE /api/v3/order?" + signed : "POST /api/v3/order") +
            " HTTP/1.1\r\nHost: " + host + "\r\nX-MBX-APIKEY: " + signer.key() + "\r\n";
        final String rest = isCancel ? "\r\n" :
            "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: " + signed.length() +
            "\r\n\r\n" + signed;
        return (head + rest).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public int poll()
    {
        if (free.size() == lines.size())
        {
            return 0;
        }
        select();
        final long nowNs = System.nanoTime();
        int workCount = 0;
        for (final Line line : lines)
        {
            if (null != line.flight)
            {
                workCount += line.connection.isReady() ? poll(line) : giveUp(line, nowNs);
            }
        }
        return workCount;
    }

    private void select()
    {
        try
        {
            selector.selectNow((key) -> ((HttpConnection)key.attachment()).onReadable());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private int poll(final Line line)
    {
        try
        {
            if (line.connection.poll())
            {
                final int status = line.connection.response().status();
                final HttpReply reply = HttpReply.parse(status, line.connection.response().body());
                reply.tell(status, release(line), listener);
                return 1;
            }
        }
        catch (final IOException ex)
        {
            line.connection.close();
            listener.onError(release(line), ex.toString());
            return 1;
        }
        return giveUp(line, System.nanoTime());
    }

    private int giveUp(final Line line, final long nowNs)
    {
        if (nowNs - line.sentNs <= answerTimeoutNs)
        {
            return 0;
        }
        line.connection.close();
        listener.onUnknown(release(line));
        return 1;
    }

    private Flight release(final Line line)
    {
        final Flight flight = line.flight;
        line.flight = null;
        free.push(line);
        return flight;
    }

    @Override
    public long resendCount()
    {
        return 0;
    }

    @Override
    public void close()
    {
        lines.forEach((line) -> CloseHelper.quietClose(line.connection));
        CloseHelper.quietClose(selector);
    }
}
