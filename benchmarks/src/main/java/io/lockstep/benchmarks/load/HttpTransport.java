package io.lockstep.benchmarks.load;

import io.lockstep.sbe.common.Side;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.HttpConnection;
import io.lockstep.tools.RequestSigner;
import io.lockstep.util.UncheckedIo;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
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
    private static final String QUANTITY = GatewaySetup.decimal(LoadInstrument.QUANTITY, LoadInstrument.QUANTITY_SCALE);

    /** A connection and its command in flight, if any. */
    private static final class Slot
    {
        private final HttpConnection connection;
        private ScheduledCommand command;
        private long sentNs;

        private Slot(final HttpConnection connection)
        {
            this.connection = connection;
        }
    }

    private final List<RequestSigner> signers;
    private final String host;
    private final long answerTimeoutNs;
    private final List<Slot> slots = new ArrayList<>();
    private final ArrayDeque<Slot> free = new ArrayDeque<>();
    private final Selector selector = UncheckedIo.get(Selector::open);
    private CommandOutcomeListener listener;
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
            final Slot slot = new Slot(new HttpConnection(address, false, selector));
            slots.add(slot);
            free.add(slot);
        }
    }

    @Override
    public void begin(final String newRunId, final CommandOutcomeListener newListener)
    {
        runId = newRunId;
        listener = newListener;
        // Close connections that the previous run abandoned, so that their late responses are discarded.
        for (final Slot slot : slots)
        {
            if (null != slot.command)
            {
                release(slot);
                slot.connection.close();
            }
        }
    }

    @Override
    public boolean send(final ScheduledCommand command)
    {
        final Slot slot = free.peek();
        if (null == slot)
        {
            return false;
        }
        try
        {
            slot.connection.send(request(command));
        }
        catch (final IOException ex)
        {
            // The connect failed, so nothing was sent. The run retries until its deadline.
            return false;
        }
        free.pop();
        slot.command = command;
        slot.sentNs = System.nanoTime();
        return true;
    }

    private byte[] request(final ScheduledCommand command)
    {
        final RequestSigner signer = signers.get(command.accountIndex);
        final String clientOrderId = LoadPlan.clientOrderId(runId, command.sequence);
        final boolean isCancel = OrderKind.CANCEL == command.kind;
        final String params = isCancel ?
            "symbol=" + LoadInstrument.HTTP_SYMBOL + "&origClientOrderId=" + clientOrderId :
            "symbol=" + LoadInstrument.HTTP_SYMBOL + "&side=" + (Side.BUY == command.side ? "BUY" : "SELL") +
            "&type=LIMIT&timeInForce=GTC&quantity=" + QUANTITY +
            "&price=" + GatewaySetup.decimal(command.price, LoadInstrument.PRICE_SCALE) +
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
        if (free.size() == slots.size())
        {
            return 0;
        }
        select();
        final long nowNs = System.nanoTime();
        int workCount = 0;
        for (final Slot slot : slots)
        {
            if (null != slot.command)
            {
                workCount += slot.connection.isReady() ? poll(slot) : expire(slot, nowNs);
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

    private int poll(final Slot slot)
    {
        try
        {
            if (slot.connection.poll())
            {
                final int status = slot.connection.response().status();
                final HttpReply reply = HttpReply.parse(status, slot.connection.response().body());
                reply.report(status, release(slot), listener);
                return 1;
            }
        }
        catch (final IOException ex)
        {
            slot.connection.close();
            listener.onError(release(slot), ex.toString());
            return 1;
        }
        return expire(slot, System.nanoTime());
    }

    private int expire(final Slot slot, final long nowNs)
    {
        if (nowNs - slot.sentNs <= answerTimeoutNs)
        {
            return 0;
        }
        slot.connection.close();
        listener.onUnknown(release(slot));
        return 1;
    }

    private ScheduledCommand release(final Slot slot)
    {
        final ScheduledCommand command = slot.command;
        slot.command = null;
        free.push(slot);
        return command;
    }

    @Override
    public void close()
    {
        slots.forEach((slot) -> CloseHelper.quietClose(slot.connection));
        CloseHelper.quietClose(selector);
    }
}
