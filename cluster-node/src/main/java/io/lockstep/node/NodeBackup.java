package io.lockstep.node;

import io.lockstep.node.storage.NodeRebuilder;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.SettingsException;
import io.lockstep.util.UncheckedIo;
import picocli.CommandLine.Command;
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

    @Parameters(paramLabel = "CONFIG.properties", description = "Of any node.")
    private Path config;

    @Parameters(paramLabel = "FOLDER")
    private Path target;

    private NodeBackup()
    {
    }

    public static void main(final String[] args)
    {
        System.exit(NodeTool.of(new NodeBackup(), (ex) -> NodeLog.LOG.error("backup failed", ex)).execute(args));
    }

    @Override
    public Integer call() throws IOException
    {
        run(NodeConfiguration.read(config), target.toAbsolutePath());
        System.out.println("backup: " + target.toAbsolutePath());
        return 0;
    }

    /**
     * Takes a backup, which is durable on return.
     *
     * @param node the configuration of any cluster node on this machine.
     * @param folder the target directory, created if missing.
     * @throws SettingsException if the directory is not empty.
     */
    public static void run(final NodeConfiguration node, final Path folder) throws IOException
    {
        Files.createDirectories(folder);
        if (!UncheckedIo.list(folder).isEmpty())
        {
            throw new SettingsException("folder must be empty: " + folder);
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
