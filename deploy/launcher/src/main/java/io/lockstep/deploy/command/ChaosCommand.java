package io.lockstep.deploy.command;

import io.lockstep.deploy.chaos.ClusterChaos;
import io.lockstep.deploy.chaos.ClusterFaults;
import io.lockstep.deploy.chaos.FaultNumbers;
import io.lockstep.deploy.chaos.Isolation;
import io.lockstep.deploy.chaos.SecuredStores;
import io.lockstep.deploy.chaos.SettlementChaos;
import io.lockstep.deploy.checker.ClientChaos;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.ClassArchives;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.PidFile;
import io.lockstep.deploy.process.Progress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code chaos} command: injects faults into a temporary exchange and checks for lost or duplicated data. */
@Command(
    name = "chaos",
    mixinStandardHelpOptions = true,
    description = "Have parts of an exchange fail on purpose, and count what was lost.")
public final class ChaosCommand implements Runnable
{
    private static final int ROUNDS = 10;
    /** Number of full comparisons of the stores with the events in a long run. */
    private static final int CHECKS = 3;
    /** Internal option, added when the command re-executes itself in private Linux namespaces. */
    private static final String ISOLATED = "--isolated";
    /** Internal option for the control run: power cuts on nodes without fsync, which are expected to lose data. */
    private static final String CONTROL = "--control";
    private static final int CONTROLS = 20;

    @Spec
    private CommandSpec spec;

    ChaosCommand()
    {
    }

    @Override
    public void run()
    {
        throw new ParameterException(spec.commandLine(), "settlement, cluster or clients?");
    }

    @Command(name = "settlement", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start an exchange of its own with a market that trades. Kill the bridge, Kafka, the database " +
            "and the leader, several at a time, empty the stores, and compare every event with what the stores hold. " +
            "Leaves nothing behind. Exit code 0 if nothing was lost, doubled or changed.")
    int settlement(
        @Option(names = "--short", description = "A few faults, in about two minutes.") final boolean isShort,
        @Option(names = "--brokers", paramLabel = "N", defaultValue = "1",
            description = "1 or 3. With 3, the topics have three replicas and single brokers fail: killed, paused, " +
                "slow as a follower, leadership moved, a rolling restart. Default: ${DEFAULT-VALUE}") final int brokers,
        @Option(names = "--cql-nodes", paramLabel = "N", defaultValue = "1",
            description = "1 or 3. With 3, the keyspace has three replicas and single nodes fail: killed, paused, " +
                "slow, a rolling restart. Default: ${DEFAULT-VALUE}") final int cqlNodes,
        @Option(names = "--rounds", paramLabel = "N", defaultValue = "" + ROUNDS,
            description = "Rounds of 20 bridge kills, 3 Kafka faults, 3 database faults and a leader kill; after " +
                "every third, journal, topics and keyspace are emptied. With a replicated store: 6 faults of its " +
                "replicas and a bridge kill. Default: ${DEFAULT-VALUE}") final int rounds,
        @Option(names = "--bridge-kills", paramLabel = "N", description = "So many, whatever the rounds.")
        final Integer bridgeKills,
        @Option(names = "--kafka-faults", paramLabel = "N", description = "The same.") final Integer kafkaFaults,
        @Option(names = "--database-faults", paramLabel = "N", description = "The same.")
        final Integer databaseFaults,
        @Option(names = "--minutes", paramLabel = "N", defaultValue = "600",
            description = "Begin no other fault after so long.") final long minutes,
        @Option(names = "--seed", paramLabel = "N", description = "From which the faults follow. Default: any")
        final Long seed,
        @Option(names = "--dir", paramLabel = "DIR",
            description = "Folder for the instance; must be new or empty. Default: deploy/target/chaos") final Path dir,
        @Mixin final PortOptions ports)
    {
        final StoreLayout stores = new StoreLayout(servers("--brokers", brokers), servers("--cql-nodes", cqlNodes));
        final FaultNumbers rounded = usualFaults(isShort, rounds, stores);
        final FaultNumbers numbers = new FaultNumbers(
            given("--bridge-kills", bridgeKills, rounded.bridgeKills()),
            given("--kafka-faults", kafkaFaults, rounded.kafkaFaults()),
            given("--database-faults", databaseFaults, rounded.databaseFaults()),
            rounded.leaderKills(), rounded.wipes());
        final SourceTree sources = SourceTree.find();
        final Instance instance =
            new Instance(null == dir ? sources.defaultInstanceDir().resolveSibling("chaos") : dir);
        final OwnExchange own = new OwnExchange(sources, instance);
        if (null != dir)
        {
            OwnExchange.requireEmpty(spec, dir);
        }
        if (!isShort)
        {
            System.setProperty(ClassArchives.ALWAYS, "true");
        }
        final long chosen = null == seed ? System.nanoTime() & Integer.MAX_VALUE : seed;
        final Progress progress = new Progress(System.out);
        progress.say("seed " + chosen);
        progress.say("an exchange starts; its messages: " + own.log());
        final boolean isWhole = own.use(InstanceSettings.create(
            ports.given() ? ports.layout(PortLayout.defaults()) : Ports.pickFree(), Profile.FAST)
            .withMarket(chosen).withStores(stores),
            (exchange) ->
            {
                if (stores.isSecured())
                {
                    SecuredStores.start(instance, exchange, progress);
                }
                exchange.up(new TreeSet<>(instance.processNames()));
                if (!isShort)
                {
                    exchange.keepClasses(Set.of(Instance.KAFKA, Instance.CASSANDRA, Instance.BRIDGE));
                }
                return new SettlementChaos(instance, exchange, progress, chosen).run(
                    numbers, isShort ? 1 : CHECKS, System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes));
            });
        if (!isWhole)
        {
            progress.say("the same faults again: --seed " + chosen);
        }
        return isWhole ? 0 : 1;
    }

    @Command(name = "cluster", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start three nodes of its own, and clients that trade without pause. Have the nodes fail, and " +
            "compare every answer with what each node has recorded. Leaves nothing behind. Exit code 0 if nothing " +
            "that was acknowledged is lost or was applied twice, and all nodes have the same state.")
    int cluster(
        @Option(names = "--short", description = "A few faults, in about two minutes.") final boolean isShort,
        @Option(names = "--only", paramLabel = "FAULT=N",
            description = "This fault alone, so often, such as leader-killed=5; may be repeated.")
        final Map<String, Integer> only,
        @Option(names = "--minutes", paramLabel = "N", defaultValue = "600",
            description = "Begin no other fault after so long.") final long minutes,
        @Option(names = "--seed", paramLabel = "N", description = "From which the faults follow. Default: any")
        final Long seed,
        @Option(names = "--dir", paramLabel = "DIR",
            description = "Folder for the instance; must be new or empty. Default: deploy/target/chaos-cluster")
        final Path dir,
        @Option(names = ISOLATED, hidden = true) final boolean isIsolated,
        @Option(names = CONTROL, hidden = true) final boolean isControl,
        @Mixin final PortOptions ports)
    {
        final ClusterFaults faults = faults(isShort, only);
        final SourceTree sources = SourceTree.find();
        final Instance instance =
            new Instance(null == dir ? sources.defaultInstanceDir().resolveSibling("chaos-cluster") : dir);
        final PidFile mark = new PidFile(instance.dir().resolve("unfinished"));
        if (null != dir && !mark.exists())
        {
            OwnExchange.requireEmpty(spec, dir);
        }
        final String reason = isIsolated ? "" : Isolation.reasonMissing();
        if (!isIsolated && reason.isEmpty())
        {
            final List<String> again = new ArrayList<>(spec.root().commandLine().getParseResult().originalArgs());
            again.add(ISOLATED);
            final int code = Isolation.run(again);
            again.add(CONTROL);
            return 0 == code && !isShort && faults.cutPower() ? Isolation.run(again) : code;
        }
        if (isIsolated)
        {
            Isolation.endWithCaller();
            if (mark.exists())
            {
                // A previous run was killed. Its processes died with it, so its files can be deleted.
                InstanceLock.whileHeld(instance, () -> deleted(instance.dir()));
            }
        }
        final OwnExchange own = new OwnExchange(sources, instance);
        final long chosen = null == seed ? System.nanoTime() & Integer.MAX_VALUE : seed;
        final Progress progress = new Progress(System.out);
        progress.say("seed " + chosen);
        progress.say("three nodes start; their messages: " + own.log());
        final PortLayout layout = ports.given() ? ports.layout(PortLayout.defaults()) : Ports.pickFree();
        final boolean isWell = own.use(InstanceSettings.create(
            isIsolated ? layout.inSubnet(ClusterChaos.subnet()) : layout,
            isControl ? Profile.FAST : Profile.DURABLE),
            (exchange) ->
            {
                final ClusterChaos chaos = new ClusterChaos(instance, exchange, progress, chosen, reason);
                final long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
                mark.write(ProcessHandle.current().pid());
                try
                {
                    return isControl ? chaos.runControl(isShort ? 1 : CONTROLS, deadline) :
                        chaos.run(faults, deadline);
                }
                finally
                {
                    mark.delete();
                }
            });
        if (!isWell)
        {
            progress.say("the same faults again: --seed " + chosen);
        }
        return isWell ? 0 : 1;
    }

    @Command(name = "clients", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start an exchange of its own, and clients that trade and move money over HTTP, WebSocket, SBE " +
            "and Kafka. Hold answers back, kill leader and gateway, cut connections, and check every answer and " +
            "stream message against the events. Leaves nothing behind. Exit code 0 if all were true and complete.")
    int clients(
        @Option(names = "--short", description = "Each fault once, in about a minute. Default seed: 1")
        final boolean isShort,
        @Option(names = "--seed", paramLabel = "N", description = "From which requests and faults follow. Default: any")
        final Long seed,
        @Option(names = "--seeds", paramLabel = "N", defaultValue = "1",
            description = "Run so many consecutive seeds on the same exchange, at most " + ClientChaos.MAX_SEEDS +
                ". Default: ${DEFAULT-VALUE}") final int seeds,
        @Option(names = "--dir", paramLabel = "DIR",
            description = "Folder for the instance; must be new or empty. Default: deploy/target/chaos-clients")
        final Path dir,
        @Mixin final PortOptions ports)
    {
        if (atLeast(1, "--seeds", seeds) > ClientChaos.MAX_SEEDS)
        {
            throw new ParameterException(
                spec.commandLine(), "--seeds: must be at most " + ClientChaos.MAX_SEEDS + ", not " + seeds);
        }
        final SourceTree sources = SourceTree.find();
        final Instance instance =
            new Instance(null == dir ? sources.defaultInstanceDir().resolveSibling("chaos-clients") : dir);
        final OwnExchange own = new OwnExchange(sources, instance);
        if (null != dir)
        {
            OwnExchange.requireEmpty(spec, dir);
        }
        final long chosen = null != seed ? seed : isShort ? 1 : System.nanoTime() & Integer.MAX_VALUE;
        final Progress progress = new Progress(System.out);
        progress.say("an exchange starts; its messages: " + own.log());
        return own.use(InstanceSettings.create(
            ports.given() ? ports.layout(PortLayout.defaults()) : Ports.pickFree(), Profile.FAST),
            (exchange) -> new ClientChaos(instance, exchange, progress, isShort).run(chosen, seeds)) ? 0 : 1;
    }

    private int servers(final String option, final int value)
    {
        if (1 != value && StoreLayout.REPLICAS != value)
        {
            throw new ParameterException(
                spec.commandLine(), option + ": must be 1 or " + StoreLayout.REPLICAS + ", not " + value);
        }
        return value;
    }

    private FaultNumbers usualFaults(final boolean isShort, final int rounds, final StoreLayout stores)
    {
        final boolean isSingle = StoreLayout.SINGLE.equals(stores);
        if (isShort)
        {
            return isSingle ? FaultNumbers.SHORT : FaultNumbers.oneOfEach(stores);
        }
        atLeast(1, "--rounds", rounds);
        return isSingle ? FaultNumbers.ofRounds(rounds) : FaultNumbers.ofRounds(rounds, stores);
    }

    private ClusterFaults faults(final boolean isShort, final Map<String, Integer> only)
    {
        try
        {
            return null == only ? ClusterFaults.of(isShort) : ClusterFaults.only(only);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ParameterException(spec.commandLine(), "--only: " + ex.getMessage());
        }
    }

    private static Path deleted(final Path dir)
    {
        DirectoryTree.delete(dir);
        return dir;
    }

    private int given(final String option, final Integer value, final int otherwise)
    {
        return null == value ? otherwise : atLeast(0, option, value);
    }

    private int atLeast(final int least, final String option, final int value)
    {
        if (value < least)
        {
            throw new ParameterException(
                spec.commandLine(), option + ": must be at least " + least + ", not " + value);
        }
        return value;
    }
}
