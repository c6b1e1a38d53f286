package io.lockstep.node;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.node.backup.BackupStore;
import io.lockstep.node.backup.NodeEventSource;
import io.lockstep.node.backup.RoomGuard;
import io.lockstep.node.backup.SegmentCollector;
import io.lockstep.node.integrity.HistoryFetcher;
import io.lockstep.node.storage.HistoryMarker;
import io.lockstep.node.storage.NodeRebuilder;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.SettingsException;
import io.lockstep.status.NodeStatus;
import io.lockstep.util.UncheckedIo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Takes an online backup of a running cluster into a directory. Any node can start with a copy of that directory as its
 * {@code data.dir}.
 */
@Command(name = "NodeBackup", mixinStandardHelpOptions = true,
    description = "Copies the data of the running nodes into a new folder while trading continues. The command " +
        "\"lockstep restore\" restores it.")
public final class NodeBackup implements Callable<Integer>
{
    private static final int FIRST_PORT = 20_000;
    private static final int LAST_PORT = 32_000;
    private static final int PORTS = 6;
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    @Option(names = "--reserve-mb", paramLabel = "N", description = RoomGuard.OPTION_HELP)
    private Long reserveMb;

    @Parameters(paramLabel = "CONFIG.properties", description = "Of any node.")
    private Path config;

    @Parameters(paramLabel = "FOLDER")
    private Path target;

    private NodeBackup()
    {
    }

    public static void main(final String[] args)
    {
        ProcessBootstrap.logAsTool();
        System.exit(NodeTool.of(new NodeBackup(), (ex) -> NodeLog.LOG.error("backup failed", ex)).execute(args));
    }

    @Override
    public Integer call() throws IOException
    {
        run(NodeConfiguration.read(config), target.toAbsolutePath(), reserveMb);
        System.out.println("backup: " + target.toAbsolutePath());
        return 0;
    }

    /**
     * Takes a backup that shares nothing with others, and is durable on return.
     *
     * @param node the configuration of any cluster node on this machine.
     * @param folder the target directory, created if missing.
     * @throws SettingsException if the directory is not empty.
     */
    public static void run(final NodeConfiguration node, final Path folder) throws IOException
    {
        run(node, folder, null);
    }

    static void run(final NodeConfiguration node, final Path folder, final Long reserveMb) throws IOException
    {
        Files.createDirectories(folder);
        if (!UncheckedIo.list(folder).isEmpty())
        {
            throw new SettingsException("folder must be empty: " + folder);
        }
        try
        {
            final RoomGuard room = new RoomGuard(folder, node.dataDir(), node.diskReservePercent() > 0, reserveMb);
            copy(node, folder, null, room, false);
        }
        catch (final RoomGuard.NoRoomException ex)
        {
            NodeRebuilder.discardIncomplete(folder);
            throw ex;
        }
        DurableFiles.sync(folder.toAbsolutePath().getParent());
    }

    /**
     * Fills an empty folder. The snapshot and the log come first, so the time that older events take does not matter.
     *
     * @param store shares segments between backups; may be null.
     */
    static SegmentCollector.Result copy(
        final NodeConfiguration node, final Path folder, final BackupStore store, final RoomGuard room,
        final boolean isRecheck) throws IOException
    {
        room.require(0);
        final SegmentCollector.Result result;
        try (BackupPorts ports = new BackupPorts(node.self().host(), node.udp());
            DetachedArchive archive = new DetachedArchive(asMember(node, ports.member(), folder),
                (ex) -> NodeLog.LOG.warn("error during backup: {}", ex.getMessage()));
            NodeEventSource nodes = new NodeEventSource(node.members().stream()
                .<Supplier<AeronArchive>>map((member) -> () -> archive.connect(member, CONNECT_TIMEOUT_NS)).toList(),
                archive.storage().replicationChannel()))
        {
            NodeRebuilder.beginCopy(
                archive.storage(), () -> HistoryFetcher.snapshotEventPosition(folder), () -> room.require(0));
            archive.closeArchive();
            result = new SegmentCollector(folder, nodes, store, room).collect(isRecheck);
            requireHistory(archive.storage(), folder);
        }
        NodeRebuilder.markComplete(folder);
        return result;
    }

    /**
     * Fails if the backup lacks events that a node is still fetching. The only node with all events may have stopped
     * during the backup, and the events that the others lack then look as if they were purged.
     */
    private static void requireHistory(final StorageContext storage, final Path folder) throws IOException
    {
        final var events = CatalogImage.read(folder.resolve(StorageContext.ARCHIVE_FOLDER)).newestEvents();
        requireHistory(storage.peerStatuses(), HistoryMarker.positions(storage.askPeers(HistoryMarker.PAGE)),
            events.startPosition(), events.files().fileLength());
    }

    /** @param wanted the first event position that each node holds, or still fetches. */
    static void requireHistory(
        final List<NodeStatus> nodes, final List<Long> wanted, final long startPosition, final long segmentLength)
        throws IOException
    {
        if (nodes.stream().anyMatch(NodeStatus::lacksHistory) &&
            wanted.stream().anyMatch((position) -> position + segmentLength <= startPosition))
        {
            throw new IOException("the backup lacks the events before position " + startPosition +
                ", which a node is still fetching; repeat it when one has missingHistoryBytes 0");
        }
    }

    /** Configures the backup as an extra member that talks to the nodes but never joins the cluster. */
    private static NodeConfiguration asMember(
        final NodeConfiguration node, final NodeConfiguration.Member self, final Path folder)
    {
        final List<NodeConfiguration.Member> members = new ArrayList<>(node.members());
        members.add(self);
        return new NodeConfiguration(
            node.members().size(), members, folder, node.aeronDirectoryName() + "-backup", node.profile(),
            node.idleMode(), node.groupCommit(), node.udp(), node.httpHost(), 0, node.principalsFile(),
            NodeConfiguration.Upkeep.NONE, NodeConfiguration.Tuning.NONE, node.peers(),
            node.diskReservePercent(), node.sessionLimits());
    }

    static int findPorts(final String host)
    {
        int port;
        do
        {
            port = ThreadLocalRandom.current().nextInt(FIRST_PORT, LAST_PORT);
        }
        while (!areFree(host, port));
        return port;
    }

    private static boolean areFree(final String host, final int first)
    {
        for (int port = first; port < first + PORTS; port++)
        {
            try (DatagramSocket socket = new DatagramSocket(null))
            {
                socket.bind(new InetSocketAddress(host, port));
            }
            catch (final IOException ex)
            {
                return false;
            }
        }
        return true;
    }
}
