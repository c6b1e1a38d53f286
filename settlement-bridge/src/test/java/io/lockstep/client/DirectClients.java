package io.lockstep.client;

import io.lockstep.service.SteppedExchange;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.Queue;

/** Connects real clients to an exchange in this process. It is in the client's package to replace its transport. */
public final class DirectClients
{
    private DirectClients()
    {
    }

    public static ExchangeClient connect(final SteppedExchange exchange, final ExchangeListener listener)
    {
        return new ExchangeClient(new ExchangeClient.Context().listener(listener).epochNanoClock(exchange::nowNs),
            (receiver) -> new ClusterTransport()
            {
                private final Queue<DirectBuffer> replies = new ArrayDeque<>();

                @Override
                public int poll(final long nowNs)
                {
                    final int count = replies.size();
                    for (int i = 0; i < count; i++)
                    {
                        final DirectBuffer reply = replies.remove();
                        receiver.onMessage(reply, 0, reply.capacity());
                    }
                    return count;
                }

                @Override
                public long offer(final DirectBuffer buffer, final int offset, final int length)
                {
                    replies.addAll(exchange.send(buffer, offset, length));
                    return OFFERED;
                }

                @Override
                public boolean isConnected()
                {
                    return true;
                }

                @Override
                public void close()
                {
                }
            });
    }
}
