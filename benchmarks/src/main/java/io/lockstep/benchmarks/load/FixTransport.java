package io.lockstep.benchmarks.load;

import io.lockstep.sbe.common.Side;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.AsyncConnection;
import io.lockstep.tools.FixClientConnection;
import io.lockstep.tools.FixReply;
import io.lockstep.tools.ToolException;
import io.netty.channel.EventLoopGroup;

import java.io.IOException;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Sends orders over plain FIX 4.4, with one session per account. As in {@link WebSocketTransport}, one event loop reads
 * all messages and queues them for the run's thread, so that the latencies are comparable.
 */
final class FixTransport implements OrderTransport
{
    private static final long LOGON_TIMEOUT_MS = 30_000;
    private static final int BUSY = -1001;
    private static final String REMOVED_LIQUIDITY = "2";
    private static final String CANCEL_SUFFIX = "c";
    private static final String QUANTITY = GatewaySetup.decimal(LoadInstrument.QUANTITY, LoadInstrument.QUANTITY_SCALE);

    private final EventLoopGroup group = AsyncConnection.eventLoops(1);
    private final List<Session> sessions = new ArrayList<>();
    private final Queue<Received> inbox = new ConcurrentLinkedQueue<>();
    /** Commands in flight by ClOrdID, oldest first. */
    private final Map<String, Sent> waiting = new LinkedHashMap<>();
    private final long answerTimeoutNs;
    private CommandOutcomeListener listener;
    private String runId;

    private record Sent(String clientOrderId, ScheduledCommand command, Session session, long seqNum, long timeNs)
    {
    }

    private record Received(Session session, List<FixReply> replies)
    {
    }

    private final class Session
    {
        private final FixClientConnection connection = new FixClientConnection(group);
        private ScheduledCommand lastAnswered;
    }

    /**
     * Logs all sessions on, and blocks until they are ready.
     *
     * @param tls null for plain TCP.
     * @param keys by account index.
     */
    FixTransport(
        final String host, final int port, final SSLContext tls, final List<ApiKey> keys, final long answerTimeoutNs)
    {
        this.answerTimeoutNs = answerTimeoutNs;
        try
        {
            for (final ApiKey key : keys)
            {
                final Session session = new Session();
                session.connection.logOn(new InetSocketAddress(host, port), tls, key, LOGON_TIMEOUT_MS,
                    (replies) -> inbox.add(new Received(session, replies)));
                sessions.add(session);
            }
        }
        catch (final IOException ex)
        {
            close();
            throw new ToolException("no FIX session with " + host + ':' + port + ": " + ex.getMessage(), ex);
        }
    }

    @Override
    public void begin(final String newRunId, final CommandOutcomeListener newListener)
    {
        runId = newRunId;
        listener = newListener;
        waiting.clear();
    }

    @Override
    public boolean send(final ScheduledCommand command)
    {
        final Session session = sessions.get(command.accountIndex);
        if (!session.connection.isWritable())
        {
            return false;
        }
        final String orderId = LoadPlan.clientOrderId(runId, command.sequence);
        final boolean isCancel = OrderKind.CANCEL == command.kind;
        final String id = isCancel ? orderId + CANCEL_SUFFIX : orderId;
        final List<String> fields = new ArrayList<>(List.of("11=" + id, "55=" + LoadInstrument.HTTP_SYMBOL));
        fields.addAll(isCancel ? List.of("41=" + orderId) : List.of(
            Side.BUY == command.side ? "54=1" : "54=2", "40=2", "59=1", "38=" + QUANTITY,
            "44=" + GatewaySetup.decimal(command.price, LoadInstrument.PRICE_SCALE)));
        final long seqNum = session.connection.send(isCancel ? "F" : "D", fields);
        waiting.put(id, new Sent(id, command, session, seqNum, System.nanoTime()));
        return true;
    }

    @Override
    public int poll()
    {
        int workCount = 0;
        for (Received received = inbox.poll(); null != received; received = inbox.poll())
        {
            workCount++;
            for (final FixReply reply : received.replies())
            {
                onReply(received.session(), reply);
            }
        }
        return workCount + expire();
    }

    private int expire()
    {
        final Sent oldest = waiting.isEmpty() ? null : waiting.values().iterator().next();
        if (null == oldest || System.nanoTime() - oldest.timeNs() <= answerTimeoutNs)
        {
            return 0;
        }
        waiting.remove(oldest.clientOrderId());
        listener.onUnknown(oldest.command());
        return 1;
    }

    private void onReply(final Session session, final FixReply reply)
    {
        switch (reply.type())
        {
            case "8", "9" -> onReport(session, reply);
            case "3", "j" -> waiting.values().stream()
                .filter((sent) -> sent.session() == session && sent.seqNum() == reply.number(45))
                .findFirst().ifPresent((sent) -> onReject(sent, reply));
            case "5" -> waiting.values().stream().filter((sent) -> sent.session() == session).toList()
                .forEach((sent) -> listener.onError(waiting.remove(sent.clientOrderId()).command(), reply.toString()));
            default ->
            {
            }
        }
    }

    /**
     * No report says that it is a command's last, so the first one answers it. An order's trades follow that report at
     * once, and are counted on a copy, because the answered command is reused.
     */
    private void onReport(final Session session, final FixReply reply)
    {
        final String execType = reply.get(150);
        final Sent sent = waiting.remove(reply.get(11));
        if (null != sent && (null == execType || "8".equals(execType)))
        {
            onReject(sent, reply);
        }
        else if (null != sent)
        {
            session.lastAnswered = new ScheduledCommand();
            session.lastAnswered.intendedNs = sent.command().intendedNs;
            session.lastAnswered.isMeasured = sent.command().isMeasured;
            listener.onAccepted(sent.command());
            listener.onAnswered(sent.command(), CommandOutcomeListener.NO_EVENT_SEQ, null);
        }
        if ("F".equals(execType) && REMOVED_LIQUIDITY.equals(reply.get(851)) && null != session.lastAnswered)
        {
            listener.onTrade(session.lastAnswered);
        }
    }

    private void onReject(final Sent sent, final FixReply reply)
    {
        waiting.remove(sent.clientOrderId());
        if (0 == reply.errorCode() || BUSY == reply.errorCode())
        {
            listener.onError(sent.command(), reply.toString());
        }
        else
        {
            listener.onAnswered(sent.command(), CommandOutcomeListener.NO_EVENT_SEQ, "FIX_" + reply.errorCode());
        }
    }

    @Override
    public void close()
    {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
