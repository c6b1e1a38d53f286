package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.DefaultsOption;
import io.lockstep.deploy.command.PortOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.SourceTree;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.Map;

/** The {@code chaos} command. Each subcommand is a preset of the fault harness in deploy/system-tests. */
@Command(
    name = "chaos",
    description = "Inject faults into a temporary exchange, and check for lost or duplicated data.")
public final class ChaosCommand extends BaseCommand
{
    /** Internal option, added when the command re-executes itself in private Linux namespaces. */
    public static final String ISOLATED = "--isolated";
    /** Internal option for the control run: power cuts on nodes without fsync, which are expected to lose data. */
    public static final String CONTROL = "--control";

    /** Each seed creates its own markets, and an exchange holds at most 4,096 instruments. */
    private static final int MAX_SEEDS = 100;
    private static final int SHORT_BLIND_MS = 500;
    private static final String SHORT = "Inject only a few faults, in about two minutes.";
    private static final String MINUTES = "Start no new fault after N minutes.";
    private static final String SEED = "Random seed that determines the faults. Default: any";
    private static final String ONLY = "Inject only this fault, N times, such as leader-killed=5. Repeatable.";
    private static final String STORES = "Use servers that already run, as up does, with a keyspace and topics of " +
        "this run's own. Those servers get no faults.";
    private static final long NO_DEADLINE_MINUTES = 525_600;
    private static final String DIR = "Instance directory; must be new or empty. Default: deploy/target/";

    @Command(name = "settlement", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start a temporary exchange with a simulated market. Kill the bridge, Kafka, the database and " +
            "the leader, several at a time, wipe the stores, and verify the stores against every event. Cleans up " +
            "on success. Exit code 0 if no data was lost, duplicated or changed.")
    int settlement(
        @Option(names = "--short", description = SHORT) final boolean isShort,
        @Option(names = "--brokers", paramLabel = "N", defaultValue = "1",
            description = "Kafka brokers, 1 or 3. With 3, topics have three replicas and one broker fails at a " +
                "time: kill, pause, slow follower, leadership move, rolling restart. Default: ${DEFAULT-VALUE}")
        final int brokers,
        @Option(names = "--cql-nodes", paramLabel = "N", defaultValue = "1",
            description = "CQL nodes, 1 or 3. With 3, the keyspace has three replicas and one node fails at a " +
                "time: kill, pause, slow node, rolling restart. Default: ${DEFAULT-VALUE}") final int cqlNodes,
        @Option(names = "--rounds", paramLabel = "N", defaultValue = "10",
            description = "A round has 20 bridge kills, 3 Kafka faults, 3 database faults and a leader kill; every " +
                "third also wipes journal, topics and keyspace. With a replicated store, a round has 6 replica " +
                "faults and a bridge kill. Default: ${DEFAULT-VALUE}") final int rounds,
        @Mixin final FaultCounts counts,
        @Option(names = "--minutes", paramLabel = "N", defaultValue = "600", description = MINUTES) final long minutes,
        @Option(names = "--seed", paramLabel = "N", description = SEED) final Long seed,
        @Option(names = "--dir", paramLabel = "DIR", description = DIR + "chaos") final Path dir,
        @Option(names = "--stores", paramLabel = "FILE", description = STORES) final Path storesFile,
        @Mixin final DefaultsOption defaults,
        @Mixin final PortOptions ports)
    {
        final StoreLayout stores = new StoreLayout(servers("--brokers", brokers), servers("--cql-nodes", cqlNodes));
        if (!isShort)
        {
            requireAtLeast(1, "--rounds", rounds);
        }
        final Integer kafkaFaults = counts.kafkaFaults;
        final Integer databaseFaults = counts.databaseFaults;
        requireAtLeast(0, "--bridge-kills", counts.bridgeKills);
        requireAtLeast(0, "--kafka-faults", kafkaFaults);
        requireAtLeast(0, "--database-faults", databaseFaults);
        final OwnStores own = OwnStores.read(storesFile).forOneRun("chaos");
        require(!own.isAny() || !stores.isSecured(), "--stores: cannot be combined with --brokers or --cql-nodes");
        require(!own.has(Instance.KAFKA) || null == kafkaFaults || 0 == kafkaFaults,
            "--kafka-faults: must be 0 on the brokers of --stores, not " + kafkaFaults);
        require(!own.has(Instance.CASSANDRA) || null == databaseFaults || 0 == databaseFaults,
            "--database-faults: must be 0 on the CQL store of --stores, not " + databaseFaults);
        return run(new ChaosOptions(new ChaosOptions.Settlement(stores, rounds, counts.bridgeKills, kafkaFaults,
            databaseFaults, defaults.release()), isShort, null, minutes, orRandom(seed), dir, false, ports, own));
    }

    /** Each is null if not given. */
    static final class FaultCounts
    {
        @Option(names = "--bridge-kills", paramLabel = "N", description = "Total bridge kills; overrides --rounds.")
        private Integer bridgeKills;

        @Option(names = "--kafka-faults", paramLabel = "N", description = "Total Kafka faults; overrides --rounds.")
        private Integer kafkaFaults;

        @Option(names = "--database-faults", paramLabel = "N",
            description = "Total database faults; overrides --rounds.")
        private Integer databaseFaults;
    }

    @Command(name = "cluster", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start three temporary nodes and clients that trade continuously. Inject node faults, and " +
            "check every response against each node's recorded events. Cleans up on success. Exit code 0 if no " +
            "acknowledged command was lost or applied twice, and all nodes have the same state.")
    int cluster(
        @Option(names = "--short", description = SHORT) final boolean isShort,
        @Option(names = "--disks", description = "Inject only damage to the nodes' files: beside a lagging or " +
            "absent peer, on all nodes, and under a running one. 200 faults, or 4 with --short.")
        final boolean isDisks,
        @Option(names = "--only", paramLabel = "FAULT=N", description = ONLY) final Map<String, Integer> only,
        @Option(names = "--minutes", paramLabel = "N", defaultValue = "600", description = MINUTES) final long minutes,
        @Option(names = "--seed", paramLabel = "N", description = SEED) final Long seed,
        @Option(names = "--nodes-from", paramLabel = "DIR",
            description = "Run the nodes of another built checkout or unpacked package, such as an earlier release.")
        final Path nodesFrom,
        @Option(names = "--dir", paramLabel = "DIR", description = DIR + "chaos-cluster") final Path dir,
        @Option(names = ISOLATED, hidden = true) final boolean isIsolated,
        @Option(names = CONTROL, hidden = true) final boolean isControl,
        @Mixin final PortOptions ports)
    {
        require(null == nodesFrom || SourceTree.isAt(nodesFrom),
            "--nodes-from: must be the root of a checkout or of an unpacked package, not " + nodesFrom);
        require(!isDisks || null == only, "--disks: cannot be combined with --only");
        return run(new ChaosOptions(new ChaosOptions.Cluster(isControl, isDisks, nodesFrom), isShort, only, minutes,
            orRandom(seed), dir, isIsolated, ports));
    }

    @Command(name = "clients", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start a temporary exchange, and clients that trade and move funds over HTTP, WebSocket, SBE " +
            "and Kafka. Delay responses, kill leader and gateway, and drop connections. As root, also partition " +
            "the nodes, fill their disks and cut their power. Check every response and stream message against the " +
            "events. Cleans up on success. Exit code 0 if all were correct and complete.")
    int clients(
        @Option(names = "--short", description = "Inject each fault once, in a few minutes. Default seed: 1")
        final boolean isShort,
        @Option(names = "--seed", paramLabel = "N",
            description = "Random seed that determines requests and faults. Default: any") final Long seed,
        @Option(names = "--seeds", paramLabel = "N", defaultValue = "1",
            description = "Run N consecutive seeds on the same exchange, at most " + MAX_SEEDS +
                ". Default: ${DEFAULT-VALUE}") final int seeds,
        @Option(names = "--only", paramLabel = "FAULT=N", description = ONLY) final Map<String, Integer> only,
        @Option(names = "--dir", paramLabel = "DIR", description = DIR + "chaos-clients") final Path dir,
        @Option(names = ISOLATED, hidden = true) final boolean isIsolated,
        @Mixin final PortOptions ports)
    {
        requireAtLeast(1, "--seeds", seeds);
        require(seeds <= MAX_SEEDS, "--seeds: must be at most " + MAX_SEEDS + ", not " + seeds);
        return run(new ChaosOptions(new ChaosOptions.Clients(seeds), isShort, only, NO_DEADLINE_MINUTES,
            isShort && null == seed ? 1 : orRandom(seed), dir, isIsolated, ports));
    }

    @Command(name = "site", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Start a temporary exchange with a standby. Under load, kill all three nodes, delete their " +
            "data and promote the standby. Print the acknowledged orders that it lacks, and the time until it " +
            "trades. Cleans up on success. Exit code 0 if it lacks only the last orders, and the record of lost " +
            "changes lists each of those that had reached the bridge.")
    int site(
        @Option(names = "--short", description = "The same as --rounds 1 --no-stores --blind-ms 500.")
        final boolean isShort,
        @Option(names = "--rounds", paramLabel = "N", defaultValue = "10",
            description = "How often the nodes are destroyed. Default: ${DEFAULT-VALUE}") final int rounds,
        @Option(names = "--rate", paramLabel = "N", defaultValue = "300",
            description = "Orders per second. Default: ${DEFAULT-VALUE}") final int rate,
        @Option(names = "--blind-ms", paramLabel = "N", defaultValue = "0",
            description = "Kill the standby N ms before the nodes, so that it lacks orders. Default: it runs on")
        final int blindMs,
        @Option(names = "--no-stores", description = "Run the bridge without Kafka and Cassandra.")
        final boolean withoutStores,
        @Option(names = "--payouts", description = "Instead of orders, run payment systems through partitions, " +
            "restores and promotions. Exit code 0 if nothing is paid twice, after a reject or beyond the balance.")
        final boolean hasPayouts,
        @Option(names = "--launcher", paramLabel = "FILE",
            description = "With --payouts: the lockstep script of another built release, which then runs the sites.")
        final Path launcher,
        @Option(names = "--dir", paramLabel = "DIR", description = DIR + "chaos-site") final Path dir,
        @Option(names = "--stores", paramLabel = "FILE", description = STORES) final Path storesFile,
        @Mixin final PortOptions ports)
    {
        requireAtLeast(1, "--rounds", rounds);
        requireAtLeast(1, "--rate", rate);
        requireAtLeast(0, "--blind-ms", blindMs);
        require(hasPayouts || null == launcher, "--launcher: requires --payouts");
        final ChaosOptions.Site site = isShort ?
            new ChaosOptions.Site(1, rate, SHORT_BLIND_MS, false, hasPayouts, launcher) :
            new ChaosOptions.Site(rounds, rate, blindMs, !withoutStores, hasPayouts, launcher);
        require(null == storesFile || site.hasStores() && !hasPayouts,
            "--stores: cannot be combined with --short, --no-stores or --payouts");
        return run(new ChaosOptions(site, isShort, null, NO_DEADLINE_MINUTES, 1, dir, false, ports,
            OwnStores.read(storesFile).forOneRun("chaos")));
    }

    @Command(name = "installed", mixinStandardHelpOptions = true, sortOptions = false,
        description = "Boot Debian test hosts with systemd, and install the .deb on them as the manual says, with " +
            "its firewall. Inject faults while clients trade, and check every response, the nodes and both stores. " +
            "Needs root. Cleans up on success. Exit code 0 if all were correct, and no outage needed an operator.")
    int installed(
        @Option(names = "--short",
            description = "A lagging follower, a lost leader host, an empty disk and a moved leader.")
        final boolean isShort,
        @Option(names = "--only", paramLabel = "FAULT=N", description = ONLY) final Map<String, Integer> only,
        @Option(names = "--package", paramLabel = "FILE",
            description = "The .deb to test. Default: the one that mvn package -Ppackages has built") final Path deb,
        @Option(names = "--release", paramLabel = "FILE",
            description = "Install this .deb of an earlier release instead, by hand and behind that release's " +
                "firewall. The fault 'upgraded', which comes first, is the rolling upgrade to --package.")
        final Path release,
        @Option(names = "--light", description = "Send only steady orders over SBE and HTTP, to time the outages.")
        final boolean isLight,
        @Option(names = "--minutes", paramLabel = "N", defaultValue = "600", description = MINUTES) final long minutes,
        @Option(names = "--seed", paramLabel = "N", description = SEED) final Long seed,
        @Option(names = "--dir", paramLabel = "DIR", description = DIR + "chaos-installed") final Path dir,
        @Option(names = ISOLATED, hidden = true) final boolean isIsolated)
    {
        return run(new ChaosOptions(new ChaosOptions.Installed(deb, release, isLight), isShort, only, minutes,
            orRandom(seed), dir, isIsolated, null));
    }

    private int run(final ChaosOptions options)
    {
        return SystemTestLoader.run("io.lockstep.deploy.chaos.ChaosRunner", spec, options);
    }

    private static long orRandom(final Long seed)
    {
        return null == seed ? System.nanoTime() & Integer.MAX_VALUE : seed;
    }

    private int servers(final String option, final int value)
    {
        require(1 == value || StoreLayout.REPLICAS == value,
            option + ": must be 1 or " + StoreLayout.REPLICAS + ", not " + value);
        return value;
    }

    private void requireAtLeast(final int min, final String option, final Integer value)
    {
        require(null == value || value >= min, option + ": must be at least " + min + ", not " + value);
    }
}
