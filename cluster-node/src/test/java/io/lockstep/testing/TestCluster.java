package io.lockstep.testing;

import io.aeron.cluster.service.Cluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.clock.SlewedClock;
import io.lockstep.node.ExchangeNode;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.node.SnapshotMode;
import io.lockstep.node.clock.ClockSettings;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.service.ExchangeClusteredService;
import io.lockstep.service.status.ServiceStatus;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;

/**
 * A real cluster in this JVM: nodes as they run in production but for their folders, and a media driver for clients.
 * Everything is under {@code java.io.tmpdir} and shared memory and is deleted on close. One thread.
 */
public final class TestCluster implements AutoCloseable
{
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final Set<String> OPEN_NAMES = ConcurrentHashMap.newKeySet();

    private final List<AutoCloseable> clients = new ArrayList<>();
    private final String name = ProcessHandle.current().pid() + "-" + COUNT.incrementAndGet();
    private final Path baseDir;
    private final Path principalsFile;
    private final int[] basePorts;
    private final ExchangeNode[] nodes;
    private final AtomicLongArray clockOffsetsNs;
    private final MediaDriver clientDriver;
    private NodeConfiguration.Upkeep upkeep = NodeConfiguration.Upkeep.NONE;
    private String datagramBytes = "1408";
    private Map<String, String> moreKeys = Map.of();
    private String profile = "fast";
    private String leaderTimeoutMs = "1000";
    private long clockHoldNs = ClockSettings.DEFAULT.minHoldNs();

    private TestCluster(final int nodeCount)
    {
        // Only a full collection frees the off-heap memory of closed nodes, and the small heap never needs one.
        // Its pause must not cause an election in a concurrent test.
        if (OPEN_NAMES.isEmpty())
        {
            System.gc();
        }
        OPEN_NAMES.add(name);
        try
        {
            baseDir = Files.createTempDirectory("lockstep-cluster-");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        principalsFile = TestPrincipals.writePrincipalsFile(baseDir);
        basePorts = new int[nodeCount];
        for (int i = 0; i < nodeCount; i++)
        {
            do
            {
                basePorts[i] = TestPorts.findBase();
            }
            while (isTaken(i));
        }
        nodes = new ExchangeNode[nodeCount];
        clockOffsetsNs = new AtomicLongArray(nodeCount);
        clientDriver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(aeronDirectoryName("client"))
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new BackoffIdleStrategy(1, 1, 1_000, 100_000)));
    }

    private boolean isTaken(final int index)
    {
        for (int i = 0; i < index; i++)
        {
            if (basePorts[i] == basePorts[index])
            {
                return true;
            }
        }
        return false;
    }

    private String aeronDirectoryName(final String who)
    {
        final File shm = new File("/dev/shm");
        final File parent = shm.isDirectory() ? shm : baseDir.toFile();
        return new File(parent, "lockstep-test-" + name + "-" + who).getPath();
    }

    /**
     * Start a cluster and wait until it has a leader.
     *
     * @param nodeCount number of nodes.
     * @return the cluster.
     */
    public static TestCluster launch(final int nodeCount)
    {
        final TestCluster cluster = new TestCluster(nodeCount);
        try
        {
            for (int i = 0; i < nodeCount; i++)
            {
                cluster.start(i);
            }
            cluster.awaitReady();
            return cluster;
        }
        catch (final Throwable ex)
        {
            cluster.close();
            throw ex;
        }
    }

    /**
     * Ports and folders for a cluster whose nodes are started elsewhere, or later.
     *
     * @param nodeCount number of nodes.
     * @return the cluster, no node of which runs.
     */
    public static TestCluster prepare(final int nodeCount)
    {
        return new TestCluster(nodeCount);
    }

    /**
     * @return a port that nobody uses.
     */
    public int freePort()
    {
        return TestPorts.findBase();
    }

    /**
     * @param nodeId of a node that is not running.
     */
    public void start(final int nodeId)
    {
        nodes[nodeId] = ExchangeNode.launchWithClock(configuration(nodeId),
            new ClockSettings(() -> SlewedClock.systemNs() + clockOffsetsNs.get(nodeId), clockHoldNs));
    }

    /** Has nodes that are started from now on follow a step of the majority's clocks at once. */
    public void followClocksAtOnce()
    {
        clockHoldNs = 0;
    }

    /** Sets a node's system clock to the real time plus the offset. The node may be running. */
    public void setClock(final int nodeId, final Duration offset)
    {
        clockOffsetsNs.set(nodeId, offset.toNanos());
    }

    /**
     * @param nodeId  of a node that is not running.
     * @param service that it runs.
     */
    public void start(final int nodeId, final Function<ServiceStatus, ExchangeClusteredService> service)
    {
        nodes[nodeId] = ExchangeNode.launch(configuration(nodeId), service);
    }

    private NodeConfiguration configuration(final int nodeId)
    {
        final NodeConfiguration read = NodeConfiguration.of(properties(nodeId));
        upkeep = new NodeConfiguration.Upkeep(
            upkeep.snapshotInterval(), upkeep.snapshotMode(), upkeep.eventRetention(), upkeep.eventArchive(),
            upkeep.scrubMegabytesPerSecond(), read.upkeep().compressesArchive(), read.upkeep().peerLogBytes());
        return new NodeConfiguration(
            read.nodeId(), read.members(), read.dataDir(), read.aeronDirectoryName(), read.profile(),
            read.idleMode(), read.groupCommit(), read.udp(), read.httpHost(), read.httpPort(),
            read.principalsFile(), upkeep, read.tuning(), read.peers(),
            read.diskReservePercent(), read.sessionLimits());
    }

    /**
     * Have nodes that are started from now on take snapshots by themselves, which they don't otherwise.
     *
     * @param interval between snapshots, shorter than a configuration can say; zero for never.
     */
    public void snapshotEvery(final Duration interval)
    {
        upkeep = new NodeConfiguration.Upkeep(
            interval, upkeep.snapshotMode(), upkeep.eventRetention(), upkeep.eventArchive(),
            upkeep.scrubMegabytesPerSecond(), upkeep.compressesArchive(), upkeep.peerLogBytes());
    }

    /**
     * @param mode in which nodes that are started from now on take snapshots by themselves.
     */
    public void snapshotMode(final SnapshotMode mode)
    {
        upkeep = new NodeConfiguration.Upkeep(
            upkeep.snapshotInterval(), mode, upkeep.eventRetention(), upkeep.eventArchive(),
            upkeep.scrubMegabytesPerSecond(), upkeep.compressesArchive(), upkeep.peerLogBytes());
    }

    /**
     * Have nodes that are started from now on force everything to the disk, as an exchange with money does.
     */
    public void forceToDisk()
    {
        profile = "durable";
    }

    /**
     * Have nodes that are started from now on wait longer, or shorter, for a leader that is silent.
     *
     * @param timeout after which they elect another.
     */
    public void leaderTimeout(final Duration timeout)
    {
        leaderTimeoutMs = Long.toString(timeout.toMillis());
    }

    /**
     * Have nodes that are started from now on delete events as soon as nobody needs them, and not only after days.
     */
    public void deleteUnneededEvents()
    {
        upkeep = new NodeConfiguration.Upkeep(
            upkeep.snapshotInterval(), upkeep.snapshotMode(), Duration.ZERO, upkeep.eventArchive(),
            upkeep.scrubMegabytesPerSecond(), upkeep.compressesArchive(), upkeep.peerLogBytes());
    }

    /** Have nodes that are started from now on copy their events into this folder. */
    public void archiveEventsIn(final Path dir)
    {
        upkeep = new NodeConfiguration.Upkeep(
            upkeep.snapshotInterval(), upkeep.snapshotMode(), upkeep.eventRetention(), dir,
            upkeep.scrubMegabytesPerSecond(), upkeep.compressesArchive(), upkeep.peerLogBytes());
    }

    /**
     * Have nodes that are started from now on send larger datagrams, as an operator may who changes the network.
     *
     * @param bytes of the greatest datagram.
     */
    public void sendDatagramsOf(final int bytes)
    {
        datagramBytes = Integer.toString(bytes);
    }

    /** Sets further configuration keys for the nodes that are started from now on. */
    public void configure(final Map<String, String> keys)
    {
        moreKeys = keys;
    }

    /**
     * @param nodeId of a node.
     * @return its configuration.
     */
    public Properties properties(final int nodeId)
    {
        final StringBuilder members = new StringBuilder();
        for (final int basePort : basePorts)
        {
            members.append(members.isEmpty() ? "" : ",").append("127.0.0.1:").append(basePort);
        }
        final Properties properties = new Properties();
        properties.setProperty("node.id", "" + nodeId);
        properties.setProperty("cluster.members", members.toString());
        properties.setProperty("data.dir", dataDir(nodeId).toString());
        properties.setProperty("aeron.dir", aeronDirectoryName("node" + nodeId));
        properties.setProperty("profile", profile);
        properties.setProperty("datagram.bytes", datagramBytes);
        properties.setProperty("leader.timeout.ms", leaderTimeoutMs);
        properties.setProperty("principals.file", principalsFile.toString());
        properties.putAll(moreKeys);
        return properties;
    }

    /**
     * @param nodeId of a running node, that ends as it does on a signal.
     */
    public void stop(final int nodeId)
    {
        nodes[nodeId].close();
        nodes[nodeId] = null;
    }

    /**
     * @param nodeId of a running node, whose media driver is pulled from under it.
     */
    public void kill(final int nodeId)
    {
        nodes[nodeId].abort();
        nodes[nodeId] = null;
    }

    /**
     * @param nodeId of a node that need not run.
     * @return its data folder.
     */
    public Path dataDir(final int nodeId)
    {
        return baseDir.resolve("node" + nodeId);
    }

    /**
     * @param nodeId of a node that is not running, whose disk is lost.
     */
    public void wipe(final int nodeId)
    {
        IoUtil.delete(dataDir(nodeId).toFile(), false);
    }

    /**
     * Cut the event recording of a node, as if the end of it had never reached the disk.
     *
     * @param nodeId   of a node that is not running.
     * @param position of the event stream that is kept.
     */
    public void truncateEvents(final int nodeId, final long position)
    {
        // With a watermark the node would know of the loss, and fetch the events. Release 0.7.0 has none.
        IoUtil.deleteIfExists(dataDir(nodeId).resolve(Watermark.FILE).toFile());
        IoUtil.deleteIfExists(dataDir(nodeId).resolve(NodeDataCopier.METADATA_COPY).toFile());
        RecordedEvents.truncate(
            aeronDirectoryName("node" + nodeId),
            dataDir(nodeId).resolve("archive").toFile(),
            "127.0.0.1:" + (basePorts[nodeId] + 1),
            position);
    }

    /**
     * Put padding behind the events of a node. Older releases left it there when the service stopped inside a command.
     *
     * @param nodeId of a node that is not running.
     */
    public void padEvents(final int nodeId)
    {
        RecordedEvents.pad(
            aeronDirectoryName("node" + nodeId),
            dataDir(nodeId).resolve("archive").toFile(),
            "127.0.0.1:" + (basePorts[nodeId] + 1));
    }

    /**
     * @param nodeId of a node.
     * @return the node, null when it is not running.
     */
    public ExchangeNode node(final int nodeId)
    {
        return nodes[nodeId];
    }

    /**
     * Wait until all running nodes take part and one of them leads.
     *
     * @return id of the leader.
     */
    public int awaitReady()
    {
        Await.until("every node is ready", () ->
        {
            for (final ExchangeNode node : nodes)
            {
                if (null != node && !node.isReady())
                {
                    return false;
                }
            }
            return -1 != leader();
        });
        return leader();
    }

    private int leader()
    {
        for (int i = 0; i < nodes.length; i++)
        {
            if (null != nodes[i] && Cluster.Role.LEADER == nodes[i].role())
            {
                return i;
            }
        }
        return -1;
    }

    /**
     * Wait until all running nodes have come to an event and agree on it.
     *
     * @param eventSeq of the event, the last one.
     */
    public void awaitEvent(final long eventSeq)
    {
        for (int i = 0; i < nodes.length; i++)
        {
            final int nodeId = i;
            if (null != nodes[i])
            {
                Await.until(
                    () -> "node " + nodeId + " comes to event " + eventSeq + ", is at " +
                        nodes[nodeId].status().eventSeq(),
                    () -> nodes[nodeId].status().eventSeq() >= eventSeq);
            }
        }
    }

    /**
     * @return endpoints that clients send commands to: {@code 0=host:port,…}.
     */
    public String ingressEndpoints()
    {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < basePorts.length; i++)
        {
            text.append(text.isEmpty() ? "" : ",").append(i).append("=127.0.0.1:").append(basePorts[i] + 2);
        }
        return text.toString();
    }

    /**
     * @return endpoints of the archives, in order of node ids: {@code host:port,…}.
     */
    public String archiveEndpoints()
    {
        final StringBuilder text = new StringBuilder();
        for (final int basePort : basePorts)
        {
            text.append(text.isEmpty() ? "" : ",").append("127.0.0.1:").append(basePort + 1);
        }
        return text.toString();
    }

    /**
     * @param principalId one of {@link TestPrincipals}.
     * @return its key file.
     */
    public Path keyFile(final String principalId)
    {
        return TestPrincipals.writeKeyFile(baseDir, principalId);
    }

    /**
     * @return folder of the media driver for clients.
     */
    public String clientAeronDirectoryName()
    {
        return clientDriver.aeronDirectoryName();
    }

    /**
     * @param principalId one of {@link TestPrincipals}.
     * @return a connected client, closed with the cluster.
     */
    public TestClient connect(final String principalId)
    {
        return connect(principalId, TestClient.SMALL_TERMS);
    }

    /** @param channelSettings Aeron's parameters of both the ingress and the egress channel. */
    public TestClient connect(final String principalId, final String channelSettings)
    {
        return connect(principalId, channelSettings, null);
    }

    /** As {@link #connect}, with proof of sender. The cluster must have feature level 7. */
    public TestClient connectWithProof(final String principalId)
    {
        return connect(principalId, TestClient.SMALL_TERMS, new ProofSigner());
    }

    private TestClient connect(final String principalId, final String channelSettings, final ProofSigner signer)
    {
        final TestClient client = new TestClient(clientAeronDirectoryName(), ingressEndpoints(), channelSettings,
            principalId, TestPrincipals.secret(principalId), signer);
        clients.add(client);
        return client;
    }

    /**
     * @param nodeId of a running node.
     * @return every event that its archive holds, in order.
     */
    public List<byte[]> recordedEvents(final int nodeId)
    {
        return RecordedEvents.read(
            clientAeronDirectoryName(), archiveEndpoints().split(",")[nodeId], nodes[nodeId].status());
    }

    /**
     * @param nodeId of a running node.
     * @return id of the recording that its events go to.
     */
    public long eventRecording(final int nodeId)
    {
        return RecordedEvents.newest(clientAeronDirectoryName(), archiveEndpoints().split(",")[nodeId]);
    }

    /**
     * @param nodeId of a running node.
     * @return position of the event stream at which its recording begins.
     */
    public long firstEventPosition(final int nodeId)
    {
        return RecordedEvents.firstPosition(clientAeronDirectoryName(), archiveEndpoints().split(",")[nodeId]);
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(clients);
        for (int i = 0; i < nodes.length; i++)
        {
            if (null != nodes[i])
            {
                nodes[i].abort();
            }
        }
        CloseHelper.quietClose(clientDriver);
        IoUtil.delete(baseDir.toFile(), true);
        for (int i = 0; i < nodes.length; i++)
        {
            IoUtil.delete(new File(aeronDirectoryName("node" + i)), true);
        }
        IoUtil.delete(new File(aeronDirectoryName("client")), true);
        OPEN_NAMES.remove(name);
    }
}
