package io.lockstep.benchmarks.load;

import io.lockstep.json.JsonErrors;
import io.lockstep.json.JsonFactories;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.AsyncConnection;
import io.lockstep.tools.RequestSigner;
import io.lockstep.tools.ToolException;
import io.lockstep.tools.WebSocketClientConnection;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.EventLoopGroup;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Sends signed orders over the gateway's WebSocket API, round robin over the connections and pipelined on each. One
 * event loop reads all responses, and queues them for the run's thread. The commands of a lost connection time out,
 * which voids the run.
 */
final class WebSocketTransport implements OrderTransport
{
    private static final String PATH = "/ws-api/v3?returnRateLimits=false";
    private static final long CONNECT_TIMEOUT_MS = 30_000;
    private static final JsonFactory JSON = JsonFactories.builder().build();
    private static final String QUANTITY = GatewaySetup.decimal(LoadInstrument.QUANTITY, LoadInstrument.QUANTITY_SCALE);

    private final EventLoopGroup group = AsyncConnection.eventLoops(1);
    private final List<WebSocketClientConnection> sockets = new ArrayList<>();
    private final Queue<byte[]> answers = new ConcurrentLinkedQueue<>();
    /** Commands in flight by request id, oldest first. */
    private final Map<Long, Sent> waiting = new LinkedHashMap<>();
    private final List<RequestSigner> signers;
    private final long answerTimeoutNs;
    private CommandOutcomeListener listener;
    private String runId;
    private long nextId;

    private record Sent(ScheduledCommand command, long timeNs)
    {
    }

    /**
     * Opens all connections, and blocks until they are ready.
     *
     * @param url base URL of the gateway.
     * @param keys by account index.
     */
    WebSocketTransport(final URI url, final List<ApiKey> keys, final int connections, final long answerTimeoutNs)
    {
        this.signers = keys.stream().map(RequestSigner::new).toList();
        this.answerTimeoutNs = answerTimeoutNs;
        try
        {
            for (int i = 0; i < connections; i++)
            {
                final WebSocketClientConnection socket = new WebSocketClientConnection(group);
                socket.open(url, PATH, CONNECT_TIMEOUT_MS, (message) -> answers.add(ByteBufUtil.getBytes(message)));
                sockets.add(socket);
            }
        }
        catch (final IOException ex)
        {
            close();
            throw new ToolException("cannot open " + connections + " WebSocket connections: " + ex.getMessage(), ex);
        }
    }

    @Override
    public void begin(final String newRunId, final CommandOutcomeListener newListener)
    {
        runId = newRunId;
        listener = newListener;
        // Forget the commands that the previous run abandoned, so that their late responses are discarded.
        waiting.clear();
    }

    @Override
    public boolean send(final ScheduledCommand command)
    {
        final long id = nextId++;
        final WebSocketClientConnection socket = sockets.get((int)(id % sockets.size()));
        if (!socket.isWritable())
        {
            return false;
        }
        waiting.put(id, new Sent(command, System.nanoTime()));
        socket.send(request(id, command));
        return true;
    }

    /** The signature covers the parameters sorted by name, so they are written in that order. */
    private String request(final long id, final ScheduledCommand command)
    {
        final RequestSigner signer = signers.get(command.accountIndex);
        final String clientOrderId = LoadPlan.clientOrderId(runId, command.sequence);
        final boolean isCancel = OrderKind.CANCEL == command.kind;
        final String timestamp = "timestamp=" + System.currentTimeMillis();
        final String signed = signer.sign("apiKey=" + signer.key() + (isCancel ?
            "&origClientOrderId=" + clientOrderId + "&symbol=" + LoadInstrument.HTTP_SYMBOL + '&' + timestamp :
            "&newClientOrderId=" + clientOrderId +
            "&price=" + GatewaySetup.decimal(command.price, LoadInstrument.PRICE_SCALE) +
            "&quantity=" + QUANTITY + "&side=" + (Side.BUY == command.side ? "BUY" : "SELL") +
            "&symbol=" + LoadInstrument.HTTP_SYMBOL + "&timeInForce=GTC&" + timestamp + "&type=LIMIT"));
        return "{\"id\":" + id + ",\"method\":\"order." + (isCancel ? "cancel" : "place") + "\",\"params\":{\"" +
            signed.replace("=", "\":\"").replace("&", "\",\"") + "\"}}";
    }

    @Override
    public int poll()
    {
        int workCount = 0;
        for (byte[] answer = answers.poll(); null != answer; answer = answers.poll())
        {
            workCount++;
            onAnswer(answer);
        }
        return workCount + expire();
    }

    private int expire()
    {
        if (waiting.isEmpty())
        {
            return 0;
        }
        final Map.Entry<Long, Sent> oldest = waiting.entrySet().iterator().next();
        if (System.nanoTime() - oldest.getValue().timeNs() <= answerTimeoutNs)
        {
            return 0;
        }
        waiting.remove(oldest.getKey());
        listener.onUnknown(oldest.getValue().command());
        return 1;
    }

    private void onAnswer(final byte[] answer)
    {
        Sent sent = null;
        try
        {
            final long[] idAndStatus = idAndStatus(answer);
            sent = waiting.remove(idAndStatus[0]);
            if (null != sent)
            {
                final int status = (int)idAndStatus[1];
                HttpReply.parse(status, answer).report(status, sent.command(), listener);
            }
        }
        catch (final IOException ex)
        {
            if (null == sent)
            {
                throw new IllegalStateException(
                    "message is not a response to a request: " + new String(answer, StandardCharsets.UTF_8), ex);
            }
            listener.onError(sent.command(), ex.toString());
        }
    }

    /** Reads only the first two fields, because the gateway writes id and status first. */
    private static long[] idAndStatus(final byte[] answer) throws IOException
    {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), answer))
        {
            final long[] values = new long[2];
            parser.nextToken();
            for (int i = 0; i < values.length; i++)
            {
                parser.nextToken();
                if (JsonToken.VALUE_NUMBER_INT != parser.nextToken())
                {
                    throw new IOException("id and status expected, not " + parser.currentName());
                }
                values[i] = parser.getLongValue();
            }
            return values;
        }
        catch (final JacksonException ex)
        {
            throw JsonErrors.checked(ex);
        }
    }

    @Override
    public void close()
    {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
