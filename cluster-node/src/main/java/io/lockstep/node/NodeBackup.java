package io.lockstep.node;

import io.lockstep.node.storage.NodeRebuilder;
import io.lockstep.restore.DurableFiles;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Takes an online backup of a running cluster into a directory. Any node can start with a copy of that directory as its
 * {@code data.dir}.
 */
public final class NodeBackup
{
    private static final int FIRST_PORT = 20_000;
    private static final int LAST_PORT = 32_000;
    private static final int PORTS = 6;

    private NodeBackup()
    {
    }

    /**
     * Takes a backup. Exits with 0 on success, 1 on failure and 2 on a usage error.
     *
     * @param args the configuration file of any node, and the target directory.
     */
    public static void main(final String[] args)
    {
        if (2 != args.length)
        {
            System.err.println("Usage: NodeBackup CONFIG.properties FOLDER\n" +
                "Copies the data of the running nodes into a new folder while trading continues.\n" +
                "The command \"lockstep restore\" restores it.");
            System.exit(2);
        }
        try
        {
            run(NodeConfiguration.read(Path.of(args[0])), Path.of(args[1]).toAbsolutePath());
            System.exit(0);
        }
        catch (final ConfigurationException ex)
        {
            System.err.println(ex.getMessage());
            System.exit(2);
        }
        catch (final IOException | RuntimeException ex)
        {
            NodeLog.LOG.error("backup failed", ex);
            System.exit(1);
        }
    }

    /**
     * Takes a backup, which is durable on return.
     *
     * @param node the configuration of any cluster node on this machine.
     * @param folder the target directory, created if missing.
     * @throws ConfigurationException if the directory is not empty.
     */
    public static void run(final NodeConfiguration node, final Path folder) throws IOException
    {
        Files.createDirectories(folder);
        try (Stream<Path> files = Files.list(folder))
        {
            if (files.findAny().isPresent())
            {
                throw new ConfigurationException("folder must be empty: " + folder);
            }
        }
        try (BackupPorts ports = new BackupPorts(node.self().host(), node.udp());
            DetachedArchive archive = new DetachedArchive(asMember(node, ports.member(), folder),
                (ex) -> NodeLog.LOG.warn("error during backup: {}", ex.getMessage())))
        {
            NodeRebuilder.copy(archive.storage());
        }
        // The profile fast fsyncs nothing, and neither profile fsyncs the removal of the mark of an incomplete copy.
        DurableFiles.syncTree(folder);
        DurableFiles.sync(folder.toAbsolutePath().getParent());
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
            NodeConfiguration.Upkeep.NONE, NodeConfiguration.Tuning.NONE, node.peers());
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
