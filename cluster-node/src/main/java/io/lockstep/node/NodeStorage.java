package io.lockstep.node;

import io.lockstep.net.StatusServer;
import io.lockstep.node.integrity.FolderFrameSource;
import io.lockstep.node.integrity.FrameProtocol;
import io.lockstep.node.integrity.FrameServer;
import io.lockstep.node.integrity.FrameSource;
import io.lockstep.node.integrity.IntegrityStatus;
import io.lockstep.node.integrity.StorageRepairer;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.node.security.Principals;
import io.lockstep.node.storage.DataDirLock;
import io.lockstep.node.storage.RestoreGuard;

import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A node's locked data directory, with the peers that can repair it, and the pages through which it repairs them. */
public final class NodeStorage implements AutoCloseable
{
    /** The page with the log position that each peer is known to have reached, after a line with the restore id. */
    static final String POSITIONS_PAGE = "/positions";

    private static final int FRAMES_TIMEOUT_MS = 5_000;

    private final IntegrityStatus status = new IntegrityStatus();
    private final NodeConfiguration configuration;
    private final DataDirLock lock;

    NodeStorage(final NodeConfiguration configuration)
    {
        this.configuration = configuration;
        lock = new DataDirLock(configuration.dataDir());
    }

    /** The other members as sources of frames. */
    public static List<FrameSource> peersOf(final NodeConfiguration configuration)
    {
        final FrameProtocol protocol = protocol(configuration);
        return IntStream.range(0, configuration.members().size()).filter((id) -> id != configuration.nodeId())
            .mapToObj((id) -> protocol.client("node " + id, (path) ->
            {
                try (InputStream body = PeerHttpClient.open(configuration.members().get(id), path, FRAMES_TIMEOUT_MS))
                {
                    return body.readAllBytes();
                }
            }))
            .toList();
    }

    private static FrameProtocol protocol(final NodeConfiguration configuration)
    {
        return new FrameProtocol(Principals.read(configuration.principalsFile()).deriveNodeKeys("frames"));
    }

    IntegrityStatus status()
    {
        return status;
    }

    StorageRepairer newRepairer()
    {
        return new StorageRepairer(configuration.dataDir(), peersOf(configuration), status);
    }

    /** @param onDamage receives the name of a segment in which a peer's request has met damage. */
    void addPages(final StatusServer server, final Consumer<String> onDamage)
    {
        server.page(POSITIONS_PAGE, StatusServer.TEXT, this::positions).handle(FrameProtocol.PAGE,
            new FrameServer(protocol(configuration), new FolderFrameSource(configuration.dataDir(), onDamage)));
    }

    private String positions()
    {
        final Watermark watermark = Watermark.read(configuration.dataDir());
        return RestoreGuard.id(configuration.dataDir()) + "\n" + PeerHttpClient.text(
            IntStream.range(0, configuration.members().size()).boxed()
            .collect(Collectors.toMap(Long::valueOf, watermark::peerPosition)));
    }

    /** Whether a peer has this node's restore id. False if it does not answer, or is of an earlier release. */
    static boolean hasSameHistory(final NodeConfiguration configuration, final int peerId)
    {
        return PeerHttpClient.get(configuration.members().get(peerId), POSITIONS_PAGE)
            .startsWith(RestoreGuard.id(configuration.dataDir()) + "\n");
    }

    /** The highest log position at which a peer of the same history has seen this node; 0 if none answers. */
    long positionSeenByPeers()
    {
        final String history = RestoreGuard.id(configuration.dataDir()) + "\n";
        return configuration.members().stream().filter((member) -> member != configuration.self())
            .map((member) -> PeerHttpClient.get(member, POSITIONS_PAGE)).filter((page) -> page.startsWith(history))
            .map((page) -> PeerHttpClient.numbers(page.substring(history.length())))
            .mapToLong((positions) -> positions.getOrDefault((long)configuration.nodeId(), 0L)).max().orElse(0);
    }

    @Override
    public void close()
    {
        lock.close();
    }
}
