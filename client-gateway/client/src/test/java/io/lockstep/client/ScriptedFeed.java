package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.lockstep.client.feed.FeedScript;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** Publishes a {@link FeedScript} on the channels of a real feed. */
final class ScriptedFeed implements AutoCloseable
{
    private final int port;
    private final Publication increments;
    private final Publication snapshots;

    ScriptedFeed(final Aeron aeron, final int port)
    {
        this.port = port;
        increments = aeron.addExclusivePublication(channel(port), 201);
        snapshots = aeron.addExclusivePublication(channel(port + 1), 202);
    }

    String address()
    {
        return "127.0.0.1:" + port;
    }

    boolean hasReader()
    {
        return increments.isConnected();
    }

    boolean hasSnapshotReader()
    {
        return snapshots.isConnected();
    }

    void send(final List<UnsafeBuffer> packets)
    {
        packets.forEach((packet) -> Await.until(() -> "an offer", () -> increments.offer(packet) > 0));
    }

    /** Offers a heartbeat and a snapshot to the subscribers. */
    void serve(final FeedScript script)
    {
        script.heartbeat().forEach(increments::offer);
        script.snapshot().forEach(snapshots::offer);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(increments, snapshots);
    }

    private static String channel(final int port)
    {
        return "aeron:udp?control=127.0.0.1:" + port + "|control-mode=dynamic|fc=max|term-length=1m|linger=0";
    }
}
