package io.lockstep.gateway.feed;

import io.aeron.Aeron;
import io.aeron.Subscription;

import java.util.ArrayList;
import java.util.List;

/** Collects the messages of one stream of a feed while it is polled. */
final class UdpReader implements AutoCloseable
{
    final List<byte[]> packets = new ArrayList<>();
    private final Subscription subscription;

    UdpReader(final Aeron aeron, final int port, final int streamId)
    {
        subscription = aeron.addSubscription(
            "aeron:udp?control=127.0.0.1:" + port + "|control-mode=dynamic|endpoint=127.0.0.1:0", streamId);
    }

    UdpReader poll()
    {
        subscription.poll((buffer, offset, length, header) ->
        {
            final byte[] packet = new byte[length];
            buffer.getBytes(offset, packet);
            packets.add(packet);
        }, Integer.MAX_VALUE);
        return this;
    }

    boolean isConnected()
    {
        return subscription.isConnected();
    }

    @Override
    public void close()
    {
        subscription.close();
    }
}
