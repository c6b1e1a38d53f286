package io.lockstep.node;

import io.aeron.archive.Archive;
import io.aeron.driver.MediaDriver;
import org.agrona.CloseHelper;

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
 * Copies the data of a running cluster into a folder, while trading goes on. Each node can be started with such a
 * folder as its {@code data.dir}.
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
     * Make a backup. Ends with 0 when it is whole, 1 when it failed, 2 on wrong usage.
     *
     * @param args configuration file of any node, and the folder to make.
     */
    public static void main(final String[] args)
    {
        if (2 != args.length)
        {
            System.err.println("Usage: NodeBackup CONFIG.properties FOLDER\n" +
                "Copies the data of the running nodes into a new folder. Trading goes on.\n" +
                "To restore, stop the nodes and give each a copy of the folder as its data.dir.");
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
            NodeLog.LOG.error("no backup was made", ex);
            System.exit(1);
        }
    }

    /**
     * Make a backup.
     *
     * @param node   configuration of any node of the cluster, on this machine.
     * @param folder that is made, or is empty.
     * @throws IOException            when the folder cannot be used.
     * @throws ConfigurationException when it holds something.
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
        final NodeConfiguration backup = asMember(node, folder);
        final NodeContexts contexts = new NodeContexts(
            backup, Principals.read(node.principalsFile()), new AgentWatch(),
            (ex) -> NodeLog.LOG.warn("while the backup is made: {}", ex.getMessage()), () ->
            {
            });
        final MediaDriver mediaDriver = MediaDriver.launch(contexts.mediaDriver());
        Archive archive = null;
        try
        {
            archive = Archive.launch(contexts.archive());
            NodeRebuild.copy(backup, contexts);
        }
        finally
        {
            CloseHelper.quietCloseAll(archive, mediaDriver);
        }
    }

    /** The backup speaks with the nodes as one more member, which never joins. */
    private static NodeConfiguration asMember(final NodeConfiguration node, final Path folder)
    {
        final List<NodeConfiguration.Member> members = new ArrayList<>(node.members());
        final String host = node.self().host();
        members.add(new NodeConfiguration.Member(host, findPorts(host)));
        return new NodeConfiguration(
            node.members().size(), members, folder, node.aeronDirectoryName() + "-backup", node.profile(),
            node.idleMode(), node.groupCommit(), node.datagramBytes(), node.httpHost(), 0, node.principalsFile(),
            NodeConfiguration.Upkeep.NONE, node.peers());
    }

    private static int findPorts(final String host)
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
