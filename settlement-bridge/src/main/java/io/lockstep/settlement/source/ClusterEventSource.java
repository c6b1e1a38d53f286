package io.lockstep.settlement.source;

import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.EventTail;
import io.lockstep.client.PrincipalKey;
import io.lockstep.client.SnapshotRecording;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.sbe.archive.EventFileName;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.SnapshotEndDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableBoolean;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.ObjIntConsumer;

/** An {@link EventSource} that reads the event stream from the event archive and the nodes. */
public final class ClusterEventSource implements EventSource
{
    public static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private static final Logger LOG = LoggerFactory.getLogger(ClusterEventSource.class);
    private static final int MAX_PROBES = 3;

    private final String archives;
    private final Path eventArchive;
    private final String egressHost;
    private final Path keyFile;
    private final String aeronDir;
    private final BooleanSupplier leaderPresent;

    /**
     * @param archives the nodes' archive endpoints.
     * @param eventArchive the folder with the events that the nodes have deleted, or null.
     * @param egressHost address of this process, to which the nodes send.
     * @param leaderPresent whether the cluster has a leader; without one, a lagging node may just be starting.
     */
    public ClusterEventSource(
        final String archives,
        final Path eventArchive,
        final String egressHost,
        final Path keyFile,
        final String aeronDir,
        final BooleanSupplier leaderPresent)
    {
        this.archives = archives;
        this.eventArchive = eventArchive;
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

    /** Uses the first event of an archive file as the checkpoint, skipping files of a lost history. */
    @Override
    public Checkpoint checkpointUpTo(final long eventSeq)
    {
        if (null == eventArchive)
        {
            return Checkpoint.START;
        }
        final EventArchive archive = new EventArchive(eventArchive);
        try
        {
            for (final EventFileName name : archive.newestUpTo(eventSeq, MAX_PROBES))
            {
                final EventFile file = archive.read(name);
                file.next();
                final Checkpoint first = new Checkpoint(name.firstSeq(), file.position(), name.firstHash());
                if (null == ChainProbe.mismatch(this, first))
                {
                    return first;
                }
            }
        }
        catch (final IOException ex)
        {
            LOG.warn("the event archive has no checkpoint for event {}: {}", eventSeq, ex.toString());
        }
        return Checkpoint.START;
    }

    @Override
    public boolean readSnapshot(final ObjIntConsumer<DirectBuffer> handler)
    {
        AeronException failure = null;
        for (final String endpoint : archives.split(","))
        {
            try (AeronArchive archive = connect(endpoint))
            {
                final Optional<SnapshotRecording> newest =
                    SnapshotRecording.newestFirst(archive).stream().filter(this::isWhole).findFirst();
                newest.ifPresent((snapshot) -> snapshot.replay(egressHost, handler, () -> false));
                return newest.isPresent();
            }
            catch (final AeronException ex)
            {
                failure = ex;
            }
        }
        throw failure;
    }

    private boolean isWhole(final SnapshotRecording snapshot)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final MutableBoolean hasEnd = new MutableBoolean();
        snapshot.replay(egressHost, (buffer, offset) ->
            hasEnd.set(SnapshotEndDecoder.TEMPLATE_ID == header.wrap(buffer, offset).templateId()), hasEnd::get);
        return hasEnd.get();
    }

    /** Connects to a node's Aeron archive. The caller closes the connection. */
    public AeronArchive connect(final String endpoint)
    {
        return AeronArchive.connect(new AeronArchive.Context()
            .aeronDirectoryName(aeronDir)
            .controlRequestChannel("aeron:udp?endpoint=" + endpoint)
            .controlResponseChannel("aeron:udp?endpoint=" + egressHost + ":0")
            .messageTimeoutNs(ANSWER_TIMEOUT_NS)
            .credentialsSupplier(PrincipalKey.read(keyFile)));
    }

    @Override
    public Tail open(final long chainId, final Checkpoint checkpoint, final EventHandler handler)
    {
        final AtomicReference<String> problem = new AtomicReference<>("");
        final EventTail tail = EventTail.launch(new EventTail.Context()
            .archives(archives)
            .eventArchive(eventArchive)
            .responseHost(egressHost)
            .keyFile(keyFile)
            .aeronDirectoryName(aeronDir)
            .checkpoint(checkpoint)
            .chainId(chainId)
            .leaderPresent(leaderPresent)
            .errorHandler((ex) ->
            {
                problem.set("; last, the tail " + String.valueOf(ex.getMessage()).replaceFirst("^WARN - ", ""));
                LOG.warn("tail: {}", ex.toString());
            })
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
            public String lastProblem()
            {
                return problem.get();
            }

            @Override
            public String refusal()
            {
                return tail.refusal();
            }

            @Override
            public void close()
            {
                tail.close();
            }
        };
    }
}
