package io.lockstep.settlement.verify;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.sbe.EventStream;
import io.lockstep.settlement.source.ClusterEventSource;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.util.Recording;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads one node's recorded events from its Aeron archive. Single-threaded. */
public final class NodeArchiveReader implements NodeEventSource
{
    private final String endpoint;
    private final Path eventArchive;
    private final String egressHost;
    private final Path keyFile;
    private final String aeronDir;

    /** Reads only what the node itself has. */
    public NodeArchiveReader(final String endpoint, final String egressHost, final Path keyFile, final String aeronDir)
    {
        this(endpoint, null, egressHost, keyFile, aeronDir);
    }

    /** @param eventArchive the folder with the events that the node has deleted, or null. */
    NodeArchiveReader(
        final String endpoint,
        final Path eventArchive,
        final String egressHost,
        final Path keyFile,
        final String aeronDir)
    {
        this.eventArchive = eventArchive;
        this.endpoint = endpoint;
        this.egressHost = egressHost;
        this.keyFile = keyFile;
        this.aeronDir = aeronDir;
    }

    /** Connects to the node's Aeron archive. The caller closes the connection. */
    public AeronArchive connect()
    {
        return source().connect(endpoint);
    }

    private ClusterEventSource source()
    {
        return new ClusterEventSource(endpoint, eventArchive, egressHost, keyFile, aeronDir, () -> false);
    }

    @Override
    public long recordedPosition() throws TimeoutException
    {
        try (AeronArchive archive = connect())
        {
            return Recording.list(archive, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID).stream()
                .mapToLong((recording) -> archive.getMaxRecordedPosition(recording.id())).reduce(0, Math::max);
        }
        catch (final io.aeron.exceptions.TimeoutException ex)
        {
            // Aeron's message describes its publication, which does not help an operator.
            throw new TimeoutException("no response from " + endpoint + " for " +
                TimeUnit.NANOSECONDS.toSeconds(ClusterEventSource.ANSWER_TIMEOUT_NS) + " s");
        }
    }

    @Override
    public long startPosition()
    {
        if (null != eventArchive)
        {
            return 0;
        }
        try (AeronArchive archive = connect())
        {
            return Recording.list(archive, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID).stream()
                .mapToLong(Recording::startPosition).min().orElse(0);
        }
    }

    @Override
    public EventSource.Tail open(final Checkpoint checkpoint, final EventHandler handler)
    {
        return source().open(0, checkpoint, handler);
    }
}
