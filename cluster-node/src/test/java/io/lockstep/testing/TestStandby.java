package io.lockstep.testing;

import io.lockstep.node.standby.Standby;
import io.lockstep.node.standby.StandbyConfiguration;
import io.lockstep.node.standby.StandbyState;
import io.lockstep.node.standby.StandbyStatus;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A standby of a {@link TestCluster} in this JVM. Its data lies beside the nodes'. */
public final class TestStandby implements AutoCloseable
{
    private final TestCluster cluster;
    private final StandbyConfiguration configuration;
    private Standby standby;

    /** Starts the standby. */
    public TestStandby(final TestCluster cluster)
    {
        this(cluster, properties(cluster));
    }

    public TestStandby(final TestCluster cluster, final Properties properties)
    {
        this.cluster = cluster;
        configuration = StandbyConfiguration.of(properties);
        start();
    }

    public static Properties properties(final TestCluster cluster)
    {
        final Properties node = cluster.properties(0);
        final Properties properties = new Properties();
        properties.setProperty("cluster.members", node.getProperty("cluster.members"));
        properties.setProperty("principals.file", node.getProperty("principals.file"));
        properties.setProperty("standby.host", "127.0.0.1");
        properties.setProperty("fence.payouts", "true");
        properties.setProperty("standby.port", Integer.toString(cluster.freePort()));
        properties.setProperty("data.dir", cluster.dataDir(0).resolveSibling("standby").toString());
        properties.setProperty("aeron.dir", node.getProperty("aeron.dir") + "-standby");
        return properties;
    }

    public void start()
    {
        standby = new Standby(configuration);
    }

    public StandbyConfiguration configuration()
    {
        return configuration;
    }

    public StandbyStatus status()
    {
        return standby.status();
    }

    public void await(final String what, final Predicate<StandbyStatus> condition)
    {
        Await.until(() -> what + ": " + status(), () -> condition.test(status()));
    }

    /** Waits until the standby holds all that the leader has applied. */
    public void awaitLog()
    {
        final long position = cluster.node(cluster.awaitReady()).status().logPosition();
        await("the standby reaches " + position,
            (status) -> StandbyState.FOLLOWING == status.state() && status.logPosition() >= position);
    }

    /** Takes a snapshot, and waits until the standby has it. */
    public void copySnapshot(final TestClient client)
    {
        final long position = cluster.node(cluster.awaitReady()).status().logPosition();
        Await.until("a snapshot is accepted", client::requestSnapshot);
        await("the standby has a snapshot after " + position, (status) -> status.snapshotPosition() > position);
    }

    /** The names of the segment files of the replica. */
    public List<String> segments()
    {
        final String[] names = configuration.dataDir().resolve("replica/archive").toFile().list();
        return Stream.of(names).filter((name) -> name.endsWith(".rec")).sorted().toList();
    }

    public String metricsUrl()
    {
        return "http://127.0.0.1:" + standby.httpPort() + "/metrics";
    }

    @Override
    public void close()
    {
        stop();
    }

    public void stop()
    {
        CloseHelper.close(standby);
        standby = null;
    }
}
