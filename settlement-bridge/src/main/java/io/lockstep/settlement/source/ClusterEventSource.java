package io.lockstep.settlement.source;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.EventTail;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.sbe.EventStream;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** An {@link EventSource} that reads the event stream from the nodes' Aeron archives. */
public final class ClusterEventSource implements EventSource
{
    private static final Logger LOG = LoggerFactory.getLogger(ClusterEventSource.class);

    private final String archives;
    private final String egressHost;
    private final Path keyFile;
    private final String aeronDir;
    private final BooleanSupplier leaderPresent;

    /**
     * @param archives the nodes' archive endpoints.
     * @param egressHost address of this process, to which the nodes send.
     * @param leaderPresent whether the cluster has a leader; without one, a lagging node may just be starting.
     */
    public ClusterEventSource(
        final String archives,
        final String egressHost,
        final Path keyFile,
        final String aeronDir,
        final BooleanSupplier leaderPresent)
    {
        this.archives = archives;
        this.egressHost = egressHost;
        this.keyFile = keyFile;
        this.aeronDir = aeronDir;
        this.leaderPresent = leaderPresent;
    }

    @Override
    public IdleStrategy newIdleStrategy()
    {
        return WakeupGroup.of(aeronDir).newAgent((streamId) -> EventStream.STREAM_ID == streamId);
    }

    @Override
    public Tail open(final long chainId, final Checkpoint checkpoint, final EventHandler handler)
    {
        final EventTail tail = EventTail.launch(new EventTail.Context()
            .archives(archives)
            .responseHost(egressHost)
            .keyFile(keyFile)
            .aeronDirectoryName(aeronDir)
            .checkpoint(checkpoint)
            .chainId(chainId)
            .leaderPresent(leaderPresent)
            .errorHandler((ex) -> LOG.warn("tail: {}", ex.toString()))
            .handler(handler));
        return new Tail()
        {
            @Override
            public int poll(final int limit)
            {
                return tail.poll(limit);
            }

            @Override
            public int currentNode()
            {
                return tail.currentNode();
            }

            @Override
            public void close()
            {
                tail.close();
            }
        };
    }
}
