package io.lockstep.deploy.released;

import io.aeron.cluster.RecordingLog;
import io.lockstep.deploy.Lockstep;
import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.Progress;
import io.lockstep.restore.testing.TarExtractor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

/** Unpacks and starts the instances that releases have left. */
final class ReleasedFiles
{
    static final Path FOLDER = Path.of("..", "..", "cluster-node", "src", "test", "resources", "released");
    static final Set<String> NODES = Set.of("node0", "node1", "node2");


    private ReleasedFiles()
    {
    }

    static void unpack(final String name, final Path to) throws IOException
    {
        TarExtractor.extract(FOLDER.resolve(name), to);
    }

    /** No data depends on the ports or on the profile. */
    static LocalExchange onFreePorts(final Instance instance)
    {
        final InstanceSettings released = instance.settings();
        instance.save(new InstanceSettings(
            Ports.pickFree(), InstanceSettings.Profile.FAST, released.chainId(), released.kafkaClusterId(),
            OptionalLong.empty(), released.stores(), false));
        return new LocalExchange(SourceTree.find(), instance, new Progress(System.out), new SbeGenesis());
    }

    static void invalidateSnapshots(final Instance instance)
    {
        for (final String node : NODES)
        {
            try (RecordingLog log = new RecordingLog(instance.data(node).resolve("cluster").toFile(), false))
            {
                assertTrue(log.invalidateLatestSnapshot(), "a snapshot was there");
            }
        }
    }

    /** Runs a command of the launcher, which must succeed. */
    static void run(final Object... arguments)
    {
        final String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
        assertEquals(0, Lockstep.commandLine().execute(words), String.join(" ", words));
    }

    /** Skips the test on a machine without a Java for Cassandra. */
    static void requireCassandra()
    {
        try
        {
            JavaHomes.cassandra(System.getenv());
        }
        catch (final CommandFailure ex)
        {
            abort("no Java 17, on which alone Cassandra runs");
        }
    }

    /** Starts all but the gateway. */
    static void startWithStores(final LocalExchange exchange)
    {
        requireCassandra();
        // One after the other: each has the time that the launcher gives to all.
        exchange.up(Set.of(Instance.CASSANDRA));
        exchange.up(Set.of(Instance.KAFKA));
        exchange.up(NODES);
        exchange.up(Set.of(Instance.BRIDGE));
    }
}
