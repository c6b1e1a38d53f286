package io.lockstep.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** A client's session in a simulation. As in Aeron Cluster, it learns of its logon before that is committed. */
public final class SimulatedLink implements ClusterTransport
{
    public final byte[] principal;
    /** What the leader or a gateway has sent, and the network still holds. */
    public final Deque<byte[]> inFlight = new ArrayDeque<>();
    /** The session that the cluster has for this client; 0 if it has none. */
    public long openSessionId;
    public long lastPollNs;

    private final Deque<Runnable> inbox = new ArrayDeque<>();
    private final BiConsumer<Long, byte[]> ingress;
    private final BooleanSupplier hasLeader;
    private Receiver receiver;
    private long knownSessionId;

    public SimulatedLink(
        final byte[] principal, final BiConsumer<Long, byte[]> ingress, final BooleanSupplier hasLeader)
    {
        this.principal = principal;
        this.ingress = ingress;
        this.hasLeader = hasLeader;
    }

    public ExchangeClient newClient(final ExchangeClient.Context context)
    {
        return new ExchangeClient(context, (target) ->
        {
            receiver = target;
            return this;
        });
    }

    public void deliver(final int count)
    {
        for (int i = 0; i < count && !inFlight.isEmpty(); i++)
        {
            final byte[] message = inFlight.remove();
            inbox.add(() -> receiver.onMessage(new UnsafeBuffer(message), 0, message.length));
        }
    }

    /** The session is new, or has a new leader. */
    public void onLeader(final long sessionId)
    {
        openSessionId = sessionId;
        inbox.add(() ->
        {
            knownSessionId = sessionId;
            receiver.onConnected(0);
        });
    }

    /** What the client has not polled yet is lost with its session. */
    public void onClosed()
    {
        openSessionId = 0;
        inFlight.clear();
        inbox.clear();
        inbox.add(() ->
        {
            if (0 != knownSessionId)
            {
                knownSessionId = 0;
                receiver.onDisconnected();
            }
        });
    }

    /** Whether the client knows that it has no session, and so asks for one. */
    public boolean isConnecting(final long nowNs)
    {
        return 0 == openSessionId && inbox.isEmpty() && lastPollNs == nowNs;
    }

    @Override
    public int poll(final long nowNs)
    {
        lastPollNs = nowNs;
        final int workCount = inbox.size();
        while (!inbox.isEmpty())
        {
            inbox.remove().run();
        }
        return workCount;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!isConnected())
        {
            return ExchangeClient.NOT_CONNECTED;
        }
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        ingress.accept(knownSessionId, message);
        return OFFERED;
    }

    @Override
    public boolean isConnected()
    {
        return 0 != knownSessionId && hasLeader.getAsBoolean();
    }

    @Override
    public long sessionId()
    {
        return knownSessionId;
    }

    @Override
    public void close()
    {
        knownSessionId = 0;
    }
}
